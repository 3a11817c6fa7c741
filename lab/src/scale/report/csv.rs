//! The CSV for other programs: one row for each figure that was measured.

use super::Results;
use super::figure::{Figure, OF_BOOTSTRAP, OF_PARTED, OF_SIZE};
use benches::table::table;

pub(super) fn figures(results: &Results, seed: u64) -> Vec<u8> {
    let sizes = results.sizes.iter().flat_map(|size| rows(size.nodes, seed, size, &OF_SIZE));
    let parted = results.parted().flat_map(|parted| rows(parted.nodes, seed, parted, &OF_PARTED));
    let bootstraps =
        results.bootstraps.iter().flat_map(|one| rows(one.nodes, seed, one, &OF_BOOTSTRAP));
    table(["nodes", "seed", "figure", "value", "unit"], sizes.chain(parted).chain(bootstraps))
}

fn rows<T>(
    nodes: usize,
    seed: u64,
    measured: &T,
    figures: &[Figure<T>],
) -> impl Iterator<Item = [String; 5]> {
    figures.iter().filter_map(move |figure| {
        // Round to nanoseconds, to drop the digits that arithmetic leaves behind.
        let value = ((figure.of)(measured)? * 1e9).round() / 1e9;
        let (name, unit) = (figure.name.into(), figure.unit.into());
        Some([nodes.to_string(), seed.to_string(), name, value.to_string(), unit])
    })
}

#[cfg(test)]
mod tests {
    use super::super::tests::results;
    use super::figures;

    #[test]
    fn every_figure_has_a_row_with_its_unit() {
        let text = String::from_utf8(figures(&results(), 7)).unwrap();
        assert_eq!(text.lines().count(), 1 + 2 * 9 - 1 + 2 * 3 + 3);
        assert!(text.contains("\n1000,7,bytes,6000,B/s\n"), "{text}");
        assert!(text.contains("\n200,7,one_again_after_healing,2,s\n"), "{text}");
        assert!(text.contains("\n100,7,newcomer_knows_all,1,s\n"), "{text}");
        assert!(text.contains("\n300,7,strangers_know_all,4,s\n"), "{text}");
        assert!(!text.contains("\n1000,7,newcomer_knows_all"), "it was not waited for: {text}");
    }
}
