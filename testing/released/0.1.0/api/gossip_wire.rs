//! Each public item of `gossip::wire`, used once as programs may use it.
//!
//! Its documentation says that its types change with the wire version. So no enum is matched exhaustively here, and no struct built.

use gossip::{Config, Epoch, Incarnation, Opinion, Standing, Version};
use gossip::core::quorum::VouchFor;
use gossip::wire::{Ack, Age, Bucket, Bytes, Contact, Count, Doubt, Doubts, Encoder, Frame, Head, Heartbeat,
    HeartbeatInterval, Item, Key, Level, Life, Micros, Opinions, Padding, Reject, Stamp, Sums, Survey, Tag,
    UnpackError, Voucher};
use serde::{Deserialize, Serialize};
use std::error::Error;
use std::fmt::{Debug, Display};
use std::hash::Hash;
use std::time::Duration;

pub fn encoder_new<'a>(config: &'a Config, buf: &'a mut [u8; 1200], from: Life, to: Tag, head: &Head) -> Encoder<'a> { <Encoder<'a>>::new(config, buf, from, to, head) }
pub fn encoder_within<'a>(it: Encoder<'a>, len: usize) -> Encoder<'a> { <Encoder<'a>>::within(it, len) }
pub fn encoder_push<'a>(it: &mut Encoder<'a>, item: &Item) -> bool { <Encoder<'a>>::push(it, item) }
pub fn encoder_room<'a>(it: &Encoder<'a>) -> usize { <Encoder<'a>>::room(it) }
pub fn encoder_finish<'a>(it: Encoder<'a>) -> usize { <Encoder<'a>>::finish(it) }

pub fn frame(it: &Frame) { let _: &Life = &it.from; let _: &Tag = &it.to; let _: &Head = &it.head; }
const _: fn() = || { fn has<T: Send + Sync + Clone + Debug + PartialEq>() {} has::<Frame>(); };

pub fn reject(it: Reject) -> Reject { match it { Reject::Size => Reject::Size, Reject::Magic => Reject::Magic, Reject::Version => Reject::Version, Reject::Newer => Reject::Newer, Reject::Flags => Reject::Flags, Reject::Cluster => Reject::Cluster, Reject::Checksum => Reject::Checksum, Reject::Malformed => Reject::Malformed, Reject::Range => Reject::Range, Reject::Misplaced => Reject::Misplaced, other => other, } }
pub const REJECT_ALL: [Reject; 10] = Reject::ALL;
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Eq + Hash + Ord + PartialEq + PartialOrd>() {} has::<Reject>(); };

pub fn call_decode(config: &Config, bytes: &[u8], items: &mut Vec<Item>) -> Result<Frame, Reject> { gossip::wire::decode(config, bytes, items) }
pub fn call_reseal(config: &Config, bytes: &mut [u8]) { gossip::wire::reseal(config, bytes) }
pub fn age_at_least(age: Option<Duration>, interval: Duration) -> Age { Age::at_least(age, interval) }
pub fn age_get(it: Age, interval: Duration) -> Option<Duration> { Age::get(it, interval) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Eq + PartialEq + Serialize + for<'de> Deserialize<'de>>() {} has::<Age>(); };

pub const BYTES_LEN_MAX: usize = Bytes::LEN_MAX;
pub fn bytes_of(bytes: &[u8]) -> Bytes { Bytes::of(bytes) }
pub fn bytes_get(it: &Bytes) -> &[u8] { Bytes::get(it) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Debug + Eq + Hash + PartialEq + Serialize + for<'de> Deserialize<'de>>() {} has::<Bytes>(); };

pub fn count_clamped(value: u64) -> Count { Count::clamped(value) }
pub fn count_get(it: Count) -> u64 { Count::get(it) }
pub fn u64_from_count(it: Count) -> u64 { u64::from(it) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Eq + Ord + PartialEq + PartialOrd + Serialize + TryFrom<u64> + for<'de> Deserialize<'de>>() {} has::<Count>(); };

