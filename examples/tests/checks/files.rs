//! Finds the files of this repository.

use std::fs;
use std::path::{Path, PathBuf};

pub(crate) fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).parent().unwrap().to_path_buf()
}

/// All files with this extension below `folder`, except in build output, vendored crates, hidden
/// folders, and the reports that programs such as `accuracy` write.
pub(crate) fn files(folder: &Path, extension: &str) -> Vec<PathBuf> {
    let mut found = Vec::new();
    for entry in fs::read_dir(folder).unwrap() {
        let path = entry.unwrap().path();
        let name = path.file_name().unwrap().to_string_lossy().into_owned();
        let is_cache = path.join("CACHEDIR.TAG").exists();
        let is_output = name == "target" || name.ends_with("-report") || is_cache;
        if name.starts_with('.') || name == "vendor" || is_output {
            continue;
        }
        if path.is_dir() && !path.is_symlink() {
            found.extend(files(&path, extension));
        } else if path.extension().is_some_and(|actual| actual == extension) {
            found.push(path);
        }
    }
    found
}

#[test]
fn a_report_of_accuracy_is_not_taken_for_a_page() {
    let checkout = tempfile::tempdir().unwrap();
    let page = checkout.path().join("README.md");
    let report = checkout.path().join("accuracy-report");
    fs::write(&page, "").unwrap();
    fs::create_dir(&report).unwrap();
    fs::write(report.join("summary.md"), "").unwrap();
    assert_eq!(files(checkout.path(), "md"), [page]);
}
