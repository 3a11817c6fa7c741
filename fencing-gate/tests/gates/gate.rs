//! The gate as a resource uses it.

use fencing_gate::{FencingGate, LeaseName, Refused, Token};
use proptest::prelude::*;

#[test]
fn tokens_of_other_clusters_and_leases_are_rejected_without_effect() {
    let mut gate = FencingGate::new(1, "db").expect("a name");
    gate.admit(1, "db", Token::new(5)).expect("the first");
    let before = gate.clone();
    assert_eq!(
        gate.admit(2, "db", Token::new(9)),
        Err(Refused::OtherCluster { gate: 1, given: 2 })
    );
    let db = LeaseName::new("db").expect("a name");
    for name in ["d", "db2", "", "DB", "db\0"] {
        assert_eq!(gate.admit(1, name, Token::new(9)), Err(Refused::Lease { gate: db }));
    }
    assert_eq!(gate, before);
}

#[test]
fn refusals_say_what_to_do() {
    let mut gate = FencingGate::resume(1, "db", Some(Token::new(9))).expect("a name");
    let message = |refused: Result<(), Refused>| refused.expect_err("refused").to_string();
    assert_eq!(
        message(gate.admit(1, "db", Token::new(7))),
        "token 7 is outdated, the gate has already admitted token 9: step down, and acquire the \
         lease again"
    );
    assert!(message(gate.admit(2, "db", Token::new(9))).contains("cluster id 0000000000000002"));
    assert!(message(gate.admit(1, "x", Token::new(9))).contains("for \"db\""));
    let long = "x".repeat(65);
    assert!(
        FencingGate::new(1, &long).expect_err("too long").to_string().ends_with("this one has 65")
    );
    assert!(FencingGate::new(1, "").is_err());
    assert!(FencingGate::new(1, &long[..64]).is_ok_and(|gate| gate.lease() == &long[..64]));
}

proptest! {
    #[test]
    fn the_highest_token_never_decreases_and_lower_ones_are_rejected(
        tokens in prop::collection::vec(0_u64..50, 0..100)
    ) {
        let mut gate = FencingGate::new(1, "db").expect("a name");
        let mut highest = None;
        for token in tokens.into_iter().map(Token::new) {
            let good = highest <= Some(token);
            prop_assert_eq!(gate.check(1, "db", token).is_ok(), good);
            prop_assert_eq!(gate.admit(1, "db", token).is_ok(), good);
            highest = highest.max(gate.highest());
            prop_assert_eq!(gate.highest(), highest);
            prop_assert!(gate.highest() >= Some(token));
        }
    }
}
