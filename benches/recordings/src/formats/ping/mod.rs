//! Reads a log of ping or fping: any number of runs and hosts, with or without timestamps.

mod line;
mod run;

pub(crate) use self::line::is_from;
use self::line::{Line, Totals};
use self::run::Run;
use super::reader::Reader;
use crate::error::{Fault, ParseError};
use crate::readable::{grouped, quoted};
use crate::records::{Contents, Format, Numbers, Record, Stamped, Timing};
use crate::stamp::{Stamp, TimeFormat};

/// Parts of the mark behind a damaged reply in English, German and French.
const CHECKSUM: [&str; 3] = ["CHECKSUM", "FSUMME", "SOMME DE CONTR"];

const DISAGREE: &str = "runs whose statistics disagree with the log, so that lines may be missing";
const DAMAGED_MAX: usize = 100_000;
const FPING_TIMEOUTS: &str =
    "timeouts of fping, which discards slower replies (give it a long -t), read as losses";

/// What has been read of a log.
#[derive(Debug, Default)]
pub(crate) struct Ping {
    /// The present run to each host, and the address from which the host replies.
    runs: Vec<Run>,
    addresses: Vec<String>,
    /// The place of the host that the last line was about.
    host: usize,
    /// Whether the replies of several hosts are mixed.
    is_mixed: bool,
    /// Whether probes have numbers. Then errors without one only accompany a loss.
    is_numbered: bool,
    has_start: bool,
    /// A timestamp on a line of its own, or on the first line of a run, for the next probe.
    pending_ns: Option<i64>,
    /// The first line that is a loss, or is not understood.
    first_other: Option<(u64, String)>,
    /// The damaged lines about probes, with what to do about each. Only the first few are kept.
    damaged: Vec<(u32, Fault)>,
    unusable: usize,
    /// Without numbers, the lines since the run's latest probe that are not understood.
    new_strays: Option<Strays>,
    /// The same between two probes of a run, where they may stand for further probes.
    strays: Option<Strays>,
    duplicates: usize,
    /// The first statistics that count replies for which the log has no lines.
    first_summary: Option<(u64, String)>,
    time_format: Option<TimeFormat>,
}

/// How many lines there are, and the first of them.
#[derive(Debug)]
struct Strays {
    count: usize,
    line: u64,
    text: String,
}

impl Ping {
    pub(crate) fn new(sample: &[(u64, &str)], time_format: Option<TimeFormat>) -> Self {
        let is_numbered = sample.iter().find_map(|(_, text)| match Line::parse(text) {
            Line::Reply { number, .. } => Some(number.is_some()),
            Line::Start { .. } => Some(text.contains("PING")),
            Line::Loss { number: Some(_), .. } | Line::Totals { .. } | Line::List { .. } => {
                Some(true)
            }
            _ => None,
        });
        Self { is_numbered: is_numbered.unwrap_or(true), time_format, ..Self::default() }
    }

