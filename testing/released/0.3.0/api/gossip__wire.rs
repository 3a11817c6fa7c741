//! Each public item of `gossip::wire`, used as programs may use it.

fn ack_build() { let _ = |seq: gossip::wire::Count, held: u32| -> gossip::wire::Ack { gossip::wire::Ack { seq, held } }; }
fn ack_traits() where gossip::wire::Ack: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn ack_traits_2<'de>() { fn has<'de>() where gossip::wire::Ack: serde::de::Deserialize<'de> {} has(); }

fn age_at_least(age: std::option::Option<std::time::Duration>, interval: std::time::Duration) -> gossip::wire::Age { <gossip::wire::Age>::at_least(age, interval) }
fn age_get(it: gossip::wire::Age, interval: std::time::Duration) -> std::option::Option<std::time::Duration> { <gossip::wire::Age>::get(it, interval) }
fn age_traits() where gossip::wire::Age: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn age_traits_2<'de>() { fn has<'de>() where gossip::wire::Age: serde::de::Deserialize<'de> {} has(); }

use gossip::core::register::Ballot as _;
fn ballot_build() { let _ = |round: gossip::wire::Round, proposer: gossip::StorageId, incarnation: gossip::Incarnation| -> gossip::wire::Ballot { gossip::wire::Ballot { round, proposer, incarnation } }; }
fn ballot_traits() where gossip::wire::Ballot: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn ballot_traits_2<'de>() { fn has<'de>() where gossip::wire::Ballot: serde::de::Deserialize<'de> {} has(); }

fn batch_fields(it: &gossip::wire::Batch) { let _: &std::vec::Vec<gossip::wire::Message> = &it.messages; }
fn batch_traits() where gossip::wire::Batch: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn bucket_of(index: usize) -> gossip::wire::Bucket { <gossip::wire::Bucket>::of(index) }
fn bucket_index(it: gossip::wire::Bucket) -> usize { <gossip::wire::Bucket>::index(it) }
fn bucket_traits() where gossip::wire::Bucket: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::convert::TryFrom<u8, Error = &'static str> + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn bucket_traits_2<'de>() { fn has<'de>() where gossip::wire::Bucket: serde::de::Deserialize<'de> {} has(); }
fn bucket_traits_3() where u8: std::convert::From<gossip::wire::Bucket> {}

fn bytes_len_max() -> usize { const { <gossip::wire::Bytes>::LEN_MAX } }
fn bytes_of(bytes: &[u8]) -> gossip::wire::Bytes { <gossip::wire::Bytes>::of(bytes) }
fn bytes_get<'it>(it: &'it gossip::wire::Bytes) -> &'it [u8] { <gossip::wire::Bytes>::get(it) }
fn bytes_traits() where gossip::wire::Bytes: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn bytes_traits_2<'de>() { fn has<'de>() where gossip::wire::Bytes: serde::de::Deserialize<'de> {} has(); }

fn caller_build() { let _ = |joined: bool, addressee: std::option::Option<gossip::wire::Key>| -> gossip::wire::Caller { gossip::wire::Caller { joined, addressee } }; }
fn caller_traits() where gossip::wire::Caller: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn contact_build() { let _ = |electorate: gossip::Epoch, ages: [gossip::wire::Age; 9]| -> gossip::wire::Contact { gossip::wire::Contact { electorate, ages } }; }
fn contact_traits() where gossip::wire::Contact: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn contact_traits_2<'de>() { fn has<'de>() where gossip::wire::Contact: serde::de::Deserialize<'de> {} has(); }

fn count_clamped(value: u64) -> gossip::wire::Count { <gossip::wire::Count>::clamped(value) }
fn count_get(it: gossip::wire::Count) -> u64 { <gossip::wire::Count>::get(it) }
fn count_traits() where gossip::wire::Count: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::convert::TryFrom<u64, Error = &'static str> + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn count_traits_2<'de>() { fn has<'de>() where gossip::wire::Count: serde::de::Deserialize<'de> {} has(); }
fn count_traits_3() where u64: std::convert::From<gossip::wire::Count> {}

fn doubt_build() { let _ = |target: gossip::wire::Key, incarnation: gossip::Incarnation, opinion: gossip::Opinion, level: gossip::wire::Level| -> gossip::wire::Doubt { gossip::wire::Doubt { target, incarnation, opinion, level } }; }
fn doubt_traits() where gossip::wire::Doubt: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn doubt_traits_2<'de>() { fn has<'de>() where gossip::wire::Doubt: serde::de::Deserialize<'de> {} has(); }

