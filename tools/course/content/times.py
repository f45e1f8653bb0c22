"""How long a lesson takes. The build computes the core's reading time; the author estimates the exercise. See docs/lessons.md.

Folds and collapsed code don't count, and a picture takes a minute. All times are estimates: no learners have been timed.
"""

import json
import math
import re
from collections.abc import Sequence
from pathlib import Path
from typing import NamedTuple

from ..base.say import progress
from . import cores
from .notebooks import Cell, text
from .stills import html_of

WORDS_A_MINUTE, LINES_A_MINUTE, STEP = 130, 7, 5  # a time is rounded up to a multiple of STEP minutes
PLACEHOLDER = "@reading"
ROW = re.compile(r"^\| \*\*Time\*\* \| (.*) \|$", re.M)
READING = re.compile(r"\b(?:core|about) (\d+) min", re.I)  # an instructor may give the time by hand
TASK, NUMBER, UNIT = r"\b(?:exercises?|shift and repair):?\s+", r"\d+(?:\.\d+)?", r"(?:min(?:ute)?|h(?:our|r)?)s?\b"
DURATION = rf"{NUMBER}\s*{UNIT}(?:\s*\d+\s*min(?:ute)?s?\b)?"  # "1 h 30 min"
ROUGHLY = r"(?:about|around|roughly|approx\w*|ca|up to|[~≈])\.?\s*"
DASH = r"\s*(?:[-‐‑‒–—−]+|to)\s*"
LABEL = rf"\d+(?:(?:,? and |, | & |{DASH})\d+)*:\s+"  # "1 and 2: "
EXERCISE = re.compile(rf"{TASK}(?P<label>{LABEL})?(?:(?P<low>{DURATION}|{NUMBER}){DASH})?(?P<high>{DURATION})", re.I)
# "exercise 1: 20 min, " if "2: 30 min" follows
BEFORE_BARE_LABEL = re.compile(rf"({TASK}{LABEL}(?:(?:{DURATION}|{NUMBER}){DASH})?{DURATION})(?:\s*[,;·+]|,? and)\s+(?={LABEL})", re.I)
AMOUNT = re.compile(rf"({NUMBER})\s*([mh]?)", re.I)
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
        pages = map(html_of, cell.get("outputs", []))
        pictures += sum("<img" in html or 'class="ds-level' in html for html in pages)
    return Size(words, sum(bool(line.strip()) for piece in code for line in piece.splitlines()), pictures)


def fill_in(cells: Sequence[Cell]) -> None:
    """Puts the reading time into the row Time. The cells must have their outputs. Warns if an exercise's time is not counted."""
    row_text = time_row(cells)
    if re.search(rf"{TASK}(?:{ROUGHLY})?\d", EXERCISE.sub("", spelled_out(row_text)), re.I):
        progress(f"  warning: an exercise's time in “{row_text}” cannot be read, and is not counted; "
                 "write it as “exercise 25–45 min” or “exercise 2–3 hours”")
    for left_out in exercises_in(row_text)[1]:
        progress(f"  warning: “{left_out[0]}” is not counted, because only numbered exercises add up; "
                 "write “exercise 1: 20 min · exercise 2: 30 min”")
    reading = f"reading about {size(cores.split(cells)[0]).minutes} min"
    for cell in cells:
        if cell["cell_type"] == "markdown" and (row := ROW.search(text(cell))) and PLACEHOLDER in row[1]:
            cell["source"] = text(cell).replace(row[0], f"| **Time** | {row[1].replace(PLACEHOLDER, reading)} (estimates) |")


def time_row(cells: Sequence[Cell]) -> str:
    return next((found[1] for cell in cells if cell["cell_type"] == "markdown" and (found := ROW.search(text(cell)))), "")


def spelled_out(row: str) -> str:
    """The row with "exercise" before each number that continues a list of exercises."""
    while BEFORE_BARE_LABEL.search(row):
        row = BEFORE_BARE_LABEL.sub(r"\1 · exercise ", row)
    return row


def exercises_in(row: str) -> tuple[list[re.Match[str]], list[re.Match[str]]]:
    """The times that count, and those that are left out.

    Numbered exercises add up. A time without a number counts only if it is the first and none is numbered,
    because it may be an alternative, a part or a total.
    """
    exercises = list(EXERCISE.finditer(spelled_out(row)))
    counted = [each for each in exercises if each["label"]] or exercises[:1]
    return counted, [each for each in exercises if each not in counted]


def stated(cells: Sequence[Cell]) -> Times:
    row = time_row(cells)
    reading = READING.search(row)
    ranges = [minute_range(each) for each in exercises_in(row)[0]]
    return Times(int(reading[1]) if reading else 0, sum(map(min, ranges)), sum(map(max, ranges)))


def minute_range(exercise: re.Match[str]) -> list[int]:
    """Both ends of the range. A number without a unit has that of the other end."""
    low, high = AMOUNT.findall(exercise["low"] or exercise["high"]), AMOUNT.findall(exercise["high"])
    return [round(sum(float(number) * (60 if (unit or high[0][1]).lower() == "h" else 1) for number, unit in end)) for end in (low, high)]


def of(notebook: Path) -> Times:
    """What a built lesson states; zeros if it has not been built."""
    return stated(json.loads(notebook.read_bytes())["cells"] if notebook.is_file() else [])
