//! The table of all routes. The router and the answer to an unknown path are made from it.

use axum::Router;
use axum::extract::DefaultBodyLimit;
use axum::http::{StatusCode, Uri, header};
use axum::response::IntoResponse;
use axum::routing::{MethodRouter, get, post, put};
use gossip_page::{FILES, STREAM};

use super::overview::{self, Overviews};
use super::request::REQUEST_MAX;
use super::watch::Watcher;
use super::{about, changes, events, health, key_values, leases, members, pool, status, store};
use crate::access::{AppState, ToRead};
use crate::answer::Problem;

fn table() -> Vec<(String, MethodRouter<AppState>)> {
    let overviews = Overviews::default();
    let api = [
        (
            STREAM,
            get(async move |ToRead(agent): ToRead, watcher: Watcher| {
                overviews.stream(&agent, watcher)
            }),
        ),
        ("v1/members", get(members::members)),
        ("v1/members/{name}", get(about::about).delete(changes::forget)),
        ("v1/members/{name}/state", get(key_values::entries)),
        ("v1/members/{name}/state/{*key}", get(key_values::value)),
        ("v1/state", get(key_values::all)),
        ("v1/state/{*key}", put(key_values::set).delete(key_values::remove)),
        ("v1/suspicions", get(members::suspicions)),
        ("v1/pool", get(pool::pool)),
        ("v1/placement", get(pool::placement)),
        ("v1/holders/{*name}", get(pool::holder)),
        ("v1/self", get(status::own)),
        ("v1/view", get(status::view)),
        ("v1/votes", get(status::votes)),
        ("v1/keys", get(status::keys)),
        ("v1/clocks", get(status::clocks)),
        ("v1/counters", get(status::counters)),
        ("v1/settings", get(status::settings)),
        ("v1/store", get(store::status)),
        ("v1/store/takeover", post(store::take_over)),
        ("v1/events", get(events::events)),
        ("v1/leases", get(leases::leases)),
        // Names of leases may contain slashes.
        (
            "v1/leases/{*name}",
            get(leases::lease).post(leases::hold).put(leases::resume).delete(leases::give_back),
        ),
        ("v1/metadata/{key}", put(changes::set_metadata).delete(changes::remove_metadata)),
        (
            "v1/ready",
            put(changes::set_ready).post(changes::set_ready_for).delete(changes::set_ready),
        ),
        ("v1/drain", put(changes::set_draining).delete(changes::set_draining)),
        ("v1/seeds", put(changes::set_seeds)),
        ("v1/voters", put(changes::change_voters)),
        ("v1/lease-length", put(changes::change_lease_length)),
        ("v1/level", get(changes::level).put(changes::raise_level)),
        ("v1/pause", post(changes::pause).delete(changes::resume)),
        ("v1/leave", post(changes::leave)),
        ("v1/handover", post(leases::hand_over)),
        ("v1/openapi.json", get(openapi)),
        ("metrics", get(health::metrics)),
        ("livez", get(health::live)),
        ("readyz", get(health::ready)),
    ];
    let page =
        FILES.iter().map(|file| (file.path, get(async move |_: ToRead| overview::serve(file))));
    api.into_iter().chain(page).map(|(path, methods)| (format!("/{path}"), methods)).collect()
}

pub(crate) fn router(state: AppState) -> Router {
    let table = table();
    let paths = table.iter().map(|(path, _)| path.replace('*', "")).collect::<Vec<_>>().join(", ");
    table
        .into_iter()
        .fold(Router::new(), |router, (path, methods)| router.route(&path, methods))
        .fallback(async move |uri: Uri| {
            Problem::not_found(format!("there is nothing at {}: see {paths}", uri.path()))
        })
        .method_not_allowed_fallback(async |uri: Uri| {
            let message = format!("{} does not support this method: see `Allow`", uri.path());
            Problem::new(StatusCode::METHOD_NOT_ALLOWED, "method", message)
        })
        .layer(DefaultBodyLimit::max(REQUEST_MAX))
        .with_state(state)
}

/// The OpenAPI document. `.ci/openapi` checks it against a running agent.
async fn openapi(_: ToRead) -> impl IntoResponse {
    ([(header::CONTENT_TYPE, "application/json")], include_str!("openapi.json"))
}
