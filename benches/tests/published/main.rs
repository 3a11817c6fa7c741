//! The tables of `docs/compare.md` and `docs/measured.md` say what the raw output in `results` says.
//!
//! After new measurements, a failing test prints the table that belongs into the document.

#![allow(clippy::unwrap_used, reason = "helpers of tests may panic as tests do")]

mod churn;
mod compare;
mod faults;
mod thresholds;

use std::collections::{BTreeMap, HashMap};
use std::fs::{self, File};
use std::io::Read;
use std::path::{Path, PathBuf};

fn results() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("results")
}

/// The lines of a CSV file, packed or not, by the names of their columns.
fn rows(path: &Path) -> Vec<HashMap<String, String>> {
    let file = File::open(path).unwrap();
    let packed = path.extension().is_some_and(|extension| extension == "gz");
    let text: Box<dyn Read> =
        if packed { Box::new(flate2::read::GzDecoder::new(file)) } else { Box::new(file) };
    csv::Reader::from_reader(text).into_deserialize().map(Result::unwrap).collect()
}

/// All values of each figure that `adversity` took.
#[derive(Default)]
struct Figures(BTreeMap<String, Vec<f64>>);

impl Figures {
    /// Takes in a line of a `figures.csv`.
    fn add(&mut self, row: &HashMap<String, String>) {
        self.0.entry(row["figure"].clone()).or_default().push(row["value"].parse().unwrap());
    }

    fn all(&self, name: &str) -> &[f64] {
        self.0.get(name).map_or(&[], Vec::as_slice)
    }

    fn least(&self, name: &str) -> Option<f64> {
        self.all(name).iter().copied().reduce(f64::min)
    }

    fn most(&self, name: &str) -> Option<f64> {
        self.all(name).iter().copied().reduce(f64::max)
    }

    fn sum(&self, name: &str) -> f64 {
        self.all(name).iter().sum()
    }
}

/// A line of a Markdown table.
fn line<S: Into<String>>(cells: impl IntoIterator<Item = S>) -> String {
    let cells: Vec<String> = cells.into_iter().map(Into::into).collect();
    format!("| {} |\n", cells.join(" | "))
}

/// The first two lines of a Markdown table.
fn head(names: &[&str]) -> String {
    line(names.iter().copied()) + &line(names.iter().map(|_| "---"))
}

/// Fails unless `document` has `table`, and prints that.
fn assert_has(document: &str, table: &str) {
    let text = fs::read_to_string(results().join("../../docs").join(document)).unwrap();
    assert!(text.contains(table), "docs/{document} lacks this table:\n\n{table}");
}
