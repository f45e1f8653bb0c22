"""Brings a lesson's new version into the copy that a learner has worked in, cell by cell.

Three versions meet: what the copy was made from, what the learner made of it, and what the lesson is now. A cell is the smallest thing
that moves: it is a program, an answer or a paragraph. (nbdime, the usual tool, also merges the lines within a cell, which makes programs
that nobody wrote; and it takes cells with the same id for the same, but built notebooks number theirs.)

web/notebook/update.js does the same in a browser; tools/tests/site/test_tab.py keeps the two equal.
"""

import hashlib
import re
from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass, field
from difflib import SequenceMatcher

from ..content.notebooks import RECORDING, Cell, text

ALIKE = 0.5  # of two cells in the same place, one is the other's new version if their likeness is above this
WORD = re.compile(r"[A-Za-z0-9]+")
OFFER = "offer"  # in a cell's metadata: it is the lesson's new version of the learner's cell below
NOTE = {"code": "// The course has changed the cell below. This is its new version; yours is kept.\n",
        "markdown": "*The course has changed the cell below. This is its new version; yours is kept.*\n\n",
        "raw": ""}


@dataclass
class Merged:
    cells: list[Cell]
    both: int = 0  # cells that the learner and the course have changed


@dataclass
class Placed:
    """A cell of the result, and which cell of the new version it stands for, if any."""

    cell: Cell
    theirs: int | None = None
    id: str = field(default="")


def key(cell: Cell) -> tuple[str, str]:
    """Cells with equal keys say the same; blanks at the ends of lines say nothing."""
    return cell["cell_type"], "\n".join(line.rstrip() for line in text(cell).strip().splitlines())


def identity(cell: Cell) -> tuple[str, str]:
    """Its key; but the cells for written answers all say the same at first, so each is known by its question."""
    tags = cell.get("metadata", {}).get("tags")
    answer = next((tag for tag in tags if str(tag).startswith("answer:")), None) if isinstance(tags, list) else None
    return (answer, answer) if answer else key(cell)


def digest(cell: Cell) -> str:
    return hashlib.sha256("\n".join(key(cell)).encode()).hexdigest()[:16]


def origins(base: Sequence[Cell], mine: Sequence[Cell]) -> dict[int, int]:
    """For each cell of the learner's which one of the base it was: by its id, which editors keep; without ids by what it says."""
    known = {cell["id"]: index for index, cell in enumerate(base) if "id" in cell}
    found: dict[int, int] = {}
    taken: set[int] = set()
    for index, cell in enumerate(mine):
        at = known.get(cell.get("id", ""))
        if at is not None and at not in taken and base[at]["cell_type"] == cell["cell_type"]:
            found[index] = at
            taken.add(at)
    if not any("id" in cell for cell in mine):
        return aligned(mine, base)
    return found


def aligned(old: Sequence[Cell], new: Sequence[Cell]) -> dict[int, int]:
    """For each cell of the old version which one of the new it is, if it is still there: unchanged, reworded or moved."""
    before, after = [identity(cell) for cell in old], [identity(cell) for cell in new]
    pairs: dict[int, int] = {}
    for what, a, b, c, d in SequenceMatcher(None, before, after, autojunk=False).get_opcodes():
        if what == "equal":
            pairs |= dict(zip(range(a, b), range(c, d), strict=True))
        elif what == "replace":
            pairs |= reworded(before, range(a, b), after, range(c, d))
    free = [j for j in range(len(after)) if j not in set(pairs.values())]
    for i in range(len(before)):
        moved = next((j for j in free if i not in pairs and before[i][1] and after[j] == before[i]), None)
        if moved is not None:
            pairs[i] = moved
            free.remove(moved)
    return pairs


def reworded(before: Sequence[tuple[str, str]], here: range, after: Sequence[tuple[str, str]], there: range) -> dict[int, int]:
    """Of cells that stand in the same gap the ones that are alike, in order."""
    pairs: dict[int, int] = {}
    start = there.start
    bags = {j: words(after[j][1]) for j in there}
    for i in here:
        best, most, bag = -1, ALIKE, words(before[i][1])
        for j in range(start, there.stop):
            if before[i][0] == after[j][0] and (found := likeness(bag, bags[j])) > most:
                best, most = j, found
        if best >= 0:
            pairs[i] = best
            start = best + 1
    return pairs