fn doubts_count_max() -> usize { const { <gossip::wire::Doubts>::COUNT_MAX } }
fn doubts_sorted(doubts: std::vec::Vec<gossip::wire::Doubt>) -> gossip::wire::Doubts { <gossip::wire::Doubts>::sorted(doubts) }
fn doubts_iter<'it>(it: &'it gossip::wire::Doubts) -> std::slice::Iter<'it, gossip::wire::Doubt> { <gossip::wire::Doubts>::iter(it) }
fn doubts_traits() where gossip::wire::Doubts: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn doubts_traits_2<'de>() { fn has<'de>() where gossip::wire::Doubts: serde::de::Deserialize<'de> {} has(); }

fn encoder_new<'a>(config: &'a gossip::Config, buf: &'a mut [u8; 1200], from: gossip::InstanceId, to: gossip::wire::Tag, head: &gossip::wire::Head) -> gossip::wire::Encoder<'a> { <gossip::wire::Encoder<'a>>::new(config, buf, from, to, head) }
fn encoder_within<'a>(it: gossip::wire::Encoder<'a>, len: usize) -> gossip::wire::Encoder<'a> { <gossip::wire::Encoder<'a>>::within(it, len) }
fn encoder_to_reader<'a>(it: gossip::wire::Encoder<'a>, reads: gossip::wire::Minor) -> gossip::wire::Encoder<'a> { <gossip::wire::Encoder<'a>>::to_reader(it, reads) }
fn encoder_push<'a>(it: &mut gossip::wire::Encoder<'a>, item: &gossip::wire::Item) -> bool { <gossip::wire::Encoder<'a>>::push(it, item) }
fn encoder_room<'a>(it: &gossip::wire::Encoder<'a>) -> usize { <gossip::wire::Encoder<'a>>::room(it) }
fn encoder_finish<'a>(it: gossip::wire::Encoder<'a>) -> usize { <gossip::wire::Encoder<'a>>::finish(it) }
fn encoder_traits<'a>() { fn has<'a>() where gossip::wire::Encoder<'a>: std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {} has(); }

use gossip::core::quorum::Envelope as _;
fn envelope_build() { let _ = |genesis: gossip::ClusterId, from: gossip::StorageId, message: gossip::wire::Message| -> gossip::wire::Envelope { gossip::wire::Envelope { genesis, from, message } }; }
fn envelope_traits() where gossip::wire::Envelope: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn envelope_traits_2<'de>() { fn has<'de>() where gossip::wire::Envelope: serde::de::Deserialize<'de> {} has(); }

fn failure_report_fields(it: &gossip::wire::FailureReport) { let _: &gossip::wire::Tag = &it.subject; let _: &std::option::Option<(gossip::wire::Tag, gossip::wire::Level)> = &it.suspicion; }
fn failure_report_traits() where gossip::wire::FailureReport: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn failure_report_traits_2<'de>() { fn has<'de>() where gossip::wire::FailureReport: serde::de::Deserialize<'de> {} has(); }

fn frame_build() { let _ = |from: gossip::InstanceId, to: gossip::wire::Tag, reads: gossip::wire::Minor, head: gossip::wire::Head| -> gossip::wire::Frame { gossip::wire::Frame { from, to, reads, head } }; }
fn frame_traits() where gossip::wire::Frame: std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn head_build_heartbeat() { let _ = |field_0: gossip::wire::Heartbeat| -> gossip::wire::Head { gossip::wire::Head::Heartbeat(field_0) }; }
fn head_build_hello() { let _ = |reply: bool| -> gossip::wire::Head { gossip::wire::Head::Hello { reply } }; }
fn head_build_welcome() { let _ = |observed: std::net::SocketAddr| -> gossip::wire::Head { gossip::wire::Head::Welcome { observed } }; }
fn head_build_refused() { let _ = |field_0: gossip::Refusal| -> gossip::wire::Head { gossip::wire::Head::Refused(field_0) }; }
fn head_build_who() { let _ = || -> gossip::wire::Head { gossip::wire::Head::Who }; }
fn head_build_probe() { let _ = |nonce: gossip::wire::Tag, target: gossip::wire::Key| -> gossip::wire::Head { gossip::wire::Head::Probe { nonce, target } }; }
fn head_build_ping() { let _ = |nonce: gossip::wire::Tag, origin: gossip::wire::Key| -> gossip::wire::Head { gossip::wire::Head::Ping { nonce, origin } }; }
fn head_build_pong() { let _ = |nonce: gossip::wire::Tag, origin: gossip::wire::Key| -> gossip::wire::Head { gossip::wire::Head::Pong { nonce, origin } }; }
fn head_build_alive() { let _ = |nonce: gossip::wire::Tag, life: gossip::InstanceId| -> gossip::wire::Head { gossip::wire::Head::Alive { nonce, life } }; }
fn head_build_summary() { let _ = |bucket: std::option::Option<gossip::wire::Bucket>, sums: gossip::wire::Sums| -> gossip::wire::Head { gossip::wire::Head::Summary { bucket, sums } }; }
fn head_build_versions() { let _ = |first: gossip::wire::Key, last: gossip::wire::Key| -> gossip::wire::Head { gossip::wire::Head::Versions { first, last } }; }
fn head_build_want() { let _ = || -> gossip::wire::Head { gossip::wire::Head::Want }; }
fn head_build_delta() { let _ = || -> gossip::wire::Head { gossip::wire::Head::Delta }; }
fn head_build_leave() { let _ = || -> gossip::wire::Head { gossip::wire::Head::Leave }; }
fn head_build_leave_ack() { let _ = |version: gossip::Version| -> gossip::wire::Head { gossip::wire::Head::LeaveAck { version } }; }
fn head_build_quorum() { let _ = |field_0: std::boxed::Box<gossip::wire::Envelope>| -> gossip::wire::Head { gossip::wire::Head::Quorum(field_0) }; }
fn head_match(it: &gossip::wire::Head) { match it {
    gossip::wire::Head::Heartbeat { .. } => {}
    gossip::wire::Head::Hello { .. } => {}
    gossip::wire::Head::Welcome { .. } => {}
    gossip::wire::Head::Refused { .. } => {}
    gossip::wire::Head::Who { .. } => {}
    gossip::wire::Head::Probe { .. } => {}
    gossip::wire::Head::Ping { .. } => {}
    gossip::wire::Head::Pong { .. } => {}
    gossip::wire::Head::Alive { .. } => {}
    gossip::wire::Head::Summary { .. } => {}
    gossip::wire::Head::Versions { .. } => {}
    gossip::wire::Head::Want { .. } => {}
    gossip::wire::Head::Delta { .. } => {}
    gossip::wire::Head::Leave { .. } => {}
    gossip::wire::Head::LeaveAck { .. } => {}
    gossip::wire::Head::Quorum { .. } => {}
} }
fn head_traits() where gossip::wire::Head: serde::ser::Serialize + std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn head_traits_2<'de>() { fn has<'de>() where gossip::wire::Head: serde::de::Deserialize<'de> {} has(); }

fn heartbeat_build() { let _ = |seq: gossip::wire::Count, sent: gossip::wire::Micros, interval: gossip::wire::HeartbeatInterval, ack: std::option::Option<gossip::wire::Ack>, ack_lag: u16, standing: gossip::QuorumStatus, epoch: std::option::Option<gossip::Epoch>, returning: bool, voucher: std::option::Option<gossip::wire::Voucher>, survey: std::option::Option<gossip::wire::Survey>| -> gossip::wire::Heartbeat { gossip::wire::Heartbeat { seq, sent, interval, ack, ack_lag, standing, epoch, returning, voucher, survey } }; }
fn heartbeat_traits() where gossip::wire::Heartbeat: serde::ser::Serialize + std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn heartbeat_traits_2<'de>() { fn has<'de>() where gossip::wire::Heartbeat: serde::de::Deserialize<'de> {} has(); }

fn heartbeat_interval_clamped(interval: std::time::Duration) -> gossip::wire::HeartbeatInterval { <gossip::wire::HeartbeatInterval>::clamped(interval) }
fn heartbeat_interval_get(it: gossip::wire::HeartbeatInterval) -> std::time::Duration { <gossip::wire::HeartbeatInterval>::get(it) }
fn heartbeat_interval_traits() where gossip::wire::HeartbeatInterval: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::convert::TryFrom<u16, Error = &'static str> + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn heartbeat_interval_traits_2<'de>() { fn has<'de>() where gossip::wire::HeartbeatInterval: serde::de::Deserialize<'de> {} has(); }
fn heartbeat_interval_traits_3() where u16: std::convert::From<gossip::wire::HeartbeatInterval> {}

fn hint_topic_len_max() -> usize { const { <gossip::wire::Hint>::TOPIC_LEN_MAX } }
fn hint_len_max() -> usize { const { <gossip::wire::Hint>::LEN_MAX } }
fn hint_new(instance: gossip::InstanceId, number: u32, topic: &str, body: &[u8]) -> std::result::Result<gossip::wire::Hint, gossip::TellError> { <gossip::wire::Hint>::new(instance, number, topic, body) }
fn hint_instance_id(it: &gossip::wire::Hint) -> gossip::InstanceId { <gossip::wire::Hint>::instance_id(it) }
fn hint_life(it: &gossip::wire::Hint) -> gossip::InstanceId { <gossip::wire::Hint>::life(it) }
fn hint_number(it: &gossip::wire::Hint) -> u32 { <gossip::wire::Hint>::number(it) }
fn hint_topic<'it>(it: &'it gossip::wire::Hint) -> &'it str { <gossip::wire::Hint>::topic(it) }
fn hint_body<'it>(it: &'it gossip::wire::Hint) -> &'it [u8] { <gossip::wire::Hint>::body(it) }
fn hint_traits() where gossip::wire::Hint: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn history_build() { let _ = |genesis: std::option::Option<gossip::ClusterId>, unknown: bool| -> gossip::wire::History { gossip::wire::History { genesis, unknown } }; }
fn history_traits() where gossip::wire::History: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn item_build_record() { let _ = |field_0: std::sync::Arc<gossip::Record>| -> gossip::wire::Item { gossip::wire::Item::Record(field_0) }; }
fn item_build_opinions() { let _ = |field_0: std::sync::Arc<gossip::wire::Opinions>| -> gossip::wire::Item { gossip::wire::Item::Opinions(field_0) }; }
fn item_build_stamp() { let _ = |field_0: gossip::wire::Stamp| -> gossip::wire::Item { gossip::wire::Item::Stamp(field_0) }; }
fn item_build_want() { let _ = |field_0: gossip::wire::Key| -> gossip::wire::Item { gossip::wire::Item::Want(field_0) }; }
fn item_build_padding() { let _ = |field_0: gossip::wire::Padding| -> gossip::wire::Item { gossip::wire::Item::Padding(field_0) }; }
fn item_build_more() { let _ = |field_0: gossip::wire::More| -> gossip::wire::Item { gossip::wire::Item::More(field_0) }; }
fn item_match(it: &gossip::wire::Item) { match it {
    gossip::wire::Item::Record { .. } => {}
    gossip::wire::Item::Opinions { .. } => {}
    gossip::wire::Item::Stamp { .. } => {}
    gossip::wire::Item::Want { .. } => {}
    gossip::wire::Item::Padding { .. } => {}
    gossip::wire::Item::More { .. } => {}
} }
fn item_traits() where gossip::wire::Item: serde::ser::Serialize + std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn item_traits_2<'de>() { fn has<'de>() where gossip::wire::Item: serde::de::Deserialize<'de> {} has(); }

