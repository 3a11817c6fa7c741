//! The boundary between the core and the code that runs it, as far as the compiler cannot check it.

use std::fs;
use std::path::{Path, PathBuf};

const DRIVER_API: &str = "core/node/driver_api";

/// The source files in a folder of `src`, with their text.
fn sources(folder: &str) -> Vec<(PathBuf, String)> {
    let mut paths = vec![Path::new(env!("CARGO_MANIFEST_DIR")).join("src").join(folder)];
    let mut sources = Vec::new();
    while let Some(path) = paths.pop() {
        if let Ok(entries) = fs::read_dir(&path) {
            paths.extend(entries.map(|entry| entry.expect("an entry").path()));
        } else {
            let text = fs::read_to_string(&path).expect("a source file");
            sources.push((path, text));
        }
    }
    sources
}

#[test]
fn the_core_knows_nothing_of_the_driver_and_the_handle() {
    for (path, text) in sources("core") {
        // The documentation of events may tell users which method of the handle to call.
        let code = String::from_iter(text.lines().filter(|line| !line.trim().starts_with("///")));
        for name in
            ["crate::driver", "crate::handle", "crate::Node)", "crate::Node::", "crate::Node;"]
        {
            assert!(!code.contains(name), "{path:?} names {name}");
        }
        let is_api = path.parent().is_some_and(|folder| folder.ends_with(DRIVER_API));
        assert!(is_api || !text.contains(r#"feature = "tokio""#), "{path:?} depends on tokio");
    }
}

#[test]
fn the_code_that_runs_the_core_uses_only_its_public_api_and_the_driver_api() {
    for (path, text) in ["driver", "handle", "metrics", "testing"].into_iter().flat_map(sources) {
        // The feature `internals` makes the quorum public for the simulator.
        for name in ["core::types", "core::events", "core::exports", ".quorum()"] {
            assert!(!text.contains(name), "{path:?} names {name}");
        }
    }
    let methods =
        sources(DRIVER_API).into_iter().map(|(_, it)| it.matches("pub(crate) fn").count());
    assert!(methods.sum::<usize>() <= 30, "merge the questions that are the same");
}
