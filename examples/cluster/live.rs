//! The live display: on a terminal a table controlled by single keys, elsewhere one line per event.

use std::io::{self, Write};
use std::sync::mpsc::{Receiver, TryRecvError, sync_channel};
use std::time::{Duration, Instant};

use crossterm::event::{self, Event as Input, KeyCode, KeyEvent, KeyEventKind, KeyModifiers};
use fleet::State;
use fleet::interrupt::Interrupted;
use gossip::report::QuorumStatus;

use crate::event_log::EventLog;
use crate::model::Model;
use crate::nodes::{LEASE, Nodes};
use crate::screen::Screen;
use crate::table::{Shown, Table};

/// How often the keyboard is polled. The table is redrawn after each key, and at every fifth poll.
const POLL_INTERVAL: Duration = Duration::from_millis(20);
const REDRAW_EVERY: u32 = 5;
/// The display queries the nodes' suspicions and clocks at every second redraw.
const QUERY_EVERY: u32 = 2 * REDRAW_EVERY;
const HINT: &str = "Try it: select the node with the token, press p, wait 3 s, and press p again.";
const LOSSES: [f64; 4] = [0.0, 0.1, 0.3, 0.6];

/// Prints events line by line until the reader closes standard output.
pub(crate) fn print(nodes: &mut Nodes, model: &mut Model) -> anyhow::Result<()> {
    for index in 0..nodes.len() {
        nodes.start(index)?;
    }
    loop {
        let Some(heard) = nodes.hear(Instant::now() + POLL_INTERVAL)? else { continue };
        if let Some(fact) = model.hear(heard) {
            let (at, name, text) = (fact.at.as_secs_f64(), Nodes::name(fact.by), &fact.text);
            if writeln!(io::stdout(), "{at:8.3} s  {name:>4} {text}").is_err() {
                return Ok(());
            }
        }
        model.keep_latest_facts();
    }
}

/// Shows the table until the user quits.
pub(crate) fn show(nodes: &mut Nodes, model: &mut Model) -> anyhow::Result<()> {
    for index in 0..nodes.len() {
        nodes.start(index)?;
    }
    let mut log = EventLog::new(nodes.len())?;
    let mut screen = Screen::open()?;
    let keys = read_keys();
    let mut live =
        Live { nodes, model, shown: Shown { message: HINT.into(), ..Shown::default() }, loss: 0 };
    let mut look = 0_u32;
    loop {
        look = look.wrapping_add(1);
        let until = Instant::now() + POLL_INTERVAL;
        while let Some(heard) = live.nodes.hear(until)? {
            log.record(&heard);
            live.model.hear(heard);
        }
        live.model.keep_latest_facts();
        let key = match keys.try_recv() {
            // In raw mode, the terminal delivers Ctrl-C as an ordinary key.
            Ok(key)
                if key.code == KeyCode::Char('c')
                    && key.modifiers.contains(KeyModifiers::CONTROL) =>
            {
                return Err(Interrupted.into());
            }
            Ok(key) if matches!(key.code, KeyCode::Char('q') | KeyCode::Esc) => return Ok(()),
            Ok(key) => Some(key),
            Err(TryRecvError::Empty) => None,
            // The terminal has closed.
            Err(TryRecvError::Disconnected) => return Ok(()),
        };
        if let Some(key) = key {
            live.shown.message = live.on_key(key.code).unwrap_or_else(|error| format!("{error:#}"));
        }
        if look.is_multiple_of(QUERY_EVERY) {
            for index in live.nodes.in_state(State::Running) {
                live.nodes.command(index, "suspicions");
                live.nodes.command(index, "levels");
                live.nodes.command(index, "clocks");
            }
        }
        if key.is_some() || look.is_multiple_of(REDRAW_EVERY) {
            live.shown.seen_by = live.seen_by();
            live.shown.events =
                log.entries(live.shown.seen_by, &live.model.storage, live.nodes.elapsed());
            let states = (0..live.nodes.len()).map(|index| live.nodes.state(index)).collect();
            let table =
                Table { plan: live.nodes.plan(), states, model: live.model, shown: &live.shown };
            screen.draw(&table)?;
        }
    }
}

/// Reads keys in a separate thread, because reading blocks.
fn read_keys() -> Receiver<KeyEvent> {
    let (keys, receiver) = sync_channel(16);
    std::thread::spawn(move || {
        while let Ok(input) = event::read() {
            let Input::Key(key) = input else { continue };
            if key.kind == KeyEventKind::Press && keys.send(key).is_err() {
                return;
            }
        }
    });
    receiver
}

struct Live<'a> {
    nodes: &'a mut Nodes,
    model: &'a mut Model,
    shown: Shown,
    /// The index of the current loss rate in `LOSSES`.
    loss: usize,
}