fn key_build() { let _ = |field_0: u64| -> gossip::wire::Key { gossip::wire::Key(field_0) }; }
fn key_traits() where gossip::wire::Key: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn key_traits_2<'de>() { fn has<'de>() where gossip::wire::Key: serde::de::Deserialize<'de> {} has(); }

fn level_of(phi: f64) -> gossip::wire::Level { <gossip::wire::Level>::of(phi) }
fn level_phi(it: gossip::wire::Level) -> f64 { <gossip::wire::Level>::phi(it) }
fn level_with_reason(it: gossip::wire::Level, reason: gossip::SuspicionReason) -> gossip::wire::Level { <gossip::wire::Level>::with_reason(it, reason) }
fn level_reason(it: gossip::wire::Level) -> gossip::SuspicionReason { <gossip::wire::Level>::reason(it) }
fn level_traits() where gossip::wire::Level: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn level_traits_2<'de>() { fn has<'de>() where gossip::wire::Level: serde::de::Deserialize<'de> {} has(); }

use gossip::core::quorum::Message as _;
fn message_build_founding() { let _ = |founders: gossip::core::quorum::Founders, complete: bool| -> gossip::wire::Message { gossip::wire::Message::Founding { founders, complete } }; }
fn message_build_misfounded() { let _ = |names: gossip::core::quorum::Names| -> gossip::wire::Message { gossip::wire::Message::Misfounded { names } }; }
fn message_build_register() { let _ = |base: gossip::Epoch, hash: u64, message: gossip::wire::RegisterMessage| -> gossip::wire::Message { gossip::wire::Message::Register { base, hash, message } }; }
fn message_build_ask() { let _ = |question: u32, subject: gossip::core::quorum::Subject| -> gossip::wire::Message { gossip::wire::Message::Ask { question, subject } }; }
fn message_build_answer() { let _ = |question: u32, subject: gossip::core::quorum::Subject, opinion: gossip::Opinion| -> gossip::wire::Message { gossip::wire::Message::Answer { question, subject, opinion } }; }
fn message_build_certificate() { let _ = |subject: gossip::core::quorum::Subject, since: gossip::Epoch| -> gossip::wire::Message { gossip::wire::Message::Certificate { subject, since } }; }
fn message_build_inquire() { let _ = |question: u32, subject: gossip::core::quorum::Subject| -> gossip::wire::Message { gossip::wire::Message::Inquire { question, subject } }; }
fn message_build_testimony() { let _ = |question: u32, opinion: gossip::Opinion, silent_ms: u32| -> gossip::wire::Message { gossip::wire::Message::Testimony { question, opinion, silent_ms } }; }
fn message_build_sealed() { let _ = |epoch: gossip::Epoch, certified: std::option::Option<gossip::Epoch>| -> gossip::wire::Message { gossip::wire::Message::Sealed { epoch, certified } }; }
fn message_build_enlist() { let _ = || -> gossip::wire::Message { gossip::wire::Message::Enlist }; }
fn message_build_enlisted() { let _ = |name: gossip::NodeId| -> gossip::wire::Message { gossip::wire::Message::Enlisted { name } }; }
fn message_build_fetch() { let _ = |after: std::option::Option<gossip::Epoch>, snapshot: std::option::Option<(gossip::Epoch, u32)>| -> gossip::wire::Message { gossip::wire::Message::Fetch { after, snapshot } }; }
fn message_build_decided() { let _ = |epoch: gossip::Epoch, before: u64, delta: gossip::core::quorum::Delta| -> gossip::wire::Message { gossip::wire::Message::Decided { epoch, before, delta } }; }
fn message_build_snapshot() { let _ = |epoch: gossip::Epoch, hash: u64, len: u32, at: u32, part: gossip::wire::Bytes| -> gossip::wire::Message { gossip::wire::Message::Snapshot { epoch, hash, len, at, part } }; }
fn message_build_request() { let _ = |owner: gossip::Identity, number: u64, wish: gossip::core::quorum::RequestKind| -> gossip::wire::Message { gossip::wire::Message::Request { owner, number, wish } }; }
fn message_build_denied() { let _ = |number: u64, reason: gossip::Denial| -> gossip::wire::Message { gossip::wire::Message::Denied { number, reason } }; }
fn message_match(it: &gossip::wire::Message) { match it {
    gossip::wire::Message::Founding { .. } => {}
    gossip::wire::Message::Misfounded { .. } => {}
    gossip::wire::Message::Register { .. } => {}
    gossip::wire::Message::Ask { .. } => {}
    gossip::wire::Message::Answer { .. } => {}
    gossip::wire::Message::Certificate { .. } => {}
    gossip::wire::Message::Inquire { .. } => {}
    gossip::wire::Message::Testimony { .. } => {}
    gossip::wire::Message::Sealed { .. } => {}
    gossip::wire::Message::Enlist { .. } => {}
    gossip::wire::Message::Enlisted { .. } => {}
    gossip::wire::Message::Fetch { .. } => {}
    gossip::wire::Message::Decided { .. } => {}
    gossip::wire::Message::Snapshot { .. } => {}
    gossip::wire::Message::Request { .. } => {}
    gossip::wire::Message::Denied { .. } => {}
} }
fn message_traits() where gossip::wire::Message: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn message_traits_2<'de>() { fn has<'de>() where gossip::wire::Message: serde::de::Deserialize<'de> {} has(); }

