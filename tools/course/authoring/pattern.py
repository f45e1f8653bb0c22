"""What the build demands of every lesson. docs/lessons.md describes the pattern.

The build cannot check these finer points of style:

- Aim for at most 25 new lines between two results.
- Use mistakes that a sensible person would make, and let no naive code survive into the right version. An elective may instead explain
  the protocol first, under "How it works".
- Give the protocol's class the names that the exercise uses. Copying the page's code may pass only the exercise's early stages.
- An experiment builds its own cluster. Mention a helper or a drawing call only if the reader must type it, and give an argument that is
  not obvious a comment in the cell.
- Use the field's terms, in outputs too. A meaning in the table of words must make sense without the row above it.
- A unit's last stop, such as 19u, has problems instead of an exercise, and no table of words.
- A session of the crash course must fit into two hours, with its exercise at the top of its range.
"""

import re
from collections.abc import Iterator

from nbformat import NotebookNode

from ..content import cores
from ..content.check_cells import is_check
from ..content.java_text import declarations
from ..content.lessons import STUB
from ..content.notebooks import is_recorded

WIDTH, LENGTH = 88, 15  # of a visible cell, in columns and in lines that are not blank
EXPLANATION = re.compile(r"^## (\d+ · )?(How it works|What to remember)\b", re.M)
SECTION = re.compile(r"^## ", re.M)
ASSERTION = re.compile(r"(?:^|[;{)])\s*assert\b", re.M)
EVENT_NUMBER = re.compile(r"\.(?:violation|select|losing|delaying|duplicating|crashingBefore|crashingAfter)\(\d+\s*[,)]")
LITERAL_ANSWER = re.compile(r'\breveal\([^;]*,\s*"[^"]+"\s*\)\s*;?\s*$')


def is_visible(cell: NotebookNode) -> bool:
    """Whether it is code that a learner is meant to read."""
    is_collapsed = cell.metadata.get("jupyter", {}).get("source_hidden", False) or is_recorded(cell)
    return cell.cell_type == "code" and not is_collapsed and not is_check(cell) and "setup" not in cell.metadata.get("tags", [])


def complaints(cells: list[NotebookNode]) -> Iterator[str]:
    """`cells` has the check cells, and stubs in place of the solutions."""
    if not any(cell.cell_type == "markdown" and EXPLANATION.search(cell.source) for cell in cells):
        yield 'there is no section "How it works" or "What to remember"'
    rest = cores.split(cells)[1]
    if rest and rest[0]["source"].strip() != cores.DIVIDER:
        yield f'"{cores.DIVIDER}" must be alone in its cell'
    if any(cell["cell_type"] == "markdown" and SECTION.search(cell["source"]) for cell in rest[1:]):
        yield f'a heading after "{cores.DIVIDER}" must start with ###, or JupyterLab will not fold its section'
    if not any(map(is_check, cells)):
        yield "there is no check cell, so nothing tests what the prose claims"
    for cell in cells:
        for complaint in about(cell):
            yield f"the cell that begins with {cell.source.strip().splitlines()[0][:40]!r} {complaint}"


def about(cell: NotebookNode) -> Iterator[str]:
    if cell.cell_type == "code" and not is_check(cell) and ASSERTION.search(cell.source):
        yield "has an assertion, which would punish a learner's edit; move it to a check cell"
    if not is_visible(cell) or STUB[0] in cell.source:
        return
    lines = [line for line in cell.source.splitlines() if line.strip()]
    if (widest := max(map(len, lines), default=0)) > WIDTH:
        yield f"is {widest} columns wide; the limit is {WIDTH}"
    if len(lines) > LENGTH and not declarations(cell.source):
        yield f"has {len(lines)} lines; an experiment has at most {LENGTH}"
    if EVENT_NUMBER.search(cell.source):
        yield "names an event by its number, which any edit changes; choose it by what it is"
    if LITERAL_ANSWER.search(cell.source):
        yield "shows the answer to a prediction; compute it"
