"""./course grade: an answer in a file gets the report of its notebook's cell, a folder of submissions becomes a gradebook; see
distsys.judge.submissions.CheckFile and distsys.classroom.GradeCommand."""

import argparse
import json
import subprocess
from pathlib import Path

from ..base.cli_parser import Parser
from ..base.failure import WRONG_USE, Failure
from ..base.paths import COMMAND, DESK, SOLUTIONS
from ..base.process import without_java_options
from ..install import jdk, kernel, library, setup
from .classroom import LAYOUT_HELP, LAYOUTS, WRITTEN_QUESTIONS

CHECKED = (".java", ".ipynb")
FOR_ONE_ANSWER = ("place", "exercise", "json", "hint", "solution")
HEAP_EACH = 512  # MB of the grader's heap for each submission that is graded at the same time


def parser() -> argparse.ArgumentParser:
    parser = Parser("grade", "check an answer in a file, as its notebook's cell does (exit code 0: all points); or grade a week of "
                             "submissions: docs/instructors.md")
    parser.add_argument("place", metavar="FILE|FOLDER",
                        help=f"an answer: FILE.java, a notebook, or a project such as {COMMAND} answer writes. Submissions: the .zip from "
                             "Moodle or Canvas, or a folder with STUDENT/ASSIGNMENT/FILE, ASSIGNMENT/STUDENT/FILE or STUDENT.ipynb "
                             "(exit code 1: something in it was not graded). A results folder: grade that week again")
    parser.add_argument("--exercise", action="append", default=[], metavar="ID",
                        help="an exercise or written question that is due, such as 15-lock; may be repeated. It is added to those of "
                             "earlier runs. Without any, whatever code is handed in is graded, but nothing goes to a platform. For one "
                             "answer: the exercise that it answers")
    output = parser.add_mutually_exclusive_group()
    output.add_argument("--json", action="store_true", help="one JSON line on stdout for each graded file and each mark by hand")
    output.add_argument("--hint", action="store_true", help="for one answer: show one more hint")
    output.add_argument("--solution", action="store_true", help="for one answer: show a worked solution up to its current stage")
    week = parser.add_argument_group("a week's settings, which are saved in week.toml in the results folder")
    week.add_argument("--out", metavar="FOLDER", help="the results folder; without it, the submissions' name with -graded")
    week.add_argument("--students", metavar="FILE",
                      help="Moodle's grading worksheet, Canvas's gradebook export, or any list of the class; none removes it")
    week.add_argument("--assignment", metavar="NAME",
                      help="the Canvas assignment that gets the week's total; without it, each exercise goes to one of its own name")
    week.add_argument("--drop", metavar="ID", action="append", help="an exercise that is no longer due; may be repeated")
    week.add_argument("--due", metavar="TIME", action="append",
                      help="the deadline, such as 2026-12-01T18:00, or 2026-12-01 for the end of that day; 15-lock=TIME for one "
                           "exercise. May be repeated; none removes it")
    week.add_argument("--time-zone", metavar="ZONE",
                      help="of the deadlines and the worksheet's times, such as Europe/Berlin (this machine's)")
    week.add_argument("--extension", metavar="STUDENT=TIME", action="append",
                      help="a later deadline for one student; STUDENT/15-lock=TIME for one exercise. Late days count from it, and it "
                           "never makes a deadline earlier. May be repeated; none removes it")
    week.add_argument("--handed-in", metavar="STUDENT=TIME", action="append",
                      help="when a student really handed in, such as by mail or late on Canvas; STUDENT/15-lock=TIME for one "
                           "exercise. May be repeated; none removes it")
    week.add_argument("--late", metavar="PERCENT", help="what each day late, or part of one, takes off an exercise's maximum (10)")
    week.add_argument("--late-days", metavar="DAYS",
                      help="free late days for each student, for all exercises together; they go where they save most (0)")
    week.add_argument("--canvas-late", metavar="DAYS",
                      help="count whatever Canvas calls late as so many days late; without it, those marks wait for --handed-in")
    week.add_argument("--moodle-due", metavar="TIME",
                      help="the assignment's due date in Moodle, or never, if yours differs on purpose; none removes it")
    week.add_argument("--cohort", metavar="WORDS", help="any words: they make seeds that only you know")
    week.add_argument("--per-student", action="store_true", help="each student's answers run on seeds of their own")
    week.add_argument("--budget", metavar="SECONDS", help="the time that one submission may compute or block, in all its checks (600)")
    week.add_argument("--layout", choices=(*LAYOUTS, "single", "none"), help=f"{LAYOUT_HELP}; single: all of it is one student's")
    week.add_argument("--without-isolation", action="store_true",
                      help="run students' code even where it can read and change your files: docs/isolation.md")
    hand = parser.add_argument_group("marks by hand, which are saved in marks.csv in the results folder")
    hand.add_argument("--mark", metavar="STUDENT/ID=POINTS", action="append",
                      help='such as "Jane Doe/15-lock=8", or "Jane Doe/15-lock=8: a comment". May be repeated; =none removes it')
    hand.add_argument("--marks", metavar="FILE", action="extend", nargs="+",
                      help="the marks that a page in written/ has downloaded. A row is skipped if its answer or mark has changed since "
                           "the page was written")
    run = parser.add_argument_group("for this run only")
    run.add_argument("--replace-grades", action="store_true",
                     help="export our marks even where the platform has a grade that is not from us")
    run.add_argument("--latest", action="store_true",
                     help="use these downloads, although they seem older than the last run's, or lack files that you had put in")
    run.add_argument("--parallel", type=int, metavar="N", help="submissions at a time (2)")
    run.add_argument("--share", metavar="PART/PARTS",
                     help="do one part of the work, such as 3/40. All parts need the same options and the same --out, on a shared disk. "
                          "If one is interrupted, run it again, or run once without --share")
    parser.add_argument_group(
        "when a student handed in",
        "The first of these that has a time counts: (1) --handed-in; (2) the column 'Last modified (submission)' or 'Handed in' in the "
        "list of students; (3) Canvas's file name, unless it says LATE; (4) nbgrader's timestamp.txt; (5) the file's own time. If you "
        "add a student's file to a platform's download, --handed-in is about that file. It never counts for answers that arrive later. "
        "A deadline includes its last minute. If the only times are those of a download or a copy, the run stops and says what to add.")
    parser.add_argument_group(
        "exit codes for a class",
        "0: everything was graded, apart from written answers. 1: something was not. 64: the command is unclear, or nothing can be "
        "isolated. 70: the grader failed.")
    return parser


