"""Finds the part of a learner's copy that belongs to a new lesson, after the course has split a lesson in two."""

from collections.abc import Sequence
from dataclasses import dataclass
from itertools import groupby

from ..content.notebooks import Cell
from .merge import aligned, identity, origins

ENOUGH = 3  # cells that must turn up in the new lesson; fewer could be a coincidence


@dataclass(frozen=True)
class Split:
    """The learner's cells that stay, those that go to the new lesson, and what the latter were made from."""

    staying: list[Cell]
    going: list[Cell]
    base: list[Cell]


def moved(base: Sequence[Cell], rest: Sequence[Cell], new: Sequence[Cell]) -> set[int]:
    """The cells of the old lesson that went to the new one: each stretch that left it and has a cell that turns up there, even reworded."""
    arrived = set(map(identity, new)) - set(map(identity, rest))
    found = {index for index, cell in enumerate(base) if identity(cell) in arrived}
    kept = aligned(base, rest).keys() - found
    left = [index for index in range(len(base)) if index not in kept]
    found |= {left[at] for at in aligned([base[index] for index in left], new)}
    if len(found) < ENOUGH:
        return set()
    stretches = [set(stretch) for stays, stretch in groupby(range(len(base)), kept.__contains__) if not stays]
    return {index for stretch in stretches if stretch & found for index in stretch}


def split(base: Sequence[Cell], mine: Sequence[Cell], rest: Sequence[Cell], new: Sequence[Cell]) -> Split:
    """A cell that the learner has added goes wherever the cell above it goes.

    :param base: the old lesson, which `mine` was made from
    :param rest: what is left of that lesson
    :param new: a lesson that the learner does not have yet
    """
    gone, origin = moved(base, rest, new), origins(base, mine)
    parts = Split([], [], [base[index] for index in sorted(gone)])
    goes = False
    for index, cell in enumerate(mine):
        goes = origin[index] in gone if index in origin else goes
        (parts.going if goes else parts.staying).append(cell)
    return parts
