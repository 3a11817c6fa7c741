"""Freezes a release: writes testing/released/VERSION with that release's own code. See ../README.md.

    python3 testing/released/freeze VERSION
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

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[2]
TARGET = ROOT / "target/freeze"
LIBRARIES = ["phi-detector", "fencing-gate", "gossip", "gossip-shards", "gossip-store"]
SESSIONS = ["gossipd.txt", "gossipd-etcd.txt"]


def run(*command, cwd=ROOT, **variables):
    """Runs a command that has to succeed, and returns its output."""
    env = {**os.environ, **{name: str(value) for name, value in variables.items()}}
    done = subprocess.run(command, cwd=cwd, env=env, stdout=subprocess.PIPE, text=True)
    if done.returncode:
        raise SystemExit(f"{done.stdout}freeze: {' '.join(map(str, command))} ended with status {done.returncode}")
    return done.stdout


def document(source, flags=""):
    """Rustdoc's JSON output for each library."""
    selected = [argument for name in LIBRARIES for argument in ("-p", name)]
    # JSON output is unstable. Only rustdoc gets the variable that allows it: build scripts would
    # run again if they saw it.
    rustdoc = TARGET / "rustdoc"
    rustdoc.write_text('#!/bin/sh\nRUSTC_BOOTSTRAP=1 exec rustdoc -Z unstable-options --output-format json "$@"\n')
    rustdoc.chmod(0o755)
    run("cargo", "doc", "--no-deps", "--lib", "--all-features", *selected, cwd=source, CARGO_TARGET_DIR=TARGET, RUSTDOC=rustdoc,
        RUSTDOCFLAGS=flags)
    return [json.loads((TARGET / "doc" / f"{name.replace('-', '_')}.json").read_text()) for name in LIBRARIES]


def write_api(source, out):
    modules = api.modules(document(source), document(source, "--document-hidden-items"))
    (out / "api").mkdir()
    declarations = ""
    for module, code in sorted(modules.items()):
        # With one underscore, `gossip::store` and the crate `gossip_store` would share a file.
        name = module.replace("::", "__")
        (out / "api" / f"{name}.rs").write_text(code)
        declarations += f"mod {name};\n"
    (out / "api/mod.rs").write_text(f"//! Every public item of the libraries.\n\n{declarations}\nfn send<T: Send>(it: T) -> T {{ it }}\n")


def write_golden(gossip, out):
    lines = {"packed.txt": "", "datagrams.txt": ""}
    for line in (gossip / "tests/golden.txt").read_text().splitlines(keepends=True):
        # A record is no datagram, and `write_files` writes those.
        if not line.startswith("store_record"):
            lines["packed.txt" if line.startswith(("durable", "view")) else "datagrams.txt"] += line
    for name, text in lines.items():
        (out / name).write_text(text)


def pack(folder):
    """Replaces a folder by a list with a line for each file."""
    lines = (f"{file.name} {file.read_bytes().hex()}\n" for file in sorted(folder.iterdir()))
    folder.with_suffix(".txt").write_text("".join(lines))
    shutil.rmtree(folder)


def check_session(gossipd, sources):
    """Refuses a session that leaves out a command, an option, a variable or a route of the release."""
    steps = [step for name in SESSIONS for step in (HERE / name).read_text().splitlines()]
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
                require(f"{' '.join(words)} --{option}", rf"{takes}.* --{option}([ =]|$)")
        for variable in re.findall(r"\[env: (\w+)", help):
            if variable != "GOSSIP_SOCKET":
                require(variable, rf"\b{variable}=")
        listed = re.search(r"^Commands:\n(.*?)\n\n", help, re.M | re.S)
        for name in re.findall(r"^  (\S+)", listed[1] if listed else "", re.M):
            if name != "help":
                visit([*words, name])

    visit([])
    table = (sources / "http/routes.rs").read_text()
    routes = re.findall(r'\(\s*"([\w/{}*-]+)",\s+((?:\.?\w+\([\w:]+\))+)', table)
    if not routes:
        raise SystemExit("freeze: found no routes in http/routes.rs; update check_session")
    for path, handlers in routes:
        for method in re.findall(r"(\w+)\(", handlers):
            require(f"{method.upper()} /{path}", f"{method.upper()} /{re.sub(r'{.*?}', '[^ ]+', path)}([ ?]|$)")
    if missing:
        raise SystemExit(f"freeze: add steps to a session in {HERE} for: {', '.join(missing)}")


def main(version):
    out = HERE.parent / version
    if out.exists():
        raise SystemExit(f"freeze: {out} exists, and a frozen release never changes")
    run(ROOT / ".ci/released")
    source = ROOT / "target/released" / version
    if not source.exists():
        raise SystemExit(f"freeze: add the line '{version} COMMIT' to {HERE.parent / 'releases.txt'} first")
    shutil.copytree(HERE / "write_files", source / "examples/examples/write_files", dirs_exist_ok=True)
    shutil.copy(HERE / "write_shards.rs", source / "examples/examples")
    # The release's own test records the sessions, and looks for their steps there.
    shutil.copytree(HERE, source / HERE.relative_to(ROOT), dirs_exist_ok=True)
    metadata = json.loads(run("cargo", "metadata", "--no-deps", "--format-version", "1", cwd=source))
    packages = {package["name"]: package for package in metadata["packages"]}
    folder = lambda name: Path(packages[name]["manifest_path"]).parent

    part = TARGET / version
    shutil.rmtree(part, ignore_errors=True)
    part.mkdir(parents=True)
    write_api(source, part)
    write_golden(folder("gossip"), part)

    # With the same options, the programs and the test share one unoptimised build.
    options = ["--profile", "dev", "--target-dir", TARGET, "-p", "gossipd", "-p", "examples", "--features", "phi-detector/serde"]
    run("cargo", "build", *options, "--bin", "gossipd", "--example", "write_files", "--example", "write_shards", cwd=source)
    gossipd = TARGET / "debug/gossipd"
    check_session(gossipd, folder("gossipd") / "src")
    run(TARGET / "debug/examples/write_files", part, gossipd)
    for name in ["states", "records", "learnt", "keys", "gates"]:
        pack(part / name)
    (part / "shards.jsonl").write_text(run(TARGET / "debug/examples/write_shards"))
    run("cargo", "test", *options, "--test", "agent", "released::record", "--", "--ignored", cwd=source,
        FREEZE_GOSSIPD=gossipd, FREEZE_OUT=part)
    shutil.move(part, out)
    print(f"Wrote {out}. README.md has the remaining steps.")


if len(sys.argv) != 2 or not re.fullmatch(r"\d+\.\d+\.\d+", sys.argv[1]):
    raise SystemExit("usage: python3 testing/released/freeze VERSION    (such as 0.3.0)")
main(sys.argv[1])
