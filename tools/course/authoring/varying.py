"""Does a lesson survive a curious learner? Runs each experiment with one number halved or doubled, or else with another seed."""

import random
import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from pathlib import Path

from nbformat import NotebookNode
from nbformat.v4 import new_code_cell

from ..content import lessons
from ..content.check_cells import without_checks
from ..content.java_text import NO_CODE, declarations, parts
from .execute import execute
from .pattern import is_visible

TOLERATED = 1 / 20  # the share of changed cells that may end in an error
# Texts and comments are matched only so that the numbers in them are passed over.
NUMBER = re.compile(NO_CODE.pattern + r"|(?<![\w.])(\d[\d_]*(?:\.\d+)?)(?![\w.])")
NO_EXPERIMENT = re.compile(r"\b(?:grade|predict|questions|answers)\(")


@dataclass(frozen=True)
class Trial:
    line: str  # as it was changed
    change: str
    outcome: str  # the error, or how the last output begins
    failed: bool

    def __str__(self) -> str:
        return f"{'ERROR' if self.failed else 'ok'}: {self.change} in `{self.line}`\n    {self.outcome}"


def is_experiment(cell: NotebookNode) -> bool:
    is_offline = not {"live", "raises-exception"} & set(cell.metadata.get("tags", []))
    return is_visible(cell) and is_offline and not NO_EXPERIMENT.search(cell.source)


def numbers(source: str) -> list[re.Match[str]]:
    """Those outside the cell's classes, which are the protocol rather than its parameters. Seeds count only if there is nothing else."""
    classes = [(source.index(part), source.index(part) + len(part)) for part in parts(source) if declarations(part)]
    found = [match for match in NUMBER.finditer(source) if match[1] and not any(start <= match.start() < end for start, end in classes)]
    others = [match for match in found if float(match[1]) and not source.endswith("seed(", 0, match.start())]
    return others or [match for match in found if source.endswith("seed(", 0, match.start())]


def changed(source: str, draws: random.Random) -> tuple[str, str, str] | None:
    """The new source, its changed line, and the change in words; None if the cell has no number."""
    if not (candidates := numbers(source)):
        return None
    match, factor = draws.choice(candidates), draws.choice((0.5, 2))
    value = float(match[1])
    new = str(value * factor) if "." in match[1] else str(int(value * factor) or 2)
    text = source[:match.start()] + new + source[match.end():]
    return text, text.splitlines()[source.count("\n", 0, match.start())].strip(), f"{match[1]} → {new}"


def outcome(cell: NotebookNode) -> tuple[str, bool]:
    if error := next((output for output in cell.outputs if output.output_type == "error"), None):
        return re.sub(r"\x1b\[[0-9;]*m", "", " ".join(error.traceback[:3]))[:300], True
    last = cell.outputs[-1] if cell.outputs else {}
    return " / ".join((last.get("text") or last.get("data", {}).get("text/plain", "no output")).splitlines())[:400], False


def trials(lesson: Path, seed: int = 1, jvm_options: Sequence[str] = ()) -> Iterator[Trial]:
    """Each changed cell runs before its original, so that later cells find the variables that they expect."""
    notebook, draws = lessons.read(lesson), random.Random(f"{lesson.stem} {seed}")
    cells, tried = [], []
    for cell in without_checks(notebook.cells):
        if is_experiment(cell) and (change := changed(cell.source, draws)):
            cells.append(new_code_cell(change[0], metadata={"tags": ["raises-exception"]}))
            tried.append((len(cells) - 1, change))
        if "live" not in cell.metadata.get("tags", []):
            cells.append(cell)
    notebook.cells = cells
    execute(notebook, lessons.notebook_of(lesson).parent, jvm_options=jvm_options)
    for index, (_, line, words) in tried:
        yield Trial(line, words, *outcome(notebook.cells[index]))
