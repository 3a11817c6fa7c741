//! Keys and values in the shape of Quickwit's: five for each shard, with its prefixes, and random
//! ULIDs that do not compress.

/// The key that a writer sets last, to the wall-clock time of its write.
pub const STAMP: &str = "stamp";
pub const MEMBERS: usize = 30;
/// The keys of one member that make 10 MB in all.
pub const KEYS: usize = 2_850;

/// SplitMix64.
pub struct Rng(pub u64);

impl Rng {
    pub fn word(&mut self) -> u64 {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let z = (self.0 ^ (self.0 >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        let z = (z ^ (z >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        z ^ (z >> 31)
    }

    /// Six characters of a common time, and twenty random ones.
    fn ulid(&mut self) -> String {
        let random = (0..20)
            .map(|_| char::from(b"0123456789ABCDEFGHJKMNPQRSTVWXYZ"[self.word() as usize % 32]));
        "01JF3K".chars().chain(random).collect()
    }
}

/// The five keys of one shard of a node, as they are after `round` bursts. The keys are the same in
/// each round.
fn shard(node: usize, number: usize, round: u64) -> [(String, String); 5] {
    let seed = (number as u64) << 20 ^ (node as u64) << 44;
    let (mut names, mut values) = (Rng(!seed), Rng(seed ^ round));
    let index = format!("logs-{node:02}-{number:04}:{}", names.ulid());
    let (shard, pipeline) = (names.ulid(), names.ulid());
    let load =
        format!(r#"["{shard}:open:{}:{}"]"#, 10 + values.word() % 90, 10 + values.word() % 90);
    let score =
        format!(r#"{{"capacity_score":{},"open_shard_count":1}}"#, 10 + (node as u64 + round) % 90);
    // Positions and metrics change less often: in one burst of four, between them.
    let slow = |every: u64| Rng(((round + Rng(seed).word() % every) / every) ^ seed).word();
    [
        (format!("ingester.primary_shards:{index}:_ingest-source"), load),
        (format!("ingester.capacity_score:{index}:_ingest-source"), score),
        (
            format!("indexer.task:{pipeline}"),
            format!("{index}:_ingest-source:{:020}:{shard}", names.word()),
        ),
        (
            format!("pipeline_metrics:{index}:_ingest-source"),
            format!("{}m,{}MB/s", 1000 + slow(6) % 3000, 10 + slow(6) % 89),
        ),
        (
            format!("indexer.shard_positions:{index}:_ingest-source:{shard}"),
            format!("{:020}", slow(12) % 1_000_000_000),
        ),
    ]
}

/// The `count` keys with which a node starts. The last is [`STAMP`].
pub fn entries(node: usize, count: usize) -> Vec<(String, String)> {
    let all = (0..).flat_map(|number| shard(node, number, 0));
    all.take(count.saturating_sub(1))
        .chain((count > 0).then(|| (STAMP.to_owned(), String::new())))
        .collect()
}

/// What burst number `round` changes of a node's `count` keys: about 2.25 keys of each of `busy`
/// shards, which are spread evenly.
pub fn burst(node: usize, count: usize, busy: usize, round: u64) -> Vec<(String, String)> {
    // The last shard may be incomplete.
    let shards = count.saturating_sub(1) / 5;
    let busy = busy.min(shards);
    let changed = |number| {
        let pairs = shard(node, number, round).into_iter().zip(shard(node, number, round - 1));
        pairs.filter(|(new, old)| new != old).map(|(new, _)| new)
    };
    (0..busy).flat_map(|at| changed(at * shards / busy)).collect()
}

/// The bytes of keys and values in a cluster.
pub fn bytes(nodes: usize, keys: usize) -> usize {
    nodes * entries(0, keys).iter().map(|(key, value)| key.len() + value.len()).sum::<usize>()
}

/// Microseconds on the wall clock, which all processes share.
pub fn now() -> u64 {
    std::time::UNIX_EPOCH.elapsed().map_or(0, |since| since.as_micros() as u64)
}
