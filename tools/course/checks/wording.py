"""Phrases of tools/lint/wording.txt in what people read: prose and messages of the lessons, pages, and messages of the library.

Some are older than the list. BASELINE has how many of them each file may have; the number may only fall, and does so by itself.
"""

import re
from collections.abc import Iterator
from pathlib import Path

from ..base.paths import TOOLS
from ..base.steps import write_atomically

PHRASES, BASELINE = TOOLS / "lint" / "wording.txt", Path("tools/lint/wording-baseline.txt")
CELL, PROSE = re.compile(r"^// %%"), re.compile(r"^// ?")
STRING = re.compile(r'"((?:[^"\\]|\\.)*)"')
WORD = re.compile(r"[A-Za-z']{2,}")
FEWEST_WORDS = 4  # a string with fewer is a name, not a sentence
NOT_PROSE = re.compile(r"`[^`]*`|\]\([^)]*\)|<[^>]+>")
FENCE = re.compile(r"\s*```")


def phrases() -> list[tuple[re.Pattern[str], str]]:
    lines = PHRASES.read_text(encoding="utf-8").splitlines()
    pairs = [line.split("\t") for line in lines if line and not line.startswith("#")]
    return [(re.compile(pattern, re.I), advice) for pattern, advice in pairs]


def files(root: Path) -> list[str]:
    found = [*root.glob("README.md"), *root.glob("CHANGELOG.md"), *root.glob("docs/*.md"), *root.glob("lessons/*/*.java"),
             *root.glob("lib/*/src/main/java/**/*.java")]
    return sorted(file.relative_to(root).as_posix() for file in found if file.name != "glossary.md")  # the glossary comes from the lessons


def sentences(name: str, text: str) -> Iterator[tuple[int, str]]:
    """What people read in a file, by the line on which it begins: prose as paragraphs, for a phrase may go over the end of a line."""
    is_page, is_lesson = name.endswith(".md"), name.startswith("lessons/")
    prose, code = is_page, False
    paragraph: list[str] = []
    start = 0
    for number, line in enumerate([*text.splitlines(), ""], 1):
        if is_lesson and CELL.match(line):
            prose, line = "[markdown]" in line, ""
        if FENCE.match(PROSE.sub("", line) if is_lesson else line):
            code, line = not code, ""
        here = "" if not prose or code else PROSE.sub("", line) if is_lesson else line
        if here.strip():
            start = start or number
            paragraph.append(here.strip())
        elif paragraph:
            yield start, NOT_PROSE.sub(" ", " ".join(paragraph))
            paragraph, start = [], 0
        if not prose:
            yield from ((number, said) for said in STRING.findall(line) if len(WORD.findall(said)) >= FEWEST_WORDS)


def found(root: Path, name: str) -> list[tuple[int, str, str]]:
    """Line, phrase and advice."""
    text = (root / name).read_text(encoding="utf-8")
    known = phrases()
    return [(line, match[0].strip(), advice) for line, said in sentences(name, text) for pattern, advice in known
            for match in pattern.finditer(said)]


def baseline(root: Path) -> dict[str, int]:
    file = root / BASELINE
    lines = file.read_text(encoding="utf-8").splitlines() if file.exists() else []
    return {name: int(number) for number, name in (line.split(" ", 1) for line in lines)}


def check(root: Path) -> tuple[int, list[tuple[str, int, str, str]]]:
    """How many files there are, and the findings of each that has more than it may. Where there are fewer now, the baseline falls."""
    allowed, now, problems = baseline(root), {}, []
    names = files(root)
    for name in names:
        if here := found(root, name):
            now[name] = min(len(here), allowed.get(name, 0))
            if len(here) > allowed.get(name, 0):
                problems += [(name, *one) for one in here]
    if now != allowed:
        write_atomically(root / BASELINE, "".join(f"{number} {name}\n" for name, number in sorted(now.items()) if number))
    return len(names), problems
