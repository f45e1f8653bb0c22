"""./course grade: an answer in a file gets the report of its notebook's cell, a folder of submissions becomes a gradebook; the library does
both, see its package distsys.judge.submissions."""

import argparse
import shutil
import subprocess
import tempfile
from pathlib import Path

from ..base.cli_parser import Parser
from ..base.failure import WRONG_USE, Failure
from ..base.paths import COMMAND, DESK, SOLUTIONS
from ..base.process import without_java_options
from ..base.say import progress
from ..install import jdk, kernel, library, setup

CHECKED = (".java", ".ipynb")
FOLDER_ONLY = ("out", "cohort", "parallel", "budget", "layout", "students", "due", "extension", "late_days", "late", "share", "per_student")
PACKAGE = "distsys.judge.submissions"


def parser() -> argparse.ArgumentParser:
    parser = Parser("grade", "check an answer in a file, as its notebook's cell does (exit code 0: all points); "
                             "or grade a folder of submissions, and run it again to go on after an interruption")
    parser.add_argument("place", metavar="FILE|FOLDER",
                        help=f"an answer: FILE.java, a notebook, or the folder that {COMMAND} answer wrote. Submissions, as notebooks, "
                             ".java files or .zip archives: STUDENT/ASSIGNMENT/FILE, ASSIGNMENT/STUDENT/FILE, STUDENT.ipynb, or as Canvas "
                             "and Moodle hand them out (exit code 1: something in it was not graded)")
    parser.add_argument("--exercise", action="append", default=[],
                        help="only this one, such as 15-lock; may be repeated. Marks of the others in the gradebook stay as they are")
    output = parser.add_mutually_exclusive_group()
    output.add_argument("--json", action="store_true", help="one JSON line a student and exercise on stdout")
    output.add_argument("--hint", action="store_true", help="for one answer: show one more hint")
    output.add_argument("--solution", action="store_true", help="for one answer: show a worked solution up to its current stage")
    group = parser.add_argument_group("for a folder of submissions")
    group.add_argument("--out", help="where gradebook.csv, class.html and students/ go; without it FOLDER-graded")
    group.add_argument("--cohort", help="any words: they make the seeds that only you know")
    group.add_argument("--parallel", type=int, help="submissions at a time (2)")
    group.add_argument("--budget", metavar="SECONDS", help="the time that one submission has for all of its checks (600)")
    group.add_argument("--layout", choices=("student", "assignment", "single"),
                       help="whose folders come first, where that cannot be told; single: the folder is one student's upload")
    group.add_argument("--students", metavar="FILE", help="who is in the class: a list, or the table that Canvas or Moodle gives out, which "
                                                          "comes back with the marks in it")
    group.add_argument("--due", metavar="TIME", action="append", help="when everything is due, such as 2026-12-01T18:00; or 15-lock=TIME, "
                                                                      "for one exercise. May be repeated")
    group.add_argument("--extension", metavar="STUDENT=TIME", action="append",
                       help="a later deadline for one student; or STUDENT/15-lock=TIME, for one exercise. May be repeated")
    group.add_argument("--late", metavar="PERCENT", help="what each day that has begun takes off an exercise's maximum (10)")
    group.add_argument("--late-days", metavar="DAYS", help="so many of them are free for each student, over all exercises together (0)")
    group.add_argument("--share", metavar="PART/PARTS", help="do one part of the work, such as 3/40, in a folder for results that all parts share")
    group.add_argument("--per-student", action="store_true", default=None, help="each student's answers run on seeds of their own")
    return parser


def is_answer(place: Path) -> bool:
    """Whether it is one person's, not a class's: a file, or a project."""
    return place.is_file() or (place / "pom.xml").is_file()


def main(arguments: list[str]) -> int:
    options = parser().parse_args(arguments)
    place = Path(options.place)
    if not place.exists():
        raise Failure(f"grade: there is no {place}; name an answer's file or a folder of submissions.", WRONG_USE)
    if place.is_file() and place.suffix.lower() == ".zip":  # one student's hand-in, so a class of one
        with tempfile.TemporaryDirectory() as folder:
            shutil.copy2(place, folder)
            options.place, options.out = folder, options.out or f"{place.with_suffix('')}-graded"
            return grade(options)
    return grade(options)


def grade(options: argparse.Namespace) -> int:
    place = Path(options.place)
    if place.is_file() and place.suffix.lower() not in CHECKED:
        raise Failure(f"grade: {place} is not an answer; name a .java file, a notebook, a .zip or a folder of submissions.", WRONG_USE)
    single = place.is_file() if options.layout == "single" else is_answer(place)
    if single and (named := next((name for name in FOLDER_ONLY if getattr(options, name) is not None), None)):
        raise Failure(f"grade: --{named.replace('_', '-')} is for a folder of submissions, and {place} is one answer.", WRONG_USE)
    if not single and (options.hint or options.solution):
        raise Failure(f"grade: --hint and --solution are for one answer, and {place} is a folder of submissions.", WRONG_USE)
    if (options.late or options.late_days) and not options.due:
        progress("grade: --late and --late-days have no effect without --due.")
    setup.library_only()
    words = [options.place]
    for name in (*FOLDER_ONLY, "exercise"):
        given = getattr(options, name)
        for value in given if isinstance(given, list) else [] if given is None else [given]:
            words += [f"--{name.replace('_', '-')}"] + ([] if value is True else [str(value)])
    words += [f"--{name}" for name in ("json", "hint", "solution") if getattr(options, name)]
    flags = [*kernel.FLAGS, f"-javaagent:{library.JAR}", *desk()] if single else ["-Xmx1g"]
    environment = without_java_options() | (kernel.ENVIRONMENT | {"DISTSYS_SOLUTIONS": str(SOLUTIONS)} if single else {})
    command = [str(jdk.find().java), *flags, "-cp", str(library.JAR), f"{PACKAGE}.{'CheckFile' if single else 'GradeFolder'}", *words]
    return subprocess.run(command, env=environment).returncode


def desk() -> list[str]:
    """Points and hints are kept where the notebooks keep theirs, if there is a desk."""
    return [f"-Ddistsys.desk={DESK}"] if DESK.is_dir() else []
