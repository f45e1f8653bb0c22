"""./course nbgrader: passes its arguments to nbgrader, and helps where nbgrader alone would leave an instructor stuck."""

import contextlib
import re
import shlex
import sqlite3
import subprocess
import sys
from pathlib import Path

from ..base.cli_parser import Parser
from ..base.failure import WRONG_USE, Failure
from ..base.paths import COURSE, SOLUTIONS, TOOLS, shown
from ..base.say import progress
from ..base.servers import FORMGRADER_NOTES
from ..base.steps import ensure
from ..desk import server
from ..install.nbgrader import COMMAND, PYTHON, STEP, surroundings

GRADEBOOK = COURSE / "grading" / "gradebook.db"  # as nbgrader_config.py says
MANUAL_GRADING = "/formgrader/gradebook"  # default_handlers in nbgrader/server_extensions/formgrader/handlers.py
# Only the exchange writes these two files, and copy_files in nbgrader/exchange/default/release_feedback.py crashes without them.
NOT_COLLECTED = re.compile(r"""^FileNotFoundError: .*?['"](.+)/(?:timestamp|submission_secret)\.txt['"]$""", re.M)
NO_EXCHANGE = re.compile(r"Unwritable directory, please contact your instructor: (.+)")  # nbgrader/exchange/default/exchange.py


def formgrade_parser() -> Parser:
    parser = Parser("nbgrader formgrade", "open nbgrader's formgrader, to mark written answers; Ctrl-C ends it")
    server.add_options(parser)
    return parser


class Arguments:
    """nbgrader parses them itself, except for those of formgrade."""

    def parse_args(self, arguments: list[str]) -> None:
        if arguments[:1] == ["formgrader"]:  # nbgrader would print its help, and exit with 0
            raise Failure("nbgrader: there is no command formgrader; did you mean formgrade?", WRONG_USE)
        if arguments[:1] == ["formgrade"]:
            formgrade_parser().parse_args(arguments[1:])


def parser() -> Arguments:
    return Arguments()


def needs_cache(arguments: list[str]) -> bool:
    """Training it takes longer than it saves on a small class. Kernels use it if set-up or lab has made it."""
    return False


def unknown(arguments: list[str]) -> list[str]:
    """The assignments meant that nbgrader's database does not know yet: on a fresh clone that is each."""
    meant = [folder.name for folder in SOLUTIONS.glob("*")
             if any(word in (folder.name, f"--assignment={folder.name}") for word in arguments)]
    known: set[str] = set()
    if GRADEBOOK.exists():
        with contextlib.closing(sqlite3.connect(GRADEBOOK)) as database, contextlib.suppress(sqlite3.OperationalError):  # an empty one
            known = {name for name, in database.execute("SELECT name FROM assignment")}
    return [name for name in meant if name not in known]


def pass_on(arguments: list[str]) -> int:
    return subprocess.run([COMMAND, *arguments], cwd=COURSE, env=surroundings()).returncode


def autograde(arguments: list[str]) -> int:
    for name in unknown(arguments):  # if this fails, autograde says what is wrong
        pass_on(["generate_assignment", name, "--force", "--log-level=ERROR"])
    return pass_on(arguments)


def formgrade(arguments: list[str]) -> int:
    """nbgrader no longer has this command: its formgrader is an extension of the Jupyter server."""
    options = formgrade_parser().parse_args(arguments[1:])
    address = server.new_address(options.port)
    # With a runtime folder of its own, ./course lab does not mistake this server for the learner's.
    variables = surroundings() | {"JUPYTER_RUNTIME_DIR": str(FORMGRADER_NOTES)}
    with server.started(address, MANUAL_GRADING, python=PYTHON, top=COURSE, variables=variables, log_name="formgrader") as formgrader:
        formgrader.wait_until_it_answers()
        progress("The formgrader is running; Ctrl-C ends it. Search for your assignment; its submissions appear after autograde.")
        address.show(MANUAL_GRADING, options.json, not options.no_browser)
        return formgrader.wait_for_ctrl_c()


def release_feedback(arguments: list[str]) -> int:
    done = subprocess.run([COMMAND, *arguments], cwd=COURSE, env=surroundings(), stderr=subprocess.PIPE, text=True, errors="replace")
    if exchange := NO_EXCHANGE.search(done.stderr):
        raise Failure(f"release_feedback needs nbgrader's exchange, but {exchange[1]} is missing or cannot be written; "
                      "without an exchange, send students their pages from grading/feedback/ yourself.")
    missing = NOT_COLLECTED.search(done.stderr)
    sys.stderr.write(done.stderr.partition("Traceback")[0] if missing else done.stderr)
    if not missing:
        return done.returncode
    folder = Path(missing[1])  # FEEDBACK/STUDENT/ASSIGNMENT
    by_hand = {folder.parent.name} | {other.parent.name for other in folder.parents[1].glob(f"*/{folder.name}")
                                      if not (other / "submission_secret.txt").exists()}
    raise Failure("release_feedback returns only work that was collected through the exchange; "
                  f"send {', '.join(sorted(by_hand))} their pages from {shown(folder.parents[1])}/ yourself, "
                  "and release any others by adding "
                  f"--CourseDirectory.student_id_exclude={shlex.quote(','.join(sorted(by_hand)))} to this command.")


def export(arguments: list[str]) -> int:
    if any("exporter" in word or "plugin_class" in word for word in arguments):
        return pass_on(arguments)
    return subprocess.run([COMMAND, *arguments, "--exporter=unmarked_export.Export"], cwd=COURSE,
                          env=surroundings() | {"PYTHONPATH": str(TOOLS / "nbgrader")}).returncode


SUBCOMMANDS = {"autograde": autograde, "export": export, "formgrade": formgrade, "release_feedback": release_feedback}


def main(arguments: list[str]) -> int:
    ensure([STEP])
    return SUBCOMMANDS.get(arguments[0] if arguments else "", pass_on)(arguments)
