//! Shared by all agents: the part of the `node` example's command line, output and commands that
//! the harness uses.
//!
//! The library's events are translated directly. A member that the library calls up or alive is
//! reported as `joined`, the first time in each of its incarnations, and as `trusted`. A member
//! that it calls down, dead or faulty is reported as `suspected`, since a user of the library would
//! act then, and as `dead`. A member that leaves on purpose is reported as `left`, if the library
//! can tell.

use std::collections::BTreeMap;
use std::io::{BufRead as _, Write as _};
use std::net::SocketAddr;
use std::sync::mpsc;
use std::time::{Duration, Instant};

/// The settings that the library runs with.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Profile {
    /// The library's defaults.
    Default,
    /// Tuned to detect failures within about a second.
    Tuned,
}

/// The command line.
#[derive(Debug, Clone)]
pub struct Args {
    pub cluster: String,
    pub name: String,
    pub bind: SocketAddr,
    pub seeds: Vec<SocketAddr>,
    pub profile: Profile,
    /// All times that the profile sets are so many quarters as long.
    pub quarters: u32,
    /// Replaces the threshold of a library whose detector has one.
    pub threshold: Option<u8>,
}

impl Args {
    /// So many milliseconds of the profile, as they are to be here.
    pub fn ms(&self, ms: u64) -> Duration {
        Duration::from_millis(ms) * self.quarters / 4
    }

    /// Reads the command line. Ends the process with a message if it is wrong.
    pub fn parse() -> Self {
        match Self::try_parse(std::env::args().skip(1)) {
            Ok(args) => args,
            Err(message) => {
                eprintln!("error: {message}");
                std::process::exit(2);
            }
        }
    }

    fn try_parse(mut words: impl Iterator<Item = String>) -> Result<Self, String> {
        let mut values: BTreeMap<String, String> = BTreeMap::new();
        while let Some(word) = words.next() {
            if word == "--exit-with-parent" {
                die_with_parent()?;
                continue;
            }
            let value = words.next().ok_or_else(|| format!("{word} needs a value"))?;
            values.insert(word, value);
        }
        let addr = |text: &str| text.parse().map_err(|_| format!("{text}: write IP:PORT"));
        let required = |name: &str| values.get(name).ok_or_else(|| format!("{name} is missing"));
        let seeds = values.get("--seed").map(String::as_str).unwrap_or_default();
        Ok(Self {
            cluster: required("--cluster")?.clone(),
            name: required("--name")?.clone(),
            bind: addr(required("--bind")?)?,
            seeds: seeds
                .split(',')
                .filter(|s| !s.is_empty())
                .map(addr)
                .collect::<Result<_, _>>()?,
            profile: match required("--profile")?.as_str() {
                "default" => Profile::Default,
                "tuned" => Profile::Tuned,
                other => return Err(format!("--profile {other}: write default or tuned")),
            },
            quarters: match values.get("--quarters").map(|text| text.parse()) {
                None => 4,
                Some(Ok(quarters @ 1..=400)) => quarters,
                Some(_) => return Err("--quarters: write a number from 1 to 400".into()),
            },
            threshold: match values.get("--threshold").map(|text| text.parse()) {
                None => None,
                Some(Ok(threshold @ 1..=100)) => Some(threshold),
                Some(_) => return Err("--threshold: write a whole number from 1 to 100".into()),
            },
        })
    }
}

fn die_with_parent() -> Result<(), String> {
    use rustix::process::{Signal, set_parent_process_death_signal};
    set_parent_process_death_signal(Some(Signal::KILL)).map_err(|error| error.to_string())
}

/// Milliseconds since 1970. This is higher after each start, as the libraries need it to tell
/// incarnations apart.
pub fn generation() -> u64 {
    let since = std::time::UNIX_EPOCH.elapsed().unwrap_or(Duration::ZERO);
    u64::try_from(since.as_millis()).unwrap_or(u64::MAX)
}