fn micros_of(time: std::time::Duration) -> gossip::wire::Micros { <gossip::wire::Micros>::of(time) }
fn micros_get(it: gossip::wire::Micros) -> std::time::Duration { <gossip::wire::Micros>::get(it) }
fn micros_traits() where gossip::wire::Micros: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn micros_traits_2<'de>() { fn has<'de>() where gossip::wire::Micros: serde::de::Deserialize<'de> {} has(); }

fn minor_first() -> gossip::wire::Minor { const { <gossip::wire::Minor>::FIRST } }
fn minor_more() -> gossip::wire::Minor { const { <gossip::wire::Minor>::MORE } }
fn minor_reachability() -> gossip::wire::Minor { const { <gossip::wire::Minor>::REACHABILITY } }
fn minor_refusals() -> gossip::wire::Minor { const { <gossip::wire::Minor>::REFUSALS } }
fn minor_ours() -> gossip::wire::Minor { const { <gossip::wire::Minor>::OURS } }
fn minor_level() -> gossip::wire::Minor { const { <gossip::wire::Minor>::LEVEL } }
const fn minor_get(it: gossip::wire::Minor) -> u8 { <gossip::wire::Minor>::get(it) }
const fn minor_new(number: u8) -> std::option::Option<gossip::wire::Minor> { <gossip::wire::Minor>::new(number) }
fn minor_announce(random: [u8; 11]) -> gossip::BootId { <gossip::wire::Minor>::announce(random) }
fn minor_announced(boot: gossip::BootId) -> gossip::wire::Minor { <gossip::wire::Minor>::announced(boot) }
fn minor_traits() where gossip::wire::Minor: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn more_build_history() { let _ = |field_0: gossip::wire::History| -> gossip::wire::More { gossip::wire::More::History(field_0) }; }
fn more_build_hint() { let _ = |field_0: gossip::wire::Hint| -> gossip::wire::More { gossip::wire::More::Hint(field_0) }; }
fn more_build_time() { let _ = |field_0: gossip::wire::Time| -> gossip::wire::More { gossip::wire::More::Time(field_0) }; }
fn more_build_pace() { let _ = |field_0: gossip::wire::Pace| -> gossip::wire::More { gossip::wire::More::Pace(field_0) }; }
fn more_build_reachability() { let _ = |field_0: gossip::wire::Reachability| -> gossip::wire::More { gossip::wire::More::Reachability(field_0) }; }
fn more_build_caller() { let _ = |field_0: gossip::wire::Caller| -> gossip::wire::More { gossip::wire::More::Caller(field_0) }; }
fn more_build_exit() { let _ = |field_0: std::boxed::Box<gossip::exit::ExitNotice>| -> gossip::wire::More { gossip::wire::More::Exit(field_0) }; }
fn more_build_state_summary() { let _ = |field_0: gossip::wire::StateSummary| -> gossip::wire::More { gossip::wire::More::StateSummary(field_0) }; }
fn more_build_state_rounds() { let _ = |field_0: gossip::wire::StateRounds| -> gossip::wire::More { gossip::wire::More::StateRounds(field_0) }; }
fn more_build_state() { let _ = |field_0: gossip::wire::StateMessage| -> gossip::wire::More { gossip::wire::More::State(field_0) }; }
fn more_build_report_refusal() { let _ = || -> gossip::wire::More { gossip::wire::More::ReportRefusal }; }
fn more_build_probe_refused() { let _ = |field_0: gossip::wire::Tag| -> gossip::wire::More { gossip::wire::More::ProbeRefused(field_0) }; }
fn more_build_failure_reports() { let _ = |field_0: std::boxed::Box<[gossip::wire::FailureReport]>| -> gossip::wire::More { gossip::wire::More::FailureReports(field_0) }; }
fn more_build_batch() { let _ = |field_0: gossip::wire::Batch| -> gossip::wire::More { gossip::wire::More::Batch(field_0) }; }
fn more_build_unknown() { let _ = |kind: u16, len: u16| -> gossip::wire::More { gossip::wire::More::Unknown { kind, len } }; }
fn more_match(it: &gossip::wire::More) { match it {
    gossip::wire::More::History { .. } => {}
    gossip::wire::More::Hint { .. } => {}
    gossip::wire::More::Time { .. } => {}
    gossip::wire::More::Pace { .. } => {}
    gossip::wire::More::Reachability { .. } => {}
    gossip::wire::More::Caller { .. } => {}
    gossip::wire::More::Exit { .. } => {}
    gossip::wire::More::StateSummary { .. } => {}
    gossip::wire::More::StateRounds { .. } => {}
    gossip::wire::More::State { .. } => {}
    gossip::wire::More::ReportRefusal { .. } => {}
    gossip::wire::More::ProbeRefused { .. } => {}
    gossip::wire::More::FailureReports { .. } => {}
    gossip::wire::More::Batch { .. } => {}
    gossip::wire::More::Unknown { .. } => {}
    _ => {}
} }
fn more_traits() where gossip::wire::More: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn more_traits_2<'de>() { fn has<'de>() where gossip::wire::More: serde::de::Deserialize<'de> {} has(); }

