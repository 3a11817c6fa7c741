//! Reads the formats whose meaning the user declares: tables by the names of their columns, and
//! other text by a pattern.
//!
//! `table` and `pattern` pick the values of each row out of a line. `rows` turns these into
//! records. If a file needs options, `overview` shows what is in it.

mod grid;
mod notation;
mod overview;
mod pattern;
mod rows;
mod table;

pub(super) use pattern::Log;
pub(super) use table::Table;
