"""Python environments with locked packages: the course's own, nbgrader's and the linters'."""

import os
import platform
import re
import shutil
import subprocess
import sys
from pathlib import Path

from ..base.failure import Failure
from ..base.paths import LOCKS, LOGS, STATE, VENV, shown
from ..base.process import logged, must
from ..base.steps import Step, digest, ensure
from . import integrity

# uv installs in seconds what takes pip half a minute. It gets an environment of its own, whose pip is the fallback.
INSTALLER = STATE / "installer"
UV = LOCKS / "uv.txt"
# uv reads none of pip's settings (https://docs.astral.sh/uv/pip/compatibility/, "Configuration files and environment variables"),
# so with one of these it would look for packages where the user does not want it to.
OWN_SOURCES = re.compile(r"^\S+\.(?:index-url|extra-index-url|no-index|proxy|client-cert)=", re.M)
PIP = ("--no-input", "--disable-pip-version-check", "--require-hashes", "--no-deps")
# pip announces a source archive only if no wheel fits.
SOURCE_ARCHIVE = re.compile(r"(?:Downloading|Using cached|Processing) (?:\S*/)?([\w.-]+)\.tar\.gz")


def inputs(*parts: str | Path) -> str:
    """The digest for a step that fills an environment. Packages fit only one release of Python, so another one makes the step due."""
    return digest(sys.implementation.cache_tag, *parts)


def base_python() -> str:
    """Never the course's own, which may be about to be deleted. If half of it is gone, only its link still names the base."""
    if not Path(sys.executable).is_relative_to(VENV):
        return sys.executable
    base = str(getattr(sys, "_base_executable", sys.executable))
    return os.path.realpath(base) if Path(base).is_relative_to(VENV) else base


def create(home: Path, log_name: str, *options: str) -> None:
    """An empty environment; what was in `home` is gone."""
    try:
        must([base_python(), "-m", "venv", "--clear", *options, home], log_name, f"a Python environment could not be created in {home}",
             telling=("ensurepip", "Error"))
    except Failure as failure:
        if "ensurepip" in str(failure):
            raise Failure(f"{base_python()} cannot create an environment because its venv module is incomplete; "
                          "install it (Debian and WSL: apt install python3-venv) and run this again.") from None
        raise


def pip() -> list[str | Path]:
    python = INSTALLER / "bin" / "python"
    ensure([Step("installer", "installing pip", lambda: inputs(str(INSTALLER)), python.exists, lambda: create(INSTALLER, "installer"))],
           quietly=True)
    return [python, "-m", "pip"]


def with_uv(python: Path, requirements: Path, log_name: str) -> bool:
    """Whether uv has installed them. It is not tried if pip is set up to use a mirror or a proxy."""
    if OWN_SOURCES.search(subprocess.run([*pip(), "config", "list"], capture_output=True, text=True).stdout):
        return False
    uv = INSTALLER / "bin" / "uv"

    def install_uv() -> None:
        must([*pip(), "install", *PIP, "--ignore-installed", "--only-binary", ":all:", "-r", UV], log_name, "uv could not be installed")

    try:
        ensure([Step("uv", "installing uv", lambda: inputs(UV), uv.exists, install_uv)], quietly=True)
    except Failure:
        return False
    command: list[str | Path] = [uv, "pip", "install", "--no-config", "--no-cache", "--system-certs", "--python", python,
                                 "--require-hashes", "--no-deps", "-r", requirements]
    return logged(command, log_name, environment={name: value for name, value in os.environ.items() if name[:3] != "UV_"})[0] == 0


def install(home: Path, requirements: Path, log_name: str, afresh: bool = False) -> None:
    """Makes `home` an environment with the packages of this lock file, each checked against its hash; `afresh`, with nothing else."""
    python = home / "bin" / "python"
    if afresh or not python.exists():
        create(home, log_name, "--without-pip")
    if not with_uv(python, requirements, log_name):
        if integrity.incomplete_package(home):  # uv stopped halfway, and pip would not notice
            create(home, log_name, "--without-pip")
        try:
            must([*pip(), "--python", python, "install", *PIP, "-r", requirements], log_name,
                 f"the Python packages of {shown(requirements)} could not be installed (is the network there?)")
        except Failure as failure:
            raise failed_build(LOGS / f"{log_name}.log") or failure from None
    remove_iri_checker(home)


def failed_build(log: Path) -> Failure | None:
    """What to say if pip's log shows that it could not build a package from source."""
    text = log.read_text(errors="replace") if log.exists() else ""
    sources = dict.fromkeys(SOURCE_ARCHIVE.findall(text))
    if not sources or "subprocess-exited-with-error" not in text:
        return None
    remedy = "use Python 3.15 or install a C compiler" if sys.version_info >= (3, 16) else "install a C compiler"
    return Failure(f"there is no wheel of {', '.join(sources)} for Python {platform.python_version()} on {platform.machine()}, and "
                   f"building from source failed; {remedy} (see {shown(log)})")


def remove_iri_checker(home: Path) -> None:
    """Saves over a second in every process that imports nbformat: rfc3987-syntax builds dozens of parsers when jsonschema imports it.

    It is optional, and only checks the formats `iri` and `iri-reference`, which none of Jupyter's schemas use:
    https://python-jsonschema.readthedocs.io/en/stable/validate/#validating-formats
    It stays in the lock files because conda installs from them with pip, which insists on a hash for every dependency.
    """
    for folder in list(home.glob("lib/python*/site-packages/rfc3987_syntax*")):
        shutil.rmtree(folder)