impl Live<'_> {
    /// The node whose events are shown. It changes only when that node fails or loses the
    /// majority, since a node that comes back has not seen its own failure.
    fn seen_by(&self) -> usize {
        let current = self.shown.seen_by;
        let mut working = self.nodes.in_state(State::Running);
        working.retain(|&index| !self.shown.broken.is_silent(index));
        let rank = |&index: &usize| {
            let in_quorum = self.model.quorum[index].standing == Some(QuorumStatus::InQuorum);
            (!in_quorum, index != current)
        };
        working.into_iter().min_by_key(rank).unwrap_or(current)
    }

    /// Executes the command for a key, and returns a message for the user.
    fn on_key(&mut self, key: KeyCode) -> anyhow::Result<String> {
        let count = self.nodes.len();
        let chosen = self.shown.chosen;
        let name = Nodes::name(chosen);
        Ok(match key {
            KeyCode::Up => self.choose((chosen + count - 1) % count),
            KeyCode::Down | KeyCode::Tab => self.choose((chosen + 1) % count),
            KeyCode::Char(digit @ '1'..='9') => {
                let index = digit as usize - '1' as usize;
                if index < count {
                    self.choose(index)
                } else {
                    format!("there are only {count} nodes")
                }
            }
            KeyCode::Char('k' | 'x' | 'p' | 'v' | 'a' | 'w')
                if self.nodes.state(chosen) == State::Down =>
            {
                format!("{name} is down; press r to start it")
            }
            KeyCode::Char('k') => {
                self.nodes.kill(chosen)?;
                self.model.forget(chosen);
                format!("{name} killed (SIGKILL)")
            }
            KeyCode::Char('r') => {
                self.nodes.kill(chosen)?;
                self.model.forget(chosen);
                self.nodes.start(chosen)?;
                self.shown.broken.restore(self.nodes, chosen);
                format!("{name} restarted")
            }
            KeyCode::Char('p') if self.nodes.state(chosen) == State::Paused => {
                self.nodes.resume(chosen)?;
                format!("{name} resumed (SIGCONT)")
            }
            KeyCode::Char('p') => {
                self.nodes.pause(chosen)?;
                format!("{name} paused (SIGSTOP); press p again to resume it")
            }
            KeyCode::Char('v') => {
                self.nodes.command(chosen, "leave");
                format!("{name} was asked to leave")
            }
            KeyCode::Char('x') => self.toggle_silence(chosen),
            KeyCode::Char('a') => self.release_lease(chosen),
            KeyCode::Char('w') => self.toggle_clock(chosen),
            KeyCode::Char('c') => self.toggle_link(chosen, (chosen + 1) % count),
            KeyCode::Char('s') => {
                self.shown.broken.toggle_sides(self.nodes);
                let partition = self.shown.broken.partition(count);
                partition.unwrap_or_else(|| "the two sides are connected again".into())
            }
            KeyCode::Char('l') => self.next_loss(),
            KeyCode::Char('h') => {
                self.loss = 0;
                self.shown.broken.heal(self.nodes)?;
                "all links work, all clocks are right, and no node is paused".to_owned()
            }
            _ => String::new(),
        })
    }

    fn choose(&mut self, index: usize) -> String {
        self.shown.chosen = index;
        String::new()
    }

    fn toggle_silence(&mut self, index: usize) -> String {
        let name = Nodes::name(index);
        let silent = !self.shown.broken.is_silent(index);
        self.shown.broken.set_silent(self.nodes, index, silent);
        if silent {
            format!("{name} is silent, as if its host had lost power; press x again to end that")
        } else {
            format!("{name} sends and receives again")
        }
    }

    fn toggle_link(&mut self, a: usize, b: usize) -> String {
        let cut = !self.shown.broken.is_cut(a, b);
        self.shown.broken.cut(self.nodes, a, b, cut);
        let what = if cut { "cut" } else { "restored" };
        format!("link {}–{} {what}", Nodes::name(a), Nodes::name(b))
    }

    fn release_lease(&mut self, index: usize) -> String {
        let name = Nodes::name(index);
        if self.model.token(index, LEASE).is_some() {
            self.nodes.command(index, &format!("release {LEASE}"));
            return format!("{name} releases the lease");
        }
        format!("{name} waits for the lease; select the holder to make it release the lease")
    }

    fn toggle_clock(&mut self, index: usize) -> String {
        let name = Nodes::name(index);
        let wrong = !self.shown.broken.has_wrong_clock(index);
        self.shown.broken.set_clock(self.nodes, index, wrong);
        if wrong {
            format!("the clock of {name} is a second ahead")
        } else {
            format!("the clock of {name} is right again")
        }
    }

    fn next_loss(&mut self) -> String {
        self.loss = (self.loss + 1) % LOSSES.len();
        self.shown.broken.lose(self.nodes, LOSSES[self.loss]);
        format!("every node loses {:.0} % of what it sends", 100.0 * LOSSES[self.loss])
    }
}
