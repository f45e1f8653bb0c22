"""A lesson's core is all that comes before the heading "Going further"; without that heading, it is the whole lesson."""

import re
from collections.abc import Sequence

from .notebooks import Cell, text

DIVIDER = "## Going further"
HEADING = re.compile(rf"^{DIVIDER} *$", re.M)


def is_divider(cell: Cell) -> bool:
    return cell["cell_type"] == "markdown" and HEADING.search(text(cell)) is not None


def split(cells: Sequence[Cell]) -> tuple[list[Cell], list[Cell]]:
    """The core, and the rest from the divider's cell on."""
    at = next((at for at, cell in enumerate(cells) if is_divider(cell)), len(cells))
    return list(cells[:at]), list(cells[at:])
