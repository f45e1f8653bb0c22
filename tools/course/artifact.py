"""The library as a Maven artifact in the local repository, for projects and notebooks that are not ours: docs/editor.md.

The files are put where Maven looks for them (https://maven.apache.org/repositories/layout.html): no plugin, and so no network, is needed.
"""

import hashlib
import json
import os
import pwd
import re
import shutil
import xml.etree.ElementTree as xml
import zipfile
from pathlib import Path

from . import library
from .failure import Failure
from .paths import INSTALLED, LIBRARY, shown
from .steps import Step, digest, write_atomically

POM = "{http://maven.apache.org/POM/4.0.0}"
GROUP = NAME = "distsys"
KINDS = (".pom", ".jar", "-sources.jar")
# Maven's note of where a file was fetched from; with it Maven wants that repository again, also offline. JJava's %maven leaves one here.
# https://maven.apache.org/resolver/maven-resolver-impl/apidocs/org/eclipse/aether/internal/impl/EnhancedLocalRepositoryManagerFactory.html
FETCHED = "_remote.repositories"
# What `dependencies` found where the package was built: where it is installed, Maven may never have run.
COORDINATES = LIBRARY / "target" / "coordinates.json"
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


def version() -> str:
    return xml.parse(LIBRARY / "pom.xml").getroot().findtext(f"{POM}parent/{POM}version") or ""


def folder() -> Path:
    return repository() / GROUP / NAME / version()


def file(kind: str) -> Path:
    return folder() / f"{NAME}-{version()}{kind}"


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
                      f"delete {shown(LIBRARY / 'target')} and run this again.")
    return sorted(found.values())


def description() -> str:
    """What a project that uses the library must know."""
    project = xml.Element("project", xmlns="http://maven.apache.org/POM/4.0.0")
    for name, text in (("modelVersion", "4.0.0"), ("groupId", GROUP), ("artifactId", NAME), ("version", version())):
        xml.SubElement(project, name).text = text
    all_of_them = xml.SubElement(project, "dependencies")
    for known in dependencies():
        dependency = xml.SubElement(all_of_them, "dependency")
        for name, text in zip(("groupId", "artifactId", "version"), known, strict=True):
            xml.SubElement(dependency, name).text = text
        exclusion = xml.SubElement(xml.SubElement(dependency, "exclusions"), "exclusion")  # what it needs is in this list, too
        xml.SubElement(exclusion, "groupId").text = xml.SubElement(exclusion, "artifactId").text = "*"
    xml.indent(project)
    return xml.tostring(project, encoding="unicode") + "\n"


def install() -> None:
    folder().mkdir(parents=True, exist_ok=True)
    sources = LIBRARY / "src/main/java"
    draft = folder() / f".draft-{os.getpid()}"
    try:
        with zipfile.ZipFile(draft, "w", zipfile.ZIP_DEFLATED) as archive:
            for source in sorted(sources.rglob("*.java")):
                archive.writestr(zipfile.ZipInfo(source.relative_to(sources).as_posix(), EPOCH), source.read_bytes(), zipfile.ZIP_DEFLATED)
        draft.replace(file("-sources.jar"))
        shutil.copyfile(library.JAR, draft)
        draft.replace(file(".jar"))
    finally:
        draft.unlink(missing_ok=True)
    write_atomically(file(".pom"), description())
    (folder() / FETCHED).unlink(missing_ok=True)
    for kind in KINDS:  # JJava asks for it
        write_atomically(file(f"{kind}.sha1"), hashlib.sha1(file(kind).read_bytes()).hexdigest())


def present() -> bool:
    return all(file(kind).exists() for kind in KINDS) and not (folder() / FETCHED).exists()


STEP = Step("artifact", "putting the library into Maven's local repository", lambda: digest(str(repository()), Path(__file__), library.JAR),
            present, install)
