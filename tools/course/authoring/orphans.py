"""Built notebooks in an instructor's course whose lesson has been renamed or deleted."""

from pathlib import Path

from ..base.paths import COMMAND, LESSONS, NOTEBOOKS, OURS, shown
from ..base.say import progress
from ..content import borrowing, lessons
from ..desk import desk


def is_generated(file: Path) -> bool:
    """By the marks of normalise.py. Jupyter gives new cells random ids, and saves the version of Java."""
    notebook = desk.read(file) or {"cells": []}
    ids = [cell.get("id") for cell in notebook["cells"]]
    language = notebook.get("metadata", {}).get("language_info", {})
    return bool(ids) and ids == [f"c{index:03d}" for index in range(len(ids))] and "version" not in language


def find() -> list[Path]:
    if OURS or not LESSONS.is_dir():  # in a copy without the sources, the notebooks are all there is
        return []
    wanted = [notebook for notebook in map(lessons.notebook_of, borrowing.whole_course()) if notebook.exists()]
    # samefile: on macOS, a name that differs only in case is the same file.
    return [file for file in sorted(NOTEBOOKS.glob("*/*.ipynb")) if not any(map(file.samefile, wanted)) and is_generated(file)]


def build(check: bool) -> str:
    """Removes them, or with `check` only looks; returns what is wrong, or nothing."""
    for file in find():
        if check:
            return f"{shown(file)} has no lesson any more; {COMMAND} build removes it"
        file.unlink()
        progress(f"  removed {shown(file)}, which has no lesson any more")
    return ""
