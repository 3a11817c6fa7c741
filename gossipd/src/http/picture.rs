//! The page, and the pictures of the cluster that it draws.
//!
//! Pictures are made only while somebody looks, and once for all who do.

use std::sync::{Arc, Mutex, MutexGuard, PoisonError, Weak};
use std::time::Duration;

use axum::Router;
use axum::body::Bytes;
use axum::http::header;
use axum::response::{AppendHeaders, IntoResponse, Response};
use axum::routing::get;
use gossip::Stopped;
use gossip_page::{FILES, File, HEADERS, STREAM, Story};
use tokio::sync::watch;
use tokio::time::{Instant, sleep_until};

use super::stream;
use crate::agent::Agent;
use crate::answer::Problem;
use crate::door::{Lobby, ToRead};
use crate::journal::Read;

/// How often there is a new picture while nothing happens.
const CALM: Duration = Duration::from_secs(1);
/// In a large cluster a picture takes the node a while, and comes less often: it takes at most this part of the node's time.
const SHARE: u32 = 50;
/// After an event the next picture comes this soon, with all that happens together.
const SOON: Duration = Duration::from_millis(50);
/// Two pictures are at least so far apart, whatever happens.
const APART: Duration = Duration::from_millis(250);

pub(super) fn routes() -> Router<Lobby> {
    let pictures = Pictures::default();
    let page = FILES.iter().fold(Router::new(), |router, file| {
        router.route(&format!("/{}", file.path), get(move |_: ToRead| async move { serve(file) }))
    });
    page.route(&format!("/{STREAM}"), get(move |ToRead(agent): ToRead| async move { pictures.show(&agent) }))
}

fn serve(file: &'static File) -> impl IntoResponse {
    (AppendHeaders(HEADERS), [(header::CONTENT_TYPE, file.media_type)], file.text)
}

/// The newest picture, for all who look.
#[derive(Debug, Clone, Default)]
struct Pictures(Arc<Mutex<Weak<watch::Sender<Bytes>>>>);

impl Pictures {
    fn show(&self, agent: &Agent) -> Result<Response, Problem> {
        let mut newest = self.look(agent);
        stream::answer(agent, "text/event-stream", |out| async move {
            loop {
                tokio::select! {
                    // The painter ends with the node.
                    changed = newest.changed() => if changed.is_err() { return },
                    () = out.closed() => return,
                }
                let picture = newest.borrow_and_update().clone();
                if !out.send(picture).await {
                    return;
                }
            }
        })
    }

    /// Gives the pictures that are made from now on, and the newest one, if there is one. Begins to make them if nobody has looked before.
    fn look(&self, agent: &Agent) -> watch::Receiver<Bytes> {
        let mut painter = self.painter();
        if let Some(pictures) = painter.upgrade() {
            let mut newest = pictures.subscribe();
            if !newest.borrow().is_empty() {
                newest.mark_changed();
            }
            return newest;
        }
        let (pictures, newest) = watch::channel(Bytes::new());
        let pictures = Arc::new(pictures);
        *painter = Arc::downgrade(&pictures);
        let (all, agent) = (self.clone(), agent.clone());
        tokio::spawn(async move {
            // Once the node has stopped there is nothing to paint.
            _ = all.paint(&agent, &pictures).await;
        });
        newest
    }

    fn painter(&self) -> MutexGuard<'_, Weak<watch::Sender<Bytes>>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Makes pictures until nobody looks any more.
    async fn paint(&self, agent: &Agent, pictures: &watch::Sender<Bytes>) -> Result<(), Stopped> {
        let node = agent.node();
        let mut story = Story::new(cluster(agent), node.id().clone());
        // What happened before anybody looked.
        let past = agent.journal().entries();
        for entry in &past {
            story.hear(since_start(entry.happening.line.t), &entry.happening.line.report);
        }
        let mut events = agent.journal().read(past.last().map(|entry| entry.happening.id));
        drop(past);
        loop {
            let began = Instant::now();
            let now = agent.started().elapsed();
            story.ask(now, node).await?;
            let calm = (SHARE * began.elapsed()).max(CALM);
            let mut picture = story.picture(now);
            picture.next_in = calm.as_secs_f64();
            let picture = serde_json::to_string(&picture).unwrap_or_default();
            pictures.send_replace(format!("data: {picture}\n\n").into());
            let mut next = began + calm;
            loop {
                tokio::select! {
                    () = sleep_until(next) => break,
                    event = events.next() => match event {
                        Some(Read::Event(entry)) => {
                            story.hear(since_start(entry.happening.line.t), &entry.happening.line.report);
                            next = next.min((Instant::now() + SOON).max(began + APART));
                        }
                        Some(Read::Lost { .. }) => {}
                        // The node has stopped.
                        None => return Ok(()),
                    },
                    () = pictures.closed() => {
                        let mut painter = self.painter();
                        // Nobody can begin to look while this is locked.
                        if pictures.receiver_count() == 0 {
                            *painter = Weak::new();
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
