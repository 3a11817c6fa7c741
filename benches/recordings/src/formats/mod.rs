//! Detects the format of a file, and turns its lines into records.
//!
//! The list of formats is closed: any other file is refused, with the table to convert it to.

mod connections;
mod events;
mod ping;
mod reader;
mod skipped;
mod table;
mod tcpdump;
mod words;

use std::io::Read;

use self::events::Events;
use self::ping::Ping;
use self::reader::{HEADER_LINES_MAX, Reader, SAMPLE_LINES};
use self::table::{Layout, Table};
use self::tcpdump::Tcpdump;
use crate::error::{Fault, ParseError};
use crate::hints::Hints;
use crate::readable::{grouped, quoted};
use crate::records::{Contents, Senders};
use crate::text::Lines;

pub(crate) fn read(file: impl Read + 'static, hints: &Hints) -> Result<Contents, ParseError> {
    read_as(file, hints, Senders::Unknown)
}

pub(crate) fn read_as(
    file: impl Read + 'static,
    hints: &Hints,
    senders: Senders,
) -> Result<Contents, ParseError> {
    let mut lines = Lines::new(file)?;
    let mut reader = detect(&lines.ahead()?, hints, senders)?;
    let mut contents = Contents::default();
    contents.allows_clients = reader.allows_clients();
    while let Some((line, text)) = lines.next()? {
        match reader.read(line, text, &mut contents) {
            Ok(()) => {}
            // The last line is incomplete if the logger was killed.
            Err(ParseError::Malformed(at, fault))
                if at == line
                    && !contents.hosts.is_empty()
                    && !matches!(fault, Fault::TooMany { .. } | Fault::TotalsDisagree { .. }) =>
            {
                let text = text.to_owned();
                if !lines.may_be_cut() {
                    return Err(fault.at(line));
                }
                contents.notes.skip(line, &text);
            }
            Err(error) => return Err(error),
        }
    }
    contents.last_line = lines.number();
    if let Some((count, first)) = lines.zeroed() {
        let what = "lines with zero bytes, as a power cut leaves them, read without those bytes";
        contents.notes.add(format!("{what}: {}, first line {first}", grouped(count)));
    }
    contents.format = reader.finish(lines.may_be_cut(), &mut contents)?;
    Ok(contents)
}

fn detect(
    lines: &[(u64, &str)],
    hints: &Hints,
    senders: Senders,
) -> Result<Box<dyn Reader>, ParseError> {
    let sample = &lines[..lines.len().min(SAMPLE_LINES)];
    let Some(&(line, first)) = sample.first() else {
        let what = "an empty file; check that the recording was saved";
        return Err(Fault::Foreign { what }.at(1_u64));
    };
    let start = || sample.iter().take(HEADER_LINES_MAX).map(|(_, text)| *text);
    if start().any(ping::is_from) {
        return Ok(Box::new(Ping::new(sample)));
    }
    if start().any(tcpdump::is_from) {
        return Ok(Box::new(Tcpdump::default()));
    }
    if start().any(|text| text.contains("Echo (ping) ")) {
        return Err(Fault::Unsupported { what: "a list of packets from Wireshark" }.at(line));
    }
    let of_clients = (senders == Senders::Clients).then(|| Layout::of_clients(sample)).flatten();
    if let Some(layout) = of_clients.or_else(|| Layout::find(sample)) {
        return Ok(Box::new(Table::new(layout, sample, hints, senders)?));
    }
    let found = quoted(first);
    let fault = match first.trim().as_bytes() {
        [b'{', ..] | [b'['] | [b'[', b'{' | b'[', ..] => Fault::Unsupported { what: "JSON" },
        [b'<', b'?' | b'!' | b'a'..=b'z', ..] => Fault::Unsupported { what: "XML or HTML" },
        _ if sample.len() == 1 => Fault::OneLine { found },
        _ if first.chars().all(|c| c.is_ascii_digit() || " ,;.\t\"-|".contains(c)) => {
            Fault::NoNames { found }
        }
        _ => match Events::find(lines, hints, senders) {
            Some(events) => return Ok(Box::new(events)),
            None => Fault::Header { found },
        },
    };
    Err(fault.at(line))
}
