//! The use of a lease: its first holder checks it and then uses a resource. So does the next
//! holder. The resource has a real gate.
//!
//! The first holder may be paused between check and use for any time. The next holder uses the
//! resource at the moment at which its grant is decided; no real one could be earlier. No host
//! learns of that grant, since nothing depends on it any more.

use std::hash::{Hash, Hasher};

use fencing_gate::{FencingGate, Token};
use gossip::Identity;
use gossip::core::Minor;
use gossip::core::quorum::{ClusterId, Delta, Epoch, QuorumStatus, Wanted};
use gossip::lease::LeaseName;
use gossip::member::StorageId;
use stateright::Property;

use super::actors::Leases;
use super::mutants::Mutant;
use super::names::{incarnation_of, name};
use super::state::State;

pub const T3: &str = "T3: no holder uses the resource after a later holder";
/// The gate refuses a new holder only if its token is not above all earlier ones.
const TOKENS: &str = "S5: the gate admits the node that is granted the lease";
pub const S5: &str = "S5: the node that is granted the lease is its only holder";
const LEASE: &str = "lease";

fn lease() -> LeaseName {
    name(LEASE)
}

/// The node that asks for the lease as soon as it is free.
fn heir() -> Identity {
    Identity {
        id: name("y"),
        storage: StorageId::default(),
        incarnation: incarnation_of(1),
        boot: Minor::announce([255; 11]),
    }
}

/// The resource, and how it is used.
#[derive(Debug, Clone)]
pub struct Resource {
    gate: FencingGate,
    cluster_id: ClusterId,
    /// The token that the first holder has checked and is about to use.
    pending: Option<Epoch>,
    /// The highest token with which the resource was used, and whether a lower one was used after
    /// it.
    used: Epoch,
    overtaken: bool,
    /// The next holder's token, and whether the gate refused it.
    next: Option<Epoch>,
    refused: bool,
}

impl Hash for Resource {
    fn hash<H: Hasher>(&self, into: &mut H) {
        (self.pending, self.used, self.overtaken, self.next, self.refused).hash(into);
    }
}

impl Resource {
    /// A resource that has been used with this token.
    fn new(cluster_id: ClusterId, used: Epoch) -> Self {
        let gate = FencingGate::new(cluster_id.0, LEASE).unwrap();
        let mut resource = Self {
            gate,
            cluster_id,
            pending: None,
            used,
            overtaken: false,
            next: None,
            refused: false,
        };
        resource.used_with(used, true);
        resource
    }

    /// Uses the resource with this token. Returns whether the gate admitted it.
    fn used_with(&mut self, token: Epoch, gated: bool) -> bool {
        let admitted = self.gate.admit(self.cluster_id.0, LEASE, Token::from(token.get())).is_ok();
        if admitted || !gated {
            self.overtaken |= self.used > token;
            self.used = self.used.max(token);
        }
        admitted
    }
}

impl Leases {
    /// The only holder that is a process of its own.
    pub fn first_holder(&self) -> u8 {
        self.scope.disks.len() as u8
    }

    /// All voters vouch for the first holder, it asks for the lease and is granted it, and all
    /// hosts learn of that.
    pub fn grant(&self, state: &mut State) -> Option<()> {
        let holder = self.first_holder();
        for voter in 0..holder {
            self.hear(state, voter, holder, 0)?;
        }
        for parcel in state.parcels.clone() {
            self.count(state, parcel);
        }
        self.act(state, holder, |quorum| assert!(quorum.acquire(&lease())));
        let Wanted::Grant { request } = self.wanted(state)? else { return None };
        self.decide(
            state,
            &Delta::Acquire { lease: lease(), owner: self.identity(holder).clone(), request },
        )?;
        for host in 0..=holder {
            self.learn(state, host)?;
            self.written(state, host);
        }
        state.resource = Some(Resource::new(state.tip().view.cluster_id, self.held(state)?));
        Some(())
    }

    fn wanted(&self, state: &State) -> Option<Wanted> {
        let holder = &state.hosts[usize::from(self.first_holder())];
        holder.quorum.leases().next().map(|(_, wanted)| wanted)
    }

    fn held(&self, state: &State) -> Option<Epoch> {
        if self.has_ended(state, self.first_holder()) {
            return None;
        }
        let quorum = &state.hosts[usize::from(self.first_holder())].quorum;
        match self.wanted(state) {
            Some(Wanted::Return { token, .. }) if self.scope.mutant == Some(Mutant::Revives) => {
                (quorum.quorum_status() == QuorumStatus::InQuorum).then_some(token)
            }
            _ => quorum.holds(&lease()),
        }
    }

    /// The first holder's release, if it has requested one.
    pub fn requested_release(&self, state: &State) -> Option<Delta> {
        state.resource.as_ref()?;
        let Wanted::Return { token, .. } = self.wanted(state)? else { return None };
        let owner = self.identity(self.first_holder()).clone();
        Some(Delta::Release { lease: lease(), owner, token })
    }

    /// The first holder checks its lease.
    pub fn check_lease(&self, state: &mut State) -> Option<()> {
        let held = self.held(state)?;
        state.resource.as_mut()?.pending = Some(held);
        Some(())
    }

    /// The first holder uses the resource with the token that it checked.
    pub fn use_checked_token(&self, state: &mut State) -> Option<()> {
        let resource = state.resource.as_mut()?;
        let token = resource.pending.take()?;
        resource.used_with(token, self.scope.mutant != Some(Mutant::NoGate));
        Some(())
    }

    /// If the lease is free, another node is granted it, and uses the resource.
    pub fn grant_next(&self, state: &mut State) -> Option<()> {
        let tip = state.tip().view.clone();
        let resource = state.resource.as_mut().filter(|resource| resource.next.is_none())?;
        let delta = Delta::Acquire { lease: lease(), owner: heir(), request: 1 };
        let token = tip.after(&delta).ok()?.leases.get(&lease())?.token;
        resource.next = Some(token);
        resource.refused = !resource.used_with(token, true);
        Some(())
    }

    pub fn claims_of_holders(&self) -> Vec<Property<Self>> {
        if !self.scope.resource {
            return Vec::new();
        }
        vec![
            Property::always(S5, |model: &Self, state: &State| {
                state.resource.as_ref().is_none_or(|r| r.next.is_none())
                    || model.held(state).is_none()
            }),
            Property::always(T3, |_, state: &State| {
                state.resource.as_ref().is_none_or(|r| !r.overtaken)
            }),
            Property::always(TOKENS, |_, state: &State| {
                state.resource.as_ref().is_none_or(|r| !r.refused)
            }),
            Property::sometimes("a use comes too late", |_, state: &State| {
                state
                    .resource
                    .as_ref()
                    .is_some_and(|r| r.pending.is_some_and(|pending| pending < r.used))
            }),
        ]
    }
}
