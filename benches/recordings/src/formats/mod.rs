//! Detects the format of a file, and turns its lines into records.
//!
//! Only the output of ping and tcpdump is recognised by its content. The meaning of any other file
//! is `declared`, by the names of its columns or by the user.

mod declared;
mod ping;
mod reader;
mod tcpdump;

use std::io::Read;

use self::declared::{Log, Table};
use self::ping::Ping;
use self::reader::{HEADER_LINES_MAX, Reader, SAMPLE_LINES};
use self::tcpdump::Tcpdump;
use crate::error::{Fault, ParseError};
use crate::hints::Hints;
use crate::period;
use crate::readable::{grouped, quoted};
use crate::records::{Contents, Numbers};
use crate::text::Lines;

pub(crate) fn read(file: impl Read + 'static, hints: &Hints) -> Result<Contents, ParseError> {
    let mut lines = Lines::new(file)?;
    let mut reader = detect(&lines.ahead(SAMPLE_LINES)?, hints)?;
    let mut contents = Contents::default();
    while let Some((line, text)) = lines.next()? {
        match reader.read(line, text, &mut contents) {
            Ok(()) => {}
            // The last line is incomplete if the logger was killed.
            Err(ParseError::Malformed(at, fault))
                if at == line
                    && !matches!(fault, Fault::TooMany { .. } | Fault::TotalsDisagree { .. }) =>
            {
                let text = text.to_owned();
                if !lines.may_be_cut() || line == 1 {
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
    if hints.time_format.is_some() && contents.records().all(|record| record.at_ns.is_none()) {
        let (option, why) = ("--time-format".into(), "no heartbeat has such a time".into());
        return Err(Fault::OptionUnused { option, why }.at(1_u64));
    }
    // With neither numbers nor times that change, a gap in the rows would vanish.
    if contents.format.is_declared && contents.format.numbers == Numbers::Absent {
        contents.check_times_change()?;
    }
    period::cut(&mut contents, hints.from, hints.to)?;
    Ok(contents)
}

fn detect(sample: &[(u64, &str)], hints: &Hints) -> Result<Box<dyn Reader>, ParseError> {
    let Some(&(line, first)) = sample.first() else {
        let what = "an empty file; check that the recording was saved";
        return Err(Fault::Foreign { what }.at(1_u64));
    };
    if let Some(pattern) = &hints.pattern {
        return Ok(Box::new(Log::new(pattern, sample, hints)));
    }
    let start = || sample.iter().take(HEADER_LINES_MAX).map(|(_, text)| *text);
    let known: Option<Box<dyn Reader>> = if hints.columns.is_some() {
        None
    } else if start().any(ping::is_from) {
        Some(Box::new(Ping::new(sample, hints.time_format.clone())))
    } else {
        start().any(tcpdump::is_from).then(|| Box::new(Tcpdump::default()) as Box<dyn Reader>)
    };
    match known {
        Some(_) if !hints.ok.is_empty() || !hints.lost.is_empty() => {
            let (option, why) = ("--ok or --lost".into(), "this is a log of ping".into());
            Err(Fault::OptionUnused { option, why }.at(line))
        }
        Some(reader) => Ok(reader),
        None if sample.len() == 1 => Err(Fault::OneLine { found: quoted(first) }.at(line)),
        None => Ok(Box::new(Table::new(sample, hints)?)),
    }
}
