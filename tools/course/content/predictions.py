"""Finds a lesson's predictions, and the cells that answer them. docs/lessons.md tells authors how to mark an answer."""

import re
from collections.abc import Sequence
from functools import cache

from ..base.paths import ENGINE
from .notebooks import Cell, text

STRING = r'"(?:[^"\\]|\\.)*"'
# The first argument, a variable or a string, is what ties a reveal to its prediction.
ARGUMENT = rf"\(\s*(\w+|{STRING})"
PREDICT, REVEAL = re.compile(rf"\bpredict{ARGUMENT}"), re.compile(rf"\breveal{ARGUMENT}")
ANSWER_STARTS, ANSWER_ENDS = "<!-- reveal -->", "<!-- end of reveal -->"
# What distsys.desk.Predictions returns when there is no guess yet.
ASKED = re.compile(r"(?P<question>.+)\n  (?P<options>.+)\nPut your guess between the quotes and run this cell again\.")
REWORDED = ENGINE / "src/main/resources/distsys/desk/reworded.txt"


@cache
def first_wordings() -> dict[tuple[str, ...], str]:
    """By a question, or a question and one of its options, the words under which progress.json keeps it: distsys.desk.Reworded."""
    found: dict[tuple[str, ...], str] = {}
    asked = ""
    for line in REWORDED.read_text(encoding="utf-8").splitlines():
        if line.strip() and not line.startswith("#"):
            *indent, first, present = line.split("\t")
            asked = asked if indent else present
            found[(asked, present) if indent else (asked,)] = first
    return found


def asked_by(cell: Cell) -> re.Match[str] | None:
    last = (cell.get("outputs") or [{}])[-1]
    return ASKED.fullmatch("".join(last.get("data", {}).get("text/plain", "")))


def wording(source: str) -> str:
    """The question that a cell asks; empty unless the cell spells it out."""
    asks = PREDICT.search(source)
    start = rf"\b{asks[1]}\s*=" if asks and asks[1].isidentifier() else r"\bpredict\("
    literals = re.search(rf"{start}((?:[\s+]*{STRING})+)\s*[,;]", source)
    return "".join(one[1:-1].replace('\\"', '"') for one in re.findall(STRING, literals[1])) if literals else ""


def answer_span(cells: Sequence[Cell], start: int) -> range:
    """The positions of the cells that make up an answer, if one begins at `start`. No prose cell may go on after ANSWER_ENDS."""
    stop = start
    while stop < len(cells) and cells[stop]["cell_type"] == "code" and not PREDICT.search(text(cells[stop])):
        stop += 1
    reveals = [at for at in range(start, stop) if REVEAL.search(text(cells[at]))]
    before = text(cells[start - 1]) if start else ""
    follows_question = reveals and cells[start - 1]["cell_type"] == "code" and PREDICT.search(before)
    if not (start in reveals or follows_question or before.rstrip().endswith(ANSWER_STARTS) or ANSWER_ENDS in text(cells[start])):
        return range(0)
    if stop < len(cells) and ANSWER_ENDS in text(cells[stop]):
        return range(start, stop + 1)
    return range(start, reveals[-1] + 1 if reveals else stop)
