"""nbgrader, in an environment of its own, so that no learner installs it."""

import os

from ..base.paths import COURSE, LOCKS, STATE
from ..base.process import without_java_options
from ..base.steps import Step
from . import kernel, packages

HOME = STATE / "nbgrader"
PYTHON = HOME / "bin" / "python"
COMMAND = HOME / "bin" / "nbgrader"
REQUIREMENTS = LOCKS / "nbgrader.txt"


def install() -> None:
    packages.install(HOME, REQUIREMENTS, "nbgrader", afresh=True)
    kernels = HOME / "share" / "jupyter" / "kernels"
    kernels.mkdir(parents=True, exist_ok=True)
    (kernels / kernel.NAME).symlink_to(kernel.specification_file().parent)


STEP = Step("nbgrader", "installing nbgrader (once, for instructors and for the build)",
            lambda: packages.inputs(str(COURSE), REQUIREMENTS), COMMAND.exists, install)


def surroundings() -> dict[str, str]:
    """nbgrader calls a neighbour, alembic, by its bare name. What its kernels check is nobody's progress."""
    return without_java_options() | {"PATH": f"{COMMAND.parent}{os.pathsep}{os.environ.get('PATH', '')}", "DISTSYS_DESK": ""}


def present() -> bool:
    return COMMAND.exists()
