"""Reads Java without parsing it: tells code from comments and literals, and finds a cell's types.

web/shared/java-text.js has the same patterns; tools/tests/content/test_java_text.py checks both.
"""

import re
from collections.abc import Iterator

# https://docs.oracle.com/javase/specs/jls/se25/html/jls-3.html#jls-3.5
COMMENT = r"//[^\n]*|/\*[\s\S]*?\*/"
QUOTED = r'"""(?:\\[\s\S]|[^\\])*?"""|"(?:\\.|[^"\\\n])*"|' + r"'(?:\\.|[^'\\\n])+'"
NO_CODE = re.compile(f"{COMMENT}|{QUOTED}")
# Comments and literals are matched so that the braces in them are passed over.
TOKEN = re.compile(NO_CODE.pattern + "|[{};]")
ANNOTATION = re.compile(r"@\w+(?:\([^)]*\))?")
TYPE = re.compile(r"(?:(?:public|final|abstract|static|sealed|non-sealed|strictfp)\s+)*(?:class|record|interface|enum)\s+\w")


def only_code(source: str) -> str:
    """With a space for each comment and literal."""
    return NO_CODE.sub(" ", source)


def without_comments(source: str) -> str:
    return NO_CODE.sub(lambda found: "" if found[0].startswith("/") else found[0], source)


def declarations(cell: str) -> list[str]:
    """The types that a cell declares. No other part of a cell can stand in a file."""
    return [part for part in parts(cell)
            if TYPE.match(ANNOTATION.sub(" ", only_code(part)).strip())]


def parts(cell: str) -> Iterator[str]:
    """What stands between the ends of blocks and statements at the top; a comment belongs to what follows it."""
    depth = start = 0
    for token in TOKEN.finditer(cell):
        depth += {"{": 1, "}": -1}.get(token[0], 0)
        if depth == 0 and token[0] in ("}", ";"):
            yield cell[start:token.end()].strip()
            start = token.end()
