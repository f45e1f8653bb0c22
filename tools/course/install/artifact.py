"""The library as a Maven artifact in the local repository, for projects and notebooks that are not ours: docs/editor.md.

The files are put where Maven looks for them (https://maven.apache.org/repositories/layout.html): no plugin, and so no network, is needed.
"""

import filecmp
import hashlib
import json
import os
import pwd
import re
import shutil
import xml.etree.ElementTree as xml
import zipfile
from pathlib import Path

from ..base.failure import Failure
from ..base.paths import ASSEMBLED, ENGINE, INSTALLED, LIBRARY, shown
from ..base.release import version
from ..base.steps import Step, digest, write_atomically
from . import library

GROUP = NAME = "distsys"
ENGINE_NAME, JACKSON = "distsys-engine", "com.fasterxml.jackson.core"
KINDS = (".pom", ".jar", "-sources.jar")
# Maven's note of where a file was fetched from; with it Maven wants that repository again, also offline. JJava's %maven leaves one here.
# https://maven.apache.org/resolver/maven-resolver-impl/apidocs/org/eclipse/aether/internal/impl/EnhancedLocalRepositoryManagerFactory.html
FETCHED = "_remote.repositories"
# What `dependencies` found where the package was built: where it is installed, Maven may never have run.
COORDINATES = ASSEMBLED / "coordinates.json"
EPOCH = (2025, 1, 1, 0, 0, 0)  # equal sources give an equal archive


def home() -> Path:
    """The user's as Java knows it, which does not ask the variable HOME."""
    try:
        return Path(pwd.getpwuid(os.getuid()).pw_dir)
    except KeyError:
        return Path.home()


def repository() -> Path:
    """Maven's local one, wherever the user's settings put it."""
    if said := re.search(r"-Dmaven\.repo\.local=(\S+)", f"{os.environ.get('MAVEN_ARGS', '')} {os.environ.get('MAVEN_OPTS', '')}"):
        return Path(said[1])
    try:
        place = xml.parse(home() / ".m2/settings.xml").getroot().findtext("{*}localRepository") or ""
    except (OSError, xml.ParseError):
        place = ""
    place = place.strip().replace("${user.home}", str(home()))
    return Path(re.sub(r"\$\{env\.(\w+)\}", lambda name: os.environ.get(name[1], ""), place)) if place else home() / ".m2/repository"


def folder(name: str = NAME) -> Path:
    return repository() / GROUP / name / version()


def file(kind: str, name: str = NAME) -> Path:
    return folder(name) / f"{name}-{version()}{kind}"


def dependencies() -> list[tuple[str, str, str]]:
    """Group, name and version of what the library was built with. A project that finds them out anew may want some that nobody fetched."""
    if INSTALLED and COORDINATES.exists():
        return [(group, name, number) for group, name, number in json.loads(COORDINATES.read_text(encoding="utf-8"))]
    wanted = {jar.name for jar in library.JARS.glob("*.jar") if not jar.name.startswith(NAME)}
    found = {}
    for place, _, files in os.walk(repository(), followlinks=True):
        for jar in wanted.intersection(files):
            *group, name, number = Path(place).relative_to(repository()).parts
            found[jar] = (".".join(group), name, number)
    if missing := sorted(wanted - found.keys()):
        raise Failure(f"Maven's local repository {repository()} lacks {missing[0]}, which the library was built with; "
                      f"delete {shown(ASSEMBLED)} and run this again.")
    return sorted(found.values())


def description(name: str) -> str:
    """What a project that uses the library must know. The engine needs only Jackson."""
    project = xml.Element("project", xmlns="http://maven.apache.org/POM/4.0.0")
    for tag, text in (("modelVersion", "4.0.0"), ("groupId", GROUP), ("artifactId", name), ("version", version())):
        xml.SubElement(project, tag).text = text
    all_of_them = xml.SubElement(project, "dependencies")
    for known in dependencies():
        if name == ENGINE_NAME and known[0] != JACKSON:
            continue
        dependency = xml.SubElement(all_of_them, "dependency")
        for tag, text in zip(("groupId", "artifactId", "version"), known, strict=True):
            xml.SubElement(dependency, tag).text = text
        exclusion = xml.SubElement(xml.SubElement(dependency, "exclusions"), "exclusion")  # what it needs is in this list, too
        xml.SubElement(exclusion, "groupId").text = xml.SubElement(exclusion, "artifactId").text = "*"
    xml.indent(project)
    return xml.tostring(project, encoding="unicode") + "\n"


def install_one(name: str, jar: Path, modules: list[Path]) -> None:
    place = folder(name)
    place.mkdir(parents=True, exist_ok=True)
    draft = place / f".draft-{os.getpid()}"
    try:
        with zipfile.ZipFile(draft, "w", zipfile.ZIP_DEFLATED) as archive:
            for sources in (module / "src/main/java" for module in modules):
                for source in sorted(sources.rglob("*.java")):
                    entry = zipfile.ZipInfo(source.relative_to(sources).as_posix(), EPOCH)
                    archive.writestr(entry, source.read_bytes(), zipfile.ZIP_DEFLATED)
        draft.replace(file("-sources.jar", name))
        shutil.copyfile(jar, draft)
        draft.replace(file(".jar", name))
    finally:
        draft.unlink(missing_ok=True)
    write_atomically(file(".pom", name), description(name))
    (place / FETCHED).unlink(missing_ok=True)
    for kind in KINDS:  # JJava asks for it
        write_atomically(file(f"{kind}.sha1", name), hashlib.sha1(file(kind, name).read_bytes()).hexdigest())


def install() -> None:
    install_one(ENGINE_NAME, library.ENGINE_JAR, [ENGINE])
    install_one(NAME, library.JAR, [ENGINE, LIBRARY])


def present() -> bool:
    return all(file(kind).exists() for kind in KINDS) and not (folder() / FETCHED).exists()


def is_ours() -> bool:
    """Another course on this machine may have put its jar there since, which has other exercises."""
    return present() and file(".jar", ENGINE_NAME).exists() and filecmp.cmp(file(".jar"), library.JAR, shallow=False)


STEP = Step("artifact", "putting the library into Maven's local repository", lambda: digest(str(repository()), Path(__file__), library.JAR),
            is_ours, install)
