//! The warnings at the start about a node's directories.

use std::future::pending;

use gossip::store::{Store, StoreError, Version};
use gossip::testing::Outcome;

use crate::common::builder;
use crate::test_network::output_of_own_process;

struct SilentStore;

impl Store for SilentStore {
    async fn read(&mut self) -> Result<Option<(Version, Vec<u8>)>, StoreError> {
        pending().await
    }

    async fn swap(&mut self, _: Option<&Version>, _: &[u8]) -> Result<Option<Version>, StoreError> {
        pending().await
    }
}

fn log_to_stderr() {
    tracing_subscriber::fmt().with_ansi(false).with_writer(std::io::stderr).init();
}

/// Asserts that only the node called `name` has logged this warning, and only once.
#[track_caller]
fn assert_warns(log: &str, warning: &str, name: &str) {
    let lines = Vec::from_iter(log.lines().filter(|line| line.contains(warning)));
    assert!(matches!(lines[..], [line] if line.contains(&format!("node={name}"))), "{log}");
}

#[tokio::test]
async fn a_store_without_an_exit_directory_is_logged() -> Outcome {
    if let Some(log) = output_of_own_process() {
        assert_warns(&log, "gossip.exit_dir_missing", "careless");
        return Ok(());
    }
    log_to_stderr();
    let dir = tempfile::tempdir()?;
    for builder in [
        builder("careless", &[]).store(SilentStore),
        builder("careful", &[]).store(SilentStore).exit_dir(dir.path()),
        builder("plain", &[]),
    ] {
        builder.start().await?.shutdown().await;
    }
    Ok(())
}
