//! Reads a file as a log of requests, which may overlap and need not be in order.

use std::cmp::Reverse;
use std::io::Read;

use crate::error::{Fault, ParseError};
use crate::hints::Hints;
use crate::number::{DAY_NS, SECOND_NS};
use crate::readable::grouped;
use crate::reading::Reading;
use crate::records::{Contents, Stamped, Timing};
use crate::trace::ARRIVALS_MIN;
use crate::{formats, reading};

/// So many of the commonest statuses of failed requests are shown.
const STATUSES_SHOWN: usize = 3;

/// One request of a log.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Request {
    /// When it was sent, in nanoseconds since the first request.
    pub sent_ns: u64,
    /// How long its response took. `None` if there was none.
    pub response_ns: Option<u64>,
}

/// A log of requests, and how it was read.
#[derive(Debug, Clone)]
pub struct RequestLog {
    /// The requests to all hosts, in the order in which they were sent.
    pub requests: Vec<Request>,
    /// How many more have failed.
    pub failed: usize,
    /// How the file was read, in one line.
    pub how: String,
}

/// Reads a file. A row whose status does not count is not replayed: a request that fails has
/// neither timed out nor shown how long a response takes.
pub(crate) fn read(
    file: impl Read + 'static,
    hints: &Hints,
) -> Result<(RequestLog, Reading), ParseError> {
    let mut contents =
        formats::read(file, &Hints { clients: true, requests: true, ..hints.clone() })?;
    let requests = in_order(&contents)?;
    if contents.format.timing == Timing::RoundTrips(None) {
        let remark =
            "timestamps read as the time of the response (the role `sent` is for its start)";
        contents.notes.add(remark.into());
    }
    if contents.records().all(|record| record.at_ns.is_some_and(|ns| ns % SECOND_NS == 0)) {
        let remark = "the times have only whole seconds, so the replay cannot know the order of \
                      the requests within a second";
        contents.notes.add(remark.into());
    }
    if contents.hosts.len() > 1 {
        contents.notes.count("hosts or clients replayed as one series", contents.hosts.len());
    }
    let totals = format!(
        "requests: {}; without a response: {}; failed and left out: {}; lines skipped: {}",
        grouped(requests.len()),
        grouped(requests.iter().filter(|request| request.response_ns.is_none()).count()),
        failures(&contents),
        grouped(contents.notes.skipped())
    );
    let reading =
        Reading { first_rows: reading::first_rows(&contents), totals, may_be_requests: false };
    let how = format!("{}{}", contents.format.name, contents.notes);
    Ok((RequestLog { requests, failed: contents.failures.values().sum(), how }, reading))
}

/// The number of failed requests, and their commonest statuses.
fn failures(contents: &Contents) -> String {
    let mut statuses = Vec::from_iter(&contents.failures);
    statuses.sort_by_key(|(status, count)| (Reverse(**count), *status));
    let shown = statuses.iter().take(STATUSES_SHOWN);
    let shown = shown.map(|(status, count)| format!("{} with `{status}`", grouped(**count)));
    let more = if statuses.len() > STATUSES_SHOWN { ", …" } else { "" };
    match contents.failures.values().sum() {
        0 => "0".into(),
        all => format!("{} ({}{more})", grouped(all), Vec::from_iter(shown).join(", ")),
    }
}

fn in_order(contents: &Contents) -> Result<Vec<Request>, ParseError> {
    let stamped = match contents.format.timing {
        Timing::RoundTrips(stamped) => stamped.unwrap_or(Stamped::OnArrival),
        Timing::Exact | Timing::Arrivals => Stamped::OnSending,
    };
    let mut requests = Vec::new();
    for record in contents.records() {
        let refusal = |why| Fault::NoRequest { why }.at(record.line);
        // A request without a response has only the time of its row.
        let sent_ns = record.sent_ns(stamped).or(record.at_ns);
        let sent_ns = sent_ns.ok_or_else(|| refusal("this request has no time"))?;
        if record.delay_ns.is_some_and(|ns| !(0..=DAY_NS).contains(&ns)) {
            return Err(refusal("this response comes before its request, or over a day after it"));
        }
        requests.push((sent_ns, record.delay_ns.map(i64::cast_unsigned)));
    }
    let responses_ns = || requests.iter().filter_map(|(_, response_ns)| *response_ns);
    let found = responses_ns().count();
    if found < ARRIVALS_MIN {
        let (unanswered, skipped) = (requests.len() - found, contents.notes.skipped());
        let failed = failures(contents);
        let fault =
            Fault::FewResponses { found, unanswered, failed, skipped, needed: ARRIVALS_MIN };
        return Err(fault.at(contents.last_line));
    }
    if responses_ns().all(|ns| ns == 0) {
        let why = "the file has no response times, or all are 0";
        return Err(Fault::NoRequest { why }.at(contents.last_line));
    }
    contents.check_times_change()?;
    // The response time breaks ties, so that the order of the rows cannot matter.
    requests.sort_unstable();
    let first_ns = requests.first().map_or(0, |(sent_ns, _)| *sent_ns);
    let request = |(sent_ns, response_ns): (i64, _)| Request {
        sent_ns: sent_ns.abs_diff(first_ns),
        response_ns,
    };
    Ok(requests.into_iter().map(request).collect())
}
