//! Writes the report: a summary, a page, CSV files with every figure, and four charts.
//!
//! The input is a finished [`Study`] and an [`Answer`] for each recording, the output is files in
//! one directory. Nothing is measured here, and no file contains a path of this machine.

mod advice;
mod aggregate;
mod choice;
pub mod clients;
mod conclusion;
mod csv;
mod holdout;
mod markdown;
mod measurement;
mod overview;
mod page;
mod phrases;
mod plot;
mod recording;
pub(crate) mod requests;
mod results;
mod settings;
pub mod terminal;
#[cfg(test)]
mod tests;
mod text;

use std::path::{Path, PathBuf};

use crate::accuracy::answer::Answer;
pub use crate::accuracy::answer::settings::GOSSIP_INTERVALS;
use crate::accuracy::study::Study;
pub use markdown::{advised, comparison, details, known_detectors, recordings, title};

/// What the reader must know about the run beyond its numbers.
#[derive(Debug, Clone)]
pub struct Context {
    /// The command line, as typed, without machine paths.
    pub command: String,
    /// What was read from the files that the user has named.
    pub read: String,
    /// The seed of all random draws.
    pub seed: u64,
    /// How many heartbeats of each trace were used, if not all.
    pub quick_rows: Option<usize>,
    /// Whether the report begins with each recording, or with all links together.
    pub advice_first: bool,
    /// The names of the detectors that the caller has added. Charts and page always show them.
    pub added: Vec<&'static str>,
}

/// Why a report could not be written.
#[derive(Debug, thiserror::Error)]
#[non_exhaustive]
pub enum ReportError {
    /// The directory, or a file in it, cannot be written.
    #[error("{}: {source}; give a directory that can be written with --out", path.display())]
    Unwritable {
        /// The path of the file or directory.
        path: PathBuf,
        /// The operating system's error.
        source: std::io::Error,
    },
    /// A chart cannot be drawn.
    #[error("drawing {picture}: {reason}")]
    Drawing {
        /// Its file name.
        picture: &'static str,
        /// The plotting library's error.
        reason: String,
    },
}

/// The recording that is printed as an example. Of the built-in ones it is an hour of a phone's
/// link, which has jitter, loss and outages.
pub fn example(study: &Study) -> usize {
    study.replays.iter().position(|it| it.name == "pam2025_tmobile_trip2").unwrap_or_default()
}

/// Writes all files into `out`, and returns their names. Each answer comes with the index of its
/// replay in the study.
///
/// # Errors
///
/// [`ReportError`] names the file that could not be written.
pub fn write(
    study: &Study,
    answers: &[(usize, Answer)],
    context: &Context,
    out: &Path,
) -> Result<Vec<&'static str>, ReportError> {
    let lines = plot::lines(study, &context.added);
    let files = [
        ("report.html", page::html(study, answers, context).into_bytes()),
        ("summary.md", markdown::summary(study, answers, context).into_bytes()),
        ("everything.csv", csv::everything(study)),
        ("1-per-link.csv", csv::per_link(study)),
        ("1-per-link.svg", drawn("1-per-link.svg", plot::per_link(study, &lines))?),
        ("2-one-threshold.csv", csv::one_threshold(study)),
        ("2-one-threshold.svg", drawn("2-one-threshold.svg", plot::one_threshold(study, &lines))?),
        ("3-halves.csv", csv::halves(study)),
        ("3-halves.svg", drawn("3-halves.svg", plot::halves(study, &lines))?),
        ("4-calibration.csv", csv::calibration(study)),
        ("4-calibration.svg", drawn("4-calibration.svg", plot::calibration(study))?),
    ];
    write_files(out, &files)?;
    Ok(files.map(|(name, _)| name).to_vec())
}

fn write_files(out: &Path, files: &[(&str, Vec<u8>)]) -> Result<(), ReportError> {
    let unwritable = |path: PathBuf| move |source| ReportError::Unwritable { path, source };
    std::fs::create_dir_all(out).map_err(unwritable(out.into()))?;
    for (name, content) in files {
        let path = out.join(name);
        std::fs::write(&path, content).map_err(unwritable(path))?;
    }
    Ok(())
}

fn drawn<E: std::fmt::Display>(
    picture: &'static str,
    svg: Result<String, E>,
) -> Result<Vec<u8>, ReportError> {
    svg.map(String::into_bytes)
        .map_err(|error| ReportError::Drawing { picture, reason: error.to_string() })
}
