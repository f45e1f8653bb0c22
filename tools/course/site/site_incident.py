"""Rearranges an incident's lesson so that its page opens on the pager. web/page/incident.js brings it to life."""

import re
from collections.abc import Sequence

from ..content.notebooks import Cell, text

OPENS_ROOM = re.compile(r'var room = incident\("([\w-]+)", ""\);\s*room\.dashboard\(\)')
TABLE = '<div class="table"'
# incident.css decides when a cell's code is shown, by its role. A cell without a role is shown as in any lesson.
ROLES = {"room": OPENS_ROOM.pattern, "diagram": r"incident\(.*\)\.architecture\(\)", "repair": r"class Repair\b.*",
         "check": r"grade\(.*\)", "debriefing": r"room\.debrief\(\)", "replay": r"room\.view\(\)"}


def role_of(cell: Cell) -> str:
    source = text(cell).strip().replace("\n", " ") if cell["cell_type"] == "code" else ""
    return next((role for role, pattern in ROLES.items() if re.fullmatch(pattern, source)), "")


def arranged(blocks: list[str], all_cells: Sequence[Cell]) -> list[str]:
    """Puts the room and the first section's text right below the introduction. Other lessons' blocks are returned as they are."""
    room = next((OPENS_ROOM.match(text(cell).strip()) for cell in all_cells if role_of(cell) == "room"), None)
    if not room:
        return blocks
    for number, role in enumerate(map(role_of, all_cells)):
        if role:
            blocks = [block.replace(f' id="cell-{number}"', f' id="cell-{number}" data-role="{role}"') for block in blocks]
    at = next(at for at, block in enumerate(blocks) if ' data-role="room"' in block)
    if not blocks[0].startswith('<div class="prose">'):
        return blocks
    introduction, table, facts = blocks[0].removesuffix("</div>").partition(TABLE)
    briefing = [block for block in blocks[1:at] if block.startswith('<div class="prose">')][:2]  # a heading and its text
    beside = f'<div class="briefing">{"".join(briefing)}</div>'
    return [f"{introduction}</div>", f'<div class="shift" data-incident="{room[1]}">{blocks[at]}{beside}</div>',
            *(block for block in blocks[1:at] if block not in briefing), f'<div class="prose">{table}{facts}</div>', *blocks[at + 1:]]
