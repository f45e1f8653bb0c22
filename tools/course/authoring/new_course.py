"""new-course: a folder for an instructor's own course. See docs/own-course.md."""

import json
import shlex
from pathlib import Path

from ..base.cli_parser import Parser
from ..base.failure import WRONG_USE, YES, Failure
from ..base.paths import COMMAND, INSTALLED, ROOT, SYLLABUS
from ..base.say import result
from ..base.steps import write_atomically
from ..content import borrowing
from ..content.lessons import number_of

IGNORED = ".course/\ndesk/\nexams/\ngrading/\nhandout/\nsite/\nsubmissions*/\nunit-*-key.html\n"


def parser() -> Parser:
    parser = Parser("new-course", "start a course of your own, with some of our lessons")
    parser.add_argument("folder", metavar="FOLDER", help="a new or empty folder")
    parser.add_argument("--title", help="default: the folder's name")
    parser.add_argument("--lessons", nargs="+", metavar="NUMBER", help="ours to borrow, such as 00 15 45b; default: 00")
    return parser


def main(arguments: list[str]) -> int:
    options = parser().parse_args(arguments)
    folder = Path(options.folder)
    if folder.is_file() or folder.exists() and any(not entry.name.startswith(".") for entry in folder.iterdir()):
        raise Failure(f"new-course: {folder} is not empty; choose a new or empty folder.", WRONG_USE)
    names = [name.zfill(2) for given in options.lessons or ["00"] for name in given.split(",") if name]
    numbers = [number_of(lesson.stem) for lesson in borrowing.ours(names)]
    title = " ".join((options.title or "").split()) or folder.resolve().name
    # JSON's strings and arrays are also TOML's: https://toml.io/en/v1.0.0#string
    files = {SYLLABUS: f'title = {json.dumps(title, ensure_ascii=False)}\ndescription = ""\nlessons = {json.dumps(numbers)}\n',
             "README.md": f"# {title}\n\n[The lessons](notebooks/README.md).\n", ".gitignore": IGNORED,
             "nbgrader_config.py": (ROOT / "nbgrader_config.py").read_text(encoding="utf-8")}
    for name, text in files.items():
        if not (folder / name).exists():
            write_atomically(folder / name, text)
    command = COMMAND if INSTALLED else shlex.quote(str(ROOT / "course"))
    first = "" if options.lessons else f"\n  {command} new-lesson 90-my-topic"
    result(f"Created {folder / SYLLABUS}. Next:\n  cd {shlex.quote(str(folder))}{first}\n  {command} build")
    return YES
