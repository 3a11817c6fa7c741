//! Data directories that fail, or are restored from a backup.

use std::time::Duration;

use gossip::member::Refusal;
use gossip::voters::{StorageState, View};
use gossip::{Event, Node};

use crate::common::{
    NAMES, in_quorum, loopback_voter, reported, soon, start_loopback_voters, until,
    with_short_lease,
};

/// I3: the backup lacks the promises that the voter has made since. So the node does not vote, and
/// rejoins under a new storage id.
#[tokio::test]
async fn a_voter_that_is_put_back_from_a_backup_has_to_be_made_a_voter_again() {
    let dir = tempfile::tempdir().expect("a directory");
    let mut nodes =
        start_loopback_voters(dir.path(), async |voter| with_short_lease(voter).start().await)
            .await;
    in_quorum(&nodes[2]).await;
    let state = dir.path().join("n3/state");
    soon("the end", nodes.remove(2).shutdown()).await;
    let third = || with_short_lease(loopback_voter("n3", dir.path(), &nodes));
    let backup = std::fs::read(&state).expect("a state");
    let again = third().start().await.expect("starts");
    in_quorum(&again).await;
    let lived = again.identity().await.expect("runs");
    soon("the end", again.shutdown()).await;

    std::fs::write(&state, backup).expect("put back");
    let back = third().start().await.expect("starts");
    reported(&back, "a refusal", |event| {
        matches!(
            event,
            Event::Refused { reason: Refusal::RolledBack { highest }, .. }
                if *highest == lived.incarnation
        )
    })
    .await;
    in_quorum(&back).await;
    let now = back.identity().await.expect("runs");
    assert!(
        now.incarnation > lived.incarnation && now.storage != lived.storage,
        "{now:?} after {lived:?}"
    );
    let votes =
        |view: &View, disk| view.voter_config.voters.iter().any(|(storage, _)| *storage == disk);
    let view = back.view().await.expect("runs").expect("it kept the views it knew");
    assert!(votes(&view, lived.storage) && !votes(&view, now.storage));

    nodes[0].change_voters(NAMES).await.expect("runs");
    until("a change", async || votes(&back.view().await.expect("runs").expect("one"), now.storage))
        .await;
    // At the next start, the node still has its new storage id.
    soon("the end", back.shutdown()).await;
    let later = third().start().await.expect("starts");
    assert_eq!(later.identity().await.expect("runs").storage, now.storage);
}

/// The test puts a directory in the way of the temporary file, so that writes fail. Missing
/// permissions would not do, since root may write everywhere.
#[tokio::test]
async fn a_voter_whose_disk_fails_says_so_and_goes_on_watching() {
    let dir = tempfile::tempdir().expect("a directory");
    let nodes =
        start_loopback_voters(dir.path(), async |voter| with_short_lease(voter).start().await)
            .await;
    drop(soon("a grant", nodes[0].acquire("db")).await.expect("granted"));
    let mut events = nodes[1].events();
    // While a write is under way, the temporary file exists, until it is renamed.
    let in_the_way = dir.path().join("n2/state.tmp");
    soon("a moment without a write", async {
        while let Err(error) = std::fs::create_dir(&in_the_way) {
            assert_eq!(error.kind(), std::io::ErrorKind::AlreadyExists);
            tokio::time::sleep(Duration::from_millis(1)).await;
        }
    })
    .await;
    // The others decide without this voter.
    drop(soon("a grant", nodes[0].acquire("db")).await.expect("granted"));
    soon("a complaint", async {
        while !matches!(events.next().await.expect("runs"), Event::StorageFailed) {}
    })
    .await;
    let storage: Vec<StorageState> = nodes.iter().map(Node::storage).collect();
    assert_eq!(storage, [StorageState::Good, StorageState::Failed, StorageState::Good]);
    drop(
        soon("a grant", nodes[2].acquire("other"))
            .await
            .expect("granted: two are a majority of three"),
    );
    assert_eq!(nodes[1].members().await.expect("runs").len(), 3);
    assert!(nodes[0].members().await.expect("runs").len() == 3, "no node has left");

    std::fs::remove_dir(&in_the_way).expect("removed");
    until("a write", async || nodes[1].storage() == StorageState::Good).await;
    soon("the end", nodes[2].shutdown()).await;
    drop(soon("a grant", nodes[0].acquire("third")).await.expect("granted: it votes again"));
}
