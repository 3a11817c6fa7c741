//! What the agent answers, over its Unix socket and over HTTP. One file for each group of routes.

mod about;
mod changes;
mod connection;
mod events;
mod health;
pub(crate) mod leases;
mod members;
mod overview;
mod request;
pub(crate) mod serve;
mod state;
pub(crate) mod stream;

use axum::extract::DefaultBodyLimit;
use axum::http::{StatusCode, Uri, header};
use axum::middleware;
use axum::response::{IntoResponse, Response};
use axum::{Json, Router};

use crate::access::{self, AppState};
use crate::answer::Problem;

/// The longest request: its head, and its body.
const REQUEST_MAX: usize = 16 << 10;

const ROUTES: &str = "GET /, /v1/overview, /v1/members, /v1/members/NAME, /v1/suspicions, /v1/self, /v1/view, /v1/votes, /v1/leases, /v1/events, \
                      /v1/clocks, /v1/keys, /v1/counters, /v1/settings, /v1/level, /metrics, /livez, /readyz";

/// All routes.
pub(crate) fn router(state: AppState) -> Router {
    Router::new()
        .merge(members::routes())
        .merge(state::routes())
        .merge(events::routes())
        .merge(changes::routes())
        .merge(leases::routes())
        .merge(overview::routes())
        .merge(health::routes())
        .fallback(nowhere)
        .method_not_allowed_fallback(no_such_method)
        .layer(middleware::from_fn(access::refuse_foreign_pages))
        .layer(DefaultBodyLimit::max(REQUEST_MAX))
        .with_state(state)
}

async fn nowhere(uri: Uri) -> Problem {
    Problem::not_found(format!("there is nothing at {}: see {ROUTES}", uri.path()))
}

async fn no_such_method(uri: Uri) -> Problem {
    let message = format!("{} is there, but not for this method: see `Allow`", uri.path());
    Problem::new(StatusCode::METHOD_NOT_ALLOWED, "method", message)
}

impl IntoResponse for Problem {
    fn into_response(self) -> Response {
        (self.status, [(header::CACHE_CONTROL, "no-store")], Json(self)).into_response()
    }
}
