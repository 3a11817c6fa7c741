"""Keeps samples of what a release stores in testing/released/VERSION. Its own code writes them. See ../README.md.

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
import new_files
import releases

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[2]
TARGET = ROOT / "target/freeze"


def run(*command, cwd=ROOT, **variables):
    """Runs a command that has to succeed, and returns its output."""
    env = {**os.environ, **{name: str(value) for name, value in variables.items()}}
    done = subprocess.run(command, cwd=cwd, env=env, stdout=subprocess.PIPE, text=True)
    if done.returncode:
        raise SystemExit(f"{done.stdout}freeze: {' '.join(map(str, command))} ended with status {done.returncode}")
    return done.stdout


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


def record(version, commit):
    """Builds the release, and returns the names and bytes of all files that it writes."""
    source = ROOT / "target/released/source"
    run(ROOT / ".ci/released", commit)
    shutil.copytree(HERE / "write_files", source / "examples/examples/write_files", dirs_exist_ok=True)
    shutil.copy(HERE / "write_shards.rs", source / "examples/examples")
    metadata = json.loads(run("cargo", "metadata", "--no-deps", "--format-version", "1", cwd=source))
    packages = {package["name"]: package for package in metadata["packages"]}
    folder = lambda name: Path(packages[name]["manifest_path"]).parent

    part = TARGET / version
    shutil.rmtree(part, ignore_errors=True)
    part.mkdir(parents=True)
    write_golden(folder("gossip"), part)

    options = ["--profile", "dev", "--target-dir", TARGET, "-p", "gossipd", "-p", "examples", "--features", "phi-detector/serde,gossip/internals"]
    run("cargo", "build", *options, "--bin", "gossipd", "--example", "write_files", "--example", "write_shards", cwd=source)
    gossipd = TARGET / "debug/gossipd"
    run(TARGET / "debug/examples/write_files", part, gossipd)
    for name in ["states", "records", "learnt", "keys", "gates"]:
        pack(part / name)
    (part / "shards.jsonl").write_text(run(TARGET / "debug/examples/write_shards"))
    return releases.files(part)


def append(files, out, earlier):
    """Stores what is new among the files of a release."""
    # Keys, ids and times differ from run to run, so a second run keeps the files of the first.
    added = {name: content for name, content in new_files.new(files, earlier).items() if not (out / name).exists()}
    for name, content in added.items():
        (out / name).parent.mkdir(parents=True, exist_ok=True)
        (out / name).write_bytes(content)
        print(f"Added {(out / name).relative_to(ROOT)}")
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

    append(record(version, commit), out, earlier)
    releases.write(commits)
    run("cargo", "test", "-p", "released")
    print("The files open. README.md lists the remaining steps.")


if len(sys.argv) not in (2, 3) or not re.fullmatch(r"\d+\.\d+\.\d+", sys.argv[1]):
    raise SystemExit("usage: python3 testing/released/freeze VERSION [COMMIT]    (such as 1.2.0; the default commit is HEAD)")
main(*sys.argv[1:])
