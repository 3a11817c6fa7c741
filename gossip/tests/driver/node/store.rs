//! Nodes with a store in memory, started through the builder.

use std::sync::{Arc, Mutex};

use gossip::error::{CommandError, NodeError, StartError};
use gossip::store::{INITIAL_RECORD, Store, StoreError, Version};
use gossip::{Builder, Event};

use super::{builder, event, soon};

#[derive(Clone)]
struct Memory(Arc<Mutex<(u64, Vec<u8>)>>);

impl Memory {
    fn new() -> Self {
        Self(Arc::new(Mutex::new((0, INITIAL_RECORD.into()))))
    }
}

impl Store for Memory {
    async fn read(&mut self) -> Result<Option<(Version, Vec<u8>)>, StoreError> {
        let (revision, record) = self.0.lock().expect("not poisoned").clone();
        Ok(Some((Version::new(revision.to_string()), record)))
    }

    async fn swap(
        &mut self,
        expected: Option<&Version>,
        record: &[u8],
    ) -> Result<Option<Version>, StoreError> {
        let mut content = self.0.lock().expect("not poisoned");
        Ok((expected == Some(&Version::new(content.0.to_string()))).then(|| {
            *content = (content.0 + 1, record.to_vec());
            Version::new(content.0.to_string())
        }))
    }
}

fn pod(name: &str, store: impl Store) -> Builder {
    // A long lease, so that a busy machine does not end it.
    builder(name, &[]).lease(std::time::Duration::from_secs(1)).store(store)
}

#[tokio::test]
async fn a_lease_and_the_vote_pass_to_the_next_pod_and_survive_a_stop_of_all() {
    let store = Memory::new();
    let one = pod("one", store.clone()).start_on_thread().await.expect("starts");
    let first = soon("the first lease", one.acquire("leader")).await.expect("granted").token();
    let two = pod("two", store.clone()).start_on_thread().await.expect("starts");
    soon("joining without seeds", two.ready()).await.expect("ready");
    assert!(matches!(
        one.force_takeover().await,
        Err(NodeError::Command(CommandError::VotersAlive))
    ));

    soon("the leave", one.leave()).await.expect("leaves");
    let second = soon("the second lease", two.acquire("leader")).await.expect("granted").token();
    let status = two.store_status().await.expect("runs").expect("it has a store");
    assert!(status.voter && status.error.is_none() && second > first, "{status:?}");
    assert!(two.metrics().await.expect("runs").to_string().contains("gossip_store_up 1"));

    // The grace period is a minute, so only a retired voter lets the next pod start in time.
    soon("the last leave", two.leave()).await.expect("leaves");
    let three = pod("three", store).start().await.expect("starts");
    assert!(
        soon("the third lease", three.acquire("leader")).await.expect("granted").token() > second
    );
}

#[tokio::test]
async fn a_store_that_panics_is_reported_and_tried_again() {
    struct PanicsOnce(bool, Memory);

    impl Store for PanicsOnce {
        async fn read(&mut self) -> Result<Option<(Version, Vec<u8>)>, StoreError> {
            assert!(std::mem::replace(&mut self.0, true), "a bug in the client");
            self.1.read().await
        }

        async fn swap(
            &mut self,
            expected: Option<&Version>,
            record: &[u8],
        ) -> Result<Option<Version>, StoreError> {
            self.1.swap(expected, record).await
        }
    }

    let node = pod("one", PanicsOnce(false, Memory::new())).start().await.expect("starts");
    let mut events = node.events();
    let failed =
        |event: &Event| matches!(event, Event::StoreFailed { .. }).then(|| event.to_string());
    assert!(event(&mut events, "the failure", failed).await.contains("a bug in the client"));
    event(&mut events, "the recovery", |event| (*event == Event::StoreRecovered).then_some(()))
        .await;
}

#[tokio::test]
async fn options_that_do_not_go_with_a_store_are_rejected() {
    let pod = pod("one", Memory::new());
    for (builder, advice) in [
        (pod.clone().data_dir("unused"), "data directory"),
        (pod.clone().voters(["one"]), "initial voters"),
        (pod.bind(([0, 0, 0, 0], 0).into()), "advertise"),
    ] {
        let error = builder.start().await.expect_err("rejected");
        assert!(
            matches!(error, StartError::Store { .. }) && error.to_string().contains(advice),
            "{error}"
        );
    }
}
