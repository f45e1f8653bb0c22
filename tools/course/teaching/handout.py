"""handout: the part of an instructor's course that students may have, chosen by an allow-list. See docs/own-course.md."""

import json
import os
from pathlib import Path

from ..base.cli_parser import Parser
from ..base.failure import WRONG_USE, YES, Failure
from ..base.paths import CHECKS, COMMAND, COURSE, EXERCISES, HANDOUT_LIST, LESSONS, NOTEBOOKS, OURS, SOLUTIONS, SYLLABUS
from ..base.say import counted, progress, result
from ..base.steps import writing
from ..base.text_files import read_text
from ..content import attachments, contents, syllabus
from ..content.copies import WRITTEN
from ..install import own_checks
from . import leaks

LINKABLE = (NOTEBOOKS, EXERCISES, COURSE / "docs", COURSE / "examples")


def parser() -> Parser:
    parser = Parser("handout", "write a copy of your course for students, without reference answers or marks")
    parser.add_argument("folder", metavar="FOLDER", help="a new or empty folder, or one that this command has written before")
    return parser


def needs_cache(arguments: list[str]) -> bool:
    """It starts no kernel."""
    return False


def targets_of(file: Path) -> list[Path]:
    prose = attachments.prose_in(file) if file.suffix == ".ipynb" else [read_text(file)] if file.suffix == ".md" else []
    return [Path(os.path.normpath(file.parent / path)) for path in attachments.targets(prose)]


def linked_from(file: Path) -> list[Path]:
    return [target for target in targets_of(file) if any(map(target.is_relative_to, LINKABLE))]


def allowed() -> list[Path]:
    """The lessons, their assignments and checks, the README, and the public files that these link to."""
    todo = [COURSE / "README.md", NOTEBOOKS / "README.md", COURSE / "docs" / "glossary.md", *own_checks.sources()]
    for lesson in contents.lessons():
        notebook = NOTEBOOKS / lesson.notebook
        todo += [notebook, *(EXERCISES / name / f"{name}.ipynb" for name in (*lesson.exercises, *WRITTEN.findall(read_text(notebook))))]
    found: set[Path] = set()
    while todo:
        file = todo.pop()
        if file not in found and file.is_file() and not any(part[0] == "." for part in file.relative_to(COURSE).parts):
            found.add(file)
            todo += linked_from(file)
    return sorted(found)


def settings() -> bytes:
    """course.toml without the instructor's comments. JSON's strings are also TOML's: https://toml.io/en/v1.0.0#string"""
    course = syllabus.current()
    lines = [f"{key} = {json.dumps(getattr(course, key), ensure_ascii=False)}\n" for key in ("title", "description", "language", "lessons")]
    return "".join([*lines, *(route.toml() for route in course.routes)]).encode()


def written_before(folder: Path) -> list[Path]:
    """The files of an earlier handout. Any other file would be handed out too, so it is refused; a repository started there may stay."""
    if COURSE.resolve().is_relative_to(folder.resolve()):
        raise Failure(f"handout: {folder.resolve()} contains the course itself; choose a new or empty folder.", WRONG_USE)
    if folder.is_file() or any(folder.resolve().is_relative_to(own.resolve()) for own in (*LINKABLE, CHECKS, LESSONS, SOLUTIONS)):
        raise Failure(f"handout: {folder} is a file, or is among the course's own files; choose a new or empty folder.", WRONG_USE)
    listed = {HANDOUT_LIST, *read_text(folder / HANDOUT_LIST).splitlines()} if (folder / HANDOUT_LIST).is_file() else set()
    old = []
    for file in folder.rglob("*"):
        place = file.relative_to(folder)
        if file.is_dir() and not file.is_symlink() or file.name == ".DS_Store" or listed and place.parts[0] == ".git":
            continue
        if place.as_posix() not in listed:
            raise Failure(f"handout: {file} was not written by this command; move it away, or choose a new or empty folder.", WRONG_USE)
        old.append(file)
    return old


def replace(old: list[Path], files: dict[str, bytes], folder: Path) -> None:
    for file in sorted(old, key=lambda file: file.name == HANDOUT_LIST):  # the list goes last, so an interrupted run can be repeated
        file.unlink()
        for parent in file.relative_to(folder).parents[:-1]:
            if not any((folder / parent).iterdir()):
                (folder / parent).rmdir()
    for name, content in ({HANDOUT_LIST: "".join(f"{name}\n" for name in sorted(files)).encode()} | files).items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        with writing(folder / name):
            (folder / name).write_bytes(content)


def main(arguments: list[str]) -> int:
    folder = Path(parser().parse_args(arguments).folder)
    if OURS:
        raise Failure(f"handout works in the folder of your own course; start one with {COMMAND} new-course.", WRONG_USE)
    old = written_before(folder)
    if not contents.lessons():
        raise Failure(f"handout: there are no built lessons; run {COMMAND} build first.", WRONG_USE)
    leaks.require_current_build()
    chosen = allowed()
    leaks.inspect(chosen)
    files = {file.relative_to(COURSE).as_posix(): file.read_bytes() for file in chosen}
    files |= {SYLLABUS: settings(), ".gitignore": b".course/\ndesk/\n"}
    replace(old, files, folder)
    for target in targets_of(COURSE / "README.md") if "README.md" in files else []:
        if target.is_file() and (name := os.path.relpath(target, COURSE)) not in files:
            progress(f"note: README.md links to {name}, which is not handed out; if students should have it, move it into docs/.")
    result(f"{counted(len(files), 'file')} in {folder}, listed in {folder / HANDOUT_LIST}. Students run `distsys lab` in their copy of it.")
    return YES
