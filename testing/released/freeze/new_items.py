"""Reduces the API of a release to what the earlier releases have not frozen."""

import re

HEADER = "//! The public items that this release added or extended, used as programs may use them.\n"
SEND = "fn send<T: Send>(it: T) -> T { it }\n"
CATCH_ALL = "    _ => {}\n"
# An item is one line, or a line that opens a block and all lines up to the block's end. The type that
# implements a trait belongs to that `impl`.
ITEM = re.compile(r"^(?:struct Own.*\n)?(?:fn|const|async|use|impl)\b(?:.*\{\n(?:    .*\n)*\})?.*\n", re.M)


def unnamed(code):
    """The code without the name of its function, which is numbered and checks nothing."""
    return re.sub(r"^((?:const |async )*fn) \w+", r"\1", code)


def checks(item):
    """What an item checks. The arms of a match with a catch-all are independent of each other."""
    if CATCH_ALL not in item:
        return [unnamed(item)]
    first, *arms, _ = item.splitlines(keepends=True)
    return [(unnamed(first), arm) for arm in arms]


def new_part(item, frozen):
    """The part of an item whose checks are not in `frozen`, which may be empty."""
    new = [check for check in checks(item) if check not in frozen]
    if not new:
        return ""
    if CATCH_ALL not in item:
        return item
    first, *_, last = item.splitlines(keepends=True)
    return first + "".join(arm for _, arm in new if arm != CATCH_ALL) + CATCH_ALL + last


def code(modules, earlier):
    """The text of `api.rs`, or an empty one if nothing is new.

    `modules` is the result of `api.modules`, and `earlier` has the texts of the other `api.rs`."""
    frozen = {check for text in earlier for item in ITEM.findall(text) for check in checks(item)}
    text = ""
    for module, items in sorted(modules.items()):
        if ITEM.sub("", items).strip():
            raise SystemExit(f"freeze: new_items.py cannot divide this into items: {ITEM.sub('', items).strip()}")
        groups = ("".join(new_part(item, frozen) for item in ITEM.findall(f"{group}\n")) for group in items.split("\n\n"))
        body = "\n".join(group for group in groups if group)
        if body:
            # With one underscore, `gossip::store` and the crate `gossip_store` would share a name.
            text += f"\nmod {module.replace('::', '__')} {{\n{body}}}\n"
    return text and f"{HEADER}\n{SEND}{text}"
