"""Compiles the Java tests: all of them with Maven, or, for a quick run after an edit, only the files that have changed since."""

import json
import os
import re
import shutil
import subprocess
from collections.abc import Iterable
from pathlib import Path

from ..base import deadline, locales
from ..base.failure import Failure
from ..base.paths import CLASSROOM, ENGINE, LIBRARY, MODULES, ROOT, STATE, WILD
from ..base.process import without_java_options
from ..base.steps import Step, digest, ensure, exclusively, write_atomically
from ..install import jdk, library, maven

JARS = STATE / "tests-class-path"  # what the library and its tests depend on
SOURCES = STATE / "tests-sources.json"  # what the tests were compiled from: a digest by file
JAVAC_OPTIONS = ("-g", "-parameters", "-proc:none", "-XDstringConcat=inline")  # as in pom.xml
QUICK_JVM = ("-J-XX:+UseSerialGC", f"-J{jdk.SHORT_LIVED}")
MOST_CHANGED = 150  # files; with more than these, one build by Maven is quicker than compiling them before each run


def source_digests() -> dict[str, str]:
    """Resources are missing here because tests read them where they are: see class_path."""
    java = (file for module in MODULES for file in module.glob("src/*/java/**/*.java"))
    files = [*java, ROOT / "pom.xml", *(module / "pom.xml" for module in MODULES)]
    return {file.relative_to(ROOT).as_posix(): digest(file) for file in sorted(files)}


def compile_all() -> None:
    before = source_digests()
    SOURCES.unlink(missing_ok=True)
    for module in MODULES:  # Maven would not notice that an earlier run has changed the library under them
        for folder in ("test-classes", "generated-test-sources"):
            shutil.rmtree(module / "target" / folder, ignore_errors=True)
    maven.run(["-Dmaven.main.skip", "test-compile"], "test-compile", "the tests could not be compiled")
    ensure([FETCH], quietly=True)
    write_atomically(SOURCES, json.dumps(before))


def fetch() -> None:
    # Maven finds the engine in the reactor only after "test-compile", which need not do anything.
    listed = "target/tests-class-path"  # in each module
    maven.run([f"--projects={CLASSROOM.relative_to(ROOT)}", "--also-make", "-Dmaven.main.skip", "-Dmaven.test.skip",
               "-Dmaven.resources.skip", "test-compile", "dependency:build-classpath", "-Dmdep.includeScope=test",
               "-DexcludeGroupIds=distsys", f"-Dmdep.outputFile={listed}"],
              "test-jars", "what the library's tests need could not be fetched (is the network there?)")
    jars = (jar for module in (LIBRARY, CLASSROOM) for jar in (module / listed).read_text().strip().split(os.pathsep))
    write_atomically(JARS, os.pathsep.join(dict.fromkeys(jars)))


def present() -> bool:
    return SOURCES.exists() and maven.has_all(JARS) and all((module / "target" / "test-classes").is_dir() for module in MODULES)


FETCH = Step("test-jars", "fetching what the tests need",
             lambda: digest(str(ROOT), ROOT / "pom.xml", LIBRARY / "pom.xml", CLASSROOM / "pom.xml"), lambda: maven.has_all(JARS), fetch)
STEP = Step("tests", "compiling the tests", lambda: digest(json.dumps(source_digests())), present, compile_all)


def class_path(module: Path, first: Iterable[Path] = ()) -> str:
    """Resources come from src/, ahead of Maven's copies, so that a test sees a file as soon as it has been edited or rewritten."""
    folders = ("src/test/resources", "src/main/resources", "target/test-classes", "target/classes")
    own = [used / folder for used in MODULES[MODULES.index(module)::-1] for folder in folders if (used / folder).is_dir()]
    return os.pathsep.join([*map(str, [*first, *own]), JARS.read_text().strip()])


def build() -> None:
    with exclusively():
        ensure([library.STEP, STEP])


