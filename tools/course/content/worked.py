"""Worked solutions: the Java files in solutions/ that a learner can ask for. distsys.judge.progress.WorkedSolutions reads them."""

import json
import re
from pathlib import Path

from ..base.failure import Failure
from ..base.paths import LESSONS, ROOT, SOLUTIONS, shown
from ..base.steps import write_atomically
from ..base.text_files import read_text

STAGES = LESSONS / "stages"  # written by hand: EXERCISE/STAGE.java is the whole class after that stage
# In an assignment's folder. nbgrader copies all other files there to the students' version, and beside each submission that it runs.
# By default it skips this name, so older configurations are safe too: CourseDirectory.ignore in nbgrader/coursedir.py.
FOLDER = "feedback"
PLACE = Path("run", "solutions")  # in a site


def stage_sources(exercise: str) -> list[Path]:
    """An instructor's course gets our stages with the lessons that it borrows, unless it has its own."""
    folder = STAGES / exercise if (STAGES / exercise).is_dir() else ROOT / "lessons" / "stages" / exercise
    return sorted(folder.glob("[!.]*.java"))


def wanted(exercise: str, answer: str, last_stage: str = "") -> dict[Path, str]:
    """The files that the build writes for an exercise whose reference class is `answer`.

    A file for the last stage takes that class's place: the parts of a lab share one class, which would give the later parts away.
    """
    files = {SOLUTIONS / exercise / FOLDER / "answer.java": answer.strip() + "\n"}
    for source in stage_sources(exercise):
        if not re.fullmatch(r"[\w-]+", source.stem, re.ASCII):
            raise Failure(f"rename {shown(source)} after its stage's id, which has only letters, digits and hyphens.")
        files[SOLUTIONS / exercise / FOLDER / f"stage-{source.name}"] = read_text(source)
        if source.stem == last_stage:
            files[SOLUTIONS / exercise / FOLDER / "answer.java"] = read_text(source)
    return files


def built(folder: Path) -> list[Path]:
    """The worked solutions in one assignment's folder."""
    return sorted([*folder.glob(f"{FOLDER}/answer.java"), *folder.glob(f"{FOLDER}/stage-*.java")])


def publish(site: Path, exercises: list[str]) -> None:
    """Adds these exercises' solutions to a site, with an index from which a page learns what it can offer without downloading one."""
    files = {f"{exercise}/{file.name}": read_text(file) for exercise in exercises for file in built(SOLUTIONS / exercise)}
    for name, text in (files | {"index.json": json.dumps(sorted(files))}).items():
        write_atomically(site / PLACE / name, text)
