//! Setting by setting: what each does, its default and its range. `check.rs` checks them.

use std::time::Duration;

use super::Config;
use crate::core::view::GenesisId;

impl Config {
    /// Starts a configuration for the cluster with this name, with the default settings.
    ///
    /// The name is 1 to 64 bytes without control characters *(same on all)*. It is part of the checksum of every
    /// datagram, so nodes with different cluster names never hear each other.
    pub fn builder(cluster: impl Into<String>) -> ConfigBuilder {
        ConfigBuilder {
            cluster: cluster.into(),
            interval: Duration::from_millis(100),
            watch_interval: None,
            threshold: 5.0,
            probe_threshold: None,
            silence_max: None,
            probe_relays: 3,
            full_mesh_max: 16,
            rings: 5,
            retransmit: 4,
            members_max: 16_384,
            events_max: 4_096,
            pause_max: Duration::from_secs(300),
            pause_reported: None,
            seed_retry_max: None,
            leave_timeout: None,
            left_kept: Duration::from_secs(24 * 3600),
            forget_after: Duration::from_secs(15 * 60),
            founders: Vec::new(),
            lease: None,
            clock_drift_max: 1e-3,
            clock_offset_max: Duration::from_millis(250),
            lease_margin: None,
            ballot_timeout: None,
            deaf_after: None,
            readmit_voters: false,
            raise_after: Duration::from_secs(3600),
            abandon_history: None,
            sealed: false,
        }
    }
}

/// Collects the settings for a [`Config`].
#[derive(Debug, Clone)]
#[must_use]
pub struct ConfigBuilder {
    pub(super) cluster: String,
    pub(super) interval: Duration,
    pub(super) watch_interval: Option<Duration>,
    pub(super) threshold: f64,
    pub(super) probe_threshold: Option<f64>,
    pub(super) silence_max: Option<Duration>,
    pub(super) probe_relays: usize,
    pub(super) full_mesh_max: usize,
    pub(super) rings: usize,
    pub(super) retransmit: u32,
    pub(super) members_max: usize,
    pub(super) events_max: usize,
    pub(super) pause_max: Duration,
    pub(super) pause_reported: Option<Duration>,
    pub(super) seed_retry_max: Option<Duration>,
    pub(super) leave_timeout: Option<Duration>,
    pub(super) left_kept: Duration,
    pub(super) forget_after: Duration,
    pub(super) founders: Vec<String>,
    pub(super) lease: Option<Duration>,
    pub(super) clock_drift_max: f64,
    pub(super) clock_offset_max: Duration,
    pub(super) lease_margin: Option<Duration>,
    pub(super) ballot_timeout: Option<Duration>,
    pub(super) deaf_after: Option<Duration>,
    pub(super) readmit_voters: bool,
    pub(super) raise_after: Duration,
    pub(super) abandon_history: Option<GenesisId>,
    pub(super) sealed: bool,
}

impl ConfigBuilder {
    /// Sets the time between two heartbeats to the same neighbour. Default 100 ms; 10 ms to 60 s, in whole
    /// milliseconds.
    ///
    /// A shorter interval detects failures sooner and allows shorter leases, but costs more. Where no promises depend on them,
    /// [some heartbeats are left out](Self::watch_interval).
    ///
    /// Nodes with different intervals understand each other, because every heartbeat states its sender's interval. But
    /// the length of leases is the same for the whole cluster, and must be at least five intervals of each node: with
    /// less, a node may lose its leases though nothing is wrong
    /// ([`Event::LeaseLengthUnfit`](crate::Event::LeaseLengthUnfit)). If the founders ([`founders`](Self::founders)) have
    /// different intervals, set the same [`lease`](Self::lease) on all of them, because its default depends on the
    /// interval.
    pub fn interval(mut self, interval: Duration) -> Self {
        self.interval = interval;
        self
    }

    /// Sets the longest time between two heartbeats to a neighbour that only watches. Default 4 intervals, but at most 400 ms; 1 to 4
    /// intervals. Only whole intervals count, and no more than a tenth of [`deaf_after`](Self::deaf_after).
    ///
    /// Neighbours get these heartbeats in turns, so a death is noticed about as soon as if none were left out. All are sent between
    /// voters and those that they vouch for, while there are news, on links that are new or have lost one, by nodes with few
    /// neighbours, and to nodes with another interval or of a release without this setting.
    pub fn watch_interval(mut self, longest: Duration) -> Self {
        self.watch_interval = Some(longest);
        self
    }

