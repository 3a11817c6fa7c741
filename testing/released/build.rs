//! With the feature `programs`, collects the examples and the manual's code of each release from
//! Git, as modules of `programs.rs`.
//!
//! They form one crate, so that today's libraries are checked once for all releases. Only paths
//! change: each example, and each library that is no product, becomes a module.
//!
//! With `RELEASES=newest`, the programs of earlier releases are left out. The frozen API is always
//! complete, because each release has only what it added.

use std::error::Error;
use std::fmt::Write as _;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, fs};

type Result<T> = std::result::Result<T, Box<dyn Error>>;

/// The packages that examples use, other than the product's libraries.
const HELPERS: [&str; 4] = ["examples", "fleet", "gossip-options", "gossip-page"];
/// The examples of other packages, in the releases that have them: name, folder and first file.
const OTHER_EXAMPLES: [(&str, &str, &str); 2] = [
    ("counters", "gossip-shards/examples", "counters/main.rs"),
    ("own_detector", "benches/examples", "own_detector.rs"),
];
/// This example uses none of the libraries.
const UNRELATED: &str = "record";
/// The blocks of the first of these pages that a release has form one program.
const TUTORIALS: [&str; 2] = ["docs/tutorial-leases.md", "docs/tutorial.md"];
/// The attribute of the manual's tests. It is removed, or only a test program would compile them.
const TEST: &str = "#[tokio::test(start_paused = true)]";

/// A crate of a release.
struct Crate {
    /// Its name, with underscores.
    name: String,
    package: PathBuf,
    /// Its first file, relative to `package`.
    root: String,
}

fn main() -> Result<()> {
    for input in ["releases.txt", "../../.ci/released"] {
        println!("cargo::rerun-if-changed={input}");
    }
    if env::var_os("CARGO_FEATURE_PROGRAMS").is_none() {
        return Ok(());
    }
    let (here, out) = (env::current_dir()?, PathBuf::from(env::var("OUT_DIR")?));
    if !Command::new(here.join("../../.ci/released")).status()?.success() {
        return Err("the releases cannot be extracted: see above, or leave out the feature \
                    `programs`"
            .into());
    }
    let list = fs::read_to_string("releases.txt")?;
    let lines = list.lines().filter(|line| !line.starts_with('#'));
    let versions: Vec<_> = lines.filter_map(|line| line.split(' ').next()).collect();
    let mut code = String::new();
    for version in &versions {
        let api = here.join(version).join("api.rs");
        if api.exists() {
            writeln!(code, "#[path = {api:?}] mod api_{};", version.replace('.', "_"))?;
        }
    }
    for version in chosen(&versions)? {
        let source = here.join("../../target/released").join(version);
        let module = format!("v{}", version.replace('.', "_"));
        writeln!(code, "mod {module} {{")?;
        code += &examples(&source, &module, &out.join(version))?;
        code += &manual(&source)?;
        code += &shards_introduction(&source)?;
        writeln!(code, "}}")?;
    }
    Ok(fs::write(out.join("releases.rs"), code)?)
}

