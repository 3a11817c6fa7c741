//! Real agents as processes on loopback, asked as a user asks them.
#![cfg(target_os = "linux")]
#![allow(clippy::expect_used, clippy::unwrap_used, reason = "helpers of tests are tests")]

mod agents;
mod alerts;
mod commands;
mod contact;
mod deadlines;
mod defaults;
mod deploy;
mod doctor;
mod events;
mod forget;
mod hostile;
mod idle;
mod leases;
mod levels;
mod limits;
mod links;
mod maintenance;
mod metadata;
mod openapi;
mod openapi_schemas;
mod page;
mod pool;
mod process;
mod proxies;
mod queries;
mod recipes;
mod released;
mod seeds;
mod settings;
mod state;
mod store;