    /// Sets the suspicion level φ at which an observer stops trusting a node. Default 5; 1 to 100.
    ///
    /// At level 5, one heartbeat in 10⁵ from a live node comes too late. If other nodes were asked and
    /// could not reach the silent node either, that adds up to 2 to the level, so a silence of level 3 may be enough.
    ///
    /// To get one false suspicion per neighbour in time T, use log₁₀(T / interval) if other nodes can nearly always
    /// reach a live node that this one does not hear, as when single links fail. Add 2 if they cannot, as when
    /// processes are kept from running.
    pub fn threshold(mut self, phi: f64) -> Self {
        self.threshold = phi;
        self
    }

    /// Sets the suspicion level at which other nodes are asked whether they can reach a silent node. Default 0.5 ×
    /// `threshold`; 0.5 up to `threshold`.
    ///
    /// The further this is below `threshold`, the more time the answers have to arrive before they are needed, but the
    /// more questions turn out to be unnecessary.
    ///
    /// The silent node itself is asked before that: once a heartbeat is later than nine in ten, and by 50 ms, or by half an
    /// interval if that is shorter.
    pub fn probe_threshold(mut self, phi: f64) -> Self {
        self.probe_threshold = Some(phi);
        self
    }

    /// Sets the longest silence that is tolerated, whatever its suspicion level. Default 50 intervals, but at least
    /// 5 s; 5 intervals to 24 h.
    ///
    /// The suspicion level reflects what the network has done so far. When the network does something new, as in the
    /// first minute of a storm, the level becomes cautious. Without this limit, it would stay cautious for ever about a
    /// node that died in the storm.
    pub fn silence_max(mut self, longest: Duration) -> Self {
        self.silence_max = Some(longest);
        self
    }

    /// Sets how many other nodes are asked at a time whether they can reach a silent node. Default 3; 0 (never ask)
    /// to 8.
    pub fn probe_relays(mut self, relays: usize) -> Self {
        self.probe_relays = relays;
        self
    }

    /// Sets the largest number of members at which every node observes every other *(same on all)*. Default 16; 2
    /// to 48.
    ///
    /// In a larger cluster, a node is observed only by its neighbours on hash [`rings`](Self::rings).
    ///
    /// A node's cost grows with its number of neighbours, because most of the price of a heartbeat is the kernel's. On
    /// the default rings a node has ten neighbours, however large the cluster is; in a full mesh of 32 it has 31.
    ///
    /// In return, every node in a full mesh judges every other node itself, and the voters vouch for every node all the
    /// time. On rings, the voters vouch only for each other and for nodes that hold or want a lease, and the other
    /// nodes learn from their neighbours how the voters are.
    pub fn full_mesh_max(mut self, members: usize) -> Self {
        self.full_mesh_max = members;
        self
    }

    /// Sets the number of hash rings, each of which gives a node two neighbours in a large cluster *(same on all)*.
    /// Default 5; 2 to 16.
    ///
    /// Fewer rings cost less but leave fewer witnesses: with 2 rings, a node has 4 observers.
    pub fn rings(mut self, rings: usize) -> Self {
        self.rings = rings;
        self
    }

    /// Sets how often a node passes on a piece of news, as a multiple of ⌈log₂(members + 1)⌉. Default 4; 1 to 16.
    ///
    /// Nodes that miss the news all the same get it later, by comparing digests. While more opinions wait than a
    /// heartbeat has room for, each is passed on only as often as the node has neighbours.
    pub fn retransmit(mut self, factor: u32) -> Self {
        self.retransmit = factor;
        self
    }

    /// Sets the largest number of members that are remembered, this node included. Default 16,384; 2 to 1,000,000.
    ///
    /// At the limit, a cluster without voters forgets the member that has been unreachable longest. If there is none, or if the cluster
    /// has voters, newcomers are refused and counted. So memory stays bounded whatever the network says.
    pub fn members_max(mut self, members: usize) -> Self {
        self.members_max = members;
        self
    }

    /// Sets the largest number of events that wait to be polled. Default 4,096; 16 to 1,000,000.
    ///
    /// Beyond it, the oldest events are dropped, and an event ([`Event::Lagged`](crate::Event::Lagged)) says how many.
    pub fn events_max(mut self, events: usize) -> Self {
        self.events_max = events;
        self
    }

    /// Sets the longest pause that this node accepts when another node announces one. Default 5 min; 0 to 1 h.
    ///
    /// A longer pause is excused for this long only.
    pub fn pause_max(mut self, longest: Duration) -> Self {
        self.pause_max = longest;
        self
    }

    /// Sets the shortest pause of this process that is reported as an event. Default 3 intervals; 1 interval to 1 h.
    ///
    /// Shorter pauses are not reported, but are still taken into account.
    pub fn pause_reported(mut self, shortest: Duration) -> Self {
        self.pause_reported = Some(shortest);
        self
    }

