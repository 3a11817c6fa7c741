"""Leaves out of a release's `api` what an earlier release's already checks."""

import re

# A function, with its indented lines and its closing line.
FUNCTION = re.compile(r"^(?:const |async )?fn .*\n(?:[ }].*\n)*", re.MULTILINE)
# Its programs import names, so equal text may mean something else there.
WITH_IMPORTS = "0.1.0"


def checked_by(folders):
    """The functions in the `api` of these releases. All their paths are absolute."""
    files = [file for folder in folders if folder.name != WITH_IMPORTS for file in (folder / "api").glob("*.rs")]
    return {function for file in files for function in FUNCTION.findall(file.read_text())}


def without(checked, code):
    """A module's code without the functions in `checked`."""
    code = FUNCTION.sub(lambda found: "" if found[0] in checked else found[0], code)
    return re.sub(r"\n{3,}", "\n\n", code).rstrip("\n") + "\n"