pub fn heartbeat_interval_clamped(interval: Duration) -> HeartbeatInterval { HeartbeatInterval::clamped(interval) }
pub fn heartbeat_interval_get(it: HeartbeatInterval) -> Duration { HeartbeatInterval::get(it) }
pub fn u16_from_heartbeat_interval(it: HeartbeatInterval) -> u16 { u16::from(it) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Eq + PartialEq + Serialize + TryFrom<u16> + for<'de> Deserialize<'de>>() {} has::<HeartbeatInterval>(); };

pub fn micros_of(time: Duration) -> Micros { Micros::of(time) }
pub fn micros_get(it: Micros) -> Duration { Micros::get(it) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Eq + Ord + PartialEq + PartialOrd + Serialize + for<'de> Deserialize<'de>>() {} has::<Micros>(); };

pub fn padding_of(len: usize) -> Padding { Padding::of(len) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Eq + PartialEq + Serialize + for<'de> Deserialize<'de>>() {} has::<Padding>(); };

pub fn tag(it: Tag) -> Tag { let Tag(x0) = it; Tag(x0) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Default + Eq + Hash + PartialEq + Serialize + for<'de> Deserialize<'de>>() {} has::<Tag>(); };

pub fn ack(it: &Ack) { let _: &Count = &it.seq; let _: &u32 = &it.held; }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Eq + PartialEq + Serialize + for<'de> Deserialize<'de>>() {} has::<Ack>(); };

pub fn bucket_of(index: usize) -> Bucket { Bucket::of(index) }
pub fn bucket_index(it: Bucket) -> usize { Bucket::index(it) }
pub fn u8_from_bucket(it: Bucket) -> u8 { u8::from(it) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Eq + PartialEq + Serialize + TryFrom<u8> + for<'de> Deserialize<'de>>() {} has::<Bucket>(); };

pub fn contact(it: &Contact) { let _: &Epoch = &it.electorate; let _: &[Age; 9] = &it.ages; }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Eq + PartialEq + Serialize + for<'de> Deserialize<'de>>() {} has::<Contact>(); };

pub fn head(it: Head) -> Head { match it { Head::Heartbeat(x0) => Head::Heartbeat(x0), Head::Hello { reply } => Head::Hello { reply }, Head::Welcome { observed } => Head::Welcome { observed }, Head::Refused(x0) => Head::Refused(x0), Head::Who => Head::Who, Head::Probe { nonce, target } => Head::Probe { nonce, target }, Head::Ping { nonce, origin } => Head::Ping { nonce, origin }, Head::Pong { nonce, origin } => Head::Pong { nonce, origin }, Head::Alive { nonce, life } => Head::Alive { nonce, life }, Head::Summary { bucket, sums } => Head::Summary { bucket, sums }, Head::Versions { first, last } => Head::Versions { first, last }, Head::Want => Head::Want, Head::Delta => Head::Delta, Head::Leave => Head::Leave, Head::LeaveAck { version } => Head::LeaveAck { version }, Head::Quorum(x0) => Head::Quorum(x0), other => other, } }
const _: fn() = || { fn has<T: Send + Sync + Clone + Debug + PartialEq + Serialize + for<'de> Deserialize<'de>>() {} has::<Head>(); };

pub fn heartbeat(it: &Heartbeat) { let _: &Count = &it.seq; let _: &Micros = &it.sent; let _: &HeartbeatInterval = &it.interval; let _: &Option<Ack> = &it.ack; let _: &u16 = &it.ack_lag; let _: &Standing = &it.standing; let _: &Option<Epoch> = &it.epoch; let _: &bool = &it.returning; let _: &Option<Voucher> = &it.voucher; let _: &Option<Survey> = &it.survey; }
const _: fn() = || { fn has<T: Send + Sync + Clone + Debug + PartialEq + Serialize + for<'de> Deserialize<'de>>() {} has::<Heartbeat>(); };

pub fn item(it: Item) -> Item { match it { Item::Record(x0) => Item::Record(x0), Item::Opinions(x0) => Item::Opinions(x0), Item::Stamp(x0) => Item::Stamp(x0), Item::Want(x0) => Item::Want(x0), Item::Padding(x0) => Item::Padding(x0), other => other, } }
const _: fn() = || { fn has<T: Send + Sync + Clone + Debug + PartialEq + Serialize + for<'de> Deserialize<'de>>() {} has::<Item>(); };

