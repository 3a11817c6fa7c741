//! Reads traces from files and directories.

use std::fs::File;
use std::io::ErrorKind;
use std::path::{Path, PathBuf};
use std::time::Duration;

use crate::clients::{self, ClientLog};
use crate::error::{ParseError, TraceError};
use crate::hints::Hints;
use crate::readable::{losses, printable};
use crate::reading::Reading;
use crate::records::{Contents, Timing};
use crate::requests::{self, Request, RequestLog};
use crate::text::{FILE_MIB_MAX, check_size};
use crate::trace::{Recording, Trace};
use crate::{formats, reading, series};

/// Reads one recording for each host of a file that replied. There is at least one. If the file has
/// several hosts, the name of each trace ends with its host.
///
/// # Errors
///
/// [`TraceError`] names the file, the line and what to do.
pub fn recordings(path: &Path, hints: &Hints) -> Result<Vec<Recording>, TraceError> {
    contents(path, hints)
        .and_then(|contents| series::recordings(contents, &name_of(path), hints))
        .map_err(|error| in_file(error, path))
}

/// What a file holds.
#[derive(Debug)]
pub enum Loaded {
    /// A recording for each host.
    Hosts(Vec<Recording>),
    /// The heartbeats of a server's clients.
    Clients(ClientLog),
}

/// Like [`recordings`], but reads the log of a server as a whole.
///
/// # Errors
///
/// As [`recordings`].
pub fn load(path: &Path, hints: &Hints) -> Result<(Loaded, Reading), TraceError> {
    contents(path, hints)
        .and_then(|contents| loaded(contents, name_of(path), hints))
        .map_err(|error| in_file(error, path))
}

pub(crate) fn loaded(
    mut contents: Contents,
    name: String,
    hints: &Hints,
) -> Result<(Loaded, Reading), ParseError> {
    let first_rows = reading::first_rows(&contents);
    let (senders, skipped) = (contents.hosts.len(), contents.notes.skipped());
    let may_be_requests = contents.format.is_declared
        && matches!(contents.format.timing, Timing::RoundTrips(_))
        && contents.records().any(|record| record.at_ns.is_some() && record.delay_ns > Some(0));
    let hints = &mut hints.clone();
    // A server with a single client is a link, and its log need not state the interval either.
    if let ([only], true, None) = (&contents.hosts[..], contents.is_of_server, hints.interval) {
        hints.interval = series::interval::measure_ns(only).map(Duration::from_nanos);
        contents.notes.add("one client, read as a link with its mean interval".into());
    }
    let (loaded, heartbeats, lost) = if (contents.is_of_server && senders != 1) || hints.clients {
        let lost =
            losses(contents.records().filter(|record| record.delay_ns.is_none()).count(), false);
        let log = clients::merge(contents, name, hints)?;
        let heartbeats = log.arrivals.len();
        (Loaded::Clients(log), heartbeats, lost)
    } else {
        let all = series::recordings(contents, &name, hints)?;
        let heartbeats = all.iter().map(|it| it.trace.rows.len()).sum();
        let lost = losses(
            all.iter().map(|it| it.trace.lost()).sum(),
            all.iter().all(|it| it.shows_losses),
        );
        (Loaded::Hosts(all), heartbeats, lost)
    };
    let totals = reading::totals(heartbeats, senders, &lost, skipped);
    Ok((loaded, Reading { first_rows, totals, may_be_requests }))
}

/// Reads a file that is about one host.
///
/// # Errors
///
/// As [`recordings`], and if several hosts replied.
pub fn recording(path: &Path, hints: &Hints) -> Result<Recording, TraceError> {
    contents(path, hints)
        .and_then(|contents| series::only_recording(contents, &name_of(path), hints))
        .map_err(|error| in_file(error, path))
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

/// Reads a log of requests. At least [`ARRIVALS_MIN`](crate::ARRIVALS_MIN) have a response.
///
/// # Errors
///
/// As [`recordings`], and if the file has no times or too few response times.
pub fn load_requests(path: &Path, hints: &Hints) -> Result<(RequestLog, Reading), TraceError> {
    open(path).and_then(|file| requests::read(file, hints)).map_err(|error| in_file(error, path))
}

/// Like [`load_requests`], for the requests alone.
///
/// # Errors
///
/// As [`load_requests`].
pub fn requests(path: &Path, hints: &Hints) -> Result<Vec<Request>, TraceError> {
    load_requests(path, hints).map(|(log, _)| log.requests)
}

/// Like [`file()`], for a file that is built into a program.
///
/// # Errors
///
/// As [`recording`].
pub fn from_bytes(name: &str, bytes: &'static [u8]) -> Result<Trace, TraceError> {
    let hints = Hints::default();
    formats::read(bytes, &hints)
        .and_then(|contents| series::only_recording(contents, name, &hints))
        .map(|recording| recording.trace)
        .map_err(|error| in_file(error, Path::new(name)))
}

fn contents(path: &Path, hints: &Hints) -> Result<Contents, ParseError> {
    formats::read(open(path)?, hints)
}

fn open(path: &Path) -> Result<File, ParseError> {
    let file = File::open(path).map_err(ParseError::Unreadable)?;
    check_size(&file, FILE_MIB_MAX << 20).map_err(ParseError::Unreadable)?;
    Ok(file)
}

fn in_file(error: ParseError, path: &Path) -> TraceError {
    let path = path.into();
    match error {
        ParseError::Unreadable(cause) if cause.kind() == ErrorKind::FileTooLarge => {
            TraceError::TooLarge { path, limit_mib: FILE_MIB_MAX }
        }
        ParseError::Unreadable(cause) => TraceError::Unreadable { path, cause },
        ParseError::Malformed(line, fault) => TraceError::Malformed { path, line, fault },
    }
}

/// Reads every `*.csv` and `*.csv.gz` file of a directory in order of name, except the
/// `*.sessions.csv` files, which describe splices.
///
/// # Errors
///
/// [`TraceError`] for the first file that cannot be used, or if there is none.
pub fn directory(path: &Path) -> Result<Vec<Trace>, TraceError> {
    let unreadable = |cause| TraceError::Unreadable { path: path.into(), cause };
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
    let mut traces = Vec::new();
    for file in files {
        traces.extend(recordings(&file, &Hints::default())?.into_iter().map(|one| one.trace));
    }
    Ok(traces)
}

fn is_trace(path: &Path) -> bool {
    let name = path.file_name().map(|name| name.to_string_lossy()).unwrap_or_default();
    (name.ends_with(".csv") || name.ends_with(".csv.gz")) && !name.ends_with(".sessions.csv")
}

/// The name of a file without the extensions of recordings, in either case.
fn name_of(path: &Path) -> String {
    let name = printable(&path.file_name().unwrap_or_default().to_string_lossy());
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
    fn the_unpacked_size_is_checked_before_parsing() {
        let dir = scratch("unpacked");
        let path = dir.join("a.gz");
        let mut gz = flate2::write::GzEncoder::new(Vec::new(), flate2::Compression::best());
        gz.write_all(&[b'\n'; 50_000]).unwrap();
        std::fs::write(&path, gz.finish().unwrap().repeat(2)).unwrap();
        let file = File::open(path).unwrap();
        check_size(&file, 100_000).unwrap();
        assert_eq!(check_size(&file, 99_999).unwrap_err().kind(), ErrorKind::FileTooLarge);
        // Windows does not remove an open file.
        drop(file);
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
            message.contains("bad.csv: line 2: recv_ns is `\u{fffd}`; write a time"),
            "{message}"
        );
        std::fs::remove_dir_all(dir).unwrap();
    }
}
