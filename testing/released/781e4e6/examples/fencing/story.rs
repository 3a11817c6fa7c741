//! The story, told twice: without a gate and with one.

use anyhow::Context;

use crate::stage::{Actor, Checks, Member, free_addrs, say};

const NAMES: [&str; 3] = ["storage", "first", "second"];

pub(crate) async fn tell() -> anyhow::Result<bool> {
    let mut checks = Checks::default();
    say("Two clients add money to the same balance. A client first acquires a lease, so that only one of");
    say("them works at a time. Then it reads the balance, adds its deposit, and writes the sum back.");
    say("The balance is 100. The first client adds 10 and the second adds 20, so it should end at 130.");
    say("\n1. Without a gate: the storage accepts every write.\n");
    without(&mut checks).await?;
    say("\n2. With a gate: each time the lease is granted, its token is higher. The storage remembers the");
    say("   highest token it has seen, and refuses requests with a lower one.\n");
    with(&mut checks).await?;
    Ok(checks.conclude())
}

/// The three processes of one version of the story.
struct Cast {
    storage: Actor,
    first: Actor,
    second: Actor,
    /// The processes' data directories, removed when the cast is dropped.
    _dir: tempfile::TempDir,
}

impl Cast {
    async fn start(options: &[&str]) -> anyhow::Result<Self> {
        let dir = tempfile::Builder::new()
            .prefix("gossip-fencing-")
            .tempdir()
            .context("cannot create a temporary directory")?;
        let members = Member::all(&NAMES, &free_addrs(NAMES.len())?, dir.path());
        let role = |role: &str, member: &Member, more: &[&str]| {
            let mut args = vec![role.to_owned()];
            args.extend(member.args());
            args.extend(more.iter().map(ToString::to_string));
            args
        };
        let mut storage = Actor::start("storage", &role("storage", &members[0], options))?;
        // The storage tells its address only once its node has formed a cluster with both clients. So start the clients first.
        let client = |index: usize, deposit: &str| {
            Actor::start(NAMES[index], &role("client", &members[index], &["--deposit", deposit]))
        };
        let (mut first, mut second) = (client(1, "10")?, client(2, "20")?);
        let addr = storage.says("listens").await?;
        for client in [&mut first, &mut second] {
            client.tell(&addr).await?;
        }
        Ok(Self { storage, first, second, _dir: dir })
    }

    /// Plays the story up to the moment when the first client wakes up. By then both clients have read 100, and the second has
    /// written.
    async fn pause_the_first(&mut self, checks: &mut Checks) -> anyhow::Result<()> {
        self.first.tell("deposit").await?;
        let first = token(&self.first.says("holds the lease, token").await?)?;
        self.first.says("is about to write 110").await?;
        say(
            "\n  … At this very moment the first client is paused (SIGSTOP). Garbage collection or a busy host can do the same.",
        );
        say("  While it is paused, its lease runs out, and the second client acquires the lease.\n");
        self.first.pause()?;
        // The first client reads this line when it wakes up, and goes on exactly where it was.
        self.first.tell("go on").await?;
        self.second.tell("deposit").await?;
        let second = token(&self.second.says("holds the lease, token").await?)?;
        checks.check(
            &format!("the second client's token, {second}, is higher than the first client's, {first}"),
            second > first,
        );
        self.second.says("is about to write 120").await?;
        self.second.tell("go on").await?;
        self.second.says("writes 120").await?;
        self.second.says("still holds").await?;
        say(
            "\n  … Now the first client wakes up (SIGCONT). It checked its lease before the pause, so it goes on and writes.\n",
        );
        self.first.resume()
    }

    async fn end(mut self) -> anyhow::Result<()> {
        for actor in [&mut self.first, &mut self.second, &mut self.storage] {
            actor.kill().await?;
        }
        Ok(())
    }
}

async fn without(checks: &mut Checks) -> anyhow::Result<()> {
    let mut cast = Cast::start(&["--without-gate"]).await?;
    cast.pause_the_first(checks).await?;
    let answer = cast.first.says("writes 110, and the storage answers:").await?;
    cast.first.says("checks its lease again").await?;
    checks.check(
        "the late write was accepted, and the second client's deposit is lost: the balance is 110, not 130",
        answer == "110",
    );
    say(
        "    The first client made no mistake: it checked its lease right before the write. But it was paused in between.",
    );
    cast.end().await
}

async fn with(checks: &mut Checks) -> anyhow::Result<()> {
    let mut cast = Cast::start(&[]).await?;
    cast.pause_the_first(checks).await?;
    let answer = cast.first.says("writes 110, and the storage answers:").await?;
    cast.first.says("checks its lease again").await?;
    checks.check(
        "the gate refused the late write, because its token is outdated",
        answer.starts_with("refused") && answer.contains("outdated"),
    );
    say(
        "\n  … The first client does what the error message says: it acquires the lease again and starts over.\n",
    );
    cast.first.tell("deposit").await?;
    cast.first.says("read 120").await?;
    cast.first.says("is about to write 130").await?;
    cast.first.tell("go on").await?;
    let answer = cast.first.says("writes 130, and the storage answers:").await?;
    checks.check("no deposit is lost: the balance is 130", answer == "130");
    cast.end().await
}

fn token(text: &str) -> anyhow::Result<u64> {
    text.parse().with_context(|| format!("\"{text}\" is not a token"))
}
