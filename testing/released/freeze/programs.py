"""Collects a release's examples, and the code in its manual, as modules of one program."""

import re
import shutil
from pathlib import Path


def examples(packages, out):
    """Copies the examples and the unshipped libraries that they use. Returns the names of the modules.

    Each crate becomes a module, so only paths that start at `crate` or at one of those libraries change.
    """
    libraries = [target for name in ("examples", "fleet", "gossip-page") for target in packages[name]["targets"] if "lib" in target["kind"]]
    programs = [target for target in packages["examples"]["targets"] if "example" in target["kind"] and target["name"] != "write_files"]
    name = lambda target: target["name"].replace("-", "_")
    declarations = []
    for target in libraries + programs:
        root, module = Path(target["src_path"]), name(target)
        folder = out / module
        if root.name == "lib.rs":
            # Libraries include files from beside `src`.
            ignored = shutil.ignore_patterns("Cargo.toml", "browser")
            if module == "examples":
                shutil.copytree(root.parent, folder / "src")
            else:
                shutil.copytree(root.parents[1], folder, ignore=ignored)
            copy = folder / "src/lib.rs"
        elif root.name == "main.rs":
            shutil.copytree(root.parent, folder)
            copy = folder / root.name
        else:
            folder.mkdir(parents=True)
            copy = Path(shutil.copy(root, folder / "main.rs"))
        others = "|".join(name(library) for library in libraries if library is not target)
        for file in folder.rglob("*.rs"):
            code = re.sub(r"\bcrate::", f"crate::{module}::", file.read_text())
            file.write_text(re.sub(rf"(?<![\w:])({others})::", r"crate::\1::", code))
        declarations.append(f'#[path = "{copy.relative_to(out.parent)}"]\nmod {module};\n')
    return declarations


def manual(source):
    """Every Rust block of the Markdown files, as rustdoc would compile it."""
    code = "//! The Rust code of the READMEs and the manual.\n"
    for page in sorted(source.rglob("*.md")):
        name = re.sub(r"\W", "_", str(page.relative_to(source).with_suffix(""))).lower()
        for number, block in enumerate(re.findall(r"^```rust(?:,no_run)?\n(.*?)^```", page.read_text(), re.M | re.S), 1):
            block = re.sub(r"^( *)#(?: |$)", r"\1", block, flags=re.M)
            if "fn main(" not in block:
                block = f"fn main() {{ let _ = || {{\n{block}}}; }}\n"
            code += f"\nmod {name}_{number} {{\n{block}}}\n"
    return code
