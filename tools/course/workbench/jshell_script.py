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
NEEDS_NO_SEMICOLON = (";", "{", ",")
# Without its operand, a cast would pass for a whole expression in parentheses.
CAST = re.compile(r"[=?:]\s*\((?:[A-Z][\w.]*(?:<.*>)?|byte|char|short|int|long|float|double)\)$")
INNERMOST = re.compile(r"\([^(){}]*\)|\{[^(){}]*\}")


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


def may_lack_semicolon(code: str) -> bool:
    """After a brace, one is missing only if that ends an assigned value, such as an array."""
    if not code.endswith("}"):
        return not code.endswith(NEEDS_NO_SEMICOLON) and not CAST.search(code)
    if code.count("{") != code.count("}"):
        return False
    count = 1
    while count:
        code, count = INNERMOST.subn(lambda group: "\0" if group[0][0] == "{" else "", code)
    return re.search(r"=[^;\0]*\0$", code) is not None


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
        so_far = " ".join(code.get(at, "") for at in range(first, number + 1))
        may_end = NEW_STATEMENT.match(following) and may_lack_semicolon(so_far)
        if not following or COMMAND.match(following) or may_end and is_complete(source):
            yield Cell(source, first, number)
            first = number + 1
