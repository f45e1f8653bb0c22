"""Compiles the exercises and figures in an instructor's checks/ into a copy of the library's jar. See docs/own-course.md."""

import re
import shutil
import subprocess
import tempfile
import zipfile
from pathlib import Path

from ..base import locales
from ..base.failure import Failure
from ..base.paths import CHECKS, COURSE, LIBRARY, shown
from ..base.process import without_java_options
from ..base.text_files import read_text
from ..content.java_text import without_comments
from . import jdk

EPOCH = (2025, 1, 1, 0, 0, 0)  # equal sources give an equal jar, and the grader keeps the results of an equal jar
PACKAGES = ("distsys/exercise/", "distsys/algo/", "distsys/figures/")
ASKS = re.compile(r'@Asks\s*\((?:"(?:[^"\\]|\\.)*"|[^")])*?\bid\s*=\s*"([^"]+)"')


def sources() -> list[Path]:
    return sorted(CHECKS.rglob("*.java"))


def exercise_ids() -> dict[str, Path]:
    """The file that checks each exercise, in the library or in checks/. Raises a Failure if two have the same id."""
    found: dict[str, Path] = {}
    for file in [*(LIBRARY / "src/main/java/distsys/exercise").rglob("*Exercise.java"), *sources()]:
        for identity in ASKS.findall(without_comments(read_text(file))):
            if (first := found.setdefault(identity, file)) != file:
                owner = shown(first) if first.is_relative_to(CHECKS) else "one of the library's exercises"
                raise Failure(f"{shown(file)} has the id {identity}, and so does {owner}; change it there and in the lesson.")
    return found


def compile_into(classes: str, library: Path) -> None:
    files = [file.relative_to(COURSE) for file in sources()]
    if not files:
        return
    done = subprocess.run([jdk.find().home / "bin" / "javac", f"-J{jdk.SHORT_LIVED}", "-g", "-parameters", "-proc:none",
                           "--release", str(jdk.NEEDED),  # Gradescope's JDK may be older than this one
                           "-encoding", "UTF-8", "-cp", library, "-d", classes, *files], cwd=COURSE, capture_output=True, text=True,
                          env=without_java_options() | {"LC_ALL": locales.fallback()})
    if done.returncode:
        raise Failure(f"{shown(CHECKS)}/ could not be compiled:\n{done.stderr.strip()}")


def add(library: Path, jar: Path) -> None:
    """Writes `jar`, and beside it the folder lib/ that its manifest names."""
    exercise_ids()
    with tempfile.TemporaryDirectory() as classes:
        compile_into(classes, library)
        shutil.rmtree(jar.parent, ignore_errors=True)
        shutil.copytree(library.with_name("lib"), jar.with_name("lib"))
        draft = jar.with_suffix(".draft")
        shutil.copyfile(library, draft)
        with zipfile.ZipFile(draft, "a") as archive:
            taken = set(archive.namelist())
            for file in sorted(Path(classes).rglob("*.class")):
                name = file.relative_to(classes).as_posix()
                if not name.startswith(PACKAGES):
                    raise Failure(f"{file.stem} in {shown(CHECKS)}/ must be in a package below distsys.exercise, distsys.algo "
                                  "or distsys.figures.")
                if name in taken:
                    raise Failure(f"the library already has {name.removesuffix('.class').replace('/', '.')}; give your class another name.")
                archive.writestr(zipfile.ZipInfo(name, EPOCH), file.read_bytes(), zipfile.ZIP_DEFLATED)
        draft.replace(jar)
