"""Tests the promise to programs: the last release's notebooks and examples run on today's library.

Outputs are not compared, because a fix may change them. See docs/checks.md.
"""

import io
import tarfile
import tempfile
from functools import partial
from pathlib import Path

from ..authoring.run import read
from ..base import release
from ..base.failure import Failure
from ..base.jobs import Job, Result
from ..base.paths import ENGINE, TOOLS
from ..desk.moving_in import git
from ..install import artifact, jdk, library, maven
from .test_parts import KERNEL

COMMIT_FILE = TOOLS / "last-release.txt"  # the nightly workflow reads it too
PROGRAMS = ("notebooks/*/*.ipynb", "examples/*/pom.xml")
# The programs that we have broken on purpose: each one's path, and the words in CHANGELOG.md
# that say why.
EXPECTED_FAILURES: dict[str, str] = {}


def programs(commit: str) -> list[Path]:
    """Empty if git lacks the commit."""
    listed = git("ls-tree", "-r", "--name-only", commit, "notebooks", "examples") or b""
    files = map(Path, listed.decode().splitlines())
    return [file for file in files if any(map(file.full_match, PROGRAMS))]


def jobs() -> list[Job]:
    commit = COMMIT_FILE.read_text(encoding="utf-8").strip()
    if not (found := programs(commit)):
        reason = f"git lacks the last release; run git fetch origin {commit}"
        return [Job("release", "the last release", partial(Result, skipped=[reason]))]
    return [Job("release", f"released {file}", partial(check, commit, file), [KERNEL],
                holds="Maven" if file.name == "pom.xml" else "") for file in found]


def check(commit: str, program: Path) -> Result:
    if not (archive := git("archive", commit, str(program.parent))):
        raise Failure(f"git cannot read {program.parent} from {commit}")
    with tempfile.TemporaryDirectory() as folder, tarfile.open(fileobj=io.BytesIO(archive)) as tar:
        tar.extractall(folder)
        run = run_example if program.name == "pom.xml" else run_notebook
        return judged(run(folder / program), EXPECTED_FAILURES.get(str(program)))


def run_notebook(file: Path) -> str | None:
    """Returns what went wrong, if anything."""
    from ..authoring.execute import CellFailure, execute
    try:
        execute(read(file), file.parent, jvm_options=jdk.batch_options())
    except CellFailure as failure:
        return str(failure)
    return None


def run_example(pom: Path) -> str | None:
    """Returns what went wrong, if anything."""
    artifact.install_one(artifact.ENGINE_NAME, library.ENGINE_JAR, [ENGINE])
    try:
        upgrade = f"-Ddistsys.version={release.version()}"  # the changelog's step
        maven.run(["-f", str(pom), upgrade, "-DfailIfNoTests", "test"],
                  f"released-{pom.parent.name}", "Maven failed")
    except Failure as failure:
        return str(failure)
    return None


def judged(failure: str | None, reason: str | None) -> Result:
    """:param reason: why the program is expected to fail; None if it should pass"""
    if reason is None:
        return Result(failures=[failure]) if failure else Result(passed=1)
    if failure:
        return Result(passed=1, notes=[f"expected, since “{reason}”: {failure}"])
    return Result(failures=["it passes; remove it from EXPECTED_FAILURES in last_release.py"])
