//! The shell blocks of the manual, run as they stand there.
//!
//! A page `NAME.md` has a script `NAME.sh` in this folder, which runs its blocks and checks what
//! the page promises. `harness.sh` has the functions for that. A block that cannot run has a line
//! `<!-- not run: REASON -->` before it. `RECIPES=NAME` selects one page.

use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::{env, fs, thread};

use servers::installed;

use crate::process::unshare;

/// The pages have fixed ports and paths, and leave processes running.
const NAMESPACES: [&str; 6] =
    ["--mount", "--net", "--pid", "--fork", "--kill-child", "--mount-proc"];

/// A page with shell blocks that are not marked.
struct Page {
    name: String,
    text: String,
    /// The line number and the text of each such block.
    blocks: Vec<(usize, String)>,
}

fn scripts() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/agent/recipes")
}

fn files(folder: &Path, extension: &str) -> Vec<PathBuf> {
    let paths = fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path());
    paths.filter(|path| path.extension().is_some_and(|found| found == extension)).collect()
}

fn stem(path: &Path) -> String {
    path.file_stem().unwrap().to_string_lossy().into_owned()
}

fn pages() -> Vec<Page> {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).parent().unwrap();
    let folders = ["docs", "docs/how-to", "docs/reference"];
    let paths = folders.iter().flat_map(|folder| files(&root.join(folder), "md"));
    let read = |path: PathBuf| {
        let (name, text) = (stem(&path), fs::read_to_string(&path).unwrap());
        let blocks = unmarked_blocks(&text)
            .unwrap_or_else(|line| panic!("{}:{line}: the mark has no reason", path.display()));
        Page { name, text, blocks }
    };
    paths
        // Their commands repeat measurements.
        .filter(|path| !path.ends_with("measured.md") && !path.ends_with("compare.md"))
        .chain([root.join("README.md")])
        .map(read)
        .filter(|page| !page.blocks.is_empty())
        .collect()
}

/// The error is the line number of a mark without a reason.
fn unmarked_blocks(page: &str) -> Result<Vec<(usize, String)>, usize> {
    let lines: Vec<_> = page.lines().collect();
    let mut blocks = Vec::new();
    let mut is_marked = false;
    for (number, line) in (1..).zip(&lines) {
        let language = line.trim().strip_prefix("```");
        if matches!(language, Some("sh" | "bash" | "shell" | "console")) && !is_marked {
            let indent = &line[..line.len() - line.trim_start().len()];
            let body = lines[number..].iter().take_while(|line| line.trim() != "```");
            let body = body.flat_map(|line| [line.strip_prefix(indent).unwrap_or(line), "\n"]);
            blocks.push((number, body.collect()));
        }
        let mark = line.trim().strip_prefix("<!-- not run");
        if mark.is_some_and(|reason| !reason.contains(char::is_alphabetic)) {
            return Err(number);
        }
        is_marked = mark.is_some();
    }
    Ok(blocks)
}

/// Runs the script of a page, and returns its output if it fails.
fn failure(page: &Page, mut namespaces: Command) -> Option<String> {
    let dir = tempfile::tempdir().unwrap();
    fs::create_dir(dir.path().join("blocks")).unwrap();
    for (line, block) in &page.blocks {
        fs::write(dir.path().join(format!("blocks/{}.md:{line}", page.name)), block).unwrap();
    }
    fs::write(dir.path().join("page"), page.text.split_whitespace().collect::<Vec<_>>().join(" "))
        .unwrap();
    // All processes in the namespace end with the first, which is `timeout`.
    let output = namespaces
        .args(["timeout", "--kill-after=5", "120", "bash"])
        .args(["harness", &page.name].map(|name| scripts().join(format!("{name}.sh"))))
        .arg(env!("CARGO_BIN_EXE_gossipd"))
        .env_clear()
        .envs(env::vars_os().filter(|(name, _)| name == "PATH"))
        .env("HOME", "/run/work")
        .current_dir(dir.path())
        .stdin(Stdio::null())
        .output()
        .unwrap();
    let said = String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned();
    (!output.status.success()).then(|| format!("{}.md, {}:\n{said}", page.name, output.status))
}

#[test]
fn a_mark_covers_one_block_and_needs_a_reason() {
    let page =
        "<!-- not run: slow -->\n```sh\na\n```\n1. Then:\n   ```sh\n   b \\\n     c\n   ```\n";
    assert_eq!(unmarked_blocks(page), Ok(vec![(6, "b \\\n  c\n".to_owned())]));
    assert_eq!(unmarked_blocks("\n<!-- not run: -->\n```sh\na\n```\n"), Err(2));
}

/// `harness.sh` checks that a script runs all blocks of its page.
#[test]
fn each_page_with_unmarked_shell_blocks_has_a_script() {
    let mut needed: Vec<_> = pages().into_iter().map(|page| page.name).collect();
    let mut found: Vec<_> = files(&scripts(), "sh").iter().map(|path| stem(path)).collect();
    found.retain(|name| name != "harness");
    needed.sort();
    found.sort();
    assert_eq!(needed, found, "run each shell block, or mark it with `<!-- not run: REASON -->`");
}

/// The scripts mostly wait for timers, so they all run at once.
#[test]
fn the_shell_blocks_do_what_their_pages_promise() {
    let selected = env::var("RECIPES").ok();
    let mut pages = pages();
    pages.retain(|page| selected.as_ref().is_none_or(|name| *name == page.name));
    assert!(!pages.is_empty(), "no such page");
    let failures: Vec<_> = thread::scope(|scope| {
        let mut running = Vec::new();
        for page in &pages {
            let script = fs::read_to_string(scripts().join(format!("{}.sh", page.name))).unwrap();
            let needs = script.lines().filter_map(|line| line.strip_prefix("# Needs: "));
            let programs: Vec<_> =
                needs.flat_map(str::split_whitespace).chain(["bash", "ip", "mount"]).collect();
            if installed(&format!("the test of {}.md", page.name), &programs) {
                let Some(namespaces) = unshare(&NAMESPACES) else { break };
                running.push(scope.spawn(|| failure(page, namespaces)));
            }
        }
        running.into_iter().filter_map(|script| script.join().unwrap()).collect()
    });
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}
