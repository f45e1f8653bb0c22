"""Runs Maven on the JDK of the course."""

import os
import re
import shutil
import subprocess
from collections.abc import Sequence
from functools import cache
from pathlib import Path

from ..base import locales
from ..base.failure import Failure
from ..base.paths import ROOT
from ..base.process import must, without_java_options
from . import jdk

OLDEST = (3, 10)
DOWNLOAD_FAILED = re.compile("could not (transfer|resolve|be resolved)", re.I)
# During set-up the other core installs Python packages, so none is left for a concurrent collector.
MEMORY = "-XX:+UseSerialGC -Xms400m -Xmn250m"


def environment() -> dict[str, str]:
    given = without_java_options()
    own = given.get("MAVEN_OPTS", "")
    # Not in .mvn/jvm.config, because the JVM refuses to start if the user's options name another collector or a smaller heap.
    options = own if re.search(r"-XX:|-Xm", own) else f"{MEMORY} {own}"
    # UTF-8 is for the path of the checkout.
    return given | {"JAVA_HOME": str(jdk.find().home), "LC_ALL": locales.fallback(), "MAVEN_OPTS": options}


@cache
def command() -> Path:
    """The Maven on the PATH, or the wrapper, which fetches its own."""
    if found := shutil.which("mvn"):
        try:
            version = subprocess.run([found, "-v"], capture_output=True, text=True, env=environment()).stdout
            number = re.search(r"Apache Maven (\d+)\.(\d+)", version)
            if number and (int(number[1]), int(number[2])) >= OLDEST:
                return Path(found)
        except OSError:
            pass
    return ROOT / "mvnw"


def has_all(class_path: Path) -> bool:
    """Whether every jar in this file of dependency:build-classpath is there. They lie in Maven's folder, which others may empty."""
    return class_path.exists() and all(map(os.path.exists, class_path.read_text().strip().split(os.pathsep)))


def wrapper_environment() -> dict[str, str]:
    """mvnw unpacks Maven in TMPDIR, and trusts what it then moves to this folder. Only within one file system is that move atomic."""
    if command() != ROOT / "mvnw":
        return {}
    folder = Path(os.environ.get("MAVEN_USER_HOME") or os.path.expanduser("~/.m2")) / "wrapper"
    folder.mkdir(parents=True, exist_ok=True)
    return {"TMPDIR": str(folder)}


def run(goals: Sequence[str], log_name: str, what: str) -> None:
    options = ["-B", "-ntp", "-Dstyle.color=never"]
    try:
        must([command(), *options, *goals], log_name, what, environment=environment() | wrapper_environment(),
             telling=("ERROR] /", "COMPILATION ERROR", "ERROR", "wget", "curl"))
    except Failure as failure:
        if DOWNLOAD_FAILED.search(str(failure)) and (os.environ.get("https_proxy") or os.environ.get("HTTPS_PROXY")):
            raise Failure(f"{failure}. Maven ignores HTTPS_PROXY; name your proxy in ~/.m2/settings.xml "
                          "(https://maven.apache.org/guides/mini/guide-proxies.html).") from None
        raise
