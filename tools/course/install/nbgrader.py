"""./course nbgrader: nbgrader's own commands, in an environment of their own, so that no learner installs them."""

import contextlib
import os
import sqlite3
import subprocess

from ..base.paths import COURSE, LOCKS, SOLUTIONS, STATE
from ..base.process import without_java_options
from ..base.steps import Step, digest, ensure
from . import kernel, packages

HOME = STATE / "nbgrader"
PYTHON = HOME / "bin" / "python"
COMMAND = HOME / "bin" / "nbgrader"
GRADEBOOK = COURSE / "grading" / "gradebook.db"  # as nbgrader_config.py says
REQUIREMENTS = LOCKS / "nbgrader.txt"


def install() -> None:
    packages.install(HOME, REQUIREMENTS, "nbgrader", afresh=True)
    kernels = HOME / "share" / "jupyter" / "kernels"
    kernels.mkdir(parents=True, exist_ok=True)
    (kernels / kernel.NAME).symlink_to(kernel.specification_file().parent)


STEP = Step("nbgrader", "installing nbgrader (once, for instructors and for the build)", lambda: digest(str(COURSE), REQUIREMENTS),
            COMMAND.exists, install)


def surroundings() -> dict[str, str]:
    """nbgrader calls a neighbour, alembic, by its bare name."""
    return without_java_options() | {"PATH": f"{COMMAND.parent}{os.pathsep}{os.environ.get('PATH', '')}"}


def present() -> bool:
    return COMMAND.exists()


class Anything:
    """The arguments are nbgrader's."""

    def parse_args(self, arguments: list[str]) -> list[str]:
        return arguments


def parser() -> Anything:
    return Anything()


def unknown(arguments: list[str]) -> list[str]:
    """The assignments meant that nbgrader's database does not know yet: on a fresh clone that is each."""
    meant = [folder.name for folder in SOLUTIONS.iterdir() if any(word in (folder.name, f"--assignment={folder.name}") for word in arguments)]
    known: set[str] = set()
    if GRADEBOOK.exists():
        with contextlib.closing(sqlite3.connect(GRADEBOOK)) as database, contextlib.suppress(sqlite3.OperationalError):  # an empty one
            known = {name for name, in database.execute("SELECT name FROM assignment")}
    return [name for name in meant if name not in known]


def main(arguments: list[str]) -> int:
    ensure([STEP])
    if arguments[:1] == ["autograde"]:
        for name in unknown(arguments):  # it is autograde's to say what is wrong, if anything is
            subprocess.run([COMMAND, "generate_assignment", name, "--force", "--log-level=ERROR"], cwd=COURSE, env=surroundings())
    return subprocess.run([COMMAND, *arguments], cwd=COURSE, env=surroundings()).returncode