pub fn stamp(it: &Stamp) { let _: &Key = &it.key; let _: &(Incarnation, Version) = &it.record; let _: &Option<(Incarnation, Version)> = &it.opinions; }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Eq + PartialEq + Serialize + for<'de> Deserialize<'de>>() {} has::<Stamp>(); };

pub fn sums_from_fn(digest: impl FnMut(usize) -> u32) -> Sums { Sums::from_fn(digest) }
pub fn sums_iter(it: &Sums) -> impl Iterator<Item = u32> { Sums::iter(it) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Debug + Eq + PartialEq + Serialize + for<'de> Deserialize<'de>>() {} has::<Sums>(); };

pub fn survey(it: &Survey) { let _: &Tag = &it.digest; let _: &Option<u64> = &it.wall; let _: &Option<Contact> = &it.contact; }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Eq + PartialEq + Serialize + for<'de> Deserialize<'de>>() {} has::<Survey>(); };

pub fn voucher(it: &Voucher) { let _: &Key = &it.bond; let _: &Epoch = &it.electorate; let _: &VouchFor = &it.length; }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Eq + PartialEq + Serialize + for<'de> Deserialize<'de>>() {} has::<Voucher>(); };

const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Display + Eq + Error + PartialEq>() {} has::<UnpackError>(); };

pub fn call_pack(value: &impl Serialize) -> Vec<u8> { gossip::wire::pack(value) }
pub fn call_unpack<'a, T: Deserialize<'a>>(bytes: &'a [u8]) -> Result<T, UnpackError> { gossip::wire::unpack(bytes) }
pub fn key(it: Key) -> Key { let Key(x0) = it; Key(x0) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Eq + Hash + Ord + PartialEq + PartialOrd + Serialize + for<'de> Deserialize<'de>>() {} has::<Key>(); };

pub fn life(it: Life) -> Life { let Life(x0) = it; Life(x0) }
pub fn life_tag(it: Life) -> Tag { Life::tag(it) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Eq + Hash + Ord + PartialEq + PartialOrd + Serialize + for<'de> Deserialize<'de>>() {} has::<Life>(); };

pub fn doubt(it: &Doubt) { let _: &Key = &it.target; let _: &Incarnation = &it.incarnation; let _: &Opinion = &it.opinion; let _: &Level = &it.level; }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Eq + PartialEq + Serialize + for<'de> Deserialize<'de>>() {} has::<Doubt>(); };

pub const DOUBTS_COUNT_MAX: usize = Doubts::COUNT_MAX;
pub fn doubts_sorted(doubts: Vec<Doubt>) -> Doubts { Doubts::sorted(doubts) }
pub fn doubts_iter(it: &Doubts) -> std::slice::Iter<'_, Doubt> { Doubts::iter(it) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Debug + Default + Eq + PartialEq + Serialize + for<'de> Deserialize<'de>>() {} has::<Doubts>(); };

pub fn level_of(phi: f64) -> Level { Level::of(phi) }
pub fn level_phi(it: Level) -> f64 { Level::phi(it) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Eq + Ord + PartialEq + PartialOrd + Serialize + for<'de> Deserialize<'de>>() {} has::<Level>(); };

pub fn opinions(it: &Opinions) { let _: &Key = &it.observer; let _: &Incarnation = &it.incarnation; let _: &Version = &it.version; let _: &Doubts = &it.doubts; }
pub fn opinions_stamp(it: &Opinions) -> (Incarnation, Version) { Opinions::stamp(it) }
pub fn opinions_of(it: &Opinions, target: Key) -> Option<&Doubt> { Opinions::of(it, target) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Debug + Eq + PartialEq + Serialize + for<'de> Deserialize<'de>>() {} has::<Opinions>(); };

pub const THE_DATAGRAM_MAX: usize = gossip::DATAGRAM_MAX;