    fn read_line(&mut self, line: u64, text: &str, contents: &mut Contents) -> Result<(), Fault> {
        let loss = Record { seq: 0, at_ns: None, delay_ns: None, line: line as u32 };
        match Line::parse(text) {
            Line::Start { host, address, first_number } => {
                self.new_strays = None;
                self.select(host, text, contents)?;
                self.runs[self.host] = Run::new(self.host, Some(first_number), contents);
                self.addresses[self.host] = address.into();
                self.has_start = true;
                self.pending_ns = self.stamp_ns(text, contents)?.or(self.pending_ns);
            }
            Line::NoStart { host } => {
                if host.is_empty() && self.runs.len() > 1 {
                    return Err(Fault::HostUnclear { found: quoted(text) });
                }
                self.select(host, text, contents)?;
                self.end_run(contents);
                let seq = self.add(None, loss, text, contents)?;
                self.end_run(contents);
                contents.hosts[self.host].failed_starts.push(seq);
                contents.notes.line("runs that could not start, read as one loss each", line, text);
            }
            Line::Reply { address, number, rtt_ns, mark } => {
                self.select_by_address(address, text, contents)?;
                self.is_numbered = number.is_some();
                let is_damaged = CHECKSUM.iter().any(|word| mark.to_uppercase().contains(word));
                if is_damaged {
                    contents.notes.line("damaged replies, read as losses", line, mark);
                } else if !mark.is_empty() && !self.is_date(mark) {
                    contents.notes.line("marks behind replies, which are ignored", line, mark);
                }
                self.add(
                    number,
                    Record { delay_ns: (!is_damaged).then_some(rtt_ns), ..loss },
                    text,
                    contents,
                )?;
            }
            // The missing numbers show these losses.
            Line::Loss { host: "", number }
                if self.is_numbered && (number.is_none() || self.is_mixed) =>
            {
                self.skip(line, text, contents);
            }
            Line::Loss { host: "", .. } if self.is_mixed => {
                return Err(Fault::HostUnclear { found: quoted(text) });
            }
            Line::Loss { host, number } => {
                self.first_other.get_or_insert_with(|| (line, quoted(text)));
                self.select(host, text, contents)?;
                self.add(number, loss, text, contents)?;
                if !host.is_empty() {
                    contents.notes.line(FPING_TIMEOUTS, line, text);
                }
            }
            Line::Duplicate => self.duplicates += 1,
            Line::Totals { host, totals } => {
                self.select(host, text, contents)?;
                self.add_totals(totals, loss, text, contents)?;
            }
            Line::Sent(sent) => match self.runs.get(self.host).filter(|run| run.sent() > 0) {
                Some(run) if run.sent() == sent => (self.new_strays, self.strays) = (None, None),
                Some(run) if !run.fits_probes(sent) => {
                    let read = format!("{} requests", grouped(run.sent() as usize));
                    return Err(Fault::TotalsDisagree { found: quoted(text.trim()), read });
                }
                _ => contents.notes.line(DISAGREE, line, text.trim()),
            },
            Line::List { host, rtts_ns } => {
                self.select(host, text, contents)?;
                let (sent, received) =
                    (rtts_ns.len() as u64, rtts_ns.iter().flatten().count() as u64);
                let run = &mut self.runs[self.host];
                // Without `-q`, each reply has had its own line.
                if run.sent() == 0 {
                    for (number, delay_ns) in (0..).zip(rtts_ns) {
                        run.add(Some(number), Record { delay_ns, ..loss }, text, contents)?;
                        if delay_ns.is_none() {
                            contents.notes.line(FPING_TIMEOUTS, line, text);
                        }
                    }
                }
                let totals = Totals { sent, received, first_number: Some(0), took_ns: None };
                self.add_totals(totals, loss, text, contents)?;
            }
            Line::Summary => {
                let name = text.split_once("--- ").and_then(|(_, rest)| rest.split(' ').next());
                self.host = name.and_then(|name| contents.find_host(name)).unwrap_or(self.host);
            }
            Line::Unusable(advice) => {
                self.unusable += 1;
                if self.damaged.len() < DAMAGED_MAX {
                    self.damaged
                        .push((line as u32, Fault::PingReply { found: quoted(text), advice }));
                }
                self.skip(line, text, contents);
            }
            Line::Other if self.is_date(text) => self.pending_ns = self.stamp_ns(text, contents)?,
            Line::Other => {
                // A date among other words is still that of the next run.
                if self.runs.get(self.host).is_none_or(|run| run.sent() == 0) {
                    let at_ns = self.stamp_ns(text, contents).unwrap_or(None);
                    self.pending_ns = at_ns.or(self.pending_ns);
                } else if !self.is_numbered && !text.starts_with('#') {
                    let first = || Strays { count: 0, line, text: quoted(text) };
                    self.new_strays.get_or_insert_with(first).count += 1;
                }
                self.skip(line, text, contents);
            }
        }
        Ok(())
    }

    fn stamp_ns(&self, text: &str, contents: &mut Contents) -> Result<Option<i64>, Fault> {
        let stamp = match &self.time_format {
            Some(format) => {
                let Some(found) = format.find(text) else { return Ok(None) };
                Some(
                    format
                        .parse(found)
                        .ok_or_else(|| Fault::FormatUnfit { found: quoted(found) })?,
                )
            }
            None => Stamp::in_line(text),
        };
        stamp.map(|stamp| contents.clock.ns(stamp, text)).transpose()
    }

    /// Whether `text` is a timestamp, with at most a label and a zone.
    fn is_date(&self, text: &str) -> bool {
        if let Some(format) = &self.time_format {
            return format.find(text).is_some();
        }
        let Some((_, mut words)) = Stamp::split(text) else { return false };
        words.retain(|word| word.starts_with(char::is_alphabetic));
        let is_label =
            |word: &&str| ["date", "time"].iter().any(|label| word.eq_ignore_ascii_case(label));
        let is_zone = |word: &&str| word.len() <= 4 && word.ends_with(['T', 'Z']);
        words.iter().all(|word| is_label(word) || is_zone(word))
    }

    fn skip(&mut self, line: u64, text: &str, contents: &mut Contents) {
        self.first_other.get_or_insert_with(|| (line, quoted(text)));
        contents.notes.skip(line, text);
    }

    /// Turns to the host with this name. Without a name, the host stays the same.
    fn select(&mut self, name: &str, text: &str, contents: &mut Contents) -> Result<(), Fault> {
        if !name.is_empty() || self.runs.is_empty() {
            self.host = contents.host(name, text)?;
        }
        if self.host == self.runs.len() {
            self.runs.push(Run::new(self.host, None, contents));
            self.addresses.push(name.into());
        }
        Ok(())
    }

