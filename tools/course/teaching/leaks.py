"""The last check before `site` or `handout` gives the files of an instructor's course to students."""

import os
import re
from collections.abc import Iterable
from pathlib import Path

from ..base.failure import Failure
from ..base.paths import COMMAND, COURSE, EXERCISES, SYLLABUS, shown
from ..base.say import progress
from ..base.text_files import read_text
from ..content import contents, lessons, reader_note, syllabus, times, worked
from ..content.markers import refuse_solutions, texts

SOLUTION = re.compile(f"{lessons.BEGIN}(.*?){lessons.END}", re.S)
SHORTEST_ANSWER = 16  # characters, without spaces; shorter ones, such as `return true;`, occur by chance


def squeezed(code: str) -> str:
    return "".join(code.split())


def inspect(files: Iterable[Path]) -> None:
    """Refuses a marked solution. Also refuses an unmarked copy, unless course.toml allows it: a check may need the same code."""
    answers = {answer: lesson.stem for lesson in lessons.all_lessons() for answer in map(squeezed, SOLUTION.findall(read_text(lesson)))
               if len(answer) >= SHORTEST_ANSWER}
    answers |= {answer: stage.exercise for stage in worked.written(worked.STAGES)
                for answer in map(squeezed, (stage.code, read_text(stage.file))) if len(answer) >= SHORTEST_ANSWER}
    for file in files:
        refuse_solutions(file)
        whole = squeezed("".join(texts(file.read_bytes())))
        place = Path(os.path.relpath(file, COURSE)).as_posix()
        names = sorted({name for answer, name in answers.items() if answer in whole})
        if names and place not in syllabus.current().public_answers:
            raise Failure(f"students would get {shown(file)}, which contains a reference answer of {', '.join(names)}; remove it, or "
                          f'add "{place}" to public_answers = […] at the top of {SYLLABUS}.')


def as_written(source: str) -> str:
    """A cell without what the build fills in: the reading time, the note for readers, and a recording."""
    return squeezed(times.ROW.sub("", reader_note.removed(source)).partition('\nrecorded("')[0])


def require_current_build() -> None:
    """An older build may still show what the author has hidden or deleted since."""
    from ..authoring import assignments, orphans
    from ..content.check_cells import without_checks
    if stale := orphans.find():
        raise Failure(f"{shown(stale[0])} has no lesson any more; run {COMMAND} build first.")
    for lesson in lessons.all_lessons():
        notebook = lessons.notebook_of(lesson)
        if not notebook.exists():
            progress(f"  warning: {shown(lesson)} has not been built, so it is left out")
            continue
        assignments.require_marked_answers(lesson)
        wanted = [as_written(cell.source) for cell in without_checks(lessons.read(lesson).cells)]
        stubs = {squeezed(cell.text) for name in contents.lesson(notebook).exercises
                 for cell in contents.cells(EXERCISES / name / f"{name}.ipynb") if cell.identity == f"{name}-answer"}
        if wanted != [as_written(cell.text) for cell in contents.cells(notebook)] or not stubs.issubset(wanted):
            raise Failure(f"{shown(lesson)} has changed since it was built; run {COMMAND} build first.")
