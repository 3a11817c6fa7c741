//! Does work in a network namespace, without a helper program.

use std::fs::File;
use std::os::fd::AsFd as _;
use std::{io, thread};

use anyhow::{Context as _, anyhow};
use rustix::thread::{LinkNameSpaceType, move_into_link_name_space};

/// Calls `work` on a thread that has entered the namespace. What it opens or starts stays there.
pub(super) fn inside<T: Send>(
    name: &str,
    work: impl FnOnce() -> io::Result<T> + Send,
) -> anyhow::Result<T> {
    let namespace =
        File::open(format!("/run/netns/{name}")).with_context(|| format!("cannot open {name}"))?;
    let enter_and_work = || {
        move_into_link_name_space(namespace.as_fd(), Some(LinkNameSpaceType::Network))?;
        work()
    };
    let result = thread::scope(|scope| scope.spawn(enter_and_work).join());
    Ok(result.map_err(|_| anyhow!("the thread that enters {name} has panicked"))??)
}
