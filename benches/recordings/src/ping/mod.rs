//! Reads a log of ping or fping: one or more runs, with or without timestamps.

mod line;

use self::line::Line;
use super::notes::Notes;
use super::probes::{NUMBERS, Numbering, Probe, Probes, Stamped};
use super::series::{bounded, median};
use super::stamp::{Clock, Stamp};
use super::text::Lines;
use super::{Fault, ParseError, quoted};

/// Whether a line is from a log of ping.
pub(super) fn is_from(text: &str) -> bool {
    Line::parse(text).is_typical()
}

pub(super) fn read(lines: &mut Lines, notes: &mut Notes) -> Result<Probes, ParseError> {
    let mut log = Log::default();
    while let Some((line, text)) = lines.next()? {
        log.read(line, text, notes).map_err(|fault| ParseError::Malformed(line, fault))?;
    }
    log.finish(lines.number(), notes)
}

/// What has been read of a log.
#[derive(Debug, Default)]
struct Log {
    probes: Vec<Probe>,
    numbering: Numbering,
    run: Run,
    clock: Clock,
    /// Whether a line had a sequence number. Then errors without one only accompany a loss.
    numbered: bool,
    /// Losses without a number, until a reply shows whether they are all that the log says of them.
    failures: Vec<(u64, Option<i64>)>,
    /// A timestamp on a line of its own, or on the first line of a run, for the next probe.
    pending_ns: Option<i64>,
    /// The name that ping was given, and the address that replies.
    target: Option<String>,
    host: Option<String>,
    /// The interval of each run whose statistics show it.
    intervals_ns: Vec<i64>,
    first_reply: Option<(u64, String)>,
    /// The first line that is a loss, or is not understood.
    first_other: Option<(u64, String)>,
    first_unusable: Option<(u64, Fault)>,
    unusable: usize,
    duplicates: usize,
    /// Runs whose statistics count other replies than the log shows.
    incomplete: usize,
}

/// What has been read of one run of ping.
#[derive(Debug, Default)]
struct Run {
    /// The number of its first probe, if its first line was seen.
    first_number: Option<u64>,
    /// The place of its first probe in `Log::probes`, once it has one.
    start: Option<usize>,
    replies: u64,
}

impl Log {
    fn read(&mut self, line: u64, text: &str, notes: &mut Notes) -> Result<(), Fault> {
        match Line::parse(text) {
            Line::Start { target, first_number } => {
                self.end_run();
                same(&mut self.target, target)?;
                // A name may resolve to another address in each run.
                self.host = None;
                self.run.first_number = Some(first_number);
                self.pending_ns = self.stamp(text).or(self.pending_ns);
            }
            Line::Reply { host, number, rtt_ns } => {
                same(&mut self.host, host)?;
                self.first_reply.get_or_insert_with(|| (line, text.into()));
                let pending_ns = self.pending_ns.take();
                let at_ns = self.stamp(text).or(pending_ns.map(|sent_ns| sent_ns + rtt_ns));
                if number.is_none() {
                    self.add_failures();
                }
                self.add(line, number, at_ns, Some(rtt_ns));
            }
            Line::Loss { number } => {
                self.first_other.get_or_insert_with(|| (line, text.into()));
                let at_ns = self.stamp(text).or(self.pending_ns.take());
                match number {
                    Some(_) => self.add(line, number, at_ns, None),
                    None if self.numbered => notes.skip(line, text),
                    None => self.failures.push((line, at_ns)),
                }
            }
            Line::Duplicate => self.duplicates += 1,
            Line::Totals { sent, received, first_number, took_ns } => {
                self.add_totals(line, sent, received, first_number, took_ns);
                self.end_run();
            }
            Line::List { host, rtts_ns } => {
                same(&mut self.host, host)?;
                self.first_reply.get_or_insert_with(|| (line, text.into()));
                // Without `-q`, each reply has had its own line.
                if self.run.start.is_some() {
                    let received = rtts_ns.iter().flatten().count() as u64;
                    self.add_totals(line, rtts_ns.len() as u64, received, Some(0), None);
                } else {
                    for (number, rtt_ns) in (0..).zip(rtts_ns) {
                        self.add(line, Some(number), None, rtt_ns);
                    }
                }
                self.end_run();
            }
            Line::Summary => {}
            Line::Unusable(advice) => {
                self.unusable += 1;
                let fault = Fault::PingReply { found: quoted(text), advice };
                self.first_unusable.get_or_insert((line, fault));
                notes.skip(line, text);
            }
            Line::Other if is_like_date(text) && Stamp::in_line(text).is_some() => {
                self.pending_ns = self.stamp(text);
            }
            Line::Other => {
                self.first_other.get_or_insert_with(|| (line, text.into()));
                notes.skip(line, text);
            }
        }
        Ok(())
    }

