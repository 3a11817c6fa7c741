//! The one account of each member's health. Its work, its place in pools and its suspicion level
//! follow from it.
//!
//! | file | job |
//! | --- | --- |
//! | `rule` | decides a member's health from the evidence |
//! | `sources` | reads that evidence from the rest of the node |
//! | `record` | keeps who has answered lately, and who is missing or dead |
//! | `level`, `ramp` | the suspicion level |

mod level;
mod ramp;
mod record;
mod rule;
mod sorted_keys;
mod sources;

pub(crate) use self::record::HealthRecord;
pub(crate) use self::rule::Assessment;
pub(crate) use self::sources::Sources;
