//! What is learnt from arrival times, and how a suspicion level or a timeout follows from it.

pub(crate) mod bounds;
pub(crate) mod calibrated;
pub(crate) mod calibration;
pub(crate) mod interval;
pub(crate) mod learnt;
pub(crate) mod learnt_answers;
pub(crate) mod limit;
pub(crate) mod math;
pub(crate) mod response_times;
pub(crate) mod search;
