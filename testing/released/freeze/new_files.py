"""Reduces the files of a release to what the earlier releases have not stored."""

# The tests check each line of these lists by itself.
LISTS = ["datagrams.txt", "packed.txt", "shards.jsonl"]
# The test of `gossipd` looks for both in one folder.
METADATA = ["agent/metadata", "agent/metadata.json"]


def stored(name, folders):
    """The paths of this file in the folders that have it."""
    return [folder / name for folder in folders if (folder / name).exists()]


def new(files, earlier):
    """Those of `files`, a map from names to bytes, that the `earlier` folders lack, and of a list only the new lines."""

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
        elif not all(map(is_unchanged, METADATA if name in METADATA else [name])):
            kept[name] = content
    return kept
