"""Worked solutions: the Java files in solutions/ that a learner can ask for. distsys.progress.WorkedSolutions reads them."""

import json
import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from pathlib import Path

from ..base.failure import Failure
from ..base.paths import LESSONS, ROOT, SOLUTIONS, shown
from ..base.steps import write_atomically
from ..base.text_files import read_text
from . import stage_marks

STAGES = LESSONS / "stages"  # written by hand: NAME.jsh has all stages of a class, and EXERCISE/STAGE.java has one
# In an assignment's folder. nbgrader copies all other files there to the students' version, and beside each submission that it runs.
# By default it skips this name, so older configurations are safe too: CourseDirectory.ignore in nbgrader/coursedir.py.
FOLDER = "feedback"
PLACE = Path("run", "solutions")  # in a site


@dataclass(frozen=True)
class Solution:
    """The whole class after one stage."""

    exercise: str
    stage: str
    code: str
    file: Path
    marked: stage_marks.Source | None = None  # if the file has other stages too


def written(folder: Path) -> Iterator[Solution]:
    """All that a folder such as STAGES holds."""
    for file in sorted(folder.glob("[!.]*.jsh")):
        source = stage_marks.parse(read_text(file), shown(file))
        for (exercise, stage), code in source.solutions():
            yield Solution(exercise, stage, code, file, source)
    for file in sorted(folder.glob("*/[!.]*.java")):
        yield Solution(file.parent.name, file.stem, read_text(file), file)


def by_exercise() -> dict[str, list[Solution]]:
    """An instructor's course gets our stages with the lessons that it borrows, unless it has its own."""
    found: dict[str, list[Solution]] = {}
    for folder in dict.fromkeys([ROOT / "lessons" / "stages", STAGES]):
        own: dict[str, list[Solution]] = {entry.name: [] for entry in folder.glob("*") if entry.is_dir()}
        for solution in written(folder):
            own.setdefault(solution.exercise, []).append(solution)
        found |= own
    return found


def require_known(solutions: dict[str, list[Solution]], stages: dict[str, list[str]]) -> None:
    """Raises a Failure unless this course's marked files list real stages, in their order. `stages` has the library's ids by exercise."""
    for exercise, of_exercise in solutions.items():
        for file in {one.file for one in of_exercise if one.marked and one.file.parent == STAGES}:
            listed = [one.stage for one in of_exercise if one.file == file]
            if exercise not in stages:
                raise Failure(f"{shown(file)}: there is no exercise {exercise}; correct the id at the top of the file.")
            if listed != [stage for stage in stages[exercise] if stage in listed]:
                raise Failure(f"{shown(file)} lists {' '.join(listed)}, but the stages of {exercise} are, in this order, "
                              f"{' '.join(stages[exercise])}; correct the top of the file.")


def wanted(exercise: str, answer: str, last_stage: str, solutions: Sequence[Solution]) -> dict[Path, str]:
    """The files that the build writes for an exercise whose reference class is `answer`.

    A solution for the last stage takes that class's place: the parts of a lab share one class, which would give the later parts away.
    """
    folder = SOLUTIONS / exercise / FOLDER
    files = {folder / "answer.java": answer.strip() + "\n"}
    for solution in solutions:
        target = folder / f"stage-{solution.stage}.java"
        if not re.fullmatch(r"[\w-]+", solution.stage, re.ASCII):
            raise Failure(f"rename {shown(solution.file)} after its stage's id, which has only letters, digits and hyphens.")
        if target in files:
            places = " and ".join(shown(other.file) for other in solutions if other.stage == solution.stage)
            raise Failure(f"the stage {solution.stage} of {exercise} is in both {places}; keep only one.")
        if solution.marked and solution.file.parent == STAGES:  # an instructor may have changed a copy of our lesson
            solution.marked.require_agreement(answer)
        files[target] = solution.code
        if solution.stage == last_stage:
            files[folder / "answer.java"] = solution.code
    return files


def built(folder: Path) -> list[Path]:
    """The worked solutions in one assignment's folder."""
    return sorted([*folder.glob(f"{FOLDER}/answer.java"), *folder.glob(f"{FOLDER}/stage-*.java")])


def publish(site: Path, exercises: list[str]) -> None:
    """Adds these exercises' solutions to a site, with an index from which a page learns what it can offer without downloading one."""
    files = {f"{exercise}/{file.name}": read_text(file) for exercise in exercises for file in built(SOLUTIONS / exercise)}
    for name, text in (files | {"index.json": json.dumps(sorted(files))}).items():
        write_atomically(site / PLACE / name, text)
