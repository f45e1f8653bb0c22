"""Finds a full JDK, also beside an older default `java`."""

import os
import re
import shutil
import subprocess
import sys
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

from ..base.failure import Failure
from ..base.paths import COMMAND, ROOT

NEEDED = 25
# For a JVM that runs much code, each part briefly: the optimizing compiler would use more of the two cores than it saves.
SHORT_LIVED = "-XX:TieredStopAtLevel=1"
#: For work of a few seconds, during which the optimizing compiler would take half of the time. On two cores, this takes about a
#: quarter off lab 46's checks in a new JVM, and adds up to a tenth to a simulation of millions of events. docs/fault-search.md says how
#: to time those checks. The flags are in
#: https://docs.oracle.com/en/java/javase/25/docs/specs/man/java.html#advanced-jit-compiler-options-for-java
LESS_INLINING = ("-XX:FreqInlineSize=100", "-XX:InlineSmallCode=1000")
HUGE_PAGES = Path("/sys/kernel/mm/transparent_hugepage/enabled")  # Linux only
OWN = ROOT / ".course" / "jdk"  # what ./course setup --fetch-jdk has fetched, for all courses
REMEDY = (f"install one (Temurin {NEEDED}: https://adoptium.net) or set DISTSYS_JAVA_HOME to its folder, then run this again.")


class Missing(Failure):
    """There is none on this machine; one can be fetched."""

    def __init__(self, why: str) -> None:
        self.why = why
        super().__init__(f"{why}; {COMMAND} setup --fetch-jdk fetches one for the course alone, or {REMEDY}")


@dataclass(frozen=True)
class Jdk:
    home: Path
    version: str
    full: bool  # the kernel compiles cells, so it needs jdk.jshell and javac

    @property
    def major(self) -> int:
        return int(re.match(r"\d+", self.version)[0])

    @property
    def usable(self) -> bool:
        return self.major >= NEEDED and self.full

    @property
    def tested(self) -> bool:
        return self.major == NEEDED

    @property
    def java(self) -> Path:
        return self.home / "bin" / "java"


def read(home: Path) -> Jdk | None:
    """What the folder's `release` file says; every JDK build writes one."""
    try:
        release = (home / "release").read_text(errors="replace")
    except OSError:
        return None
    version = re.search(r'^JAVA_VERSION="(\d[^"]*)"', release, re.M)
    if not version or not os.access(home / "bin" / "java", os.X_OK):
        return None
    modules = re.search(r'^MODULES="([^"]*)"', release, re.M)
    full = (home / "bin" / "javac").exists() and (modules is None or "jdk.jshell" in modules[1].split())
    return Jdk(home, version[1], full)


def homes() -> Iterator[Path]:
    yield OWN  # who has it fetched wants it used
    if os.environ.get("JAVA_HOME"):
        yield Path(os.environ["JAVA_HOME"])
    if java := shutil.which("java"):
        yield Path(java).resolve().parent.parent
    if conda := os.environ.get("CONDA_PREFIX"):
        yield Path(conda) / "lib" / "jvm"
    yield Path(sys.prefix) / "lib" / "jvm"
    user = Path(os.path.expanduser("~"))
    for folder in (Path("/usr/lib/jvm"), user / ".sdkman/candidates/java", user / ".jdks", Path("/opt"), Path("/opt/java")):
        yield from sorted(folder.glob("*"), reverse=True)
    for folder in (Path("/Library/Java/JavaVirtualMachines"), user / "Library/Java/JavaVirtualMachines"):
        yield from sorted(folder.glob("*/Contents/Home"), reverse=True)
    yield from sorted(Path("/opt/homebrew/opt").glob("openjdk*/libexec/openjdk.jdk/Contents/Home"), reverse=True)
    if Path("/usr/libexec/java_home").exists():
        found = subprocess.run(["/usr/libexec/java_home", "-v", f"{NEEDED}+"], capture_output=True, text=True)
        if found.returncode == 0:
            yield Path(found.stdout.strip())


def find() -> Jdk:
    """The one that DISTSYS_JAVA_HOME names; otherwise the release that we test; otherwise a newer one."""
    if chosen := os.environ.get("DISTSYS_JAVA_HOME"):
        jdk = read(Path(chosen))
        if jdk and jdk.usable:
            return jdk
        raise Failure(f"DISTSYS_JAVA_HOME is {chosen}, which is not a full JDK {NEEDED} or newer; " + REMEDY)
    seen = [jdk for home in homes() if (jdk := read(home))]
    if usable := [jdk for jdk in seen if jdk.usable]:
        return next((jdk for jdk in usable if jdk.tested), usable[0])
    if jre := next((jdk for jdk in seen if jdk.major >= NEEDED), None):
        raise Missing(f"the Java {jre.version} in {jre.home} lacks javac or the module jdk.jshell, a full JDK is needed")
    newest = max(seen, key=lambda jdk: jdk.major, default=None)
    found = f"the newest found is {newest.version} in {newest.home}" if newest else "no Java was found"
    raise Missing(f"a JDK {NEEDED} or newer is needed, but {found}")


def untested(jdk: Jdk) -> str:
    """What to tell someone whose JDK is newer than ours."""
    return (f"JDK {jdk.version} in {jdk.home} is newer than {NEEDED}, the release that the course is tested with: "
            "cells compile more slowly, and a site built with it may not run")


def remedy_for_untested() -> str:
    if os.environ.get("DISTSYS_JAVA_HOME"):
        return f"unset DISTSYS_JAVA_HOME, or point it to a JDK {NEEDED}"
    return f"{COMMAND} setup --fetch-jdk downloads {NEEDED} for the course alone"


def batch_options() -> list[str]:
    """For a short-lived JVM that loads thousands of classes and allocates much, such as a lesson's kernel."""
    # SHORT_LIVED shrinks the code cache from 240 to 48 MB. A small code cache or metaspace triggers full collections as it fills.
    options = [SHORT_LIVED, "-XX:ReservedCodeCacheSize=240m", "-XX:MetaspaceSize=128m"]
    # In this mode a process must ask for huge pages, which save page faults: https://docs.kernel.org/admin-guide/mm/transhuge.html
    if os.access(HUGE_PAGES, os.R_OK) and "[madvise]" in HUGE_PAGES.read_text():
        options.append("-XX:+UseTransparentHugePages")
    return options
