"""Reads and writes releases.txt, which has the hash of each release's folder."""

from pathlib import Path

FOLDERS = Path(__file__).resolve().parent.parent
LIST = FOLDERS / "releases.txt"


def files(folder):
    """The bytes of all files below a folder, by their relative paths."""
    return {path.relative_to(folder).as_posix(): path.read_bytes() for path in sorted(folder.rglob("*")) if path.is_file()}


def folder_hash(version):
    """FNV-1a of the names and contents, as in `files/main.rs`."""
    value = 0xCBF2_9CE4_8422_2325
    for name, content in files(FOLDERS / version).items():
        for byte in name.encode() + content:
            value = (value ^ byte) * 0x0100_0000_01B3 % 2**64
    return f"{value:016x}"


def read():
    """The commit of each version, oldest first. Refuses a changed folder, whose hash `write` would accept."""
    commits = {}
    for line in LIST.read_text().splitlines():
        if not line.startswith("#"):
            version, commit, *expected = line.split()
            if expected != [folder_hash(version)]:
                raise SystemExit(f"freeze: {FOLDERS / version} does not match its line in {LIST.name}; restore both from Git")
            commits[version] = commit
    return commits


def write(commits):
    comments = [line for line in LIST.read_text().splitlines() if line.startswith("#")]
    lines = [f"{version} {commit} {folder_hash(version)}" for version, commit in commits.items()]
    LIST.write_text("".join(f"{line}\n" for line in comments + lines))