    /// Sets the longest time between two calls to a seed while none has answered. Default 10 s, but at least
    /// 1 interval; 1 interval to 1 h.
    ///
    /// The first calls are two intervals apart. They slow down to this pace, and never stop. Once the node has joined,
    /// it calls seeds and unreachable members at this pace, so that the parts of a split cluster find each other again.
    /// While no member seems unreachable, only about eight members of the whole cluster call a seed in this time,
    /// however many members there are.
    pub fn seed_retry_max(mut self, longest: Duration) -> Self {
        self.seed_retry_max = Some(longest);
        self
    }

    /// Sets how long a leaving node waits for others to acknowledge its farewell. Default 20 intervals; 1 interval to
    /// 1 h.
    ///
    /// Where there are voters, the node first waits for them to put its departure on record, for up to the same time.
    /// So leaving may take twice this long.
    pub fn leave_timeout(mut self, longest: Duration) -> Self {
        self.leave_timeout = Some(longest);
        self
    }

    /// Sets how long the record of a node that has left is kept, as a protection against stale news of it. Default
    /// 24 h; 1 min to 30 days.
    ///
    /// Make it longer than any partition that you expect to heal. Otherwise nodes that left during the partition may
    /// come back as ghosts.
    pub fn left_kept(mut self, kept: Duration) -> Self {
        self.left_kept = kept;
        self
    }

    /// Sets how long an unreachable member stays listed in a cluster without voters. Default 15 min; 1 s to 30 days.
    ///
    /// The member is then forgotten ([`Event::Forgotten`](crate::Event::Forgotten)), and rejoins by itself if it is alive. The
    /// setting has no effect in a cluster with voters, or while a reachable member runs a release before 0.3.0.
    pub fn forget_after(mut self, time: Duration) -> Self {
        self.forget_after = time;
        self
    }

    /// Selects a profile that costs little *(all nodes or none)*: a heartbeat every 0.8 s, to six neighbours, or to
    /// every member in a cluster of up to 8.
    ///
    /// In a cluster of 20, a node sends about 0.9 kB/s, all headers included. Once it has heard enough heartbeats to
    /// know its neighbours, all nodes know of a failure within a second.
    ///
    /// Vouchers last ten intervals unless [`lease`](Self::lease) says otherwise, so it takes eight seconds to decide
    /// that a node is dead. If the cluster was founded with shorter vouchers, first make them longer with
    /// [`change_lease_length`](crate::Node::change_lease_length).
    pub fn economy(self) -> Self {
        self.interval(Duration::from_millis(800)).full_mesh_max(8).rings(3)
    }

    /// Selects the profile that notices failures soonest: an interval of 50 ms, for twice the default's traffic and processor time.
    ///
    /// Leases last one second unless [`lease`](Self::lease) says otherwise, as they do by default. So deaths are decided no sooner, and
    /// a cluster can be changed to this profile node by node.
    pub fn fast(mut self) -> Self {
        self.lease.get_or_insert(Duration::from_secs(1));
        self.interval(Duration::from_millis(50))
    }

    /// Names all nodes that are to be the first voters *(same on all of them)*. 1 to 9 names. Default none: this node
    /// follows a history that others found.
    ///
    /// The list counts when these nodes start without any state, to found the cluster. Nobody votes until every node on
    /// the list has been heard and has the same list on its disk, with the same [`lease`](Self::lease). Unless the lease
    /// is set, this means that they also need the same [`interval`](Self::interval).
    /// [`Event::FoundersDiffer`](crate::Event::FoundersDiffer) reports lists that do not match.
    ///
    /// To replace voters later, use [`change_voters`](crate::Node::change_voters).
    ///
    /// **Once the cluster is founded, take the list out of the configuration**, unless the founders' disks cannot be
    /// lost together. Founders that have all lost their disks, and hear nobody who remembers, found a second history as
    /// the list tells them to: its tokens begin anew, under another genesis.
    pub fn founders(mut self, names: impl IntoIterator<Item = impl Into<String>>) -> Self {
        self.founders = names.into_iter().map(Into::into).collect();
        self
    }

    /// Another name of [`founders`](Self::founders). The list says nothing about the voters once there is a history.
    pub fn voters(self, names: impl IntoIterator<Item = impl Into<String>>) -> Self {
        self.founders(names)
    }

