//! Machines whose CPU several nodes share.
//!
//! A process that has work waits in its machine's run queue. Meanwhile its timers are late, and datagrams collect in its socket until
//! that is full. When its turn comes it handles all of them, and the machine is busy for as long as that costs.

use std::collections::VecDeque;

use super::Nanos;
use super::world::{Next, Step, World};

/// What a node's work costs on one core, including the kernel's part.
#[derive(Debug, Clone, Copy)]
pub struct Costs {
    /// Each time that the process is scheduled.
    pub wakeup: Nanos,
    /// Each datagram, and each of its bytes, once for the sender and once for the receiver.
    pub datagram: Nanos,
    pub byte: Nanos,
}

impl Costs {
    /// These match the CPU time of 200 real processes on two cores, both idle and in a storm of 660 datagrams a second from each
    /// (`docs/measured.md`).
    pub const MEASURED: Self = Self { wakeup: 14_000, datagram: 6_000, byte: 25 };
}

/// The CPUs of all hosts. Consecutive hosts share a machine.
#[derive(Debug, Clone)]
pub struct Cpu {
    costs: Costs,
    cores: Nanos,
    hosts_per_machine: usize,
    machines: Vec<Machine>,
    /// The hosts that wait in a run queue.
    queued: Vec<bool>,
    /// How many datagrams a socket holds.
    pub socket_buffer: usize,
    /// The CPU time used so far, and the datagrams that found a socket full.
    pub used: Nanos,
    pub dropped: u64,
}

#[derive(Debug, Clone, Default)]
struct Machine {
    busy_until: Nanos,
    run_queue: VecDeque<usize>,
}

impl Cpu {
    pub fn new(hosts: usize, hosts_per_machine: usize, cores: u64, costs: Costs) -> Self {
        let machines = vec![Machine::default(); hosts.div_ceil(hosts_per_machine)];
        let (queued, socket_buffer) = (vec![false; hosts], super::host::SOCKET_BUFFER);
        Self { costs, cores, hosts_per_machine, machines, queued, socket_buffer, used: 0, dropped: 0 }
    }

    /// The CPU time that all machines together have in `length`.
    pub fn capacity(&self, length: Nanos) -> Nanos {
        length * self.cores * self.machines.len() as Nanos
    }

    /// The cores count as one that is correspondingly faster.
    fn charge(&mut self, host: usize, now: Nanos, cost: Nanos) {
        let machine = &mut self.machines[host / self.hosts_per_machine];
        machine.busy_until = machine.busy_until.max(now) + cost / self.cores;
        self.used += cost;
    }
}

impl World {
    /// Charges a host for sending or receiving a datagram.
    pub(super) fn charge_datagram(&mut self, host: usize, len: usize) {
        if let Some(cpu) = &mut self.cpu {
            cpu.charge(host, self.now, cpu.costs.datagram + cpu.costs.byte * len as Nanos);
        }
    }

    /// Whether a host's socket has no room for another datagram, which is then counted as dropped.
    pub(super) fn overflows(&mut self, host: usize) -> bool {
        let waiting = self.hosts[host].inbox.len();
        let full = self.cpu.as_mut().filter(|cpu| waiting >= cpu.socket_buffer);
        full.map(|cpu| cpu.dropped += 1).is_some()
    }

    /// Puts a process that has work into its run queue. Returns false if CPU time is unlimited, so that it can run at once.
    pub(super) fn waits_for_cpu(&mut self, host: usize) -> bool {
        let Some(cpu) = &mut self.cpu else { return false };
        if !std::mem::replace(&mut cpu.queued[host], true) {
            let index = host / cpu.hosts_per_machine;
            let machine = &mut cpu.machines[index];
            machine.run_queue.push_back(host);
            if machine.run_queue.len() == 1 {
                let at = machine.busy_until;
                self.schedule(at, Next::Dispatch(index));
            }
        }
        true
    }

    /// Runs the first process in a machine's run queue.
    pub(super) fn dispatch(&mut self, machine: usize) -> Step {
        let Some(cpu) = &mut self.cpu else { return Step::Nothing };
        let Some(&host) = cpu.machines[machine].run_queue.front() else { return Step::Nothing };
        let mut step = Step::Nothing;
        if self.hosts[host].node.is_some() && !self.hosts[host].paused {
            cpu.charge(host, self.now, cpu.costs.wakeup);
            step = self.run_process(host);
        }
        let Some(cpu) = &mut self.cpu else { return step };
        cpu.queued[host] = false;
        let Machine { busy_until, run_queue } = &mut cpu.machines[machine];
        run_queue.pop_front();
        if !run_queue.is_empty() {
            let at = *busy_until;
            self.schedule(at, Next::Dispatch(machine));
        }
        step
    }
}
