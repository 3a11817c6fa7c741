"""Freezes a release: writes testing/released/COMMIT with that commit's own code. See ../README.md.

    python3 testing/released/freeze COMMIT
"""

import json
import os
import re
import shutil
import subprocess
import sys
from pathlib import Path

sys.dont_write_bytecode = True
import api
import programs

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[2]
TARGET = ROOT / "target/freeze"
LIBRARIES = ["phi-detector", "fencing-gate", "gossip"]


def run(*command, cwd=ROOT, **variables):
    """Runs a command that has to succeed, and returns its output."""
    env = {**os.environ, **{name: str(value) for name, value in variables.items()}}
    done = subprocess.run(command, cwd=cwd, env=env, stdout=subprocess.PIPE, text=True)
    if done.returncode:
        raise SystemExit(f"{done.stdout}freeze: {' '.join(map(str, command))} ended with status {done.returncode}")
    return done.stdout


def write_programs(source, packages, out):
    selected = [argument for name in LIBRARIES for argument in ("-p", name)]
    # JSON output is unstable. Only rustdoc gets the variable that allows it: build scripts would run again if they saw it.
    rustdoc = TARGET / "rustdoc"
    rustdoc.write_text('#!/bin/sh\nRUSTC_BOOTSTRAP=1 exec rustdoc -Z unstable-options --output-format json "$@"\n')
    rustdoc.chmod(0o755)
    run("cargo", "doc", "--no-deps", "--lib", "--all-features", *selected, cwd=source, CARGO_TARGET_DIR=TARGET, RUSTDOC=rustdoc)
    docs = [json.loads((TARGET / "doc" / f"{name.replace('-', '_')}.json").read_text()) for name in LIBRARIES]
    (out / "api").mkdir()
    declarations = ""
    for module, code in sorted(api.modules(docs).items()):
        name = module.replace("::", "_")
        (out / "api" / f"{name}.rs").write_text(code)
        declarations += f"mod {name};\n"
    (out / "api/mod.rs").write_text(f"//! Every public item of the libraries.\n\n{declarations}\nfn send<T: Send>(it: T) -> T {{ it }}\n")
    (out / "manual.rs").write_text(programs.manual(source))
    examples = "".join(programs.examples(packages, out / "examples"))
    (out / "main.rs").write_text(
        "//! Programs that were written against this release. They are compiled, never run.\n"
        '#![allow(warnings, clippy::all, reason = "frozen code cannot follow new lints")]\n\n'
        f"mod api;\nmod manual;\n\n{examples}\nfn main() {{}}\n")
    (out / "rustfmt.toml").write_text("disable_all_formatting = true\n")


def write_golden(gossip, out):
    lines = {"packed.txt": "", "datagrams.txt": ""}
    for file in sorted((gossip / "tests/golden").glob("*.hex")):
        kind = "packed.txt" if file.stem.startswith(("durable", "view")) else "datagrams.txt"
        lines[kind] += f"{file.stem} {''.join(file.read_text().split())}\n"
    for name, text in lines.items():
        (out / name).write_text(text)


def check_session(gossipd, sources):
    """Refuses a session that leaves out a command, an option, a variable or a route of the release."""
    steps = (HERE / "session.txt").read_text().splitlines()
    missing = []

    def require(what, pattern):
        if not any(re.search(pattern, step) for step in steps if not step.startswith("#")):
            missing.append(what)

    def visit(words):
        help = run(gossipd, *words, "-h")
        command = rf"gossipd {' '.join(words)}\b"
        require(" ".join(words), command)
        for option in re.findall(r"^ +(?:-\w, )?--([\w-]+)", help, re.M):
            if option not in ("help", "version", "json", "socket") and words != ["settings"]:
                # `settings` takes the options of `run`, also those that exclude each other.
                takes = r"gossipd (run|settings)\b" if words == ["run"] else command
                require(f"{' '.join(words)} --{option}", rf"{takes}.* --{option}( |$)")
        for variable in re.findall(r"\[env: (\w+)", help):
            if variable != "GOSSIP_SOCKET":
                require(variable, rf"\b{variable}=")
        listed = re.search(r"^Commands:\n(.*?)\n\n", help, re.M | re.S)
        for name in re.findall(r"^  (\S+)", listed[1] if listed else "", re.M):
            if name != "help":
                visit([*words, name])

    visit([])
    for file in sources.rglob("*.rs"):
        for path, handlers in re.findall(r'\.route\("([^"]+)", ((?:\.?\w+\(\w+\))+)', file.read_text()):
            for method in re.findall(r"(\w+)\(", handlers):
                require(f"{method.upper()} {path}", f"{method.upper()} {re.sub(r'{.*}', '[^ ]+', path)}([ ?]|$)")
    if missing:
        raise SystemExit(f"freeze: add steps to {HERE / 'session.txt'} for: {', '.join(missing)}")


def main(commit):
    out = HERE.parent / commit
    if out.exists():
        raise SystemExit(f"freeze: {out} exists, and a frozen release never changes")
    run(ROOT / ".ci/released", commit)
    source = ROOT / "target/released" / commit
    (source / "examples/examples").mkdir(exist_ok=True)
    shutil.copy(HERE / "write_files.rs", source / "examples/examples")
    metadata = json.loads(run("cargo", "metadata", "--no-deps", "--format-version", "1", cwd=source))
    packages = {package["name"]: package for package in metadata["packages"]}
    folder = lambda name: Path(packages[name]["manifest_path"]).parent

    part = TARGET / commit
    shutil.rmtree(part, ignore_errors=True)
    part.mkdir(parents=True)
    write_programs(source, packages, part)
    write_golden(folder("gossip"), part)

    run("cargo", "build", "-p", "gossipd", "-p", "examples", "--bin", "gossipd", "--example", "write_files",
        "--features", "phi-detector/serde", cwd=source, CARGO_TARGET_DIR=TARGET)
    gossipd = TARGET / "debug/gossipd"
    check_session(gossipd, folder("gossipd") / "src")
    run(TARGET / "debug/examples/write_files", part, gossipd)
    run("cargo", "test", "--profile", "dev", "-p", "gossipd", "--test", "agent", "released::record", "--", "--ignored",
        FREEZE_GOSSIPD=gossipd, FREEZE_OUT=part / "gossipd.txt")
    shutil.move(part, out)
    print(f"Wrote {out}. Add it to Cargo.toml, files.rs and testing/mixed, as README.md says.")


if len(sys.argv) != 2 or not re.fullmatch(r"[0-9a-f]{7}", sys.argv[1]):
    raise SystemExit("usage: python3 testing/released/freeze COMMIT    (its first seven digits)")
main(sys.argv[1])
