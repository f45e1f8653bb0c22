"""The library's jar, whose manifest also makes it the kernel's launcher, and beside it those of the classroom and the real systems."""

import json
import shutil
import subprocess
from contextlib import nullcontext
from pathlib import Path
from typing import Any

from ..base.failure import Failure
from ..base.paths import ASSEMBLED, CHECKS, CLASSROOM, ENGINE, LIBRARY, MODULES, OURS, ROOT, STATE
from ..base.process import without_java_options
from ..base.steps import Step, digest, exclusively, write_atomically
from . import jdk, maven, own_checks

BUILT = ASSEMBLED / "distsys.jar"  # holds both modules
# An instructor's exercises go into a copy of it, so the kernel, the grader and the browser all find them as they find ours.
JAR = STATE / "library" / BUILT.name if CHECKS.is_dir() else BUILT
ENGINE_JAR = ENGINE / "target" / "distsys-engine.jar"  # for other projects
JARS = ASSEMBLED / "lib"  # what it depends on, and the other modules
WILD_JAR = JARS / "distsys-wild.jar"
CLASSROOM_JAR = JARS / "distsys-classroom.jar"
SOURCES = ASSEMBLED / "sources.json"  # what it was built from: a digest by file


def sources() -> list[Path]:
    return [ROOT / "pom.xml", *(f for part in MODULES for f in (part / "pom.xml", *(part / "src/main").rglob("*")) if f.is_file())]


def present() -> bool:
    return all(file.exists() for file in (BUILT, ENGINE_JAR, CLASSROOM_JAR, WILD_JAR, SOURCES))


def source_digests() -> dict[str, str]:
    return {str(file.relative_to(ROOT)): digest(file) for file in sources()}


def changed_since(built: Path) -> set[str]:
    """The sources that are not as they were when this record was made; an OSError if there is none."""
    then, now = json.loads(built.read_text()), source_digests()
    return {file for file in then.keys() | now.keys() if then.get(file) != now.get(file)}


def is_current() -> bool:
    """Whether the jars were built from today's sources. They may have come with the package, before anything was set up here."""
    return present() and not changed_since(SOURCES)


def remove_stale_resources() -> None:
    """Maven never removes its copy of a resource that was deleted, and the class path would still find it."""
    for module in MODULES:
        for side, copies in (("main", module / "target/classes"), ("test", module / "target/test-classes")):
            originals = [module / "src" / side / name for name in ("resources", "filtered")]
            for copy in (copies / "distsys").rglob("*"):
                if copy.suffix == ".class" or not copy.is_file():
                    continue
                if not any((folder / copy.relative_to(copies)).exists() for folder in originals):
                    copy.unlink(missing_ok=True)


def build_ours() -> None:
    if is_current():
        return
    before = json.dumps(source_digests())
    if not SOURCES.exists():  # after an unfinished build, Maven would take a half-written jar or class for up to date
        for folder in (ASSEMBLED, *(module / "target" for module in MODULES)):
            shutil.rmtree(folder, ignore_errors=True)
    changed = changed_since(SOURCES) if SOURCES.exists() else set()
    SOURCES.unlink(missing_ok=True)  # a build that fails halfway leaves classes of neither version
    if any(file.endswith("pom.xml") for file in changed):
        shutil.rmtree(JARS, ignore_errors=True)  # Maven adds jars there, but never removes one that is no longer needed
    # Maven misses a change in a module that an earlier run has built.
    for module, used in ((LIBRARY, ("lib/engine/",)), (CLASSROOM, ("lib/engine/", "lib/course/src/"))):
        if any(file.endswith("pom.xml") or file.startswith(used) for file in changed):
            for folder in ("classes", "maven-status"):
                shutil.rmtree(module / "target" / folder, ignore_errors=True)
    remove_stale_resources()
    maven.run(["-Dmaven.test.skip=true", "package"], "library", "the library in lib/ could not be built")
    write_atomically(SOURCES, before)


def build() -> None:
    with nullcontext() if OURS else exclusively(state=ROOT / ".course"):  # all courses share our library
        build_ours()
        if JAR != BUILT:
            own_checks.add(BUILT, JAR)


def printed_by(main_class: str, jar: Path, problem: str, *arguments: str) -> str:
    """The output of one of the library's programs. If it fails, raises a Failure that begins with `problem`."""
    done = subprocess.run([jdk.find().java, jdk.SHORT_LIVED, "-Dstdout.encoding=UTF-8", "-cp", jar, main_class, *arguments],
                          capture_output=True, encoding="utf-8", errors="replace", env=without_java_options())
    if done.returncode:
        reasons = [line.partition(": ")[2] or line for line in done.stderr.splitlines() if line[:1].strip()]  # not the stack's frames
        raise Failure(f"{problem}: {'; '.join(reasons) or 'no reason given'}")
    return done.stdout


def exercises(jar: Path) -> dict[str, Any]:
    """The title, class, points and stages of each exercise in this copy of the library. Raises a Failure if they cannot be loaded."""
    return dict(json.loads(printed_by("distsys.judge.grade.Stages", jar, "the library does not list its exercises")))


def points(jar: Path) -> dict[str, int]:
    """What each exercise is worth, by id."""
    return {identity: exercise["points"] for identity, exercise in exercises(jar).items()}


STEP = Step("library", "building the library", lambda: digest(sources(), own_checks.sources(), str(JAR)),
            lambda: present() and JAR.exists(), build, 50)
