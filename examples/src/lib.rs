//! Code that the example programs share. The `[[example]]` entries in `Cargo.toml` list the
//! programs.

pub mod list;
pub mod node;
pub mod stage;

/// The code examples in the README, compiled and run as tests.
#[cfg(doctest)]
#[doc = include_str!("../../README.md")]
pub struct Readme;

/// The code examples in the READMEs of the crates, likewise.
#[cfg(doctest)]
mod crates {
    #[doc = include_str!("../../fencing-gate/README.md")]
    struct FencingGate;

    #[doc = include_str!("../../gossip/README.md")]
    struct Gossip;

    #[doc = include_str!("../../phi-detector/README.md")]
    struct PhiDetector;
}

/// The code examples in the manual, likewise.
#[cfg(doctest)]
mod manual {
    #[doc = include_str!("../../docs/how-to/detect-failures.md")]
    struct DetectFailures;

    #[doc = include_str!("../../docs/how-to/elect-a-leader.md")]
    struct ElectALeader;

    #[doc = include_str!("../../docs/how-to/fail-over-quickly.md")]
    struct FailOverQuickly;

    #[doc = include_str!("../../docs/how-to/read-levels-and-verdicts.md")]
    struct ReadLevelsAndVerdicts;

    #[doc = include_str!("../../docs/how-to/route-work.md")]
    struct RouteWork;

    #[doc = include_str!("../../docs/how-to/share-state.md")]
    struct ShareState;

    #[doc = include_str!("../../docs/how-to/test.md")]
    struct Test;

    #[doc = include_str!("../../docs/how-to/time-out-requests.md")]
    struct TimeOutRequests;

    #[doc = include_str!("../../docs/how-to/tune.md")]
    struct Tune;

    #[doc = include_str!("../../docs/reference/library.md")]
    struct Library;

    #[doc = include_str!("../../docs/reference/node-settings.md")]
    struct NodeSettings;

    #[doc = include_str!("../../docs/reference/other-libraries.md")]
    struct OtherLibraries;

    #[doc = include_str!("../../docs/tutorial.md")]
    struct Tutorial;
}