    /// Sets how long a voter vouches for a node that it has heard *(same on all founders)*. Default 10 intervals; at
    /// least 5 intervals and 50 ms, at most 10 min, in whole milliseconds.
    ///
    /// Founders with different intervals must set it. What `clock_drift_max` and `lease_margin` leave of it must be at
    /// least 3 intervals.
    ///
    /// The founders agree on this length when they found the cluster. From then on the view states it, and
    /// [`change_lease_length`](crate::Node::change_lease_length) changes it for all nodes. Do that before you
    /// raise the [`interval`](Self::interval) of a cluster that is in use.
    ///
    /// A longer lease makes verdicts slower: no node is declared dead sooner than this after its last heartbeat. A node
    /// that hears no majority steps down slightly earlier, by `clock_drift_max` and `lease_margin`.
    pub fn lease(mut self, length: Duration) -> Self {
        self.lease = Some(length);
        self
    }

    /// Sets the largest relative error that the rate of any node's monotonic clock may have. Default 10⁻³; 10⁻³ to 0.1.
    ///
    /// On Linux the default is ten times what clocks are off by, because one of the two that a node reads is never slewed.
    /// Elsewhere, raise it if your time daemon slews clocks by more than that.
    pub fn clock_drift_max(mut self, rate: f64) -> Self {
        self.clock_drift_max = rate;
        self
    }

    /// Sets how far a wall clock may be from the cluster's time before it is reported as wrong
    /// ([`Event::ClockOff`](crate::Event::ClockOff)). Default 250 ms; 1 ms to 1 h.
    ///
    /// Only what is certain is reported, so a limit below the round-trip times between the nodes finds less.
    pub fn clock_offset_max(mut self, longest: Duration) -> Self {
        self.clock_offset_max = longest;
        self
    }

    /// Sets how much of a lease its holder leaves unused. Default an eighth of an interval; 0 to a quarter of `lease`.
    pub fn lease_margin(mut self, margin: Duration) -> Self {
        self.lease_margin = Some(margin);
        self
    }

    /// Has voters that lost their disks admitted by themselves: once a majority of the voters agrees for ten intervals that the node
    /// of a voter's name runs from another disk, that disk gets the vote. Default: no, so that somebody looks at what has happened
    /// ([`Event::Votes`](crate::Event::Votes)) and calls [`change_voters`](crate::core::Node::change_voters).
    ///
    /// A disk that comes back after that has no vote any more. It is enough that one voter has this setting.
    pub fn readmit_voters(mut self, readmit: bool) -> Self {
        self.readmit_voters = readmit;
        self
    }

    /// Sets for how long all members must run a release that can follow a higher level of views before the voters decide it
    /// ([`View::level`](crate::View::level)). Default 1 h; 1 interval to 10,000 h, or [`Duration::MAX`] to leave it to
    /// [`raise_level`](crate::core::Node::raise_level).
    ///
    /// Until then, each node can be put back to the release that it ran before. To hold the level, set this on all voters: it is enough
    /// that one of them has waited for long enough.
    pub fn raise_after(mut self, time: Duration) -> Self {
        self.raise_after = time;
        self
    }

    /// Gives up a history of which most voters' disks are lost, so that nothing can ever be decided in it again
    /// ([`Votes::is_lost`](crate::Votes::is_lost)). The founders then found another one. Default: none.
    ///
    /// This node forgets what that history has decided, and refuses nodes that still follow it. **Its leases, their fencing tokens
    /// and its record of the dead are lost**: whoever holds a lease of it, on a node that still runs, and whoever gets the same
    /// lease of the new one know nothing of each other. So stop all nodes, and start all with this setting *(same on all)*. Once
    /// there is a view of the new history, the setting means nothing, and can go.
    pub fn abandon_history(mut self, genesis: GenesisId) -> Self {
        self.abandon_history = Some(genesis);
        self
    }

    /// Sets how long voters give a ballot before they try another. Default 2 intervals, but at least 100 ms and at most
    /// 60 s; 10 ms to 60 s.
    ///
    /// Make it longer than a few round trips and writes to disk. If a ballot is not answered in time, later ones get up to
    /// eight times as long.
    pub fn ballot_timeout(mut self, length: Duration) -> Self {
        self.ballot_timeout = Some(length);
        self
    }

    /// Sets how long a node that is still heard may hear nobody, or have no majority, before it counts as silent.
    /// Default 40 intervals, but at least `lease`; at least 5 intervals and `lease`, at most 1 h.
    pub fn deaf_after(mut self, length: Duration) -> Self {
        self.deaf_after = Some(length);
        self
    }

    /// Sets whether the node leaves room in its datagrams for sealing them. Default false; a node with a list of keys sets it by
    /// itself.
    pub fn sealed(mut self, sealed: bool) -> Self {
        self.sealed = sealed;
        self
    }
}