fn opinions_build() { let _ = |observer: gossip::wire::Key, incarnation: gossip::Incarnation, version: gossip::Version, doubts: gossip::wire::Doubts| -> gossip::wire::Opinions { gossip::wire::Opinions { observer, incarnation, version, doubts } }; }
fn opinions_stamp(it: &gossip::wire::Opinions) -> (gossip::Incarnation, gossip::Version) { <gossip::wire::Opinions>::stamp(it) }
fn opinions_of<'it>(it: &'it gossip::wire::Opinions, target: gossip::wire::Key) -> std::option::Option<&'it gossip::wire::Doubt> { <gossip::wire::Opinions>::of(it, target) }
fn opinions_traits() where gossip::wire::Opinions: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn opinions_traits_2<'de>() { fn has<'de>() where gossip::wire::Opinions: serde::de::Deserialize<'de> {} has(); }

fn pace_skips_max() -> u8 { const { <gossip::wire::Pace>::SKIPS_MAX } }
fn pace_new(skips: u8, spares: u8) -> gossip::wire::Pace { <gossip::wire::Pace>::new(skips, spares) }
fn pace_skips(it: gossip::wire::Pace) -> u8 { <gossip::wire::Pace>::skips(it) }
fn pace_spares(it: gossip::wire::Pace) -> u8 { <gossip::wire::Pace>::spares(it) }
fn pace_traits() where gossip::wire::Pace: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn padding_of(len: usize) -> gossip::wire::Padding { <gossip::wire::Padding>::of(len) }
fn padding_traits() where gossip::wire::Padding: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn padding_traits_2<'de>() { fn has<'de>() where gossip::wire::Padding: serde::de::Deserialize<'de> {} has(); }

