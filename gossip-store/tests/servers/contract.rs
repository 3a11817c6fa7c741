//! What every store must do.

use std::fmt::{Debug, Display};
use std::time::{Duration, Instant};

use gossip::store::{Store, Version};
use tokio::task::JoinSet;

/// Checks reads and swaps on a store without a record. `open` makes a client, and `delete` removes
/// the record.
pub(crate) async fn check<S: Store>(open: impl Fn() -> S, delete: impl Fn()) {
    let (mut one, mut other) = (open(), open());
    assert_eq!(one.read().await, Ok(None));
    let first = one.swap(None, b"first").await.unwrap().unwrap();
    assert_eq!(other.swap(None, b"again").await, Ok(None));
    assert_eq!(other.read().await, Ok(Some((first.clone(), b"first".to_vec()))));

    let large: Vec<u8> = (0..=u8::MAX).cycle().take(128 << 10).collect();
    let second = other.swap(Some(&first), &large).await.unwrap().unwrap();
    assert_eq!(one.swap(Some(&first), b"stale").await, Ok(None));
    assert_eq!(one.read().await, Ok(Some((second.clone(), large))));
    // A client need not have read the version that it names.
    let third = open().swap(Some(&second), b"").await.unwrap().unwrap();
    assert_eq!(one.read().await, Ok(Some((third.clone(), Vec::new()))));

    delete();
    assert_eq!(one.swap(Some(&third), b"revived").await, Ok(None));
    assert_eq!(one.read().await, Ok(None));

    // The first race creates the record, and the others replace it.
    let mut version = None;
    for round in 0..5 {
        let mut racers = JoinSet::new();
        for racer in 0..4 {
            let (mut store, version) = (open(), version.clone());
            racers.spawn(async move {
                let record = vec![round, racer];
                store
                    .swap(version.as_ref(), &record)
                    .await
                    .unwrap()
                    .map(|version| (version, record))
            });
        }
        let winners: Vec<_> = racers.join_all().await.into_iter().flatten().collect();
        assert_eq!(winners, [one.read().await.unwrap().unwrap()]);
        version = Some(winners[0].0.clone());
    }
}

/// Repeats a request until it returns something, while a server elects a leader or reloads its
/// rules.
pub(crate) async fn eventually<T, E: Debug>(mut request: impl AsyncFnMut() -> Result<T, E>) -> T {
    let deadline = Instant::now() + Duration::from_mins(1);
    loop {
        match request().await {
            Ok(value) => return value,
            Err(error) => assert!(Instant::now() < deadline, "{error:?}"),
        }
        tokio::time::sleep(Duration::from_millis(50)).await;
    }
}

/// Replaces the record as a node does: after an error, it reads and tries again.
pub(crate) async fn replace(store: &mut impl Store, record: &[u8]) -> Version {
    let attempt = async || {
        let version = store.read().await?.map(|(version, _)| version);
        store
            .swap(version.as_ref(), record)
            .await?
            .ok_or(Box::<dyn std::error::Error>::from("conflict"))
    };
    eventually(attempt).await
}

#[track_caller]
pub(crate) fn assert_fails<T: Debug, E: Display>(result: Result<T, E>, part: &str) {
    match result {
        Ok(value) => panic!("{value:?} instead of an error with {part:?}"),
        Err(error) => assert!(error.to_string().contains(part), "{part:?} is not in: {error}"),
    }
}
