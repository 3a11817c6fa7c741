//! A demonstration that checks itself: the first leader is killed, the next one is paused.

use std::collections::BTreeMap;
use std::time::{Duration, Instant};

use anyhow::{Context, bail};
use examples::stage::{Cast, Checks, Member, say};
use fleet::free_addrs;

const NAMES: [&str; 3] = ["anna", "boris", "clara"];
/// The timeout for each expected reaction, long enough for a busy machine.
const LIMIT: Duration = Duration::from_secs(20);

pub(crate) fn play() -> anyhow::Result<bool> {
    let dir = tempfile::Builder::new()
        .prefix("gossip-leader-")
        .tempdir()
        .context("cannot create a temporary directory")?;
    let members = Member::all(&NAMES, &free_addrs(NAMES.len())?, dir.path());
    let mut tour = Tour {
        cast: Cast::new(&NAMES)?,
        members,
        work: BTreeMap::new(),
        checks: Checks::default(),
    };
    say("Three processes each want to be the leader. The one that holds the lease \"leader\" is \
         the leader.\n");
    for index in 0..NAMES.len() {
        tour.start(index)?;
    }
    let first = tour.next_leader(0)?;
    tour.listen(Duration::from_secs(1))?;
    let second = tour.kill(first)?;
    let third = tour.pause(second)?;
    tour.listen(Duration::from_secs(1))?;
    tour.check_order(third.token);
    Ok(tour.checks.conclude())
}

struct Tour {
    cast: Cast,
    members: Vec<Member>,
    /// For each token, when its holder first and last worked, in microseconds of the host's clock.
    work: BTreeMap<u64, (u64, u64)>,
    checks: Checks,
}

#[derive(Debug, Clone, Copy)]
struct Leader {
    index: usize,
    token: u64,
}

/// What a candidate printed.
enum Said {
    Leads(u64),
    SteppedDown(u64),
    Other,
}

/// The stages of the demo.
impl Tour {
    fn kill(&mut self, leader: Leader) -> anyhow::Result<Leader> {
        let name = NAMES[leader.index];
        say(&format!("\n  … {name}, the leader with token {}, is killed (SIGKILL).", leader.token));
        self.cast.fleet.kill(leader.index)?;
        let next = self.next_leader(leader.token)?;
        let what =
            format!("{} took over with token {} > {}", NAMES[next.index], next.token, leader.token);
        self.checks.check(&what, next.index != leader.index && next.token > leader.token);
        say(&format!(
            "\n  … {name} is started again, from the same data directory, and waits for its turn."
        ));
        self.start(leader.index)?;
        self.listen(Duration::from_secs(2))?;
        Ok(next)
    }

    fn pause(&mut self, leader: Leader) -> anyhow::Result<Leader> {
        let name = NAMES[leader.index];
        say(&format!("\n  … {name}, the leader with token {}, is paused (SIGSTOP).", leader.token));
        self.cast.fleet.pause(leader.index)?;
        let next = self.next_leader(leader.token)?;
        let what =
            format!("{} took over with token {} > {}", NAMES[next.index], next.token, leader.token);
        self.checks.check(&what, next.index != leader.index && next.token > leader.token);
        self.listen(Duration::from_secs(1))?;
        say(&format!("\n  … {name} resumes (SIGCONT)."));
        self.cast.fleet.resume(leader.index)?;
        let end = Instant::now() + LIMIT;
        loop {
            match self.hear(end)? {
                Some((by, Said::SteppedDown(token))) if by == leader.index => {
                    self.checks.check(
                        &format!(
                            "{name} saw by its own clock that its lease has expired, and stepped \
                             down"
                        ),
                        token == leader.token,
                    );
                    return Ok(next);
                }
                Some(_) => {}
                None => bail!("{name} has not stepped down within {LIMIT:?}"),
            }
        }
    }

    /// Checks that each leader had stopped working before the next one began.
    fn check_order(&mut self, last: u64) {
        say("\n  When each leader worked:");
        let spans: Vec<_> = self.work.iter().map(|(token, span)| (*token, *span)).collect();
        let origin = spans.first().map_or(0, |(_, (first, _))| *first);
        let ms = |at: u64| at.saturating_sub(origin) / 1000;
        for (token, (first, last)) in &spans {
            say(&format!("    token {token:>3}: from {:>6} ms to {:>6} ms", ms(*first), ms(*last)));
        }
        let apart = spans.array_windows().all(|[a, b]| a.1.1 < b.1.0);
        self.checks.check("no two leaders worked at the same time", apart && spans.len() >= 3);
        self.checks.check(
            "the last leader is still at work",
            spans.last().is_some_and(|(token, _)| *token >= last),
        );
    }
}

/// Helpers that the stages share.
impl Tour {
    fn start(&mut self, index: usize) -> anyhow::Result<()> {
        let mut args = Vec::from(["run", "--exit-with-parent", "--quiet"].map(String::from));
        args.extend(self.members[index].args());
        self.cast.start(index, &args)
    }

    /// Waits for the next line that any candidate prints. `None` if there is none before `end`.
    fn hear(&mut self, end: Instant) -> anyhow::Result<Option<(usize, Said)>> {
        let Some((by, line)) = self.cast.next(end)? else { return Ok(None) };
        let words: Vec<&str> = line.split_whitespace().collect();
        let number = |text: &str| {
            text.parse::<u64>().with_context(|| format!("\"{line}\" contains no number"))
        };
        if words.first() != Some(&"works") {
            say(&format!("    {:>8}: {line}", NAMES[by]));
        }
        let said = match words[..] {
            ["leads", "with", "token", token] => Said::Leads(number(token)?),
            ["stepped", "down,", "token", token] => Said::SteppedDown(number(token)?),
            ["works", token, at] => {
                let at = number(at)?;
                let span = self.work.entry(number(token)?).or_insert((at, at));
                *span = (span.0.min(at), span.1.max(at));
                Said::Other
            }
            _ => Said::Other,
        };
        Ok(Some((by, said)))
    }

    /// Waits until a candidate leads with a token higher than `above`.
    fn next_leader(&mut self, above: u64) -> anyhow::Result<Leader> {
        let end = Instant::now() + LIMIT;
        loop {
            match self.hear(end)? {
                Some((index, Said::Leads(token))) if token > above => {
                    return Ok(Leader { index, token });
                }
                Some(_) => {}
                None => bail!("no new leader within {LIMIT:?}"),
            }
        }
    }

    /// Processes the candidates' output for this long.
    fn listen(&mut self, length: Duration) -> anyhow::Result<()> {
        let end = Instant::now() + length;
        while self.hear(end)?.is_some() {}
        Ok(())
    }
}
