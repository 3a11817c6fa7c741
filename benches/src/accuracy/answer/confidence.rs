//! A confidence interval for a count of rare events that may come in clusters.
//!
//! The [bootstrap](crate::accuracy::bootstrap) is too narrow for the few events that good settings
//! leave. This is the Poisson interval in Byar's approximation, widened by as much as the counts of
//! blocks vary more than Poisson counts do (quasi-Poisson). A single cluster thus counts as one
//! event.

use crate::accuracy::bootstrap::Interval;

/// The normal quantile of a two-sided level of 95 %.
const Z: f64 = 1.96;

/// The interval for the expected sum of the counts, which are from two or more similar blocks.
pub(super) fn expected_count(blocks: &[u32]) -> Interval {
    let count: f64 = blocks.iter().copied().map(f64::from).sum();
    if count == 0.0 {
        return Interval { low: 0.0, high: gamma_quantile(1.0, Z) };
    }
    let mean = count / blocks.len() as f64;
    let squares: f64 = blocks.iter().map(|events| (f64::from(*events) - mean).powi(2)).sum();
    let dispersion = (squares / (blocks.len() - 1) as f64 / mean).max(1.0);
    let independent = count / dispersion;
    Interval {
        low: dispersion * gamma_quantile(independent, -Z),
        high: dispersion * gamma_quantile(independent + 1.0, Z),
    }
}

fn gamma_quantile(shape: f64, z: f64) -> f64 {
    shape * (1.0 - 1.0 / (9.0 * shape) + z / (3.0 * shape.sqrt())).powi(3)
}

#[cfg(test)]
mod tests {
    use rand::rngs::Xoshiro256PlusPlus;
    use rand::{RngExt, SeedableRng};

    use super::*;

    #[test]
    fn scattered_events_get_the_poisson_interval() {
        assert!((expected_count(&[0; 10]).high - 3.69).abs() < 0.03);
        let ten = expected_count(&[1; 10]);
        assert!((ten.low - 4.80).abs() < 0.02 && (ten.high - 18.39).abs() < 0.02, "{ten:?}");
    }

    #[test]
    fn it_covers_the_true_count_with_and_without_clusters() {
        let mut rng = Xoshiro256PlusPlus::seed_from_u64(1);
        for (clusters, size) in [(0.5, 1), (5.0, 1), (5.0, 20), (20.0, 5)] {
            let mut covered = 0;
            for _ in 0..1_000 {
                let mut blocks = [0; 64];
                for moment in 0..640 {
                    if rng.random_bool(clusters / 640.0) {
                        blocks[moment / 10] += size;
                    }
                }
                let Interval { low, high } = expected_count(&blocks);
                if (low..=high).contains(&(clusters * f64::from(size))) {
                    covered += 1;
                }
            }
            assert!(covered >= 950, "{clusters} clusters of {size}: {covered}");
        }
    }
}