    fn stamp(&mut self, text: &str) -> Option<i64> {
        Stamp::in_line(text).map(|stamp| bounded(self.clock.ns(stamp).into()))
    }

    fn add(&mut self, line: u64, number: Option<u64>, at_ns: Option<i64>, rtt_ns: Option<i64>) {
        let mut probe = Probe { seq: 0, at_ns, rtt_ns, line: line as u32 };
        let is_first = self.run.start.is_none();
        self.run.start.get_or_insert(self.probes.len());
        self.run.replies += u64::from(rtt_ns.is_some());
        probe.seq = match number {
            Some(number) => {
                self.numbered = true;
                // macOS does not wrap the numbers of timeouts.
                let number = number % NUMBERS;
                if let Some(first) =
                    self.run.first_number.filter(|first| is_first && *first < number)
                {
                    let seq = self.numbering.place(first, None, false);
                    self.probes.push(Probe { seq, at_ns: None, rtt_ns: None, ..probe });
                }
                self.numbering.place(number, probe.sent_ns(Stamped::OnArrival), rtt_ns.is_some())
            }
            None => self.numbering.place_next(),
        };
        self.probes.push(probe);
    }

    fn add_failures(&mut self) {
        for (line, at_ns) in std::mem::take(&mut self.failures) {
            if !self.numbered {
                self.add(line, None, at_ns, None);
            }
        }
    }

    /// Adds the losses at the end of a run, which only its statistics show.
    fn add_totals(
        &mut self,
        line: u64,
        sent: u64,
        received: u64,
        first_number: Option<u64>,
        took_ns: Option<i64>,
    ) {
        self.numbered = true;
        if let (Some(took_ns), Ok(gaps @ 1..)) = (took_ns, i64::try_from(sent.saturating_sub(1))) {
            self.intervals_ns.extend(Some(took_ns / gaps).filter(|ns| *ns > 0));
        }
        if received != self.run.replies {
            self.incomplete += 1;
            return;
        }
        if self.run.start.is_none() && sent > 0 {
            let at_ns = self.pending_ns.take();
            self.add(line, self.run.first_number.or(first_number).or(Some(0)), at_ns, None);
        }
        let Some(start) = self.run.start else { return };
        let Some(first_seq) = self.probes[start..].iter().map(|probe| probe.seq).min() else {
            return;
        };
        // Without its first line, the run may have begun with losses.
        let unseen = match (self.run.first_number, first_number) {
            (None, Some(first)) => self.numbering.number_of(first_seq).saturating_sub(first),
            _ => 0,
        };
        let last_seq = first_seq.saturating_add(sent).saturating_sub(unseen.saturating_add(1));
        if self.numbering.skip_to(last_seq) {
            self.probes.push(Probe { seq: last_seq, at_ns: None, rtt_ns: None, line: line as u32 });
        }
    }

    fn end_run(&mut self) {
        self.add_failures();
        self.numbering.end_run();
        self.run = Run::default();
    }

    fn finish(mut self, last_line: u64, notes: &mut Notes) -> Result<Probes, ParseError> {
        self.end_run();
        // A few damaged lines are skipped, such as a last one that is incomplete.
        let replies = self.probes.iter().filter(|probe| probe.rtt_ns.is_some()).count();
        if let Some((line, fault)) = self.first_unusable
            && (replies == 0 || self.unusable > 1 + replies / 100)
        {
            return Err(ParseError::Malformed(line, fault));
        }
        let Some(example) = self.first_reply else {
            return Err(match self.first_other {
                Some((line, text)) => {
                    let advice = "is no reply with a round-trip time, nor is any other line; \
                                  record with `LC_ALL=C ping -D`, to a host that answers";
                    ParseError::Malformed(line, Fault::PingReply { found: quoted(&text), advice })
                }
                None => ParseError::Malformed(last_line, Fault::NoArrivals),
            });
        };
        notes.count("replies marked as duplicates", self.duplicates);
        notes.count(
            "runs whose statistics disagree with the log, so that lines may be missing",
            self.incomplete,
        );
        Ok(Probes {
            list: self.probes,
            stamped: Stamped::OnArrival,
            run_starts: self.numbering.run_starts(),
            interval_ns: median(self.intervals_ns),
            example,
        })
    }
}

/// Whether a line has no words but those of a date: short ones, and the names of a day and a month.
fn is_like_date(text: &str) -> bool {
    let long = text.split(|c: char| !c.is_alphabetic()).filter(|word| word.chars().count() > 4);
    long.count() <= if text.contains(',') { 2 } else { 0 }
}

/// Checks that the log stays with one host.
fn same(known: &mut Option<String>, host: &str) -> Result<(), Fault> {
    let first = known.get_or_insert_with(|| host.into());
    if first == host {
        return Ok(());
    }
    Err(Fault::OtherHost { first: quoted(first), found: quoted(host) })
}
