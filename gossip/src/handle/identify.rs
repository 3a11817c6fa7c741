//! Gives a starting node its identity: a new incarnation, or that of a handover.

use std::path::PathBuf;

use crate::core::driver_api::StorageId;
use crate::driver::disk_thread::Worker;
use crate::driver::error::StartError;
use crate::driver::handover::{Handover, warn_unused};
use crate::driver::platform::Platform;
use crate::driver::storage::Storage;
use crate::driver::storage_writer::Opened;
use crate::wire::Minor;
use crate::{Config, Identity, Incarnation, NodeId};

/// Drops a handover that this node cannot continue, and logs why.
pub(super) fn usable_handover(
    platform: &Platform,
    handover: Option<Handover>,
    config: &Config,
    id: &NodeId,
    has_store: bool,
) -> Option<Handover> {
    let handover = handover?;
    if platform.is_virtual() {
        warn_unused("this node is on a test network");
        return None;
    }
    if let Some(obstacle) = handover.obstacle(config, id) {
        warn_unused(obstacle);
        return None;
    }
    if has_store {
        warn_unused("this node has a store");
        return None;
    }
    Some(handover)
}

/// Continues the handover's incarnation if it matches the storage, and returns the handover.
/// Otherwise starts a new incarnation, numbered from the storage or, without one or with a new
/// one, from the wall clock.
pub(super) async fn identify(
    platform: &Platform,
    data_dir: Option<PathBuf>,
    abandon_founding: bool,
    config: &Config,
    id: NodeId,
    handover: Option<Handover>,
) -> Result<(Option<Opened>, Identity, Option<Handover>), StartError> {
    let boot = Minor::announce(platform.random().map_err(StartError::Random)?);
    let Some(dir) = data_dir else {
        if let Some((identity, handover)) = continued(handover, None) {
            return Ok((None, identity, Some(handover)));
        }
        let incarnation = incarnation_from_wall_clock(platform);
        return Ok((None, Identity { id, storage: StorageId::default(), incarnation, boot }, None));
    };
    let fresh = StorageId(platform.random().map_err(StartError::Random)?);
    let fail = |source| StartError::Thread { purpose: "write to the data directory", source };
    let worker = Worker::start_on(platform).map_err(fail)?;
    let cluster = config.cluster().to_owned();
    let (abandoned, platform) = (config.abandoned, platform.clone());
    // The disk may hang, so it is used only on the thread that will also do all later writes.
    let opened = worker.run(move || {
        let mut storage = Storage::open(platform.clone(), &dir, &cluster, &id, fresh)?;
        if abandon_founding {
            storage.abandon_founding(fresh)?;
        }
        if let Some(cluster_id) = abandoned {
            storage.abandon_history(cluster_id, fresh)?;
        }
        if let Some((identity, handover)) = continued(handover, Some(&storage)) {
            // As at any start, the state that was read may not have been fsynced.
            storage.store(storage.durable().clone())?;
            return Ok((storage, identity, Some(handover)));
        }
        // The name may have run before, without a directory or with another. A directory that is
        // kept counts by one, because that is how members recognise one that was rolled back (I3).
        let seen =
            if storage.is_new() { incarnation_from_wall_clock(&platform).get() - 1 } else { 0 };
        let incarnation = storage.next_incarnation(seen)?;
        let identity = Identity { id, storage: storage.id(), incarnation, boot };
        Ok::<_, StartError>((storage, identity, None))
    });
    let Ok(opened) = opened.await else {
        return Err(fail(std::io::Error::other("it has panicked")));
    };
    let (storage, identity, handover) = opened?;
    Ok((Some(Opened { storage, worker }), identity, handover))
}

/// The handover and its identity, if the storage is as the previous process left it.
fn continued(
    handover: Option<Handover>,
    storage: Option<&Storage>,
) -> Option<(Identity, Handover)> {
    let handover = handover?;
    let identity = handover.0.core.identity().clone();
    let (same_storage, view) = match storage {
        Some(storage) => (storage.is_of(&identity), storage.durable().view.as_deref()),
        None => (identity.storage == StorageId::default(), None),
    };
    if same_storage && handover.0.core.continues_from(view) {
        return Some((identity, handover));
    }
    warn_unused("the data directory is another one, or has changed since");
    None
}

/// The wall clock in milliseconds. Two starts are more than 1 ms apart, and the value stays in
/// range for thousands of years.
fn incarnation_from_wall_clock(platform: &Platform) -> Incarnation {
    let since_epoch = platform.start_clocks().wall().unwrap_or_default();
    let Ok(millis) = u64::try_from(since_epoch.as_millis()) else { return Incarnation::FIRST };
    Incarnation::new(millis).unwrap_or(Incarnation::FIRST)
}
