"""Reduces the files of a release to what the earlier releases have not stored."""

SESSIONS = ["gossipd.txt", "gossipd-etcd.txt"]
# The tests check each line of these lists by itself.
LISTS = ["datagrams.txt", "packed.txt", "shards.jsonl"]
# The test of `gossipd` looks for both in one folder.
METADATA = ["agent/metadata", "agent/metadata.json"]


def stored(name, folders):
    """The paths of this file in the folders that have it."""
    return [folder / name for folder in folders if (folder / name).exists()]


def new(files, earlier):
    """Those of `files`, a map from names to bytes, that the `earlier` folders lack, and of a list only the new lines.

    The sessions always stay, because they replace the earlier ones."""

    def is_unchanged(name):
        paths = stored(name, earlier)
        return bool(paths) and paths[-1].read_bytes() == files[name]

    kept = {}
    for name, content in files.items():
        if name in LISTS:
            known = {line for path in stored(name, earlier) for line in path.read_bytes().splitlines(keepends=True)}
            content = b"".join(line for line in content.splitlines(keepends=True) if line not in known)
            if content:
                kept[name] = content
        elif name in SESSIONS or not all(map(is_unchanged, METADATA if name in METADATA else [name])):
            kept[name] = content
    return kept


def exchanges(session):
    """The steps in the file of a session, each with the set of the facts in its answer."""
    found = []
    for line in session.read_text().splitlines():
        if line.startswith(" "):
            found[-1][1].add(line.strip())
        elif line[:1].isalpha():
            found.append((line, set()))
    return found


def contains(later, earlier):
    """Whether a session has all steps of an earlier one in their order, with at least their facts."""
    rest = iter(exchanges(later))
    return all(any(step == other and facts <= more for other, more in rest) for step, facts in exchanges(earlier))


def contained_sessions(folder, earlier):
    """The sessions in the `earlier` folders that those in `folder` make redundant."""
    return [path for name in SESSIONS for path in stored(name, earlier) if contains(folder / name, path)]