fn reach_build_reachable() { let _ = || -> gossip::wire::Reach { gossip::wire::Reach::Reachable }; }
fn reach_build_unreachable() { let _ = || -> gossip::wire::Reach { gossip::wire::Reach::Unreachable }; }
fn reach_build_forgotten() { let _ = || -> gossip::wire::Reach { gossip::wire::Reach::Forgotten }; }
fn reach_match(it: &gossip::wire::Reach) { match it {
    gossip::wire::Reach::Reachable { .. } => {}
    gossip::wire::Reach::Unreachable { .. } => {}
    gossip::wire::Reach::Forgotten { .. } => {}
    _ => {}
} }
fn reach_traits() where gossip::wire::Reach: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn reachability_build() { let _ = |key: gossip::wire::Key, incarnation: gossip::Incarnation, reach: gossip::wire::Reach| -> gossip::wire::Reachability { gossip::wire::Reachability { key, incarnation, reach } }; }
fn reachability_traits() where gossip::wire::Reachability: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

use gossip::core::register::RegisterMessage as _;
fn register_message_build_prepare() { let _ = |ballot: gossip::wire::Ballot| -> gossip::wire::RegisterMessage { gossip::wire::RegisterMessage::Prepare { ballot } }; }
fn register_message_build_promise() { let _ = |ballot: gossip::wire::Ballot, accepted: std::option::Option<(gossip::wire::Ballot, gossip::core::quorum::Delta)>| -> gossip::wire::RegisterMessage { gossip::wire::RegisterMessage::Promise { ballot, accepted } }; }
fn register_message_build_accept() { let _ = |ballot: gossip::wire::Ballot, delta: gossip::core::quorum::Delta| -> gossip::wire::RegisterMessage { gossip::wire::RegisterMessage::Accept { ballot, delta } }; }
fn register_message_build_accepted() { let _ = |ballot: gossip::wire::Ballot| -> gossip::wire::RegisterMessage { gossip::wire::RegisterMessage::Accepted { ballot } }; }
fn register_message_build_beaten() { let _ = |ballot: gossip::wire::Ballot, promised: gossip::wire::Ballot| -> gossip::wire::RegisterMessage { gossip::wire::RegisterMessage::Beaten { ballot, promised } }; }
fn register_message_match(it: &gossip::wire::RegisterMessage) { match it {
    gossip::wire::RegisterMessage::Prepare { .. } => {}
    gossip::wire::RegisterMessage::Promise { .. } => {}
    gossip::wire::RegisterMessage::Accept { .. } => {}
    gossip::wire::RegisterMessage::Accepted { .. } => {}
    gossip::wire::RegisterMessage::Beaten { .. } => {}
} }
fn register_message_traits() where gossip::wire::RegisterMessage: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn register_message_traits_2<'de>() { fn has<'de>() where gossip::wire::RegisterMessage: serde::de::Deserialize<'de> {} has(); }

