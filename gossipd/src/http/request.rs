//! What a request says, read with errors that name what is wrong.

use std::str::FromStr;
use std::time::Duration;

use axum::extract::rejection::{JsonRejection, PathRejection, QueryRejection, StringRejection};
use axum::extract::{FromRequest, FromRequestParts, Json, Path, Query, Request};
use axum::http::StatusCode;
use axum::http::request::Parts;
use serde::de::{DeserializeOwned, Error as _};
use serde::{Deserialize, Deserializer};
use tokio::time::timeout;

use crate::answer::Problem;
use crate::args::value::duration;

/// The size limit of a request's head, and of its body, in bytes.
pub(super) const REQUEST_MAX: usize = 16 << 10;
/// How long the body of a request may take to arrive.
const BODY_TIMEOUT: Duration = Duration::from_secs(5);

/// The parameters after the question mark.
#[derive(Debug)]
pub(super) struct Params<T>(pub(super) T);

impl<T: DeserializeOwned, S: Send + Sync> FromRequestParts<S> for Params<T> {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, state: &S) -> Result<Self, Problem> {
        let refuse = |rejection: QueryRejection| Problem::invalid(rejection.body_text());
        Query::from_request_parts(parts, state)
            .await
            .map(|Query(params)| Self(params))
            .map_err(refuse)
    }
}

/// Reads a parameter that is a duration above zero.
pub(super) fn positive_duration(name: &str, text: &str) -> Result<Duration, Problem> {
    match duration(text) {
        Ok(Duration::ZERO) => Err(Problem::invalid(format!(
            "{name}: {text} would expire at once: write for instance 10s"
        ))),
        Ok(length) => Ok(length),
        Err(problem) => Err(Problem::invalid(format!("{name}: {problem}"))),
    }
}

/// The key and the value of a filter on metadata, if the parameter is one: `meta.KEY=VALUE`, or
/// `meta=KEY=VALUE` for generated clients, whose parameters have fixed names.
pub(super) fn metadata_filter<'a>(
    name: &'a str,
    value: &'a str,
) -> Result<Option<(&'a str, &'a str)>, Problem> {
    if name != "meta" {
        return Ok(name.strip_prefix("meta.").map(|key| (key, value)));
    }
    match value.split_once('=') {
        Some((key, value)) if !key.is_empty() => Ok(Some((key, value))),
        _ => Err(Problem::invalid(format!("meta is {value:?}: write meta=KEY=VALUE"))),
    }
}

/// A parameter that is there or not: `?usable`, or `?usable=true`.
#[derive(Debug, Clone, Copy, Default)]
pub(super) struct Flag(pub(super) bool);

impl FromStr for Flag {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        match text {
            "" | "true" => Ok(Self(true)),
            "false" => Ok(Self(false)),
            other => Err(format!("\"{other}\" is neither true nor false")),
        }
    }
}

impl<'de> Deserialize<'de> for Flag {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        String::deserialize(from)?.parse().map_err(D::Error::custom)
    }
}

/// The name in the path.
#[derive(Debug)]
pub(super) struct Named(pub(super) String);

impl<S: Send + Sync> FromRequestParts<S> for Named {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, state: &S) -> Result<Self, Problem> {
        let refuse = |rejection: PathRejection| Problem::invalid(rejection.body_text());
        Path::from_request_parts(parts, state).await.map(|Path(name)| Self(name)).map_err(refuse)
    }
}

/// The body, as JSON.
#[derive(Debug)]
pub(super) struct JsonBody<T>(pub(super) T);

impl<T: DeserializeOwned, S: Send + Sync> FromRequest<S> for JsonBody<T> {
    type Rejection = Problem;

    async fn from_request(request: Request, state: &S) -> Result<Self, Problem> {
        let refuse = |rejection: JsonRejection| {
            Problem::new(rejection.status(), "invalid", rejection.body_text())
        };
        in_time(Json::from_request(request, state))
            .await?
            .map(|Json(given)| Self(given))
            .map_err(refuse)
    }
}

/// The body, as text.
#[derive(Debug)]
pub(super) struct Text(pub(super) String);

impl<S: Send + Sync> FromRequest<S> for Text {
    type Rejection = Problem;

    async fn from_request(request: Request, state: &S) -> Result<Self, Problem> {
        let refuse = |rejection: StringRejection| {
            Problem::new(rejection.status(), "invalid", rejection.body_text())
        };
        in_time(String::from_request(request, state)).await?.map(Self).map_err(refuse)
    }
}

pub(super) async fn in_time<T>(read: impl Future<Output = T>) -> Result<T, Problem> {
    timeout(BODY_TIMEOUT, read).await.map_err(|_| {
        let message =
            "the rest of the request did not arrive in time: send all that Content-Length promises";
        Problem::new(StatusCode::REQUEST_TIMEOUT, "slow", message)
    })
}
