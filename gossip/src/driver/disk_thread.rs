//! A thread for work that waits for the disk, kept for as long as the storage is open.
//!
//! tokio starts a thread for such work when there is some, and panics if the system refuses it. A node that has started must
//! not depend on that.

use std::io;
use std::sync::mpsc;
use std::thread;

use tokio::sync::oneshot;

type Work = Box<dyn FnOnce() + Send>;

/// A thread that does one thing after another. It ends by itself once this is dropped and all is done.
#[derive(Debug)]
pub(crate) struct Worker {
    work: mpsc::Sender<Work>,
}

impl Worker {
    /// Starts the thread, or says why the system refuses it.
    pub(crate) fn start() -> io::Result<Self> {
        let (work, all) = mpsc::channel::<Work>();
        let name = "gossip-disk".to_owned();
        thread::Builder::new().name(name).spawn(move || all.into_iter().for_each(|work| work()))?;
        Ok(Self { work })
    }

    /// Has the thread do something. The outcome never comes if that panics. If nobody waits for it any more, the thread drops it.
    pub(crate) fn run<T: Send + 'static>(
        &self,
        work: impl FnOnce() -> T + Send + 'static,
    ) -> oneshot::Receiver<T> {
        let (done, outcome) = oneshot::channel();
        // This fails only if earlier work has panicked. Then the outcome never comes either.
        _ = self.work.send(Box::new(move || _ = done.send(work())));
        outcome
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn it_works_in_order_and_a_panic_is_no_outcome() {
        let worker = Worker::start().expect("a thread");
        let (first, second) = (worker.run(|| thread::current().id()), worker.run(|| thread::current().id()));
        assert_eq!(first.await.expect("done"), second.await.expect("done"), "one thread for all");
        assert!(worker.run(|| panic!("on purpose")).await.is_err());
        assert!(worker.run(|| ()).await.is_err(), "and no later one");
    }

    /// What nobody waits for is dropped, and the thread ends.
    #[tokio::test]
    async fn nothing_is_left_of_it() {
        let worker = Worker::start().expect("a thread");
        let (held, gone) = oneshot::channel::<()>();
        drop(worker.run(|| held));
        drop(worker);
        assert!(gone.await.is_err());
    }
}
