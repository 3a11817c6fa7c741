//! The heartbeats of all clients in order of time, and what a detector makes of them.

use std::cmp::Reverse;
use std::collections::BinaryHeap;
use std::time::Duration;

use phi_detector::{Config, Heartbeat, PeerSet};
use recordings::ClientArrival;

use crate::accuracy::answer::choice::{Row, Waits};

/// How the silence after a heartbeat ends. Only the first kind can be a false suspicion.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum End {
    /// With the client's next heartbeat.
    Heartbeat,
    /// The same, but so late that the client may have reconnected.
    Reconnection,
    /// The same, but it is late, and most clients have missed a heartbeat meanwhile.
    Outage,
    /// It does not end, because this was the client's last heartbeat.
    Never,
}

/// A heartbeat, and the silence after it.
#[derive(Debug, Clone, Copy)]
pub struct Beat {
    /// When it arrived.
    pub at_ns: u64,
    /// The time until the client's next heartbeat, or 0 if there is none.
    pub silence_ns: u64,
    /// The number of its client.
    pub client: u32,
    /// How the silence ends.
    pub end: End,
}

impl Beat {
    /// When it arrived.
    pub const fn at(&self) -> Duration {
        Duration::from_nanos(self.at_ns)
    }

    const fn has_left(&self) -> bool {
        matches!(self.end, End::Reconnection | End::Never)
    }

    /// Whether a detector with this timeout suspects the client before its next heartbeat.
    pub fn outlasts(&self, timeout: Duration) -> bool {
        self.end == End::Never || Duration::from_nanos(self.silence_ns) >= timeout
    }
}

/// All heartbeats that one server receives.
#[derive(Debug, Clone)]
pub struct Server {
    beats: Vec<Beat>,
    clients: usize,
    /// The place of the first heartbeat after the warm-up.
    first_judged: usize,
}

impl Server {
    /// `arrivals` must be in order of time, and some must come after the `warm_up`.
    pub fn new(arrivals: &[ClientArrival], warm_up: Duration) -> Self {
        let clients = arrivals.iter().map(|it| it.client as usize + 1).max().unwrap_or(0);
        let mut next_ns = vec![None; clients];
        let mut beats = Vec::with_capacity(arrivals.len());
        for &ClientArrival { at_ns, client } in arrivals.iter().rev() {
            let (silence_ns, end) = match next_ns[client as usize].replace(at_ns) {
                Some(next_ns) => (next_ns - at_ns, End::Heartbeat),
                None => (0, End::Never),
            };
            beats.push(Beat { at_ns, silence_ns, client, end });
        }
        beats.reverse();
        let first_judged = beats.partition_point(|beat| beat.at() < warm_up);
        Self { beats, clients: next_ns.iter().flatten().count(), first_judged }
    }

    /// Marks the silences that are longer than `timeout_max` as reconnections.
    pub fn set_reconnections_aside(&mut self, timeout_max: Duration) {
        let is_longer = |beat: &&mut Beat| Duration::from_nanos(beat.silence_ns) > timeout_max;
        self.beats.iter_mut().filter(is_longer).for_each(|beat| beat.end = End::Reconnection);
    }

    /// Marks the late heartbeats that a set puts down to an outage of the server.
    ///
    /// # Errors
    ///
    /// The set refuses the interval.
    pub fn set_outages_aside(&mut self, interval: Duration) -> anyhow::Result<()> {
        let mut peers =
            PeerSet::new(Config::recommended(interval), 4.0)?.disconnects_suspects(false);
        let mut previous =
            vec![None; self.beats.iter().map(|it| it.client as usize + 1).max().unwrap_or(0)];
        for place in 0..self.beats.len() {
            let beat = self.beats[place];
            peers.heartbeat(&beat.client, Heartbeat::unnumbered(), beat.at())?;
            if let Some(before) = previous[beat.client as usize].replace(place) {
                let before: &mut Beat = &mut self.beats[before];
                let is_late = before.outlasts(interval + interval / 4);
                if before.end == End::Heartbeat
                    && is_late
                    && peers.last_outage() > Some(before.at())
                {
                    before.end = End::Outage;
                }
            }
            if beat.has_left() {
                peers.remove(&beat.client);
            }
        }
        Ok(())
    }

