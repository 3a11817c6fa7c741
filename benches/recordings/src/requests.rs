//! Reads a file as a log of requests, which may overlap and need not be in order.

use crate::error::{Fault, ParseError};
use crate::records::{Contents, Stamped, Timing};

/// One request of a log.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Request {
    /// When it was sent, in nanoseconds since the first request.
    pub sent_ns: u64,
    /// How long its response took. `None` if there was none.
    pub response_ns: Option<u64>,
}

/// The requests to all hosts, in the order in which they were sent.
pub(crate) fn in_order(contents: &Contents) -> Result<Vec<Request>, ParseError> {
    let stamped = match contents.format.timing {
        Timing::RoundTrips(stamped) => stamped.unwrap_or(Stamped::OnArrival),
        Timing::Exact | Timing::Arrivals => Stamped::OnSending,
    };
    let mut requests = Vec::new();
    for record in contents.hosts.iter().flat_map(|host| &host.records) {
        // A request without a response has only the time of its row.
        let sent_ns = record.sent_ns(stamped).or(record.at_ns);
        let response_ns = record.delay_ns.map(u64::try_from).transpose();
        let (Some(sent_ns), Ok(response_ns)) = (sent_ns, response_ns) else {
            return Err(Fault::NoRequest.at(record.line));
        };
        requests.push((sent_ns, response_ns));
    }
    if requests.iter().all(|(_, response_ns)| response_ns.unwrap_or(0) == 0) {
        return Err(Fault::NoResponseTimes.at(contents.last_line));
    }
    // The response time breaks ties, so that the order of the rows cannot matter.
    requests.sort_unstable();
    let first_ns = requests.first().map_or(0, |(sent_ns, _)| *sent_ns);
    let request = |(sent_ns, response_ns): (i64, _)| Request {
        sent_ns: sent_ns.abs_diff(first_ns),
        response_ns,
    };
    Ok(requests.into_iter().map(request).collect())
}
