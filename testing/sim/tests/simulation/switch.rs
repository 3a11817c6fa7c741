//! A switch fails, and all nodes behind it are gone at once: how soon all others know, and what
//! they send meanwhile.

use gossip_sim::scenarios::switch::{RACK, crash_together};

#[test]
fn when_a_switch_fails_all_know_who_is_gone_within_half_a_second() {
    for count in [1, RACK] {
        assert_eq!(crash_together(300, count, 1).check(), Ok(()));
    }
}
