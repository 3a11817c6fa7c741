//! Checks that every Rust sample in the documentation is compiled.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use crate::files::{files, root};

/// The languages and attributes of the code blocks in a page, or in the comments of a source file.
fn block_attributes(path: &Path) -> BTreeSet<String> {
    let text = fs::read_to_string(path).unwrap();
    text.lines()
        .filter_map(|line| line.trim_start_matches([' ', '/', '!']).strip_prefix("```"))
        .flat_map(|attributes| attributes.split([',', ' ']))
        .map(str::to_owned)
        .collect()
}

/// The pages that a crate includes as documentation, so that rustdoc compiles their samples.
fn included_pages() -> BTreeSet<PathBuf> {
    let mut pages = BTreeSet::new();
    for source in files(&root(), "rs").iter().filter(|path| path.ends_with("src/lib.rs")) {
        for rest in fs::read_to_string(source).unwrap().split("doc = include_str!(\"").skip(1) {
            let (page, _) = rest.split_once('"').unwrap();
            pages.insert(source.parent().unwrap().join(page).canonicalize().unwrap());
        }
    }
    pages
}

#[test]
fn no_sample_is_ignored() {
    let mut ignoring = [files(&root(), "md"), files(&root(), "rs")].concat();
    ignoring.retain(|path| block_attributes(path).contains("ignore"));
    assert!(ignoring.is_empty(), "use `no_run` in place of `ignore` in {ignoring:?}");
}

#[test]
fn every_page_with_a_sample_is_compiled() {
    let mut pages = files(&root(), "md");
    pages.retain(|page| block_attributes(page).contains("rust"));
    assert!(pages.contains(&root().join("README.md")), "{pages:?}");
    // The blocks of the tutorial's second part add up to `tutorial.rs`. The results are the output
    // of a program.
    let exempt = ["docs/tutorial-leases.md", "benches/results"].map(|path| root().join(path));
    pages.retain(|page| !exempt.iter().any(|path| page.starts_with(path)));
    let included = included_pages();
    pages.retain(|page| !included.contains(&page.canonicalize().unwrap()));
    assert!(pages.is_empty(), "list these pages in examples/src/lib.rs: {pages:?}");
}