    fn select_by_address(
        &mut self,
        address: &str,
        text: &str,
        contents: &mut Contents,
    ) -> Result<(), Fault> {
        let before = self.host;
        if self.addresses.get(before).is_some_and(|known| known == address) {
            return Ok(());
        }
        if let Some(host) = self.addresses.iter().position(|known| known == address) {
            self.host = host;
        } else if !self.runs.get(before).is_some_and(Run::awaits_first_reply) {
            self.select(address, text, contents)?;
        }
        address.clone_into(&mut self.addresses[self.host]);
        self.is_mixed |= self.host != before;
        Ok(())
    }

    /// Gives a probe its timestamp, and adds it to the present run.
    fn add(
        &mut self,
        number: Option<u64>,
        record: Record,
        text: &str,
        contents: &mut Contents,
    ) -> Result<u64, Fault> {
        if let Some(new) = self.new_strays.take() {
            let count = new.count;
            self.strays.get_or_insert(Strays { count: 0, ..new }).count += count;
        }
        let pending_ns =
            self.pending_ns.take().map(|sent_ns| sent_ns + record.delay_ns.unwrap_or(0));
        let own_ns = self.stamp_ns(text, contents)?;
        if record.delay_ns.is_some() {
            contents.hosts[self.host].has_send_stamps = own_ns.is_none();
        }
        let at_ns = own_ns.or(pending_ns);
        self.runs[self.host].add(number, Record { at_ns, ..record }, text, contents)
    }

    fn add_totals(
        &mut self,
        totals: Totals,
        mut loss: Record,
        text: &str,
        contents: &mut Contents,
    ) -> Result<(), Fault> {
        let run = &mut self.runs[self.host];
        if run.sent() == 0 {
            loss.at_ns = self.pending_ns.take();
        }
        let agree = run.add_totals(totals, loss, contents)?;
        if !agree {
            if run.sent() == 0 {
                self.first_summary.get_or_insert_with(|| (loss.line.into(), quoted(text)));
            }
            if run.sent() > 0 && !run.fits_losses(totals.sent.saturating_sub(totals.received)) {
                let [sent, lost] = [run.sent(), run.lost()].map(|count| grouped(count as usize));
                let read = format!("{sent} requests, {lost} of them lost");
                return Err(Fault::TotalsDisagree { found: quoted(text), read });
            }
            contents.notes.line(DISAGREE, loss.line.into(), text);
        }
        self.end_run(contents);
        Ok(())
    }

    /// Whether the probes around a damaged line leave room for another one.
    fn hides_probe(&self, line: u32, contents: &Contents) -> bool {
        contents.hosts.iter().any(|host| {
            let next = host.records.partition_point(|record| record.line < line);
            let around = next.checked_sub(1).and_then(|before| host.records.get(before..=next));
            around.is_some_and(|it| !self.is_numbered || it[1].seq > it[0].seq.saturating_add(1))
        })
    }

    fn end_run(&mut self, contents: &mut Contents) {
        self.runs[self.host] = Run::new(self.host, None, contents);
    }
}

impl Reader for Ping {
    fn read(&mut self, line: u64, text: &str, contents: &mut Contents) -> Result<(), ParseError> {
        self.read_line(line, text, contents).map_err(|fault| fault.at(line))
    }

    fn finish(&mut self, _: bool, contents: &mut Contents) -> Result<Format, ParseError> {
        let records = contents.hosts.iter().flat_map(|host| &host.records);
        let replies = records.filter(|record| record.delay_ns.is_some()).count();
        // A few damaged lines are skipped, such as a last one that is incomplete.
        let are_many = replies == 0 || self.unusable > 1 + replies / 100;
        let matters = |(line, _): &&(u32, Fault)| are_many || self.hides_probe(*line, contents);
        if let Some((line, fault)) = self.damaged.iter().find(matters) {
            return Err(fault.clone().at(*line));
        }
        if let Some((line, found)) = self.first_summary.take()
            && replies == 0
        {
            let advice = "is a summary, and the log has no line for each reply; record without -q \
                          or -Q, as with `ping -D` or `fping -D -l`";
            return Err(Fault::PingReply { found, advice }.at(line));
        }
        if let Some((line, found)) = self.first_other.take()
            && replies == 0
        {
            let advice = "is no reply with a round-trip time, nor is any other line; record with \
                          `LC_ALL=C ping -D` (on macOS, `ping --apple-time`), \
                          to a host that answers";
            return Err(Fault::PingReply { found, advice }.at(line));
        }
        // A line that a script writes in every round stands for no probe.
        if let Some(Strays { count, line, text }) = self.strays.take()
            && 2 * count < replies
        {
            return Err(Fault::InPlaceOfRecord { what: "request", found: text }.at(line));
        }
        contents.notes.count("damaged lines, which hide no probe", self.unusable);
        contents.notes.count("replies marked as duplicates", self.duplicates);
        Ok(Format {
            name: "log of ping".into(),
            timing: Timing::RoundTrips(Some(Stamped::OnArrival)),
            numbers: Numbers::Placed,
            // A log of Windows that lacks its first line may have been filtered for replies.
            shows_losses: self.is_numbered || self.has_start,
            waits_after_loss: !self.is_numbered,
            ..Format::default()
        })
    }
}
