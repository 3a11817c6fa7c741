//! Reads traces from files and directories.

use std::fs::File;
use std::io::{ErrorKind, Read};
use std::path::{Path, PathBuf};

use super::parse::{Hints, ParseError, Parsed, parse};
use super::text::FILE_MIB_MAX;
use super::{Calendar, Nature, Trace, TraceError};

/// A trace, and what else its file tells.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct Recording {
    /// The heartbeats.
    pub trace: Trace,
    /// How the file was read, in one line.
    pub how: String,
    /// The Unix time of the trace's time zero, in nanoseconds, if the file has dates or Unix
    /// timestamps. Dates without an offset from UTC count as UTC.
    pub zero_unix_ns: Option<u64>,
    /// Formats the times of the trace, if the file has dates or Unix timestamps.
    pub calendar: Option<Calendar>,
}

/// Reads one recording for each host of a file. There is at least one.
///
/// # Errors
///
/// As [`recording`].
pub fn recordings(path: &Path, hints: &Hints) -> Result<Vec<Recording>, TraceError> {
    Ok(vec![recording(path, hints)?])
}

/// Like [`file()`], for a file that is built into a program.
///
/// # Errors
///
/// As [`recording`].
pub fn from_bytes(name: &str, bytes: &'static [u8]) -> Result<Trace, TraceError> {
    match named(name.into(), bytes, &Hints::default()) {
        Ok(recording) => Ok(recording.trace),
        Err(ParseError::Unreadable(source)) => {
            Err(TraceError::Unreadable { path: name.into(), source })
        }
        Err(ParseError::Malformed(line, fault)) => {
            Err(TraceError::Malformed { path: name.into(), line, fault })
        }
    }
}

/// Reads one recording of any kind that is recognised, compressed with gzip or not.
///
/// # Errors
///
/// [`TraceError`] names the file, the line and what to do.
pub fn recording(path: &Path, hints: &Hints) -> Result<Recording, TraceError> {
    let unreadable = |source| TraceError::Unreadable { path: path.into(), source };
    let too_large = || TraceError::TooLarge { path: path.into(), limit_mib: FILE_MIB_MAX };
    let file = File::open(path).map_err(unreadable)?;
    // The decompressed size is at least this large.
    if file.metadata().map_err(unreadable)?.len() > FILE_MIB_MAX << 20 {
        return Err(too_large());
    }
    named(name_of(path), file, hints).map_err(|error| match error {
        ParseError::Unreadable(source) if source.kind() == ErrorKind::FileTooLarge => too_large(),
        ParseError::Unreadable(source) => unreadable(source),
        ParseError::Malformed(line, fault) => {
            TraceError::Malformed { path: path.into(), line, fault }
        }
    })
}

/// Like [`recording`], for the trace and how it was read.
///
/// # Errors
///
/// As [`recording`].
pub fn read(path: &Path, hints: &Hints) -> Result<(Trace, String), TraceError> {
    recording(path, hints).map(|Recording { trace, how, .. }| (trace, how))
}

/// Like [`read`], for recordings that need no hints.
///
/// # Errors
///
/// As [`read`].
pub fn file(path: &Path) -> Result<Trace, TraceError> {
    read(path, &Hints::default()).map(|(trace, _)| trace)
}

pub(super) fn named(
    name: String,
    file: impl Read + 'static,
    hints: &Hints,
) -> Result<Recording, ParseError> {
    let Parsed { rows, nominal_ns, how, zero_unix_ns } = parse(file, hints)?;
    let trace = Trace { name, nature: Nature::Recorded, rows, nominal_ns };
    let calendar = zero_unix_ns.map(|zero_ns| Calendar { zero_ns, is_utc: false });
    Ok(Recording { trace, how, zero_unix_ns, calendar })
}

/// Reads every `*.csv` and `*.csv.gz` file of a directory in order of name, except the
/// `*.sessions.csv` files, which describe splices.
///
/// # Errors
///
/// [`TraceError`] for the first file that cannot be used, or if there is none.
pub fn directory(path: &Path) -> Result<Vec<Trace>, TraceError> {
    let unreadable = |source| TraceError::Unreadable { path: path.into(), source };
    let mut files: Vec<PathBuf> = Vec::new();
    for entry in std::fs::read_dir(path).map_err(unreadable)? {
        let file = entry.map_err(unreadable)?.path();
        if is_trace(&file) {
            files.push(file);
        }
    }
    if files.is_empty() {
        return Err(TraceError::EmptyDirectory { path: path.into() });
    }
    files.sort();
    files.iter().map(|path| file(path)).collect()
}

