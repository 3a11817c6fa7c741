//! A hook that changes every datagram as it leaves, for tests of the checkers.

use gossip::Config;
use gossip::wire::{Frame, Item, decode};

use crate::frame::encoded;

/// Changes a datagram, given its sender.
pub type Tamper = Box<dyn Tampering>;

/// A closure that changes datagrams, and can be cloned with its world.
pub trait Tampering: Send {
    fn apply(&mut self, from: usize, bytes: Box<[u8]>) -> Box<[u8]>;
    fn copy(&self) -> Tamper;
}

impl<F: FnMut(usize, Box<[u8]>) -> Box<[u8]> + Clone + Send + 'static> Tampering for F {
    fn apply(&mut self, from: usize, bytes: Box<[u8]>) -> Box<[u8]> {
        self(from, bytes)
    }

    fn copy(&self) -> Tamper {
        Box::new(self.clone())
    }
}

impl Clone for Tamper {
    fn clone(&self) -> Self {
        (**self).copy()
    }
}

/// Decodes each datagram, lets `change` edit it, and encodes it again with a valid checksum.
///
/// It uses the public wire module, as another implementation of the protocol would.
pub fn forge(
    config: &Config,
    mut change: impl FnMut(usize, &mut Frame, &mut Vec<Item>) + Clone + Send + 'static,
) -> Tamper {
    let config = config.clone();
    Box::new(move |from, bytes: Box<[u8]>| {
        let mut items = Vec::new();
        let Ok(mut frame) = decode(&config, &bytes, &mut items) else { return bytes };
        change(from, &mut frame, &mut items);
        encoded(&config, &frame, &items).into()
    })
}