/// What the agent has reported about each member so far, to decide what to report next.
#[derive(Debug)]
pub struct Report {
    own: String,
    begun: Instant,
    /// For each member: its generation, and whether it is up.
    members: BTreeMap<String, (u64, bool)>,
}

impl Report {
    /// Reports that the agent has started. If its wall clock can be changed by the harness, also
    /// reports each change.
    pub fn start(args: &Args) -> Self {
        let report = Self::of(&args.name);
        if std::env::var_os("FAKETIME_TIMESTAMP_FILE").is_some() {
            watch_wall_clock(args.name.clone(), report.begun);
        }
        report
    }

    /// The same for a process that only knows its name, and without the wall clock.
    pub fn of(name: &str) -> Self {
        let report = Self { own: name.to_owned(), begun: Instant::now(), members: BTreeMap::new() };
        report.say("started", name);
        report
    }

    /// Reports that the library calls this member up, in this incarnation.
    pub fn up(&mut self, name: &str, generation: u64) {
        let before = self.members.insert(name.to_owned(), (generation, true));
        if name == self.own || before == Some((generation, true)) {
            return;
        }
        if before.is_none_or(|(known, _)| known != generation) {
            self.say("joined", name);
        }
        self.say("trusted", name);
    }

    /// Reports that the library calls this member down or dead.
    pub fn down(&mut self, name: &str) {
        if let Some((_, up)) = self.members.get_mut(name)
            && *up
            && name != self.own
        {
            *up = false;
            self.say("suspected", name);
            self.say("dead", name);
        }
    }

    /// Reports that the library says this member has left on purpose.
    pub fn left(&mut self, name: &str) {
        if self.members.remove(name).is_some() && name != self.own {
            self.say("left", name);
        }
    }

    /// The names of all members that are up.
    pub fn members_up(&self) -> Vec<String> {
        self.members.iter().filter(|(_, (_, up))| *up).map(|(name, _)| name.clone()).collect()
    }

    fn say(&self, event: &str, node: &str) {
        say(self.begun, event, node, "");
    }
}

/// Prints an event. The harness only uses names that need no escaping.
fn say(begun: Instant, event: &str, node: &str, more: &str) {
    let t = begun.elapsed().as_secs_f64();
    let mut out = std::io::stdout().lock();
    // If the harness does not read any more, it has ended, and this process ends with it.
    _ = writeln!(out, r#"{{"t":{t:.6},"event":"{event}","node":"{node}"{more}}}"#);
    _ = out.flush();
}

/// Starts a thread that reports how far the wall clock has run ahead of the monotonic one, whenever
/// that changes.
fn watch_wall_clock(own: String, begun: Instant) {
    let gained = move || generation() as f64 / 1e3 - begun.elapsed().as_secs_f64();
    let at_first = gained();
    std::thread::spawn(move || {
        let mut said = 0;
        loop {
            std::thread::sleep(Duration::from_millis(50));
            let ahead_s = (gained() - at_first).round() as i64;
            if ahead_s != said {
                say(begun, "clock", &own, &format!(r#","ahead_s":{ahead_s}"#));
                said = ahead_s;
            }
        }
    });
}

/// Starts a thread that waits for the command `leave` or `quit` and then sends a message.
pub fn commands() -> mpsc::Receiver<()> {
    let (sender, receiver) = mpsc::channel();
    std::thread::spawn(move || {
        for line in std::io::stdin().lock().lines().map_while(Result::ok) {
            if matches!(line.trim(), "leave" | "quit") {
                _ = sender.send(());
                return;
            }
        }
        // The end of input means nothing. Keep the sender, so that the receiver continues to wait.
        loop {
            std::thread::sleep(Duration::from_hours(1));
        }
    });
    receiver
}

/// The same for async code: returns a function that tells whether the agent has been asked to
/// leave.
pub fn asked_to_leave() -> impl FnMut() -> bool {
    let commands = commands();
    move || commands.try_recv().is_ok()
}
