"""Freezes a release: writes what it adds to testing/released/VERSION, with its own code. See ../README.md.

    python3 testing/released/freeze VERSION [COMMIT]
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
import new_files
import new_items
import releases

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[2]
TARGET = ROOT / "target/freeze"
LIBRARIES = ["phi-detector", "fencing-gate", "gossip", "gossip-shards", "gossip-store"]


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


def write_api(source, earlier, out):
    modules = api.modules(document(source), document(source, "--document-hidden-items"))
    code = new_items.code(modules, [path.read_text() for path in new_files.stored("api.rs", earlier)])
    if code:
        (out / "api.rs").write_text(code)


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
    steps = [step for name in new_files.SESSIONS for step in (HERE / name).read_text().splitlines()]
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


def record(version, commit, earlier):
    """Builds the release, and returns the names and bytes of all files that it writes."""
    source = ROOT / "target/released" / version
    # An attempt that failed may have left the source of another commit.
    shutil.rmtree(source, ignore_errors=True)
    run(ROOT / ".ci/released", version, commit)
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
    write_api(source, earlier, part)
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
    return releases.files(part)


def append(files, out, earlier):
    """Stores what is new among the files of a release, and removes the sessions that its own contain."""
    # Keys, ids and times differ from run to run, so a second run keeps the files of the first.
    added = {name: content for name, content in new_files.new(files, earlier).items() if not (out / name).exists()}
    for name, content in added.items():
        (out / name).parent.mkdir(parents=True, exist_ok=True)
        (out / name).write_bytes(content)
        print(f"Added {(out / name).relative_to(ROOT)}")
    for session in new_files.contained_sessions(out, earlier):
        session.unlink()
        print(f"Removed {session.relative_to(ROOT)}, which the new session contains")
    if not added:
        print(f"{out.name} is frozen, and there is nothing to add")


def main(version, revision=None):
    commits = releases.read()
    newest = list(commits)[-1]
    number = lambda version: [int(part) for part in version.split(".")]
    if number(version) < number(newest):
        raise SystemExit(f"freeze: {version} is older than {newest}, and releases are only appended")
    resolve = lambda name: run("git", "rev-parse", "--verify", "--short=8", f"{name}^{{commit}}").strip()
    commit = resolve(revision or commits.get(version, "HEAD"))
    if resolve(commits.setdefault(version, commit)) != commit:
        raise SystemExit(f"freeze: {version} is frozen at {commits[version]}, not at {commit}")
    *earlier, out = (releases.FOLDERS / name for name in commits)
    if version != newest and out.exists():
        raise SystemExit(f"freeze: {out} exists, but {releases.LIST.name} does not list it; remove it")

    append(record(version, commit, earlier), out, earlier)
    releases.write(commits)
    run("cargo", "check", "-p", "released", "--features", "programs")
    run("cargo", "test", "-p", "released")
    print("The programs compile and the files open. README.md says how to add the release to the mixed clusters.")


if len(sys.argv) not in (2, 3) or not re.fullmatch(r"\d+\.\d+\.\d+", sys.argv[1]):
    raise SystemExit("usage: python3 testing/released/freeze VERSION [COMMIT]    (such as 1.2.0; the default commit is HEAD)")
main(*sys.argv[1:])
