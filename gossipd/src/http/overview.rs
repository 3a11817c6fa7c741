//! The page, and the overviews of the cluster that it draws.
//!
//! Overviews are made only while there are subscribers, and once for all of them.

use std::sync::{Arc, Mutex, MutexGuard, PoisonError, Weak};
use std::time::Duration;

use axum::body::Bytes;
use axum::http::header;
use axum::response::{AppendHeaders, IntoResponse, Response};
use gossip::error::Stopped;
use gossip_page::{Collector, File, HEADERS};
use tokio::sync::watch;
use tokio::time::{Instant, sleep_until};

use super::watch::{Format, Watcher};
use crate::agent::Agent;
use crate::answer::Problem;
use crate::event_log::Read;
use crate::task::spawn;

/// How often there is a new overview while nothing happens.
const IDLE_INTERVAL: Duration = Duration::from_secs(1);
/// In a large cluster an overview takes the node a while, and comes less often: it takes at most
/// this part of the node's time.
const INTERVAL_PER_COST: u32 = 50;
/// After an event the next overview comes this soon, with all that happens together.
const EVENT_DELAY: Duration = Duration::from_millis(50);
/// Two overviews are at least so far apart, whatever happens.
const INTERVAL_MIN: Duration = Duration::from_millis(250);

pub(super) fn serve(file: &'static File) -> impl IntoResponse {
    (AppendHeaders(HEADERS), [(header::CONTENT_TYPE, file.media_type)], file.text)
}

/// The newest overview, shared by all subscribers.
#[derive(Debug, Clone, Default)]
pub(super) struct Overviews(Arc<Mutex<Weak<watch::Sender<Bytes>>>>);

impl Overviews {
    pub(super) fn stream(&self, agent: &Agent, mut watcher: Watcher) -> Result<Response, Problem> {
        let mut newest = self.subscribe(agent);
        watcher.format = Format::ServerSent;
        watcher.stream(true, async move |out| {
            // The producer ends with the node.
            while newest.changed().await.is_ok() {
                let overview = newest.borrow_and_update().clone();
                out.send(overview).await;
            }
        })
    }

    /// Subscribes to the newest overview and all later ones. The first subscriber starts the
    /// producer.
    fn subscribe(&self, agent: &Agent) -> watch::Receiver<Bytes> {
        let mut producer = self.producer();
        if let Some(overviews) = producer.upgrade() {
            let mut newest = overviews.subscribe();
            if !newest.borrow().is_empty() {
                newest.mark_changed();
            }
            return newest;
        }
        let (overviews, newest) = watch::channel(Bytes::new());
        let overviews = Arc::new(overviews);
        *producer = Arc::downgrade(&overviews);
        let (all, agent) = (self.clone(), agent.clone());
        spawn(async move {
            // Once the node has stopped there is nothing to produce.
            _ = all.produce(&agent, &overviews).await;
        });
        newest
    }

    fn producer(&self) -> MutexGuard<'_, Weak<watch::Sender<Bytes>>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Makes overviews until there are no subscribers.
    async fn produce(
        &self,
        agent: &Agent,
        overviews: &watch::Sender<Bytes>,
    ) -> Result<(), Stopped> {
        let node = agent.node();
        let mut collector = Collector::new(cluster(agent), node.id().clone());
        // Events from before the first subscriber.
        let past = agent.event_log().entries();
        for entry in &past {
            collector.hear(since_start(entry.record.line.t), &entry.record.line.report);
        }
        let mut events = agent.event_log().read(past.last().map(|entry| entry.record.id));
        drop(past);
        loop {
            let began = Instant::now();
            let now = agent.started().elapsed();
            collector.poll(now, node).await?;
            let interval = (INTERVAL_PER_COST * began.elapsed()).max(IDLE_INTERVAL);
            let mut overview = collector.picture(now);
            overview.next_in = interval.as_secs_f64();
            let overview = serde_json::to_string(&overview).unwrap_or_default();
            overviews.send_replace(format!("data: {overview}\n\n").into());
            let mut next = began + interval;
            loop {
                tokio::select! {
                    () = sleep_until(next) => break,
                    event = events.next() => match event {
                        Some(Read::Event(entry)) => {
                            collector.hear(
                                since_start(entry.record.line.t), &entry.record.line.report
                            );
                            next = next.min(
                                (Instant::now() + EVENT_DELAY).max(began + INTERVAL_MIN)
                            );
                        }
                        Some(Read::Lost { .. }) => {}
                        // The node has stopped.
                        None => return Ok(()),
                    },
                    () = overviews.closed() => {
                        let mut producer = self.producer();
                        // The lock keeps new subscribers out.
                        if overviews.receiver_count() == 0 {
                            *producer = Weak::new();
                            return Ok(());
                        }
                    }
                }
            }
        }
    }
}

fn cluster(agent: &Agent) -> String {
    let setting = agent.settings().settings.iter().find(|setting| setting.name == "cluster");
    setting.and_then(|setting| setting.value.clone()).unwrap_or_default()
}

fn since_start(t: f64) -> Duration {
    Duration::try_from_secs_f64(t).unwrap_or_default()
}
