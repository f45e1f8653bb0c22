"""The last check before `site` or `handout` gives the files of an instructor's course to students."""

import io
import re
import zipfile
from collections.abc import Iterable, Iterator
from contextlib import suppress
from pathlib import Path

from . import contents, desk, lessons, times, worked
from .failure import Failure
from .markers import is_marker
from .merge import text
from .paths import COMMAND, EXERCISES, shown
from .say import progress
from .text_files import read_text

SOLUTION = re.compile(f"{lessons.BEGIN}(.*?){lessons.END}", re.S)
SHORTEST_ANSWER = 16  # characters, without spaces; shorter ones, such as `return true;`, occur by chance


def texts(content: bytes) -> Iterator[str]:
    """The text in a file: a notebook's cells, and the members of a zip or jar. Other binary formats yield nothing."""
    if content.startswith(b"PK\3\4"):
        with suppress(zipfile.BadZipFile, RuntimeError), zipfile.ZipFile(io.BytesIO(content)) as archive:  # RuntimeError: encrypted
            for member in archive.infolist():
                yield from texts(archive.read(member))
    elif notebook := desk.parsed(content):
        yield from map(text, notebook["cells"])
    elif content.startswith((b"\xff\xfe", b"\xfe\xff")):
        yield content.decode("utf-16", errors="replace")
    elif b"\0" not in content:
        yield content.decode(errors="replace")


def refuse_solutions(file: Path) -> None:
    for line in (line for piece in texts(file.read_bytes()) for line in piece.splitlines()):
        if is_marker(line):
            raise Failure(f'{shown(file)} would go to students, but it marks a solution ("{line.strip()[:80]}"); remove that part.')


def squeezed(code: str) -> str:
    return "".join(code.split())


def inspect(files: Iterable[Path]) -> None:
    """Refuses a marked solution. An unmarked copy only gets a warning, because a check may need the same code."""
    answers = {answer: lesson for lesson in lessons.all_lessons() for answer in map(squeezed, SOLUTION.findall(read_text(lesson)))
               if len(answer) >= SHORTEST_ANSWER}
    answers |= {answer: stage.parent for stage in worked.STAGES.glob("*/[!.]*.java")
                if len(answer := squeezed(read_text(stage))) >= SHORTEST_ANSWER}
    for file in files:
        refuse_solutions(file)
        whole = squeezed("".join(texts(file.read_bytes())))
        for lesson in sorted({lesson for answer, lesson in answers.items() if answer in whole}):
            progress(f"  warning: students get {shown(file)}, which contains a reference answer of {lesson.stem}")


def as_written(source: str) -> str:
    """A cell without what the build fills in: the reading time, and a recording."""
    return squeezed(times.ROW.sub("", source).partition('\nrecorded("')[0])


def require_current_build() -> None:
    """An older build may still show what the author has hidden or deleted since."""
    from . import assignments, orphans
    from .check_cells import without_checks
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