fn is_trace(path: &Path) -> bool {
    let name = path.file_name().map(|name| name.to_string_lossy()).unwrap_or_default();
    (name.ends_with(".csv") || name.ends_with(".csv.gz")) && !name.ends_with(".sessions.csv")
}

/// The name of a file without the extensions of recordings, in either case.
fn name_of(path: &Path) -> String {
    let name = path.file_name().map(|name| name.to_string_lossy()).unwrap_or_default();
    [".gz", ".csv", ".tsv", ".txt", ".log"]
        .iter()
        .fold(&*name, |name, ending| {
            match name.split_at_checked(name.len().saturating_sub(ending.len())) {
                Some((start, end)) if end.eq_ignore_ascii_case(ending) && !start.is_empty() => {
                    start
                }
                _ => name,
            }
        })
        .to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::io::Write;

    fn good() -> String {
        let rows: String = (0..100).map(|i| format!("{i},{},{}\n", i * 10, i * 10 + 5)).collect();
        format!("seq,send_ns,recv_ns\n{rows}")
    }

    fn scratch(name: &str) -> PathBuf {
        let dir = std::env::temp_dir().join(format!("accuracy-load-{}-{name}", std::process::id()));
        std::fs::create_dir_all(&dir).unwrap();
        dir
    }

    #[test]
    fn compressed_and_plain_files_read_the_same() {
        let dir = scratch("packed");
        std::fs::write(dir.join("a.csv"), good()).unwrap();
        let mut gz = flate2::write::GzEncoder::new(Vec::new(), flate2::Compression::fast());
        gz.write_all(good().as_bytes()).unwrap();
        std::fs::write(dir.join("b.csv.gz"), gz.finish().unwrap()).unwrap();
        std::fs::write(dir.join("b.sessions.csv"), "first_seq,n,source\n").unwrap();
        let traces = directory(&dir).unwrap();
        assert_eq!(traces.iter().map(|t| t.name.as_str()).collect::<Vec<_>>(), ["a", "b"]);
        assert_eq!(traces[0].rows, traces[1].rows);
        std::fs::remove_dir_all(dir).unwrap();
    }

    #[test]
    fn a_missing_file_is_named() {
        let message = file(Path::new("no/such/trace.csv")).unwrap_err().to_string();
        assert!(message.starts_with("no/such/trace.csv: "), "{message}");
        assert!(message.ends_with("check the path and that the file is readable"), "{message}");
    }

    #[test]
    fn a_file_that_is_too_large_is_refused_at_once() {
        let dir = scratch("large");
        let path = dir.join("large.csv");
        File::create(&path).unwrap().set_len((FILE_MIB_MAX << 20) + 1).unwrap(); // takes no room
        let message = file(&path).unwrap_err().to_string();
        assert!(
            message.ends_with("more than 2048 MiB unpacked; cut it into shorter recordings"),
            "{message}"
        );
        std::fs::remove_dir_all(dir).unwrap();
    }

    #[test]
    fn an_empty_directory_says_what_to_give() {
        let dir = scratch("empty");
        let message = directory(&dir).unwrap_err().to_string();
        assert!(
            message.contains("no *.csv or *.csv.gz trace in it; give a directory"),
            "{message}"
        );
        std::fs::remove_dir_all(dir).unwrap();
    }

    #[test]
    fn a_malformed_file_names_file_and_line() {
        let dir = scratch("malformed");
        let path = dir.join("bad.csv");
        std::fs::write(&path, b"seq,send_ns,recv_ns\n0,0,\xff\n").unwrap();
        let message = file(&path).unwrap_err().to_string();
        assert!(
            message.contains("bad.csv: line 2: recv_ns is `ÿ`; write a whole number"),
            "{message}"
        );
        std::fs::remove_dir_all(dir).unwrap();
    }
}
