"""How long a lesson takes. The build computes the core's reading time; the author estimates the exercise. See docs/lessons.md."""

import json
import math
import re
from collections.abc import Sequence
from pathlib import Path
from typing import NamedTuple

from . import cores
from .notebooks import Cell, text

WORDS_A_MINUTE, LINES_A_MINUTE, STEP = 130, 7, 5  # a time is rounded up to a multiple of STEP minutes
PLACEHOLDER = "@reading"
ROW = re.compile(r"^\| \*\*Time\*\* \| (.*) \|$", re.M)
READING = re.compile(r"\b(?:core|about) (\d+) min", re.I)  # an instructor may give the time by hand
EXERCISE = re.compile(r"\b(?:exercises?|shift and repair) (\d+)–(\d+) (min|hours)")
UNSEEN = re.compile(r"<details>.*?</details>|<!--.*?-->|(?<=\])\([^)\s]*\)", re.S)  # folds, comments and the targets of links
LISTING = re.compile(r"^```[^\n]*\n(.*?)^```", re.S | re.M)


class Times(NamedTuple):
    """In minutes; 0 where the lesson does not say."""

    reading: int
    exercise_low: int
    exercise_high: int


class Size(NamedTuple):
    words: int
    lines: int
    pictures: int

    @property
    def minutes(self) -> int:
        return STEP * math.ceil((self.words / WORDS_A_MINUTE + self.lines / LINES_A_MINUTE + self.pictures) / STEP)


def size(cells: Sequence[Cell]) -> Size:
    """What a reader sees of these built cells without opening anything."""
    words = pictures = 0
    code: list[str] = []
    for cell in cells:
        about = cell.get("metadata", {})
        if cell["cell_type"] == "markdown":
            prose = UNSEEN.sub("", text(cell))
            code += LISTING.findall(prose)
            words += sum(any(map(str.isalnum, word)) for word in LISTING.sub("", prose).split())
            pictures += prose.count("![")
        elif not about.get("jupyter", {}).get("source_hidden") and "setup" not in about.get("tags", []):
            code.append(text(cell))
        pictures += sum("<img" in "".join(output.get("data", {}).get("text/html", "")) for output in cell.get("outputs", []))
    return Size(words, sum(bool(line.strip()) for piece in code for line in piece.splitlines()), pictures)


def fill_in(cells: Sequence[Cell]) -> None:
    """Puts the reading time into the row Time. The cells must have their outputs."""
    reading = f"reading about {size(cores.split(cells)[0]).minutes} min"
    for cell in cells:
        if cell["cell_type"] == "markdown" and (row := ROW.search(text(cell))) and PLACEHOLDER in row[1]:
            cell["source"] = text(cell).replace(row[0], f"| **Time** | {row[1].replace(PLACEHOLDER, reading)} (estimates) |")


def stated(cells: Sequence[Cell]) -> Times:
    row = next((found[1] for cell in cells if cell["cell_type"] == "markdown" and (found := ROW.search(text(cell)))), "")
    reading, exercise = READING.search(row), EXERCISE.search(row)
    low, high = (int(exercise[end]) * (60 if exercise[3] == "hours" else 1) if exercise else 0 for end in (1, 2))
    return Times(int(reading[1]) if reading else 0, low, high)


def of(notebook: Path) -> Times:
    """What a built lesson states; zeros if it has not been built."""
    return stated(json.loads(notebook.read_bytes())["cells"] if notebook.is_file() else [])
