//! From the types of the release to those of today, and back.
//!
//! What has a form on the wire or on the disk passes through it. That is a test as well: both must
//! read what the other writes.

use serde::Serialize;
use serde::de::DeserializeOwned;
use today::Member;
use today::core::quorum::{LeaseState, Wanted};
use today::core::{Now, Setup};
use today::member::{Link, SuspicionReason};
use today::{Event, Verdict};

/// Something of the release, as today's code reads it.
pub(crate) fn today<T: DeserializeOwned>(of: &impl Serialize) -> T {
    today::wire::unpack(&released::wire::pack(of))
        .expect("today's code reads what the release has packed")
}

/// Something of today, as the release reads it.
pub(crate) fn released<T: DeserializeOwned>(of: &impl Serialize) -> T {
    released::wire::unpack(&today::wire::pack(of))
        .expect("the release reads what today's code has packed")
}

pub(crate) fn now(Now { boot, raw, wall }: Now) -> released::core::Now {
    released::core::Now { boot, raw, wall }
}

pub(crate) fn setup(setup: &Setup) -> released::core::Setup {
    let settings = serde_json::to_value(&setup.config).expect("it has a JSON form");
    let config: released::ConfigBuilder =
        serde_json::from_value(settings).expect("the release reads today's settings");
    released::core::Setup {
        config: config.build().expect("today's is valid, too"),
        identity: released(&setup.identity),
        addr: setup.addr,
        seeds: setup.seeds.clone(),
        metadata: released(&setup.metadata),
        durable: released(&setup.durable),
        rng_seed: setup.rng_seed,
    }
}

pub(crate) fn member(of: &released::Member) -> Member {
    Member {
        record: today(&of.record),
        opinion: today(&of.opinion),
        accusers: of.accusers,
        link: of.link.map(|link| Link { rtt: link.rtt, ack_lag: link.ack_lag }),
        verdict: verdict(of.verdict),
    }
}

pub(crate) fn verdict(of: released::Verdict) -> Verdict {
    match of {
        released::Verdict::Alive => Verdict::Alive,
        released::Verdict::Suspended { epoch } => Verdict::Suspended { epoch: today(&epoch) },
        released::Verdict::Dead { epoch } => Verdict::Dead { epoch: today(&epoch) },
        released::Verdict::Left { epoch } => Verdict::Left { epoch: today(&epoch) },
        released::Verdict::Undecided => Verdict::Undecided,
    }
}

pub(crate) fn wanted(of: released::core::quorum::Wanted) -> Wanted {
    use released::core::quorum::Wanted as Of;
    match of {
        Of::Grant { request } => Wanted::Grant { request },
        Of::Held { token } => Wanted::Held { token: today(&token) },
        Of::Return { token, again } => Wanted::Return { token: today(&token), again },
        Of::Abandoned { token } => Wanted::Abandoned { token: today(&token) },
    }
}

fn lease_state(of: released::lease::LeaseState) -> LeaseState {
    use released::lease::LeaseState as Of;
    match of {
        Of::Granted => LeaseState::Granted,
        Of::Endangered { remaining } => LeaseState::Endangered { remaining },
        Of::Expired => LeaseState::Expired,
        Of::Lost => LeaseState::Lost,
        Of::Released => LeaseState::Released,
        Of::Denied(reason) => LeaseState::Denied(today(&reason)),
    }
}

/// An event. Those on which neither the simulator nor a checker acts are left out.
pub(crate) fn event(of: &released::Event) -> Option<Event> {
    use released::Event as Of;
    Some(match of {
        Of::Started { incarnation } => Event::Started { incarnation: today(incarnation) },
        Of::Ready => Event::Ready,
        Of::Opinion { observer, target, incarnation, opinion, phi } => Event::Opinion {
            observer: today(observer),
            target: today(target),
            incarnation: today(incarnation),
            opinion: today(opinion),
            phi: *phi,
        },
        Of::SeedsSilent { rounds } => Event::SeedsSilent { rounds: *rounds },
        Of::Refused { by, reason } => Event::Refused { by: *by, reason: today(reason) },
        Of::LeaveDone { acknowledged, told } => {
            Event::LeaveDone { acknowledged: *acknowledged, told: *told }
        }
        Of::Verdict { id, incarnation, verdict: of } => {
            Event::Verdict { id: today(id), incarnation: today(incarnation), verdict: verdict(*of) }
        }
        Of::View { view } => Event::View { view: today(view) },
        Of::Standing { standing, epoch } => {
            Event::Standing { standing: today(standing), epoch: today(epoch) }
        }
        Of::Lease { lease, token, state } => {
            Event::Lease { lease: today(lease), token: today(token), state: lease_state(*state) }
        }
        Of::RequestDenied { reason } => Event::RequestDenied { reason: today(reason) },
        Of::Lagged { lost } => Event::Lagged { lost: *lost },
        Of::SuspicionReason { observer, target, incarnation, reason } => Event::SuspicionReason {
            observer: today(observer),
            target: today(target),
            incarnation: today(incarnation),
            reason: match reason {
                released::member::SuspicionReason::Refused => SuspicionReason::Refused,
                released::member::SuspicionReason::Exited => SuspicionReason::Exited,
                _ => SuspicionReason::Silence,
            },
        },
        Of::Unobserved { id, incarnation } => {
            Event::Unobserved { id: today(id), incarnation: today(incarnation) }
        }
        Of::Joined { id, incarnation, addr } => {
            Event::Joined { id: today(id), incarnation: today(incarnation), addr: *addr }
        }
        Of::StateNotHandedOver { version } => Event::StateNotHandedOver { version: *version },
        _ => return None,
    })
}
