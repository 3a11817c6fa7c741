//! The one account of each member's health. Whether pools route to the member, and its suspicion
//! level, follow from it.
//!
//! | file | job |
//! | --- | --- |
//! | `rule` | decides a member's health from the evidence |
//! | `evidence` | reads that evidence from the rest of the node |
//! | `record` | remembers which members are in doubt, each with its phase, and which are dead |
//! | `level`, `ramp` | the suspicion level |

mod evidence;
mod level;
mod ramp;
mod record;
mod rule;

pub(crate) use self::evidence::EvidenceReader;
pub(crate) use self::record::HealthRecord;
pub(crate) use self::rule::Assessment;
