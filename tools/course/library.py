"""The library's jar, whose manifest also makes it the kernel's launcher, and beside it that of wild/."""

import json
import shutil
from pathlib import Path

from . import maven
from .paths import LIBRARY, ROOT, WILD
from .steps import Step, digest, write_atomically

JAR = LIBRARY / "target" / "distsys.jar"
JARS = LIBRARY / "target" / "lib"  # what it depends on, and what wild/ becomes
WILD_JAR = JARS / "distsys-wild.jar"
SOURCES = LIBRARY / "target" / "sources.json"  # what it was built from: a digest by file
ALONE = f"--projects={LIBRARY.name}"  # for Maven: not wild/, too


def sources() -> list[Path]:
    return [ROOT / "pom.xml", *(f for part in (LIBRARY, WILD) for f in (part / "pom.xml", *(part / "src/main").rglob("*")) if f.is_file())]


def present() -> bool:
    return JAR.exists() and WILD_JAR.exists() and SOURCES.exists()


def source_digests() -> dict[str, str]:
    return {str(file.relative_to(ROOT)): digest(file) for file in sources()}


def changed_since(built: Path) -> set[str]:
    """The sources that are not as they were when this record was made; an OSError if there is none."""
    then, now = json.loads(built.read_text()), source_digests()
    return {file for file in then.keys() | now.keys() if then.get(file) != now.get(file)}


def is_current() -> bool:
    """Whether the jars were built from today's sources. They may have come with the package, before anything was set up here."""
    return present() and not changed_since(SOURCES)


def build() -> None:
    if is_current():
        return
    before = json.dumps(source_digests())
    changed = changed_since(SOURCES) if SOURCES.exists() else {"lib/pom.xml"}
    if "lib/pom.xml" in changed:
        shutil.rmtree(JARS, ignore_errors=True)  # Maven adds jars there, but never removes one that is no longer needed
    for module, resource in (file.split("/src/main/resources/") for file in changed if "/src/main/resources/" in file):
        (ROOT / module / "target" / "classes" / resource).unlink(missing_ok=True)  # nor the copy of a resource that was deleted
    maven.run(["-Dmaven.test.skip=true", "package"], "library", "the library in lib/ could not be built")
    write_atomically(SOURCES, before)


STEP = Step("library", "building the library", lambda: digest(sources()), present, build, 50)
