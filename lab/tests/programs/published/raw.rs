//! Reads the raw output in `results`.

use std::collections::{BTreeMap, HashMap};
use std::fs::{self, File};
use std::io::Read;
use std::path::{Path, PathBuf};

/// A line of a CSV file, by the names of its columns.
pub(crate) type Row = HashMap<String, String>;

pub(crate) fn results() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("results")
}

/// The lines of a CSV file, compressed or not. Empty if it has not been measured.
pub(crate) fn rows(path: &str) -> Vec<Row> {
    let Ok(file) = File::open(results().join(path)) else { return Vec::new() };
    let text: Box<dyn Read> = if path.ends_with(".gz") {
        Box::new(flate2::read::GzDecoder::new(file))
    } else {
        Box::new(file)
    };
    csv::Reader::from_reader(text).into_deserialize().map(Result::unwrap).collect()
}

/// The Markdown table that a program has printed into a file.
pub(crate) fn printed_table(path: &str) -> String {
    let text = fs::read_to_string(results().join(path)).unwrap();
    text.split_inclusive('\n').filter(|line| line.starts_with('|')).collect()
}

/// The figures of each scenario and system in a `figures.csv`.
pub(crate) fn figures(path: &str) -> BTreeMap<(String, String), Figures> {
    let mut runs = BTreeMap::<_, Figures>::new();
    for row in rows(path) {
        runs.entry((row["scenario"].clone(), row["system"].clone())).or_default().add(&row);
    }
    runs
}

/// All values of each figure that a program has measured.
#[derive(Default)]
pub(crate) struct Figures(BTreeMap<String, Vec<f64>>);

impl Figures {
    pub(crate) fn add(&mut self, row: &Row) {
        self.0.entry(row["figure"].clone()).or_default().push(row["value"].parse().unwrap());
    }

    pub(crate) fn all(&self, name: &str) -> &[f64] {
        self.0.get(name).map_or(&[], Vec::as_slice)
    }

    pub(crate) fn most(&self, name: &str) -> Option<f64> {
        self.all(name).iter().copied().reduce(f64::max)
    }

    pub(crate) fn sum(&self, name: &str) -> f64 {
        // The sum of no floats would be -0.
        self.all(name).iter().fold(0.0, |sum, value| sum + value)
    }

    /// The largest value in seconds, or an empty cell.
    pub(crate) fn seconds(&self, name: &str) -> String {
        self.most(name).map_or(String::new(), |time| format!("{time:.2} s"))
    }
}