fn reject_build_size() { let _ = || -> gossip::wire::Reject { gossip::wire::Reject::Size }; }
fn reject_build_magic() { let _ = || -> gossip::wire::Reject { gossip::wire::Reject::Magic }; }
fn reject_build_version() { let _ = || -> gossip::wire::Reject { gossip::wire::Reject::Version }; }
fn reject_build_newer() { let _ = || -> gossip::wire::Reject { gossip::wire::Reject::Newer }; }
fn reject_build_flags() { let _ = || -> gossip::wire::Reject { gossip::wire::Reject::Flags }; }
fn reject_build_cluster() { let _ = || -> gossip::wire::Reject { gossip::wire::Reject::Cluster }; }
fn reject_build_checksum() { let _ = || -> gossip::wire::Reject { gossip::wire::Reject::Checksum }; }
fn reject_build_malformed() { let _ = || -> gossip::wire::Reject { gossip::wire::Reject::Malformed }; }
fn reject_build_range() { let _ = || -> gossip::wire::Reject { gossip::wire::Reject::Range }; }
fn reject_build_misplaced() { let _ = || -> gossip::wire::Reject { gossip::wire::Reject::Misplaced }; }
fn reject_build_key() { let _ = || -> gossip::wire::Reject { gossip::wire::Reject::Key }; }
fn reject_build_replay() { let _ = || -> gossip::wire::Reject { gossip::wire::Reject::Replay }; }
fn reject_match(it: &gossip::wire::Reject) { match it {
    gossip::wire::Reject::Size { .. } => {}
    gossip::wire::Reject::Magic { .. } => {}
    gossip::wire::Reject::Version { .. } => {}
    gossip::wire::Reject::Newer { .. } => {}
    gossip::wire::Reject::Flags { .. } => {}
    gossip::wire::Reject::Cluster { .. } => {}
    gossip::wire::Reject::Checksum { .. } => {}
    gossip::wire::Reject::Malformed { .. } => {}
    gossip::wire::Reject::Range { .. } => {}
    gossip::wire::Reject::Misplaced { .. } => {}
    gossip::wire::Reject::Key { .. } => {}
    gossip::wire::Reject::Replay { .. } => {}
    _ => {}
} }
fn reject_all() -> [gossip::wire::Reject; 10] { const { <gossip::wire::Reject>::ALL } }
fn reject_traits() where gossip::wire::Reject: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

