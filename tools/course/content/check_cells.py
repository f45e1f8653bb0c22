"""Check cells hold a lesson's claims. The build runs them after all other cells, so no output can depend on them, and then drops them."""

import re
from collections.abc import Sequence

from nbformat import NotebookNode
from nbformat.v4 import new_code_cell

from ..base.failure import Failure

TAG = "check"
WITHOUT = "without"  # in a check's metadata: the mark of the lines that a learner is invited to delete


def is_check(cell: NotebookNode) -> bool:
    return TAG in cell.metadata.get("tags", [])


def without_checks(cells: list[NotebookNode]) -> list[NotebookNode]:
    return [cell for cell in cells if not is_check(cell)]


def to_run(cells: list[NotebookNode], recordings: Sequence[NotebookNode] = ()) -> list[NotebookNode]:
    """What runs after the lesson: its plain checks, the `recordings`, and the checks that need a rule deleted, each after that edit.

    Defining a class again discards the runs that were made with it, which is why the plain checks come first.
    """
    checks, lesson = [cell for cell in cells if is_check(cell)], without_checks(cells)
    planned = [cell for cell in checks if WITHOUT not in cell.metadata] + list(recordings)
    changed: NotebookNode | None = None
    for check in checks:
        if WITHOUT not in check.metadata:
            continue
        mark = str(check.metadata[WITHOUT])
        line = re.compile(rf"^(?! *//).*// *{re.escape(mark)}\b.*\n?", re.M)
        marked = [cell for cell in lesson if cell.cell_type == "code" and line.search(cell.source)]
        if len(marked) != 1:
            raise Failure(f'a check runs without "{mark}", so exactly one cell must have lines marked // {mark}, but {len(marked)} do.')
        if changed is not None and changed is not marked[0]:
            planned.append(new_code_cell(changed.source))
        changed = marked[0]
        planned += [new_code_cell(f"// without {mark}\n{line.sub('', changed.source)}"), check]
    return planned
