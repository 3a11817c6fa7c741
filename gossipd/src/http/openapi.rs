//! The OpenAPI document. `.ci/openapi` checks it against a running agent.

use axum::http::header;
use axum::response::IntoResponse;

use crate::access::ToRead;

pub(super) async fn document(_: ToRead) -> impl IntoResponse {
    ([(header::CONTENT_TYPE, "application/json")], include_str!("openapi.json"))
}