def words(source: str) -> Counter[str]:
    """For each word, the characters that all its occurrences take up: long words say more about a cell than short ones."""
    return Counter({word: times * len(word) for word, times in Counter(WORD.findall(source)).items()})


def likeness(one: Counter[str], other: Counter[str]) -> float:
    """From 0 to 1, the Dice coefficient. A diff of the characters would take seconds for each lesson that has been rewritten."""
    return 2 * (one & other).total() / max(one.total() + other.total(), 1)


def merge(base: Sequence[Cell], mine: Sequence[Cell], theirs: Sequence[Cell], note: dict[str, str] = NOTE) -> Merged:
    """The learner's cells in the learner's order, with all that is new in the lesson.

    A cell that only one side has changed, added or taken away is as that side has it. Where both changed the same cell the new version
    stands above the learner's, marked: so the learner's is the one that counts when all is run. Outputs stay with unchanged sources.
    """
    origin, successor = origins(base, mine), aligned(base, theirs)
    placed: list[Placed] = []
    both = 0
    for index, cell in enumerate(mine):
        was = origin.get(index)
        now = successor.get(was) if was is not None else None
        changed = was is None or key(cell) != key(base[was])
        if was is not None and now is None and not changed:
            continue  # the lesson has done without it
        if now is None or was is None:
            placed.append(Placed(cell))
            continue
        new = theirs[now]
        renewed = key(new) != key(base[was]) and key(new) != key(cell)
        if renewed and changed:
            if placed and is_untouched_offer(placed[-1].cell):
                placed.pop()
            placed.append(Placed(offer(new, note)))
            both += 1
        placed.append(Placed(dict(new) if renewed and not changed else kept(cell, base[was], new), now))
    there = {entry.theirs for entry in placed}
    deleted = {successor[was] for was in successor if was not in origin.values() and key(theirs[successor[was]]) == key(base[was])}
    for index, cell in enumerate(theirs):
        if index not in there and index not in deleted:
            placed.insert(place_for(index, placed), Placed(dict(cell), index))
    return Merged(with_ids(placed, theirs), both)


def recording(cell: Cell) -> dict[str, str]:
    """This part of the metadata goes with the source's last line, which names it."""
    return {name: value for name, value in cell.get("metadata", {}).items() if name == RECORDING}


def kept(cell: Cell, was: Cell, new: Cell) -> Cell:
    """The learner's cell. Of its metadata, such as tags and what is folded, the same holds as of cells: who changed it has it his way."""
    mine, before, theirs = (one.get("metadata", {}) for one in (cell, was, new))
    metadata = {name: value for name, value in mine.items() if name in theirs or mine.get(name) != before.get(name)}
    metadata |= {name: value for name, value in theirs.items() if mine.get(name) == before.get(name)}
    names_the_same = text(cell).strip().endswith(text(new).strip().rpartition("\n")[2])
    return cell | {"metadata": metadata | recording(new if names_the_same else cell)}


def offer(new: Cell, note: dict[str, str]) -> Cell:
    cell = new | {"source": note[new["cell_type"]] + text(new)}
    return cell | {"metadata": {"distsys": {OFFER: key(cell)[1]}} | recording(new)}


def is_untouched_offer(cell: Cell) -> bool:
    ours = cell.get("metadata", {}).get("distsys", {})
    return isinstance(ours, dict) and ours.get(OFFER) in (key(cell)[1], digest(cell))  # earlier releases marked it with the digest


def place_for(index: int, placed: list[Placed]) -> int:
    """After what comes before it in the lesson, and after what the learner wrote there."""
    before = [at for at, entry in enumerate(placed) if entry.theirs is not None and entry.theirs < index]
    if not before:
        return 0
    at = max(before, key=lambda place: placed[place].theirs or 0) + 1
    while at < len(placed) and placed[at].theirs is None and not is_untouched_offer(placed[at].cell):
        at += 1
    return at


def with_ids(placed: list[Placed], theirs: Sequence[Cell]) -> list[Cell]:
    """What stands for a cell of the lesson has its id, so that the next merge knows it; all others have one that no lesson uses."""
    taken = {cell.get("id") for cell in theirs}
    cells = []
    for entry in placed:
        own = str(entry.cell.get("id", "")) or "own"
        if entry.theirs is not None:
            name = theirs[entry.theirs]["id"]
        else:
            name, number = own, 1
            while name in taken:
                name, number = f"{own[:50]}-own-{number}", number + 1
        taken.add(name)
        cells.append(entry.cell | {"id": name})
    return cells
