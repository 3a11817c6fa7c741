//! Network interfaces whose other end is a descriptor in this process: it can read everything that
//! is sent through them.

use std::os::fd::{AsFd as _, OwnedFd};

use anyhow::Context as _;
use tun_rs::{DeviceBuilder, Layer};

const DEVICE: &str = "/dev/net/tun";

/// A network interface that this process holds. It disappears when the descriptor is closed,
/// whichever namespace it has been moved to.
#[derive(Debug)]
pub(super) struct Tap {
    /// The name that the kernel gave the interface, valid until it is moved.
    pub(super) name: String,
    /// Each read returns a frame and each write sends one, without blocking. Child processes do not
    /// inherit the descriptor.
    pub(super) descriptor: OwnedFd,
}

impl Tap {
    /// Creates an interface in the namespace of this process. It is down at first.
    pub(super) fn open() -> anyhow::Result<Self> {
        // Check this first, because the library would create the device.
        anyhow::ensure!(
            std::fs::exists(DEVICE).is_ok_and(|exists| exists),
            "{DEVICE} is missing: load the kernel's module tun"
        );
        let device = DeviceBuilder::new()
            .layer(Layer::L2)
            .enable(false)
            .build_sync()
            .with_context(|| format!("cannot make a network interface by {DEVICE}"))?;
        device.set_nonblocking(true)?;
        let descriptor = device.as_fd().try_clone_to_owned()?;
        Ok(Self { name: device.name()?, descriptor })
    }
}
