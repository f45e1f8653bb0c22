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


def remove_stale_resources() -> None:
    """Maven never removes its copy of a resource that was deleted, and the class path would still find it."""
    for module in (LIBRARY, WILD):
        for side, copies in (("main", module / "target/classes"), ("test", module / "target/test-classes")):
            for copy in (copies / "distsys").rglob("*"):
                original = module / "src" / side / "resources" / copy.relative_to(copies)
                if copy.suffix != ".class" and copy.is_file() and not original.exists():
                    copy.unlink(missing_ok=True)


def build() -> None:
    if is_current():
        return
    before = json.dumps(source_digests())
    if not SOURCES.exists() or "lib/pom.xml" in changed_since(SOURCES):
        shutil.rmtree(JARS, ignore_errors=True)  # Maven adds jars there, but never removes one that is no longer needed
    remove_stale_resources()
    SOURCES.unlink(missing_ok=True)  # a build that fails halfway leaves classes of neither version
    maven.run(["-Dmaven.test.skip=true", "package"], "library", "the library in lib/ could not be built")
    write_atomically(SOURCES, before)


STEP = Step("library", "building the library", lambda: digest(sources()), present, build, 50)
