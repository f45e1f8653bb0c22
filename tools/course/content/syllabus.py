"""course.toml: a course's title, its routes, and the lessons that it borrows from ours. See docs/own-course.md."""

import re
import tomllib
from dataclasses import dataclass
from functools import cache
from pathlib import Path
from typing import Any

from ..base.failure import WRONG_USE, Failure
from ..base.paths import COURSE, SYLLABUS, shown
from ..base.text_files import read_text
from . import route_format

KINDS = {"title": (str, "text in quotes"), "description": (str, "text in quotes"), "pattern": (bool, "true or false"),
         "lessons": (list, 'a list such as ["00", "15", "45b"]'), "language": (str, 'a language tag such as "de" or "pt-BR"'),
         "public_answers": (list, 'a list of files such as ["README.md"]'),
         "routes": (list, "tables headed [[routes]], with two pairs of brackets")}
LANGUAGE = re.compile(r"[A-Za-z]{2,3}(-[A-Za-z0-9]{1,8})*")  # https://www.rfc-editor.org/rfc/rfc5646#section-2.1


@dataclass(frozen=True)
class Syllabus:
    title: str
    description: str = ""
    lessons: tuple[str, ...] = ()  # the numbers or names of those that are borrowed
    pattern: bool = False  # whether the build enforces docs/lessons.md's pattern
    language: str = "en"  # of the course's own lessons
    public_answers: tuple[str, ...] = ()  # the files that students may get although they contain a reference answer
    routes: tuple[route_format.Route, ...] = ()


def read(file: Path) -> Syllabus:
    try:
        found: dict[str, Any] = tomllib.loads(read_text(file))
    except (OSError, tomllib.TOMLDecodeError) as problem:
        raise Failure(f"{shown(file)} cannot be read: {problem}.", WRONG_USE) from None
    for key, value in found.items():
        if key not in KINDS:
            raise Failure(f"{shown(file)} has an unknown key, {key}; the keys are {', '.join(KINDS)}.", WRONG_USE)
        if not isinstance(value, KINDS[key][0]) or key == "language" and not LANGUAGE.fullmatch(str(value)):
            raise Failure(f"in {shown(file)}, {key} must be {KINDS[key][1]}.", WRONG_USE)
    if not found.get("title", "").strip():
        raise Failure(f'{shown(file)} needs a line such as title = "Distributed Systems".', WRONG_USE)
    try:
        found["routes"] = route_format.parse(found.get("routes", ()))
    except ValueError as problem:
        raise Failure(f"in {shown(file)}, {problem}.", WRONG_USE) from None
    found["public_answers"] = tuple(map(str, found.get("public_answers", ())))
    found["lessons"] = tuple(str(name).zfill(2) for name in found.get("lessons", ()))
    return Syllabus(**found)


@cache
def current() -> Syllabus:
    return read(COURSE / SYLLABUS)