/// The versions that `RELEASES` chooses.
fn chosen<'a>(versions: &'a [&'a str]) -> Result<&'a [&'a str]> {
    println!("cargo::rerun-if-env-changed=RELEASES");
    match env::var("RELEASES").unwrap_or_default().as_str() {
        "" | "all" => Ok(versions),
        "newest" => Ok(&versions[versions.len().saturating_sub(1)..]),
        other => Err(format!("RELEASES is 'all' or 'newest', not '{other}'").into()),
    }
}

/// Copies the examples and their helpers to `out`, and returns their declarations as children of
/// `module`.
fn examples(source: &Path, module: &str, out: &Path) -> Result<String> {
    let (mut libraries, mut programs) = (Vec::new(), Vec::new());
    for manifest in files(source)?.iter().filter(|path| path.ends_with("Cargo.toml")) {
        let text = fs::read_to_string(manifest)?;
        let Some(name) = value(&text, "name").filter(|name| HELPERS.contains(name)) else {
            continue;
        };
        let package = manifest.with_file_name("");
        let new = |name: &str, root: &str| Crate {
            name: name.replace('-', "_"),
            package: package.clone(),
            root: root.to_owned(),
        };
        libraries.push(new(name, "src/lib.rs"));
        for example in text.split("[[example]]").skip(1) {
            let (name, root) =
                value(example, "name").zip(value(example, "path")).ok_or("no name or path")?;
            if name != UNRELATED {
                programs.push(new(name, root));
            }
        }
    }
    if programs.is_empty() {
        return Err(format!("{} has no examples", source.display()).into());
    }
    for (name, folder, root) in OTHER_EXAMPLES {
        let package = source.join(folder);
        if package.join(root).exists() {
            programs.push(Crate { name: name.to_owned(), package, root: root.to_owned() });
        }
    }

    let mut declarations = String::new();
    for Crate { name, package, root } in libraries.iter().chain(&programs) {
        let prefix = |word: &str| match word {
            "crate" => Some(format!("crate::{module}::{name}")),
            _ if word != name && libraries.iter().any(|library| library.name == word) => {
                Some(format!("crate::{module}::{word}"))
            }
            _ => None,
        };
        // A crate may include any file of its package.
        for file in files(package)? {
            let copy = out.join(name).join(file.strip_prefix(package)?);
            fs::create_dir_all(copy.with_file_name(""))?;
            if file.extension().is_some_and(|extension| extension == "rs") {
                fs::write(copy, with_prefixes(&fs::read_to_string(file)?, prefix))?;
            } else {
                fs::copy(file, copy)?;
            }
        }
        writeln!(declarations, "#[path = {:?}] mod {name};", out.join(name).join(root))?;
    }
    Ok(declarations)
}

/// Replaces the first word of each path for which `prefix` has a replacement.
fn with_prefixes(code: &str, prefix: impl Fn(&str) -> Option<String>) -> String {
    let is_word = |c: char| c.is_alphanumeric() || c == '_';
    let mut result = String::new();
    for piece in code.split_inclusive("::") {
        let path = piece.strip_suffix("::").unwrap_or_default();
        let before = path.trim_end_matches(is_word);
        // With nothing before it, a word continues the path of the previous piece.
        match prefix(&path[before.len()..]).filter(|_| !before.is_empty()) {
            Some(replacement) => result.extend([before, &replacement, "::"]),
            None => result += piece,
        }
    }
    result
}

/// A module for each program in the Markdown files, as rustdoc would compile it.
fn manual(source: &Path) -> Result<String> {
    let mut code = String::new();
    let tutorial = TUTORIALS.into_iter().find(|page| source.join(page).exists());
    for page in files(source)?.iter().filter(|path| path.extension().is_some_and(|it| it == "md")) {
        let name = page
            .strip_prefix(source)?
            .to_string_lossy()
            .replace(|c: char| !c.is_alphanumeric(), "_");
        let blocks = blocks(&fs::read_to_string(page)?)?;
        if tutorial.is_some_and(|it| page.ends_with(it)) {
            let program: String = blocks.into_iter().map(|(_, block)| block).collect();
            writeln!(code, "mod {name} {{\n{}}}", program.replace(TEST, ""))?;
            continue;
        }
        for (line, mut block) in blocks {
            if !block.contains("fn main(") && !block.contains(TEST) {
                block = format!("fn main() {{ let _ = || {{\n{block}}}; }}\n");
            }
            writeln!(code, "mod {name}_line_{line} {{\n{}}}", block.replace(TEST, ""))?;
        }
    }
    if code.is_empty() {
        return Err(format!("the manual in {} has no Rust code", source.display()).into());
    }
    Ok(code)
}

/// A module for the first program in the documentation of `gossip-shards`, if the release has that
/// crate. The manual shows only fragments of it.
fn shards_introduction(source: &Path) -> Result<String> {
    let file = source.join("gossip-shards/src/lib.rs");
    if !file.exists() {
        return Ok(String::new());
    }
    let text = fs::read_to_string(&file)?;
    let lines: Vec<_> = text.lines().filter_map(|line| line.strip_prefix("//! ")).collect();
    let blocks = blocks(&lines.join("\n").replacen("```\n", "```rust\n", 1))?;
    let (_, program) = blocks.first().ok_or(format!("{} has no program", file.display()))?;
    Ok(format!("mod shards_introduction {{\n{program}}}\n"))
}

/// The blocks of Rust in a page with their line numbers, including the lines that rustdoc hides.
fn blocks(page: &str) -> Result<Vec<(usize, String)>> {
    let mut blocks = Vec::new();
    let mut lines = page.lines().enumerate();
    while let Some((at, fence)) = lines.find(|(_, line)| line.starts_with("```rust")) {
        let mut block = String::new();
        for (_, line) in lines.by_ref().take_while(|(_, line)| *line != "```") {
            let hidden = line
                .trim_start()
                .strip_prefix('#')
                .filter(|it| it.is_empty() || it.starts_with(' '));
            writeln!(block, "{}", hidden.unwrap_or(line))?;
        }
        // A block that rustdoc ignores is a fragment, unless it is a file of tests.
        if fence != "```rust,ignore" || block.contains(TEST) {
            blocks.push((at + 1, block));
        }
    }
    Ok(blocks)
}

/// The first string with this key in a piece of TOML.
fn value<'a>(toml: &'a str, key: &str) -> Option<&'a str> {
    toml.lines().find_map(|line| line.strip_prefix(key)?.strip_prefix(" = \"")?.strip_suffix('"'))
}

/// All files below a folder.
fn files(folder: &Path) -> Result<Vec<PathBuf>> {
    let mut found = Vec::new();
    for entry in fs::read_dir(folder)? {
        let path = entry?.path();
        if path.is_dir() { found.extend(files(&path)?) } else { found.push(path) }
    }
    found.sort();
    Ok(found)
}
