"""A built notebook carries each picture script only once. distsys.see.html.Scripts writes the form that this relies on."""

import re

from nbformat import NotebookNode

from ..content.notebooks import outputs

# The first line of a script element carries the script; the rest waits for it. Text in a picture is escaped, so it cannot match.
CARRIED = re.compile(r"(?<=<script>)/\*script (?P<hash>[0-9a-f]+)\*/.*\n")


def keep_first_copies(notebook: NotebookNode) -> None:
    """Call it when no more outputs will be removed: the later pictures depend on the first."""
    seen: set[str] = set()

    def first_only(copy: re.Match[str]) -> str:
        if copy["hash"] in seen:
            return ""
        seen.add(copy["hash"])
        return copy[0]

    for output in outputs(notebook):
        if "text/html" in output.get("data", {}):
            output.data["text/html"] = CARRIED.sub(first_only, output.data["text/html"])
