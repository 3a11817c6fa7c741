//! Claims about pools while nodes are replaced.

use super::{Claim, Judgement, counted};
use crate::adversity::observe::{Log, Pools, name};

impl Claim {
    /// No pool has a killed node later than this after the kill, or adds it again.
    pub(crate) fn dead_out_of_pools_within_s(seconds: f64) -> Self {
        let text =
            format!("a dead member is in no pool within {seconds} s, and is never added again");
        Self::new(text, move |log| dead_out_of_pools(log, seconds))
    }

    /// No running node is missing from the pool of another for longer than this, from its start
    /// on.
    pub(crate) fn running_in_pools_within_s(seconds: f64) -> Self {
        let text = format!("a running member is in every pool within {seconds} s");
        Self::new(text, move |log| running_in_pools(log, seconds))
    }
}

fn dead_out_of_pools(log: &Log, limit_s: f64) -> Judgement {
    let dead = Pools::of(log).of_dead();
    let Some(worst) = dead.iter().max_by(|a, b| a.seconds.total_cmp(&b.seconds)) else {
        return Judgement::Open("no node was killed while pools were watched".into());
    };
    let remain = dead.iter().filter(|dead| dead.remains).count();
    let returns: usize = dead.iter().map(|dead| dead.returns).sum();
    let measured = format!(
        "{}; {} was in a pool longest, for {:.2} s; added again {}; {remain} in a pool at the end",
        counted(dead.len(), "kill"),
        name(worst.node),
        worst.seconds,
        counted(returns, "time"),
    );
    Judgement::of(worst.seconds <= limit_s && returns == 0 && remain == 0, measured)
}

fn running_in_pools(log: &Log, limit_s: f64) -> Judgement {
    let Some(gap) = Pools::of(log).longest_gap() else {
        return Judgement::Open("no two nodes ran while pools were watched".into());
    };
    let (observer, target) = (name(gap.observer), name(gap.target));
    let measured = format!(
        "at most {:.2} s, for which the pool of {observer} lacked {target} from {:.1} s on",
        gap.seconds, gap.from
    );
    Judgement::of(gap.seconds <= limit_s, measured)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::adversity::observe::{Action, Line, POOLS_WATCHED};

    /// n1 and n2 start and list each other from 0.5 s on. At 10 s n2 is killed and n3 starts. The
    /// log ends at 30 s.
    fn churn(later: &[(f64, usize, Line)], list: fn(usize) -> Line) -> Log {
        let mut log = Log::new(3, 32);
        log.did(0.0, Action::Mark(POOLS_WATCHED));
        for node in 0..2 {
            log.did(0.0, Action::Started(node));
            log.says(0.5, node, list(1 - node));
        }
        log.did(10.0, Action::Killed(1));
        log.did(10.0, Action::Started(2));
        later.iter().for_each(|(at, by, line)| log.says(*at, *by, line.clone()));
        log.did(30.0, Action::Mark("end"));
        log.sort();
        log
    }

    /// The same with the pools of our nodes, in which n1 and n3 are right from 10.5 s on.
    fn ours(later: &[(f64, usize, &[usize])]) -> Log {
        let right = [(10.5, 0, &[2][..]), (10.5, 2, &[0][..])];
        let lines =
            right.iter().chain(later).map(|(at, by, list)| (*at, *by, Line::Pool(list.to_vec())));
        churn(&lines.collect::<Vec<_>>(), |target| Line::Pool(vec![target]))
    }

    #[test]
    fn a_dead_member_that_returns_or_reaches_a_newcomer_is_caught() {
        let held = "1 kill; n2 was in a pool longest, for 0.50 s; added again 0 times; 0 in \
                    a pool at the end";
        assert_eq!(dead_out_of_pools(&ours(&[]), 2.0), Judgement::Held(held.into()));
        assert!(dead_out_of_pools(&ours(&[]), 0.4).is_broken());
        assert!(dead_out_of_pools(&ours(&[(11.0, 0, &[1, 2]), (11.1, 0, &[2])]), 2.0).is_broken());
        assert!(!dead_out_of_pools(&ours(&[(11.0, 2, &[0, 1]), (11.1, 2, &[0])]), 2.0).is_broken());
        let hearsay = ours(&[(20.0, 2, &[0, 1])]);
        let broken = "1 kill; n2 was in a pool longest, for 20.00 s; added again 0 times; 1 in \
                      a pool at the end";
        assert_eq!(dead_out_of_pools(&hearsay, 60.0), Judgement::Broken(broken.into()));
        assert!(
            Pools::of(&ours(&[])).are_exactly(&[0, 2]) && !Pools::of(&hearsay).are_exactly(&[0, 2])
        );
    }

    #[test]
    fn a_running_member_that_is_missing_is_caught() {
        assert!(!running_in_pools(&ours(&[]), 0.5).is_broken());
        assert!(running_in_pools(&ours(&[]), 0.4).is_broken());
        let broken = "at most 3.00 s, for which the pool of n1 lacked n3 from 15.0 s on";
        let log = ours(&[(15.0, 0, &[]), (18.0, 0, &[2])]);
        assert_eq!(running_in_pools(&log, 2.0), Judgement::Broken(broken.into()));
        assert!(running_in_pools(&ours(&[(27.0, 2, &[])]), 2.0).is_broken());
    }

    #[test]
    fn the_pool_of_a_peer_has_the_members_that_it_calls_up() {
        let later = [
            (11.0, 0, Line::Trusted(2)),
            (11.0, 2, Line::Trusted(0)),
            (17.0, 0, Line::Suspected(1)),
        ];
        let pools = Pools::of(&churn(&later, Line::Trusted));
        assert_eq!(pools.of_dead()[0].seconds, 7.0);
        assert_eq!(pools.longest_gap().map(|gap| gap.seconds), Some(1.0));
    }
}
