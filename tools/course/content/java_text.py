"""Finds the types that a cell of Java declares: no other part of a cell can stand in a file."""

import re
from collections.abc import Iterator

# What can hold braces that are none: texts, characters, comments.
TOKEN = re.compile(r'"""(?:\\.|[^\\])*?"""|"(?:\\.|[^"\\\n])*"|\'(?:\\.|[^\'\\\n])*\'|//[^\n]*|/\*.*?\*/|[{};]', re.S)
NO_CODE = re.compile(r"//[^\n]*|/\*.*?\*/|@\w+(?:\([^)]*\))?", re.S)
TYPE = re.compile(r"(?:(?:public|final|abstract|static|sealed|non-sealed|strictfp)\s+)*(?:class|record|interface|enum)\s+\w")


def declarations(cell: str) -> list[str]:
    return [part for part in parts(cell) if TYPE.match(NO_CODE.sub(" ", part).strip())]


def parts(cell: str) -> Iterator[str]:
    """What stands between the ends of blocks and statements at the top; a comment belongs to what follows it."""
    depth = start = 0
    for token in TOKEN.finditer(cell):
        depth += {"{": 1, "}": -1}.get(token[0], 0)
        if depth == 0 and token[0] in ("}", ";"):
            yield cell[start:token.end()].strip()
            start = token.end()
