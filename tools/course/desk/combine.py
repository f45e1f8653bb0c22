"""Combines two copies of the same version of a notebook, both of which a learner has worked in. Cells are matched by id.

web/notebook/combine.js does the same in a browser; tools/tests/site/test_tab.py keeps the two equal.
"""

from collections.abc import Sequence

from ..content.notebooks import Cell, text
from .merge import Merged

NOTE = {"code": "// You also wrote this version of the cell below, in another tab or copy.\n",
        "markdown": "*You also wrote this version of the cell below, in another tab or copy.*\n\n", "raw": ""}


def says(cell: Cell | None) -> tuple[str, str] | None:
    return (cell["cell_type"], text(cell)) if cell else None


def order(cells: Sequence[Cell], others: Sequence[Cell]) -> list[Cell]:
    """`cells`, with each of `others` that they lack placed after its predecessor."""
    found, at = list(cells), 0
    for cell in others:
        place = next((index for index, one in enumerate(found) if one["id"] == cell["id"]), None)
        if place is None:
            found.insert(at, cell)
        at = (at if place is None else place) + 1
    return found


def combine(base: Sequence[Cell], mine: Sequence[Cell], theirs: Sequence[Cell]) -> Merged:
    """A change that one side has made is kept. If both have changed a cell, their version goes above mine, with a note."""
    before, here, there = ({cell["id"]: cell for cell in cells} for cells in (base, mine, theirs))
    have_moved = [name for name in here if name in before] != [name for name in before if name in here]
    merged = Merged([])
    for name in (cell["id"] for cell in (order(mine, theirs) if have_moved else order(theirs, mine))):
        was, my, their = before.get(name), here.get(name), there.get(name)
        if not my or not their:
            merged.cells += [cell for cell in (my, their) if cell and says(cell) != says(was)]  # deleting loses against editing
        elif says(my) == says(their):
            merged.cells.append(their if my == was else my)
        elif says(was) in (says(my), says(their)):
            merged.cells.append(their if says(my) == says(was) else my)
        else:
            aside = their | {"source": NOTE[their["cell_type"]] + text(their), "metadata": {}}
            if says(aside) not in map(says, [*mine, *theirs]):
                names = (f"{name[:50]}-also-{number}" for number in range(1, len(here) + len(there) + 2))
                merged.cells.append(aside | {"id": next(one for one in names if one not in here and one not in there)})
                merged.both += 1
            merged.cells.append(my)
    return merged
