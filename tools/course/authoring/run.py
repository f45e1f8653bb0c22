"""./course run: executes notebooks without a browser; nothing is written."""

import json
import time
from dataclasses import dataclass
from pathlib import Path
from typing import TYPE_CHECKING

from ..base import host
from ..base.cli_parser import Parser
from ..base.failure import NO, YES, Failure
from ..base.paths import NOTEBOOKS, shown
from ..base.say import clear, counted, progress, result, transient
from ..content.lessons import all_notebooks, find_notebook

if TYPE_CHECKING:
    from nbformat import NotebookNode


def parser() -> Parser:
    parser = Parser("run", "execute notebooks without a browser (outputs are not written) and say what failed, where")
    parser.add_argument("notebooks", nargs="*", metavar="NOTEBOOK",
                        help="a path, or the name of one of the course's own lessons, such as 15-time-and-clocks; default: all of those")
    parser.add_argument("--json", action="store_true", help="print one JSON line a notebook")
    return parser


def needs_cache(arguments: list[str]) -> bool:
    """Training the kernel's start-up cache takes longer than it saves a few notebooks."""
    return not parser().parse_args(arguments).notebooks


@dataclass(frozen=True)
class Outcome:
    notebook: Path
    seconds: float
    cells: int
    failure: str | None

    def json(self) -> str:
        return json.dumps({"notebook": shown(self.notebook), "verdict": "fail" if self.failure else "pass",
                           "cells": self.cells, "seconds": round(self.seconds, 1), "why": self.failure or ""})


class NotANotebook(Exception):
    """With the reason."""


def read(file: Path) -> "NotebookNode":
    """Jupyter opens what other programs write, `null` for an empty list among it, and so do we."""
    import nbformat
    try:
        text = json.loads(file.read_text(encoding="utf-8-sig"))
        if not isinstance(text, dict) or not isinstance(text.get("cells", text.get("worksheets")), list):
            raise NotANotebook("it has no list of cells")
        for cell in text.get("cells", []):
            if cell.get("cell_type") is None:
                raise NotANotebook("a cell has no type")
            for name, empty in (("source", ""), ("metadata", {}), *((("outputs", []),) if cell.get("cell_type") == "code" else ())):
                if cell.get(name) is None:
                    cell[name] = empty
            if not isinstance(cell["source"], str | list):
                raise NotANotebook("a cell's source is not text")
        return nbformat.reads(json.dumps(text), as_version=4)
    except NotANotebook:
        raise
    except Exception as problem:  # nbformat meets a wrong form with whatever goes wrong first
        raise NotANotebook((str(problem) or type(problem).__name__).splitlines()[0]) from None


def run_one(file: Path) -> Outcome:
    from .execute import CellFailure, execute
    start, failure, notebook = time.monotonic(), None, None
    clear()
    progress(f"{shown(file)} …")
    try:
        notebook = read(file)
        execute(notebook, file.parent, lambda cell, of: transient(f"{file.stem}: cell {cell} of {of}"))
    except CellFailure as problem:
        failure = str(problem)
    except NotANotebook as problem:
        failure = f"this is not a notebook ({problem})"
    return Outcome(file, time.monotonic() - start, len(notebook.cells) if notebook else 0, failure)


def main(arguments: list[str]) -> int:
    options = parser().parse_args(arguments)
    files = [find_notebook(name) for name in options.notebooks] or all_notebooks()
    if not files:
        raise Failure(f"there are no notebooks in {shown(NOTEBOOKS)}/; ./course build makes them from lessons/.")
    from .execute import in_parallel
    if len(files) > 1:
        progress(f"running {len(files)} notebooks, {min(host.workers(), len(files))} at a time; "
                 "one takes up to a minute. Ctrl-C stops them.")
    outcomes: list[Outcome] = []
    for outcome in in_parallel(run_one, files):
        outcomes.append(outcome)
        clear()
        if options.json:
            result(outcome.json())
        verdict = f"failed: {outcome.failure}" if outcome.failure else "passed"
        progress(f"[{len(outcomes)}/{len(files)}] {shown(outcome.notebook)}: {counted(outcome.cells, 'cell')}, "
                 f"{outcome.seconds:.1f} s, {verdict}")
    failed = sum(outcome.failure is not None for outcome in outcomes)
    if not options.json:
        result(f"{len(outcomes) - failed} passed, {failed} failed")
    return NO if failed else YES
