"""Brings a learner's work into a lesson that has been rewritten, where merging cell by cell would keep an edit but not what it needs.

Answers follow their exercise. Everything else stays in a complete copy of the old lesson, to which the new one links.
web/notebook/rewriting.js does the same in a browser; tools/tests/desk/test_rewriting.py keeps the two equal.
"""

import re
from collections.abc import Sequence

from ..content.java_text import only_code
from ..content.notebooks import Cell, tags, text
from .merge import key, origins

UNTAGGED = 2  # the edition of a lesson whose first cell does not name one
EDITION = re.compile(r"edition:(\d+)")
GRADED = re.compile(r'grade\("([\w-]+)",\s*(\w+)\.class\)')
OWN_RUN = re.compile(r'(questions|answers)\("([\w-]+)"')
# At the margin: a type, or a method or variable after its type.
DECLARED = re.compile(r"^(?:\w+ )*(?:class|record|interface|enum) (\w+)|^(?:\w[\w.<>\[\],?]* )+(\w+)(\(| =)", re.M)
LINK = ("*This lesson has been rewritten. Your answers to its exercises have moved here; all your other edits and notes are in "
        "[your copy of the earlier edition]({}).*")


def edition(cells: Sequence[Cell]) -> int:
    return next((int(match[1]) for cell in cells[:1] for tag in tags(cell) if (match := EDITION.fullmatch(tag))), UNTAGGED)


def is_rewritten(base: Sequence[Cell], theirs: Sequence[Cell]) -> bool:
    return edition(base) != edition(theirs)


def is_edited(base: Sequence[Cell], mine: Sequence[Cell]) -> bool:
    return [key(cell) for cell in base] != [key(cell) for cell in mine]


def old_name(name: str, base: Sequence[Cell]) -> str:
    return f"{name.removesuffix('.ipynb')}-edition-{edition(base)}.ipynb"


def declared(cell: Cell, with_variables: bool = True) -> set[str]:
    found = DECLARED.finditer(text(cell)) if cell["cell_type"] == "code" else ()
    return {match[1] or match[2] for match in found if with_variables or match[3] != " ="}


def words(cell: Cell) -> set[str]:
    return set(re.findall(r"\w+", only_code(text(cell))))


def places(cells: Sequence[Cell]) -> dict[str, int]:
    """Where a lesson takes answers: written ones, those about a learner's own run, and each exercise's class and its check."""
    found = {tag: index for index, cell in enumerate(cells) for tag in tags(cell) if tag.startswith("answer:")}
    for index, cell in enumerate(cells):
        code = text(cell).strip() if cell["cell_type"] == "code" else ""
        if asked := OWN_RUN.match(code):
            found[f"{asked[1]}:{asked[2]}"] = index
        if graded := GRADED.fullmatch(code):
            found[f"grade:{graded[1]}"] = index
            above = [at for at in range(index) if graded[2] in declared(cells[at])]
            found |= {f"class:{graded[1]}": at for at in above[-1:]}
    return found


def needed(answer: Cell, position: int, own: dict[int, Cell]) -> list[int]:
    """Of the learner's own cells, their imports and whatever the answer uses. A variable below the answer is an experiment with it."""
    chosen: set[int] = set()
    used = words(answer) - declared(answer)
    while more := [at for at, cell in own.items() if at not in chosen and not declared(cell) & declared(answer)
                   and (declared(cell, at < position) & used or is_import(cell))]:
        chosen.update(more)
        used.update(*(words(own[at]) for at in more))
    return sorted(chosen)


def is_import(cell: Cell) -> bool:
    return all(line.startswith("import ") for line in text(cell).splitlines() if line.strip()) and bool(text(cell).strip())


def added_imports(base: Sequence[Cell], mine: Sequence[Cell], origin: dict[int, int]) -> dict[int, Cell]:
    """Those that the learner has added to the lesson's cells, as one cell that comes before all others."""
    lines = [line for at in sorted(origin) if mine[at]["cell_type"] == "code" for line in text(mine[at]).split("\n")
             if line.startswith("import ") and line not in text(base[origin[at]]).split("\n")]
    return {-1: {"cell_type": "code", "source": "\n".join(lines)}} if lines else {}


def version_in_force(name: str, mine: Sequence[Cell], candidates: Sequence[int]) -> int | None:
    """Of these cells, the last that declares the class above its last check, or else the last that declares it at all."""
    versions = [at for at in sorted(candidates) if name in declared(mine[at])]
    checks = [at for at, cell in enumerate(mine) if (graded := GRADED.fullmatch(text(cell).strip())) and graded[2] == name]
    return next(reversed([at for at in versions if checks and at < checks[-1]] or versions), None)


def carry(base: Sequence[Cell], mine: Sequence[Cell], theirs: Sequence[Cell], old_copy: str | None) -> list[Cell]:
    """The new lesson with the learner's answers, and below its head a link to `old_copy`, if there is one."""
    origin, before = origins(base, mine), places(base)
    edited = {was: at for at, was in origin.items() if key(mine[at]) != key(base[was])}
    added = [at for at, cell in enumerate(mine) if at not in origin and cell["cell_type"] == "code"]
    own = added_imports(base, mine, origin) | {at: mine[at] for at in added}
    cells = [[dict(cell)] for cell in theirs]
    for place, at in places(theirs).items():
        position = edited.get(before.get(place, -1))
        if place.startswith("class:") and place in before:
            name = GRADED.findall(text(base[before[place.replace("class:", "grade:")]]))[0][1]
            found = version_in_force(name, mine, added if position is None else [*added, position])
            position = position if found is None else found
        if position is None or text(cells[at][-1]) == text(answer := mine[position]):
            continue
        own.pop(position, None)
        helpers = [own.pop(index) for index in needed(answer, position, own)] if answer["cell_type"] == "code" else []
        cells[at] = [*(unrun(helper, f"{theirs[at]['id']}-own-{number}") for number, helper in enumerate(helpers, 1)),
                     theirs[at] | {"source": text(answer)}]
    if old_copy and cells:
        cells[0].append({"cell_type": "markdown", "id": "earlier-edition", "metadata": {}, "source": LINK.format(old_copy)})
    return [cell for group in cells for cell in group]


def unrun(cell: Cell, identity: str) -> Cell:
    return {"cell_type": "code", "id": identity, "metadata": {}, "source": text(cell), "outputs": [], "execution_count": None}
