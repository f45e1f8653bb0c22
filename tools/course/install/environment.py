"""The private Python environment: in .course/venv, or, in a container, the Python that is there already."""

import contextlib
import os
import sys
from importlib import metadata
from pathlib import Path

from ..base.failure import Failure
from ..base.paths import COMMAND, COURSE, DESK, INSTALLED, LOCKS, OURS, ROOT, SOLUTIONS, STATE, VENV
from ..base.say import progress
from ..base.steps import Step, due, ensure, forget, write_atomically
from . import integrity, packages

REQUIREMENTS = LOCKS / "course.txt"
LAB_RELEASE = 4
# Names the container's prefix when set-up was asked to use it (./course setup --in-place).
IN_PLACE = STATE / "prefix"
# The desk that this set-up filled.
IN_PLACE_DESK = STATE / "desk"


def require_packages() -> None:
    """A container's own tools install them, and may have been given another list."""
    remedy = f"run {sys.executable} -m pip install -r {REQUIREMENTS}, and then this again."
    try:
        versions = {name: metadata.version(name) for name in ("jjava", "jupyterlab")}
    except metadata.PackageNotFoundError as missing:
        raise Failure(f"this Python lacks the package {missing.name}; {remedy}") from None
    if not versions["jupyterlab"].startswith(f"{LAB_RELEASE}."):
        raise Failure(f"this Python has JupyterLab {versions['jupyterlab']}, but the course's extension is for {LAB_RELEASE}; {remedy}")


def use_current_python() -> None:
    require_packages()
    write_atomically(IN_PLACE, sys.prefix)
    write_atomically(IN_PLACE_DESK, str(DESK))


def for_kernels() -> dict[str, str]:
    """What a kernel cannot find out if another program than ./course lab starts it.

    Not DISTSYS_DESK itself: a kernel specification overrides the server's variables, and a hub may give each user another desk.
    """
    variables = {"DISTSYS_KERNEL": "1", "DISTSYS_COURSE": str(ROOT), "DISTSYS_SOLUTIONS": str(SOLUTIONS)}
    if not OURS:
        variables["DISTSYS_FOLDER"] = str(COURSE)
    if INSTALLED:
        variables["DISTSYS_COMMAND"] = COMMAND
    if IN_PLACE_DESK.exists():
        variables["DISTSYS_DEFAULT_DESK"] = IN_PLACE_DESK.read_text(encoding="utf-8")
    return variables


def in_place() -> bool:
    return IN_PLACE.exists()


def prefix() -> Path:
    return Path(IN_PLACE.read_text()) if in_place() else VENV


def python() -> Path:
    return prefix() / "bin" / "python"


def isolate() -> None:
    """Jupyter's files stay in the checkout: nothing in the user's home is read or written."""
    home = STATE / "jupyter"
    os.environ |= {f"JUPYTER_{kind.upper()}_DIR": str(home / kind) for kind in ("config", "data", "runtime")}
    os.environ["IPYTHONDIR"] = str(home / "ipython")
    with contextlib.suppress(OSError):  # IPython warns on stderr if its folder's parent is missing
        home.mkdir(parents=True, exist_ok=True)
    for name in ("JUPYTER_PATH", "JUPYTER_CONFIG_PATH"):
        os.environ.pop(name, None)


def create() -> None:
    packages.create(VENV, "venv", "--without-pip")


def install_packages() -> None:
    forget(VERIFIED.name)
    packages.install(VENV, REQUIREMENTS, "packages")


def packages_present() -> bool:
    return (prefix() / "bin" / "jupyter-lab").exists()


def damage() -> str | None:
    """What is wrong with the installed packages. It takes a second. A container's tools may leave out files on purpose."""
    return (None if in_place() else integrity.incomplete_package(VENV)) or integrity.failed_import(python())


def remedy() -> str:
    return f"run {python()} -m pip install --force-reinstall -r {REQUIREMENTS}" if in_place() else f"{COMMAND} setup"


def verify() -> None:
    """Installs damaged packages again, from scratch. Raises a Failure if that does not help."""
    if not (found := damage()):
        return
    progress(f"  {found}, so all packages are installed again")
    forget(PACKAGES.name)
    ensure([PACKAGES])
    if found := damage():
        raise Failure(f"{found}, even after a new installation; {COMMAND} doctor checks this machine.")


def recheck() -> None:
    """Makes the next set-up repair what was damaged after it had been verified."""
    if not any(map(due, steps())) and (found := damage()):
        if in_place():
            raise Failure(f"{found}; {remedy()}, and then this again.")
        forget(VERIFIED.name)


def steps() -> list[Step]:
    return [] if in_place() else [ENVIRONMENT, PACKAGES, VERIFIED]  # a container's own tools installed the packages


ENVIRONMENT = Step("venv", "creating a private Python environment in .course/venv", lambda: packages.inputs(str(COURSE)),
                   lambda: python().exists(), create)
PACKAGES = Step("packages", "installing JupyterLab and the Java kernel", lambda: packages.inputs(str(COURSE), REQUIREMENTS),
                packages_present, install_packages, 25, reset=create)
VERIFIED = Step("verified", "checking the Python packages", PACKAGES.inputs, packages_present, verify, 5)
