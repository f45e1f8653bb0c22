"""Reads one text that holds an answer at all its stages. docs/exercises.md describes the marks."""

import re
from collections.abc import Iterator
from dataclasses import dataclass

from ..base.failure import Failure
from .java_text import NO_CODE, without_comments

MARK = "//:"
NEAR_MARK = re.compile(r"(?://\s+|/\*+\s*):\s+\w+ \w")
HEADER = re.compile(r"stages of ([\w-]+):((?: [\w-]+)+)", re.ASCII)
SPAN = re.compile(r"always|from (?P<first>\S+)(?: before (?P<end>\S+))?|before (?P<only_end>\S+)")
REFERENCE = "reference"  # the class in the lesson, which comes after all listed stages

Stage = tuple[str, str]  # the ids of an exercise and of one of its stages


def bare(line: str) -> str:
    """Without its comment and spaces, in which a worked solution may differ from the lesson."""
    return "".join(without_comments(line).split())


@dataclass(frozen=True)
class Line:
    number: int
    code: str
    span: range  # the positions of the stages that have it


@dataclass(frozen=True)
class Source:
    name: str  # of its file, for messages
    stages: list[Stage]
    lines: list[Line]

    def solutions(self) -> Iterator[tuple[Stage, str]]:
        """The whole class after each stage."""
        for position, stage in enumerate(self.stages):
            yield stage, "".join(f"{line.code}\n" for line in self.lines if position in line.span)

    def require_agreement(self, reference: str) -> None:
        """Raises a Failure if the reference class lacks a line that no mark ends. That catches a fix made in only one of the two."""
        remaining = map(bare, reference.splitlines())
        for line in self.lines:
            if len(self.stages) in line.span and bare(line.code) and bare(line.code) not in remaining:
                start = f"from {'/'.join(self.stages[line.span.start])} " if line.span.start else ""
                raise Failure(f'{self.name}:{line.number}: the class in the lesson does not have "{line.code.strip()}" at this point; '
                              f'make the same change in both, or mark the line "{MARK} {start}before {REFERENCE}".')


def position_of(name: str, stages: list[Stage]) -> int:
    """`name` is a stage's id. If two exercises share that id, the end of the exercise's id comes first: persistence/votes."""
    part, _, wanted = name.rpartition("/")
    found = [at for at, (exercise, stage) in enumerate(stages) if stage == wanted and exercise.endswith(part)]
    if len(found) > 1:
        raise ValueError(f"{name} is ambiguous; write {' or '.join('/'.join(stages[at]) for at in found)}")
    if not found and name != REFERENCE:
        raise ValueError(f"there is no stage {name}; choose from {', '.join(stage for _, stage in stages)} and {REFERENCE}")
    return found[0] if found else len(stages)


def span_of(mark: str, stages: list[Stage]) -> range:
    found = SPAN.fullmatch(mark)
    if not found:
        raise ValueError(f'"{mark}" is not a mark; write "from STAGE", "before STAGE", "from STAGE before STAGE" or "always"')
    first, end = found["first"], found["end"] or found["only_end"]
    span = range(position_of(first, stages) if first else 0, position_of(end, stages) if end else len(stages) + 1)
    if not span or span.start == len(stages):
        raise ValueError(f'"{mark}" covers none of the stages; check their order at the top of the file')
    return span


def is_misspelled_mark(line: str, stages: list[Stage]) -> bool:
    """Such as `// : from votes` or `// from votes`, which would otherwise pass for a comment."""
    if any(map(NEAR_MARK.match, NO_CODE.findall(line))):
        return True
    try:
        return "//" in line and bool(span_of(" ".join(line.rpartition("//")[2].lstrip(" :;").split()), stages))
    except ValueError:
        return False


def parse(text: str, name: str) -> Source:
    """Raises a Failure that names the first wrong line."""
    stages: list[Stage] = []
    lines: list[Line] = []
    region = "always"
    for number, line in enumerate(text.rstrip().split("\n"), 1):
        code, is_marked, mark = line.partition(MARK)
        mark = " ".join(mark.split())
        try:
            if not lines and not line.strip():
                continue
            if not lines and (header := HEADER.fullmatch(mark)):
                stages += [(header[1], stage) for stage in header[2].split()]
            elif not stages:
                raise ValueError(f'the file must begin with "{MARK} stages of EXERCISE: STAGE STAGE"')
            elif not is_marked and is_misspelled_mark(line, stages):
                raise ValueError(f'this comment looks like a mark; begin it with exactly "{MARK}"')
            elif not is_marked:
                lines.append(Line(number, line, span_of(region, stages)))
            elif code.strip():
                lines.append(Line(number, code.rstrip(), span_of(mark, stages)))
            else:
                span_of(mark, stages)  # so that a wrong mark is reported on its own line
                region = mark
        except ValueError as problem:
            raise Failure(f"{name}:{number}: {problem}.") from None
    return Source(name, stages, lines)
