//! Turns the records of each host into a recording: puts them in `order`, finds their
//! `send_times`, and checks the resulting `samples`.

mod arrivals;
mod gaps;
pub(crate) mod interval;
mod order;
mod plausibility;
pub(crate) mod resolution;
mod samples;
mod send_times;
mod steadiness;

use self::send_times::Timed;
use crate::error::{Fault, ParseError};
use crate::hints::Hints;
use crate::notes::Notes;
use crate::number::{is_unix_time, median};
use crate::readable::quoted;
use crate::records::{Contents, HEARTBEATS_MAX, Host, Numbers, Timing};
use crate::trace::{ARRIVALS_MIN, Calendar, Nature, Recording, Trace};

/// A recording for each host that replied. There is at least one.
pub(crate) fn recordings(
    mut contents: Contents,
    name: &str,
    hints: &Hints,
) -> Result<Vec<Recording>, ParseError> {
    let mut hosts = std::mem::take(&mut contents.hosts);
    if contents.format.is_declared {
        plausibility::check_records(&hosts, &contents.format, hints)?;
        hosts.iter().try_for_each(|host| interval::check(host, &contents))?;
    }
    steadiness::check(&hosts, &contents)?;
    find_rounds(&mut hosts);
    let has_several = hosts.len() > 1;
    let mut room = HEARTBEATS_MAX as u64;
    for host in &mut hosts {
        host.records.shrink_to_fit();
        room -= host.records.len() as u64;
    }
    let silent: Vec<String> =
        hosts.extract_if(.., |host| host.first_arrival.is_none()).map(|host| host.name).collect();
    if hosts.is_empty() {
        return Err(Fault::NoArrivals.at(contents.last_line));
    }
    let what = format!("hosts left out, as they never replied ({})", quoted(&silent.join(", ")));
    contents.notes.count(&what, silent.len());
    let is_short = |host: &Host| {
        host.records.iter().filter(|record| record.delay_ns.is_some()).count() < ARRIVALS_MIN
    };
    if !hosts.iter().all(is_short) {
        let short = Vec::from_iter(hosts.extract_if(.., |it| is_short(it)).map(|host| host.name));
        let names = quoted(&short.join(", "));
        let what = format!("hosts left out, with fewer than {ARRIVALS_MIN} replies ({names})");
        contents.notes.count(&what, short.len());
    }
    let file_how = format!("{}{}", contents.format.name, contents.notes);
    let longest_gap = contents.format.is_declared.then(|| plausibility::longest_gap(&hosts));
    let mut recordings: Vec<Recording> = Vec::new();
    for host in hosts {
        let mut name = name.to_owned();
        let mut how = file_how.clone();
        if has_several {
            how = format!("host `{}`", quoted(&host.name));
            // The name may become that of a file.
            let is_unsafe = |c: char| !c.is_alphanumeric() && c != '.' && c != '-';
            name = format!("{name}-{}", quoted(&host.name).replace(is_unsafe, "_"));
        }
        while recordings.iter().any(|other| other.trace.name == name) {
            name.push('_');
        }
        let recording = recording(host, name, &how, &contents, hints, &mut room)?;
        recordings.push(Recording { file_how: has_several.then(|| file_how.clone()), ..recording });
    }
    if let Some(gap) = longest_gap {
        plausibility::check_losses(&recordings, gap, &contents)?;
    }
    Ok(recordings)
}

/// A logger that writes lines for the losses of one host would write them for the others too. So a
/// gap in the records of another host is the logger's own, unless it went on with other rounds.
fn find_rounds(hosts: &mut [Host]) {
    let has_losses = |host: &Host| host.records.iter().any(|record| record.delay_ns.is_none());
    if !hosts.iter().any(has_losses) {
        return;
    }
    for host in hosts.iter_mut().filter(|host| !has_losses(host)) {
        let lines = host.records.array_windows().map(|[a, b]| a.line.abs_diff(b.line).into());
        host.round_lines = median(lines.collect()).map(|usual| (usual + usual / 2) as u32);
    }
}

/// The recording of a file in which just one host replied.
pub(crate) fn only_recording(
    contents: Contents,
    name: &str,
    hints: &Hints,
) -> Result<Recording, ParseError> {
    let mut replied = contents
        .hosts
        .iter()
        .filter_map(|host| Some((quoted(&host.name), host.first_arrival.as_ref()?.0)));
    if let (Some((first, _)), Some((found, line))) = (replied.next(), replied.next()) {
        return Err(Fault::OtherHost { first, found }.at(line));
    }
    Ok(recordings(contents, name, hints)?.swap_remove(0))
}

fn recording(
    mut host: Host,
    name: String,
    how: &str,
    contents: &Contents,
    hints: &Hints,
    room: &mut u64,
) -> Result<Recording, ParseError> {
    let (format, mut notes) = (&contents.format, Notes::default());
    let stamped = order::number(&mut host, format, hints, &mut notes)?;
    order::sort(&mut host.records, format.timing, &mut notes);
    let runs = host.numbering.run_starts().len() - host.failed_starts.len();
    if runs > 1 {
        notes.count("runs joined", runs);
    }
    let Timed { mut samples, nominal_ns, left_out } =
        send_times::find(&host, format, stamped, hints, &mut notes)?;
    samples::check(&samples)?;

    // Records without a send time are filled in too, and have been counted before.
    *room += host.records.len().saturating_sub(samples.len()) as u64;
    // Numbers that never count in steps of one do not show what is missing.
    let counts = samples.array_windows().any(|[a, b]| a.seq + 1 == b.seq);
    if format.timing != Timing::Exact {
        samples = samples::fill(samples, room)?;
    } else if counts && format.numbers == Numbers::AsWritten {
        samples = samples::fill(samples, room)?;
        notes.count("missing numbers that count as losses", samples.len() - host.records.len());
    }
    // Replies without a timestamp have been filled in as lost.
    for record in
        host.records.into_iter().filter(|one| one.at_ns.is_none() && one.delay_ns.is_some())
    {
        let place = (record.seq - samples[0].seq) as usize;
        samples[place].delay_ns = record.delay_ns;
    }
    samples::check(&samples)?;

    let zero_ns = samples
        .first()
        .map(|first| first.sent_ns)
        .filter(|ns| is_unix_time(*ns))
        .map(i64::cast_unsigned);
    let rows = samples::rows(samples, &mut notes)?;
    let sent_ns = |seq| rows[rows.partition_point(|row| row.seq < seq)].sent_ns;
    let calendar = zero_ns.map(|zero_ns| Calendar {
        zero_ns,
        is_utc: !contents.clock.is_local(),
        left_out: left_out.iter().map(|&(seq, length_ns)| (sent_ns(seq), length_ns)).collect(),
    });
    let nominal_ns = nominal_ns.map(i64::cast_unsigned);
    Ok(Recording {
        trace: Trace { name, nature: Nature::Recorded, rows, nominal_ns },
        how: format!("{how}{notes}"),
        file_how: None,
        zero_unix_ns: zero_ns.filter(|_| left_out.is_empty()),
        calendar,
        shows_losses: format.shows_losses && counts,
    })
}
