//! The scenario, which runs twice: without a fencing gate and with one.

use anyhow::Context;
use examples::stage::{Cast, Checks, Member, say};
use fleet::free_addrs;

const NAMES: [&str; 3] = ["storage", "first", "second"];
const STORAGE: usize = 0;
const FIRST: usize = 1;
const SECOND: usize = 2;

pub(crate) fn tell() -> anyhow::Result<bool> {
    let mut checks = Checks::default();
    say("Two clients add money to the same balance. A client first acquires a lease, so that \
         only one of");
    say("them works at a time. Then it reads the balance, adds its deposit, and writes the sum \
         back.");
    say("The balance is 100. The first client adds 10 and the second adds 20, so it should end \
         at 130.");
    say("\n1. Without a gate: the storage accepts every write.\n");
    without(&mut checks)?;
    say("\n2. With a gate: each time the lease is granted, its token is higher. The storage \
         remembers the");
    say("   highest token it has seen, and refuses requests with a lower one.\n");
    with(&mut checks)?;
    Ok(checks.conclude())
}

/// One run of the scenario.
struct Scenario {
    cast: Cast,
    /// The processes' data directories, removed when this value is dropped.
    _dir: tempfile::TempDir,
}

impl Scenario {
    fn start(options: &[&str]) -> anyhow::Result<Self> {
        let dir = tempfile::Builder::new()
            .prefix("gossip-fencing-")
            .tempdir()
            .context("cannot create a temporary directory")?;
        let members = Member::all(&NAMES, &free_addrs(NAMES.len())?, dir.path());
        let mut cast = Cast::new(&NAMES)?;
        for (index, role, more) in [
            (STORAGE, "storage", options),
            (FIRST, "client", &["--deposit", "10"]),
            (SECOND, "client", &["--deposit", "20"]),
        ] {
            let mut args = vec![role.to_owned()];
            args.extend(members[index].args());
            args.extend(more.iter().map(ToString::to_string));
            cast.start(index, &args)?;
        }
        // The storage prints its address once its node has formed a cluster with both clients.
        let addr = cast.says(STORAGE, "listens")?;
        for client in [FIRST, SECOND] {
            cast.fleet.tell(client, &addr);
        }
        Ok(Self { cast, _dir: dir })
    }

    /// Runs the scenario up to the moment when the first client resumes. By then both clients have
    /// read 100, and the second has written.
    fn pause_the_first(&mut self, checks: &mut Checks) -> anyhow::Result<()> {
        self.cast.fleet.tell(FIRST, "deposit");
        let first = token(&self.cast.says(FIRST, "holds the lease, token")?)?;
        self.cast.says(FIRST, "is about to write 110")?;
        say("\n  … At this very moment the first client is paused (SIGSTOP). Garbage collection \
             or a busy host can do the same.");
        say("  While it is paused, its lease expires, and the second client acquires the lease.\n");
        self.cast.fleet.pause(FIRST)?;
        // The first client reads this line when it resumes, and continues exactly where it was.
        self.cast.fleet.tell(FIRST, "go on");
        self.cast.fleet.tell(SECOND, "deposit");
        let second = token(&self.cast.says(SECOND, "holds the lease, token")?)?;
        checks.check(
            &format!(
                "the second client's token, {second}, is higher than the first client's, {first}"
            ),
            second > first,
        );
        self.cast.says(SECOND, "is about to write 120")?;
        self.cast.fleet.tell(SECOND, "go on");
        self.cast.says(SECOND, "writes 120")?;
        self.cast.says(SECOND, "still holds")?;
        say("\n  … Now the first client resumes (SIGCONT). It checked its lease before the \
             pause, so it goes on and writes.\n");
        self.cast.fleet.resume(FIRST)
    }
}

fn without(checks: &mut Checks) -> anyhow::Result<()> {
    let mut scenario = Scenario::start(&["--without-gate"])?;
    scenario.pause_the_first(checks)?;
    let answer = scenario.cast.says(FIRST, "writes 110, and the storage answers:")?;
    scenario.cast.says(FIRST, "checks its lease again")?;
    checks.check(
        "the late write was accepted, and the second client's deposit is lost: the balance is \
         110, not 130",
        answer == "110",
    );
    say("    The first client made no mistake: it checked its lease right before the write. But \
         it was paused in between.");
    Ok(())
}

fn with(checks: &mut Checks) -> anyhow::Result<()> {
    let mut scenario = Scenario::start(&[])?;
    scenario.pause_the_first(checks)?;
    let answer = scenario.cast.says(FIRST, "writes 110, and the storage answers:")?;
    scenario.cast.says(FIRST, "checks its lease again")?;
    checks.check(
        "the gate refused the late write, because its token is outdated",
        answer.starts_with("refused") && answer.contains("outdated"),
    );
    say("\n  … The first client does what the error message says: it acquires the lease again \
         and starts over.\n");
    scenario.cast.fleet.tell(FIRST, "deposit");
    scenario.cast.says(FIRST, "read 120")?;
    scenario.cast.says(FIRST, "is about to write 130")?;
    scenario.cast.fleet.tell(FIRST, "go on");
    let answer = scenario.cast.says(FIRST, "writes 130, and the storage answers:")?;
    checks.check("no deposit is lost: the balance is 130", answer == "130");
    Ok(())
}

fn token(text: &str) -> anyhow::Result<u64> {
    text.parse().with_context(|| format!("\"{text}\" is not a token"))
}
