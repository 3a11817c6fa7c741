//! Each public item of `fencing_gate`, used as programs may use it.