def is_answer(place: Path) -> bool:
    """Whether it is one person's, not a class's: a file other than an archive, or a project."""
    if place.is_file():
        return place.suffix.lower() in CHECKED
    return (place / "pom.xml").is_file() or (place / "src/main/java").is_dir()


def main(arguments: list[str]) -> int:
    options = parser().parse_args(arguments)
    place = Path(options.place)
    if not place.exists():
        raise Failure(f"grade: there is no {place}; name an answer's file or a folder of submissions.", WRONG_USE)
    if place.is_file() and place.suffix.lower() not in (*CHECKED, ".zip"):
        raise Failure(f"grade: {place} is not an answer; name a .java file, a notebook, a .zip or a folder of submissions.", WRONG_USE)
    single = is_answer(place) and (place.is_file() or options.layout != "single")
    given = {name.replace("_", "-"): value for name, value in vars(options).items() if value is not None and value is not False}
    if single and (named := next((name for name in given if name not in FOR_ONE_ANSWER), None)):
        raise Failure(f"grade: --{named} is for a folder of submissions, and {place} is one answer.", WRONG_USE)
    if not single and (options.hint or options.solution):
        raise Failure(f"grade: --hint and --solution are for one answer, and {place} is a folder of submissions.", WRONG_USE)
    setup.library_only()
    if not single:
        java = [str(jdk.find().java), "-cp", str(library.JAR)]
        request = [*for_a_class(options.parallel or 2), "distsys.classroom.GradeCommand", json.dumps(given)]
        return subprocess.run([*java, *request], env=without_java_options()).returncode
    words = [options.place, *(word for name in options.exercise for word in ("--exercise", name)),
             *(f"--{name}" for name in ("json", "hint", "solution") if name in given)]
    return subprocess.run([*kernel.program("distsys.judge.submissions.CheckFile", *desk()), *words],
                          env=without_java_options() | kernel.ENVIRONMENT | {"DISTSYS_SOLUTIONS": str(SOLUTIONS)}).returncode


def for_a_class(parallel: int) -> list[str]:
    """The JVM's options. The serial collector leaves the other cores to the submissions."""
    heap = HEAP_EACH * min(max(parallel, 2), 16)
    return [f"-Xmx{heap}m", "-XX:+UseSerialGC", WRITTEN_QUESTIONS]


def desk() -> list[str]:
    """Points and hints are kept where the notebooks keep theirs, if there is a desk."""
    return [f"-Ddistsys.desk={DESK}"] if DESK.is_dir() else []
