"""Reads a JShell script as a row of cells and commands.

The kernel splits a cell into snippets, so a whole script could be one cell. But in a script, a
line can also be a command such as /exit, and the semicolon at the end of a line can be left out.
"""

import re
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from itertools import pairwise

from ..content.java_text import TOKEN

COMMAND = re.compile(r"\s*(/[A-Za-z?!]\S*)")
# A line that cannot continue an expression. A dot, an operator or a bracket can.
NEW_STATEMENT = re.compile(r'\s*(?!instanceof\b)[\w$@"]')
# These lines end a statement or are in the middle of one; either way, no semicolon is missing.
NEEDS_NO_SEMICOLON = (";", "{", "}", ",")


@dataclass(frozen=True)
class Cell:
    source: str
    first_line: int  # in the script, from 1
    last_line: int


@dataclass(frozen=True)
class Command:
    name: str  # with its slash
    argument: str
    line: int


def code_lines(script: str) -> dict[int, str]:
    """The lines that hold code, by number, without comments and with only quotes in literals."""
    def masked(token: re.Match[str]) -> str:
        if token[0][0] in "\"'":
            return re.sub(r"[^\n]+", '"', token[0])
        return re.sub(r"[^\n]", "", token[0]) if token[0][0] == "/" else token[0]

    lines = TOKEN.sub(masked, script).split("\n")
    return {number: line.rstrip() for number, line in enumerate(lines, 1) if line.strip()}


def parts(script: str, is_complete: Callable[[str], bool]) -> Iterator[Cell | Command]:
    """`is_complete` tells whether Java code could run as it is, given a final semicolon."""
    lines, code = script.split("\n"), code_lines(script)
    first = 1
    for (number, line), (_, following) in pairwise([*code.items(), (0, "")]):
        if command := COMMAND.match(line):
            argument = lines[number - 1].partition(command[1])[2].strip()
            yield Command(command[1], argument, number)
            first = number + 1
            continue
        source = "\n".join(lines[first - 1:number])
        may_end = NEW_STATEMENT.match(following) and not line.endswith(NEEDS_NO_SEMICOLON)
        if not following or COMMAND.match(following) or may_end and is_complete(source):
            yield Cell(source, first, number)
            first = number + 1