use gossip::core::register::Round as _;
fn round_next(it: gossip::wire::Round) -> std::option::Option<gossip::wire::Round> { <gossip::wire::Round>::next(it) }
fn round_is_absurd_after(it: gossip::wire::Round, known: gossip::wire::Round) -> bool { <gossip::wire::Round>::is_absurd_after(it, known) }
fn round_towards(it: gossip::wire::Round, heard: gossip::wire::Round) -> gossip::wire::Round { <gossip::wire::Round>::towards(it, heard) }
fn round_traits() where gossip::wire::Round: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::convert::TryFrom<u64, Error = &'static str> + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn round_traits_2<'de>() { fn has<'de>() where gossip::wire::Round: serde::de::Deserialize<'de> {} has(); }
fn round_traits_3() where u64: std::convert::From<gossip::wire::Round> {}

fn stamp_build() { let _ = |key: gossip::wire::Key, record: (gossip::Incarnation, gossip::Version), opinions: std::option::Option<(gossip::Incarnation, gossip::Version)>| -> gossip::wire::Stamp { gossip::wire::Stamp { key, record, opinions } }; }
fn stamp_traits() where gossip::wire::Stamp: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn stamp_traits_2<'de>() { fn has<'de>() where gossip::wire::Stamp: serde::de::Deserialize<'de> {} has(); }

fn state_message_traits() where gossip::wire::StateMessage: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn state_rounds_traits() where gossip::wire::StateRounds: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn state_summary_fields(it: &gossip::wire::StateSummary) { let _: &u64 = &it.latest; let _: &u64 = &it.digest; }
fn state_summary_traits() where gossip::wire::StateSummary: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn sums_from_fn(digest: impl std::ops::FnMut(usize) -> u32) -> gossip::wire::Sums { <gossip::wire::Sums>::from_fn(digest) }
fn sums_iter(it: &gossip::wire::Sums) -> impl std::iter::Iterator<Item = u32> { <gossip::wire::Sums>::iter(it) }
fn sums_traits() where gossip::wire::Sums: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn sums_traits_2<'de>() { fn has<'de>() where gossip::wire::Sums: serde::de::Deserialize<'de> {} has(); }

fn survey_build() { let _ = |digest: gossip::wire::Tag, wall: std::option::Option<u64>, contact: std::option::Option<gossip::wire::Contact>| -> gossip::wire::Survey { gossip::wire::Survey { digest, wall, contact } }; }
fn survey_traits() where gossip::wire::Survey: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn survey_traits_2<'de>() { fn has<'de>() where gossip::wire::Survey: serde::de::Deserialize<'de> {} has(); }

fn tag_build() { let _ = |field_0: u32| -> gossip::wire::Tag { gossip::wire::Tag(field_0) }; }
fn tag_traits() where gossip::wire::Tag: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn tag_traits_2<'de>() { fn has<'de>() where gossip::wire::Tag: serde::de::Deserialize<'de> {} has(); }

fn time_build() { let _ = |earliest: i64, width: u32, age: gossip::wire::Age| -> gossip::wire::Time { gossip::wire::Time { earliest, width, age } }; }
fn time_traits() where gossip::wire::Time: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn unpack_error_build() { let _ = || -> gossip::wire::UnpackError { gossip::wire::UnpackError }; }
fn unpack_error_traits() where gossip::wire::UnpackError: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::error::Error + std::fmt::Debug + std::fmt::Display + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn voucher_build() { let _ = |bond: gossip::wire::Key, electorate: gossip::Epoch, length: gossip::core::quorum::LeaseLength| -> gossip::wire::Voucher { gossip::wire::Voucher { bond, electorate, length } }; }
fn voucher_traits() where gossip::wire::Voucher: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn voucher_traits_2<'de>() { fn has<'de>() where gossip::wire::Voucher: serde::de::Deserialize<'de> {} has(); }

fn call_decode(config: &gossip::Config, bytes: &[u8], items: &mut std::vec::Vec<gossip::wire::Item>) -> std::result::Result<gossip::wire::Frame, gossip::wire::Reject> { gossip::wire::decode(config, bytes, items) }

fn call_looks_like_heartbeat(bytes: &[u8]) -> bool { gossip::wire::looks_like_heartbeat(bytes) }

fn call_pack(value: &(impl serde::ser::Serialize)) -> std::vec::Vec<u8> { gossip::wire::pack(value) }

fn call_reseal(config: &gossip::Config, bytes: &mut [u8]) { gossip::wire::reseal(config, bytes) }

fn call_unpack<'a, T: serde::de::Deserialize<'a>>(bytes: &'a [u8]) -> std::result::Result<T, gossip::wire::UnpackError> { gossip::wire::unpack::<T>(bytes) }
