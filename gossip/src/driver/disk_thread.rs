//! A thread for blocking disk I/O, which exists for as long as the storage is open.
//!
//! tokio's blocking pool spawns threads on demand and panics if that fails. A running node must not
//! depend on it.

use std::io;
use std::sync::mpsc;
use std::thread;
use std::time::Duration;

use tokio::sync::oneshot;

use super::platform::Platform;

type Work = Box<dyn FnOnce() + Send>;

/// How long a job takes on a virtual host. It takes some time, so that a crash can come first.
const VIRTUAL_JOB_TIME: Duration = Duration::from_millis(1);

/// A thread that runs jobs in order. It exits once this is dropped and all jobs are done.
#[derive(Debug)]
pub(crate) enum Worker {
    Thread(mpsc::Sender<Work>),
    /// On a virtual host, each job is a task.
    Tasks(Platform),
}

impl Worker {
    pub(crate) fn start() -> io::Result<Self> {
        let (work, all) = mpsc::channel::<Work>();
        let name = "gossip-disk".to_owned();
        thread::Builder::new().name(name).spawn(move || {
            for work in all {
                work();
            }
        })?;
        Ok(Self::Thread(work))
    }

    pub(crate) fn start_on(platform: &Platform) -> io::Result<Self> {
        if platform.is_virtual() { Ok(Self::Tasks(platform.clone())) } else { Self::start() }
    }

    /// Runs a job on the thread. The receiver fails if the job panics. If the receiver is dropped,
    /// the thread drops the result.
    pub(crate) fn run<T: Send + 'static>(
        &self,
        work: impl FnOnce() -> T + Send + 'static,
    ) -> oneshot::Receiver<T> {
        let (done, outcome) = oneshot::channel();
        let job = move || _ = done.send(work());
        match self {
            // This fails only if an earlier job panicked, and then the receiver fails too.
            Self::Thread(jobs) => _ = jobs.send(Box::new(job)),
            Self::Tasks(platform) => platform.spawn(async {
                tokio::time::sleep(VIRTUAL_JOB_TIME).await;
                job();
            }),
        }
        outcome
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn jobs_run_on_one_thread_and_a_panic_yields_no_result() {
        let worker = Worker::start().expect("a thread");
        let (first, second) =
            (worker.run(|| thread::current().id()), worker.run(|| thread::current().id()));
        assert_eq!(first.await.expect("done"), second.await.expect("done"), "one thread for all");
        assert!(worker.run(|| panic!("on purpose")).await.is_err());
        assert!(worker.run(|| ()).await.is_err(), "and no later one");
    }

    #[tokio::test]
    async fn unclaimed_results_are_dropped() {
        let worker = Worker::start().expect("a thread");
        let (held, gone) = oneshot::channel::<()>();
        drop(worker.run(|| held));
        drop(worker);
        assert!(gone.await.is_err());
    }
}