def update(overlay: Path) -> None:
    """Brings the classes up to date as quickly as is safe. Whatever is not in Maven's folders afterwards is in `overlay`."""
    changed = changed_files()
    if changed is None or not compile_into(overlay, changed):
        shutil.rmtree(overlay)
        overlay.mkdir()
        build()


def changed_files() -> list[Path] | None:
    """The Java files that differ from what Maven compiled; None if it has to compile again."""
    if not present() or not library.present():
        return None
    then, now, built = json.loads(SOURCES.read_text()), source_digests(), json.loads(library.SOURCES.read_text())
    if any(built.get(file, known) != known for file, known in then.items()):
        return None  # the library was built again, but its tests were not
    changed = [file for file in now if then.get(file) != now[file]]
    if then.keys() - now.keys() or len(changed) > MOST_CHANGED or not all(file.endswith(".java") for file in changed):
        return None
    return [ROOT / file for file in changed]


def compile_into(overlay: Path, changed: list[Path]) -> bool:
    """False if that is not enough, because a signature or a constant that other files may use has changed."""
    if not changed:
        return True
    compiled = tool("javac", *JAVAC_OPTIONS, "-implicit:none", "-classpath", class_path(WILD), "-d", overlay, *changed)
    if compiled.returncode:
        raise Failure(f"the tests could not be compiled:\n{compiled.stderr.replace(f'{ROOT}/', '').strip()}")
    for file in changed:
        for sources in filter(file.is_relative_to, (LIBRARY / "src/main/java", ENGINE / "src/main/java")):  # for Shift-Tab
            write_atomically(overlay / "META-INF/sources" / file.relative_to(sources), file.read_text(encoding="utf-8"))
    others = "".join((ROOT / file).read_text(encoding="utf-8") for file in source_digests() if ROOT / file not in changed)
    old, new = [], []
    for file in changed:
        if re.search(rf"\b{re.escape(file.stem)}\b", others):
            module, _, below = file.relative_to(ROOT).with_suffix("").as_posix().partition("/src/")
            side, _, *name = below.split("/")
            old += class_files(ROOT / module / "target" / ("classes" if side == "main" else "test-classes"), Path(*name))
            new += class_files(overlay, Path(*name))
    return is_harmless(signatures(old), signatures(new))


def is_harmless(old: set[tuple[str, str]], new: set[tuple[str, str]]) -> bool:
    """Whether other files would compile to the same code. A new overload, abstract method or enum constant could change that."""
    def name(owner: str, line: str) -> tuple[str, str]:
        return owner, line.partition("(")[0].split()[-1]

    names = {name(*member) for member in old}
    return old <= new and not any(name(owner, line) in names or " abstract " in line or "java.lang.Enum<" in owner
                                  for owner, line in new - old)


def class_files(folder: Path, name: Path) -> list[Path]:
    """Those of a class and its member classes. The numbered ones, anonymous or local, cannot be named in another file."""
    return [file for file in (folder / name.parent).glob(f"{name.name}*.class") if re.fullmatch(rf"{name.name}(\$\D[^$]*)*", file.stem)]


def signatures(files: list[Path]) -> set[tuple[str, str]]:
    """Each member that is not private, with its class. Constants count with their values, which javac copies into their users."""
    found, owner = set(), ""
    for line in tool("javap", "-package", "-constants", *files).stdout.splitlines() if files else ():
        owner = line if line.endswith("{") else owner
        found.add((owner, line))
    return {(owner, line) for owner, line in found if line.endswith(("{", ";")) and line.strip() != "static {};"}


def tool(name: str, *arguments: str | Path) -> subprocess.CompletedProcess[str]:
    return subprocess.run([jdk.find().home / "bin" / name, *QUICK_JVM, *arguments], capture_output=True, text=True,
                          env=without_java_options() | {"LC_ALL": locales.fallback()}, timeout=deadline.remaining())
