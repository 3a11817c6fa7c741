//! Checks that the documentation has no broken references: the target and heading of every relative
//! link exist, and so does every path in backticks that begins with a folder of this repository.
//! The same holds for the pages that code, messages, manifests and scripts name.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

use crate::files::{files, root};

/// The text without its code blocks.
fn prose(text: &str) -> String {
    let mut fenced = false;
    let lines = text.lines().filter(|line| {
        let fence = line.trim_start().starts_with("```");
        fenced ^= fence;
        !fenced && !fence
    });
    lines.collect::<Vec<_>>().join("\n")
}

/// Every piece of text between `open` and `close`.
fn between<'a>(text: &'a str, open: &'a str, close: char) -> impl Iterator<Item = &'a str> {
    text.split(open).skip(1).filter_map(move |rest| rest.split(close).next())
}

/// The targets of `[text](target)`, `src="target"` and `href="target"`, outside of code.
fn links(prose: &str) -> Vec<String> {
    let text: String = prose.split('`').step_by(2).collect();
    let found = between(&text, "](", ')')
        .chain(between(&text, "src=\"", '"'))
        .chain(between(&text, "href=\"", '"'));
    found.filter(|target| !target.contains("://")).map(str::to_owned).collect()
}

/// Paths in backticks that begin with one of `folders`, excluding patterns and placeholders.
fn paths<'a>(prose: &'a str, folders: &'a [&str]) -> impl Iterator<Item = &'a str> {
    let is_path = |code: &&str| {
        code.split_once('/').is_some_and(|(first, _)| folders.contains(&first))
            && code.chars().all(|c| c.is_ascii_alphanumeric() || "/._-".contains(c))
    };
    prose.split('`').skip(1).step_by(2).filter(is_path)
}

/// The anchors of the headings, as GitHub generates them.
fn anchors(text: &str) -> BTreeSet<String> {
    let mut anchors = BTreeSet::new();
    for line in prose(text).lines().filter(|line| line.starts_with('#')) {
        let heading = line.trim_start_matches('#').trim().to_lowercase();
        let kept = heading.chars().filter(|&c| c.is_alphanumeric() || " -_".contains(c));
        let anchor: String = kept.map(|c| if c == ' ' { '-' } else { c }).collect();
        let again = (1..).map(|n| format!("{anchor}-{n}")).find(|name| !anchors.contains(name));
        anchors.insert(if anchors.contains(&anchor) { again.unwrap() } else { anchor });
    }
    anchors
}

/// Why the link to `target` in `document` is broken, if it is.
fn broken(document: &Path, target: &str) -> Option<&'static str> {
    let (path, anchor) = target.split_once('#').unwrap_or((target, ""));
    let file = if path.is_empty() { document.to_path_buf() } else { document.parent()?.join(path) };
    if !file.exists() {
        return Some("no such file");
    }
    let heading = anchor.is_empty()
        || file.extension().is_none_or(|extension| extension != "md")
        || anchors(&fs::read_to_string(&file).unwrap()).contains(anchor);
    (!heading).then_some("no such heading")
}

#[test]
fn what_documents_point_to_is_there() {
    let root = root();
    let files = files(&root, "md");
    assert!(files.contains(&root.join("README.md")), "{files:?}");

    let folders = [".ci", "benches", "docs", "examples", "gossip", "lab", "phi-detector"];
    let (mut wrong, mut count) = (Vec::new(), 0);
    for file in files {
        let prose = prose(&fs::read_to_string(&file).unwrap());
        let name = file.strip_prefix(&root).unwrap().display();
        for target in links(&prose) {
            count += 1;
            wrong.extend(broken(&file, &target).map(|why| format!("{name}: {target}: {why}")));
        }
        for path in paths(&prose, &folders).filter(|path| !root.join(path).exists()) {
            wrong.push(format!("{name}: `{path}`: no such file"));
        }
    }
    assert!(count > 50, "only {count} links found: are they still read?");
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

/// The pages that `text` names by their path from the root, each with its heading if it has one.
fn named_pages(text: &str) -> impl Iterator<Item = &str> {
    let words = text.split(|c: char| !c.is_ascii_alphanumeric() && !"/._-#".contains(c));
    words.map(|word| word.trim_matches(['.', '/'])).filter(|word| {
        let path = word.split_once('#').map_or(*word, |(path, _)| path);
        let is_ours = ["benches/", "docs/", "lab/"].iter().any(|folder| path.starts_with(folder));
        is_ours && Path::new(path).extension().is_some_and(|extension| extension == "md")
    })
}

#[test]
fn the_pages_that_other_files_name_are_there() {
    let root = root();
    let extensions = ["env", "js", "json", "py", "rs", "service", "sh", "toml", "yaml", "yml"];
    let mut sources: Vec<_> = extensions.iter().flat_map(|it| files(&root, it)).collect();
    sources.extend(files(&root.join(".github"), "yml"));
    sources.extend(fs::read_dir(root.join(".ci")).unwrap().map(|entry| entry.unwrap().path()));
    // This file has broken references as test data.
    sources.retain(|path| path.is_file() && !path.ends_with("checks/links.rs"));

    let (mut wrong, mut count) = (Vec::new(), 0);
    for source in sources {
        let name = source.strip_prefix(&root).unwrap().display();
        for page in named_pages(&String::from_utf8_lossy(&fs::read(&source).unwrap())) {
            count += 1;
            let why = broken(&root.join("README.md"), page);
            wrong.extend(why.map(|why| format!("{name}: {page}: {why}")));
        }
    }
    assert!(count > 50, "only {count} references found: are they still read?");
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn pages_are_found_in_messages_and_paths() {
    let text = "see `docs/a.md#b`, docs/c.md. \"../../lab/d.md\" docs/{page} other/e.md";
    assert_eq!(Vec::from_iter(named_pages(text)), ["docs/a.md#b", "docs/c.md", "lab/d.md"]);
}

/// The book leaves out a page that its summary does not list.
#[test]
fn the_summary_lists_every_page() {
    let docs = root().join("docs");
    let summary = docs.join("SUMMARY.md");
    let listed: BTreeSet<_> =
        links(&fs::read_to_string(&summary).unwrap()).iter().map(|page| docs.join(page)).collect();
    let mut pages = files(&docs, "md");
    pages.retain(|page| *page != summary && !listed.contains(page));
    assert!(pages.is_empty(), "docs/SUMMARY.md does not list {pages:?}");
}

#[test]
fn broken_links_are_found() {
    let text = "[a](b.md#c) `[no](link)` <img src=\"d.svg\"> \
        [web](https://e.f)\n```\n[no](code)\n```\n`docs/x.md` `docs/…`";
    assert_eq!(links(&prose(text)), ["b.md#c", "d.svg"]);
    assert_eq!(paths(&prose(text), &["docs"]).collect::<Vec<_>>(), ["docs/x.md"]);
    assert_eq!(
        anchors("# A `b`: c, d\n## e\n## e"),
        ["a-b-c-d", "e", "e-1"].map(String::from).into()
    );

    let readme = root().join("README.md");
    assert_eq!(broken(&readme, "nowhere.md"), Some("no such file"));
    assert_eq!(broken(&readme, "docs/measured.md#nowhere"), Some("no such heading"));
    assert_eq!(broken(&readme, "docs/measured.md#what-was-measured"), None);
}