    /// All heartbeats, in order of time.
    pub fn beats(&self) -> &[Beat] {
        &self.beats
    }

    /// The heartbeats after the warm-up.
    pub fn judged(&self) -> &[Beat] {
        &self.beats[self.first_judged..]
    }

    /// How many clients have sent a heartbeat.
    pub const fn clients(&self) -> usize {
        self.clients
    }

    /// Passes each heartbeat to `receive`, which returns the timeout that this `threshold` gives
    /// for the silence after it.
    ///
    /// # Errors
    ///
    /// The first error of `receive`.
    pub fn score(
        &self,
        threshold: f64,
        mut receive: impl FnMut(&Beat) -> anyhow::Result<Duration>,
    ) -> anyhow::Result<Row> {
        let (mut timeouts, mut mistakes) = (0.0, 0);
        for (place, beat) in self.beats.iter().enumerate() {
            let timeout = receive(beat)?;
            if place >= self.first_judged {
                timeouts += timeout.as_secs_f64();
                mistakes += u64::from(beat.end == End::Heartbeat && beat.outlasts(timeout));
            }
        }
        let timeout = timeouts / self.judged().len() as f64;
        Ok(Row { threshold: Some(threshold), timeout, mistakes })
    }

    /// Scores a `PeerSet`. If the server `disconnects` its suspects, each returns as a new peer.
    ///
    /// # Errors
    ///
    /// The set refuses the settings.
    pub fn score_set(
        &self,
        config: Config,
        threshold: f64,
        disconnects: bool,
    ) -> anyhow::Result<Row> {
        let mut peers = PeerSet::new(config, threshold)?.disconnects_suspects(disconnects);
        let (mut timeouts, mut mistakes) = (0.0, 0);
        // The deadlines that come before the client's next heartbeat, each with the place of its
        // last.
        let mut deadlines = BinaryHeap::new();
        for (place, beat) in self.beats.iter().enumerate() {
            while let Some(&Reverse((deadline, last))) = deadlines.peek()
                && deadline <= beat.at()
            {
                deadlines.pop();
                let silent: &Beat = &self.beats[last];
                // This tells the set the time. If it sees an outage, it may postpone the deadline.
                peers.register(&silent.client, deadline)?;
                match peers.deadline(&silent.client).filter(|later| *later > deadline) {
                    Some(later) if silent.outlasts(later - silent.at()) => {
                        deadlines.push(Reverse((later, last)));
                    }
                    Some(_) => {}
                    None => {
                        mistakes +=
                            u64::from(last >= self.first_judged && silent.end == End::Heartbeat);
                        if disconnects {
                            peers.remove(&silent.client);
                        }
                    }
                }
            }
            peers.heartbeat(&beat.client, Heartbeat::unnumbered(), beat.at())?;
            let deadline = peers.deadline(&beat.client).unwrap_or(Duration::MAX);
            if place >= self.first_judged {
                timeouts += (deadline - beat.at()).as_secs_f64();
            }
            if beat.has_left() {
                peers.remove(&beat.client);
            } else if beat.outlasts(deadline - beat.at()) {
                deadlines.push(Reverse((deadline, place)));
            }
        }
        let timeout = timeouts / self.judged().len() as f64;
        Ok(Row { threshold: Some(threshold), timeout, mistakes })
    }

    /// The timeout that each silence needs, if a suspicion in it counts as false.
    pub fn waits(&self) -> Waits {
        let counted = self.judged().iter().filter(|beat| beat.end == End::Heartbeat);
        Waits::new(counted.map(|beat| beat.silence_ns + 1))
    }
}
