//! The recordings that come with this program. They are built in, so that it works anywhere.

use recordings::{Trace, from_bytes};

macro_rules! recordings {
    ($($name:literal),* $(,)?) => {
        &[
            $((
                $name,
                include_bytes!(concat!(env!("CARGO_MANIFEST_DIR"), "/traces/", $name, ".csv.gz"))
            )),
            *
        ]
    };
}

/// `benches/traces`, in order of name.
const RECORDINGS: &[(&str, &[u8])] = recordings![
    "cicv5g_urban_60hz",
    "cicv5g_weak_20hz",
    "edaf_oai5g_10ms",
    "gc_cms2011_500ms",
    "pam2025_atnt_trip2",
    "pam2025_tmobile_trip2",
    "pam2025_verizon_trip2",
    "selfrec_contention_10ms",
    "selfrec_pauses_10ms",
];

/// Reads the recordings that are built in.
pub fn own() -> Vec<Trace> {
    #[expect(clippy::expect_used, reason = "invariant: a test of the program reads them all")]
    let read = |&(name, bytes): &(&str, &'static [u8])| {
        from_bytes(name, bytes).expect("what is built in can be read")
    };
    RECORDINGS.iter().map(read).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::path::Path;

    #[test]
    fn all_recordings_of_the_folder_are_built_in() {
        let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("traces");
        let files = std::fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().file_name());
        let names =
            files.filter_map(|name| Some(name.to_str()?.strip_suffix(".csv.gz")?.to_owned()));
        let mut names: Vec<String> = names.collect();
        names.sort();
        assert_eq!(RECORDINGS.iter().map(|(name, _)| *name).collect::<Vec<_>>(), names);
    }
}
