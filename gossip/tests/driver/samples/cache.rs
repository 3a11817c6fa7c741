use gossip::Pool;
use gossip::pool::Change;
use std::collections::HashMap;
use std::sync::Mutex;
use std::time::Duration;
use tokio::time::Instant;

const TIME_TO_LIVE: Duration = Duration::from_secs(30);

/// Each value is stored with the time at which it was loaded.
type Cache = Mutex<HashMap<String, (Instant, Vec<u8>)>>;

fn get(cache: &Cache, key: &str) -> Option<Vec<u8>> {
    let cache = cache.lock().unwrap();
    let (loaded, value) = cache.get(key)?;
    (loaded.elapsed() < TIME_TO_LIVE).then(|| value.clone())
}

async fn drop_moved_keys(pool: &Pool, cache: &Cache) {
    let mut changes = pool.changes();
    while let Some(change) = changes.next().await {
        let mut cache = cache.lock().unwrap();
        match change {
            // Other nodes may have owned this node's keys for a while.
            Change::Updated { after: peer, .. } | Change::Removed(peer)
                if peer.id() == pool.node().id() =>
            {
                cache.clear();
            }
            _ => {
                let members = pool.snapshot();
                cache.retain(|key, _| members.owns(key));
            }
        }
    }
}
