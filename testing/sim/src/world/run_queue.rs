//! Runs the processes of machines whose CPU is shared.

use super::{Next, Step, World};
use crate::Nanos;
use crate::cpu::Machine;

impl World {
    /// Charges a host for sending or receiving a datagram.
    pub(crate) fn charge_datagram(&mut self, host: usize, len: usize) {
        if let Some(cpu) = &mut self.cpu {
            cpu.charge(host, self.now, cpu.costs.datagram + cpu.costs.byte * len as Nanos);
        }
    }

    /// Whether a host's socket has no room for another datagram, which is then counted as dropped.
    pub(crate) fn overflows(&mut self, host: usize) -> bool {
        let waiting = self.hosts[host].inbox.len();
        let full = self.cpu.as_mut().filter(|cpu| waiting >= cpu.socket_buffer);
        full.map(|cpu| cpu.dropped += 1).is_some()
    }

    /// Puts a process that has work into its run queue. Returns false if CPU time is unlimited, so
    /// that it can run at once.
    pub(crate) fn waits_for_cpu(&mut self, host: usize) -> bool {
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
    pub(crate) fn dispatch(&mut self, machine: usize) -> Step {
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
