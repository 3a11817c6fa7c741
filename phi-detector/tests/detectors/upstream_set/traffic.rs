//! Calls that arrive at random times from many clients, on paused time.

use phi_detector::UpstreamSet;
use rand::rngs::Xoshiro256PlusPlus;
use rand::{RngExt as _, SeedableRng as _};
use std::cell::RefCell;
use std::ops::Range;
use std::rc::Rc;
use std::time::Duration;
use tokio::task::{JoinSet, LocalSet};
use tokio::time::{Instant, sleep_until};

/// The key and the client of an upstream are its number.
pub(super) type Set = UpstreamSet<usize, usize>;

/// The clock and the random numbers that the calls of a test share. Times are in seconds.
#[derive(Clone)]
pub(super) struct World {
    start: Instant,
    random: Rc<RefCell<Xoshiro256PlusPlus>>,
}

impl World {
    pub(super) fn new(seed: u64) -> Self {
        let random = Rc::new(RefCell::new(Xoshiro256PlusPlus::seed_from_u64(seed)));
        Self { start: Instant::now(), random }
    }

    pub(super) fn now(&self) -> f64 {
        self.start.elapsed().as_secs_f64()
    }

    pub(super) async fn sleep_until(&self, time: f64) {
        sleep_until(self.start + Duration::from_secs_f64(time)).await;
    }

    pub(super) async fn sleep(&self, seconds: f64) {
        self.sleep_until(self.now() + seconds).await;
    }

    pub(super) fn draw(&self, range: Range<f64>) -> f64 {
        self.random.borrow_mut().random_range(range)
    }

    pub(super) fn set(&self, upstreams: usize) -> Set {
        let set = Set::new((0..upstreams).map(|number| (number, number)));
        set.with_seed(self.random.borrow_mut().random())
    }

    /// Makes `rate` calls a second until the time `end`, each with a random one of the sets. Returns
    /// the time at which each call began, and its result.
    pub(super) async fn drive<T: 'static, F: Future<Output = T> + 'static>(
        &self,
        sets: &[Set],
        rate: f64,
        end: f64,
        call: impl Fn(Set) -> F,
    ) -> Vec<(f64, T)> {
        let drive = async {
            let (mut time, mut calls) = (self.now(), JoinSet::new());
            while time < end {
                time -= (1.0 - self.draw(0.0..1.0)).ln() / rate;
                self.sleep_until(time).await;
                let call = call(sets[self.draw(0.0..sets.len() as f64) as usize].clone());
                calls.spawn_local(async move { (time, call.await) });
            }
            calls.join_all().await
        };
        LocalSet::new().run_until(drive).await
    }
}
