"""Brings to the desk what a learner has done in notebooks/, which was the place for it before there was a desk.

What git says has changed there is the learner's, unless `./course build` has just written it. Each file's work is merged into its copy on
the desk, the file itself is kept in `.before/`, and then notebooks/ is as the course has it.
"""

import json
import os
import shutil
import subprocess
from collections.abc import Iterator
from pathlib import Path

from ..base.paths import COURSE, DESK, LESSONS, NOTEBOOKS, ROOT, shown
from ..base.steps import digest, stamp, stamped
from ..content.copies import working_copy
from ..content.notebooks import Cell, Notebook
from . import desk
from .merge import merge

BEFORE = DESK / ".before"
NOTE = {"code": "// You had written this in notebooks/; what stands below you wrote here.\n",
        "markdown": "*You had written this in notebooks/; what stands below you wrote here.*\n\n", "raw": ""}
# The parts of an unmerged file in git's index: https://git-scm.com/docs/git-ls-files, "--unmerged".
BASE, OURS, THEIRS = 1, 2, 3


def git(*words: str) -> bytes | None:
    """What git says; None if there is no git, this is no checkout, or it knows nothing of that."""
    try:
        done = subprocess.run(["git", "-C", str(ROOT), *words], capture_output=True, check=False)
    except OSError:
        return None
    return done.stdout if done.returncode == 0 else None


def changed() -> Iterator[tuple[str, Path]]:
    """Status and place of all in notebooks/ that is not as committed: https://git-scm.com/docs/git-status, "Porcelain Format"."""
    if COURSE != ROOT or git("rev-parse", "--show-toplevel") is None or not (ROOT / ".git").exists():
        return
    entries = (git("status", "--porcelain=v1", "-z", "--no-renames", "--untracked-files=all", "--", shown(NOTEBOOKS)) or b"").split(b"\0")
    for entry in entries:
        if entry:
            yield entry[:2].decode(), ROOT / os.fsdecode(entry[3:])


def remember_built(notebook: Path) -> None:
    """`./course build` has written it: it is an author's, not a learner's."""
    stamp(f"built-{notebook.stem}", digest(notebook))


def is_authors(notebook: Path) -> bool:
    lesson = LESSONS / notebook.relative_to(NOTEBOOKS).with_suffix(".java")
    return notebook.exists() and lesson.exists() and stamped(f"built-{notebook.stem}") == digest(notebook)


def move_in(news: desk.News) -> None:
    for status, file in list(changed()):
        if status == "??":
            if not (LESSONS / file.relative_to(NOTEBOOKS).with_suffix(".java")).exists():
                settle(file, news)
        elif file.suffix == ".ipynb" and not is_authors(file):
            if status.strip() != "D" and not adopt(file, status, news):
                continue
            git("checkout", "HEAD", "--", shown(file))


def settle(file: Path, news: desk.News) -> None:
    """A file of the learner's own goes where it would lie had it been made on the desk."""
    place = DESK / file.relative_to(NOTEBOOKS)
    if place.exists():
        place = place.with_stem(place.stem + "-from-notebooks")
    desk.move(file, place)
    news.merged.append(f"{shown(file)} is yours: it lies on your desk now, {place}")


def adopt(file: Path, status: str, news: desk.News) -> bool:
    """Merges a learner's notebook into the copy on the desk; whether notebooks/ may have its own back."""
    keep = BEFORE / file.relative_to(NOTEBOOKS)
    keep.parent.mkdir(parents=True, exist_ok=True)
    is_unmerged = "U" in status or status in ("AA", "DD")
    # After `git stash pop` the learner's version is "theirs"; after a merge of commits it is "ours".
    side = OURS if git("rev-parse", "-q", "--verify", "MERGE_HEAD") else THEIRS
    worked = parsed(git("show", f":{side}:{shown(file)}")) if is_unmerged else desk.read(file)
    base = parsed(git("show", f":{BASE}:{shown(file)}" if is_unmerged else f"HEAD:{shown(file)}"))
    shutil.copy2(file, keep)
    if worked is None:
        news.problems.append(f"{shown(file)} cannot be read as a notebook; a copy of it is in {keep}, "
                             f"and `git checkout -- {shown(file)}` gives the course's own back")
        return False
    original = base["cells"] if base else []
    mine = without_published_outputs(worked["cells"], original)
    copy = desk.copy_of(file)
    built = parsed(git("show", f"HEAD:{shown(file)}"))
    if built is None:
        return True
    there = desk.read(copy)
    fresh = working_copy(built)
    now = desk.brought(copy, original, worked | {"cells": mine}, fresh["cells"], news)
    given = (desk.read(desk.GIVEN / copy.relative_to(DESK)) or fresh)["cells"]
    if there and not desk.same_work(there["cells"], given):  # worked in at both places; the desk's copy may be of an earlier version
        now = merge(fresh["cells"], desk.brought(copy, given, there, fresh["cells"], news).cells, now.cells, NOTE)
    if not there or not desk.same_work(now.cells, there["cells"]):
        desk.write(copy, fresh | {"cells": now.cells})
        desk.write(desk.GIVEN / copy.relative_to(DESK), fresh)
        news.merged.append(f"{copy.stem}: what you had done in notebooks/ is on your desk now")
    return True


def parsed(blob: bytes | None) -> Notebook | None:
    try:
        return json.loads(blob) if blob else None
    except ValueError:
        return None


def without_published_outputs(mine: list[Cell], base: list[Cell]) -> list[Cell]:
    """Outputs that came with the course show how an experiment ends; the learner's own stay."""
    came = {json.dumps(cell.get("outputs")) for cell in base if cell["cell_type"] == "code"}
    return [cell | {"outputs": [], "execution_count": None}
            if cell["cell_type"] == "code" and json.dumps(cell.get("outputs")) in came else cell for cell in mine]
