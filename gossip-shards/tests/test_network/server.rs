//! A server of the [service](super::service), in which each of eight shards has a log.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex};

use gossip::Node;
use gossip::testing::Outcome;
use gossip_shards::{Handler, Shard, ShardId, Shards};
use tokio::sync::mpsc;

use super::service::{Job, Owner, Server, Service};

/// From how many first seeds each bug is searched and shrunk.
pub(super) const SEARCHES: u64 = 1;

#[derive(Clone)]
pub(super) struct TestedServer {
    service: Service,
    shards: Shards,
    /// The way to the latest handler of each shard on this host.
    queues: Arc<Mutex<BTreeMap<ShardId, mpsc::Sender<Job>>>>,
}

impl Server for TestedServer {
    const STARTS_WITHOUT_FAULTS: bool = true;

    async fn run(service: Service, node: Node) -> Outcome {
        let shards = Shards::new(&node, "logs", 8).await?;
        let server =
            Self { service: service.clone(), shards: shards.clone(), queues: Arc::default() };
        let router = server.clone();
        service.host.spawn(service.clone().accept(move |request| router.owner_of(request)));
        Ok(shards.participate(server).await?)
    }
}

impl TestedServer {
    fn owner_of(&self, request: u64) -> Option<Owner> {
        let shard = self.shards.shard_of(request.to_le_bytes());
        let owner = self.shards.owner_of(shard)?.id().to_string();
        if owner != self.service.host.name() {
            return Some(Owner::Remote(owner));
        }
        self.queues.lock().expect("not poisoned").get(&shard).cloned().map(Owner::Local)
    }

    async fn own(&self, shard: &Shard) -> Outcome {
        let (jobs, mut queue) = mpsc::channel(16);
        self.queues.lock().expect("not poisoned").insert(shard.id(), jobs);
        let mut log = self.service.open(shard.id().index(), shard.token().get()).await?;
        while let Some(Some(job)) = shard.until_stopped(queue.recv()).await {
            let token = shard.check()?.token();
            log.append(job, token.get()).await?;
        }
        Ok(())
    }
}

impl Handler for TestedServer {
    type Prepared = ();

    async fn prepare(&self, _: ShardId) {}

    async fn serve(&self, shard: Shard, _: Option<()>) {
        if let Err(error) = self.own(&shard).await {
            self.service.host.note(format_args!("shard {} ends: {error}", shard.id()));
        }
    }
}
