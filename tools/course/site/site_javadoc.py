"""The Javadoc of the public API, as a part of the site."""

import shutil
from functools import cache
from pathlib import Path

from ..base.failure import Failure
from ..base.paths import ROOT, STATE
from ..base.process import must
from ..base.steps import Step, digest
from ..install import jdk, kernel, library
from . import public_api

BUILT = STATE / "javadoc"
PLACE = Path("api")  # in the site
FRAGMENT = "javadoc"  # a link to a source file that ends in #javadoc leads to the file's Javadoc
WAY_BACK = '<p style="margin:8px"><a href="{@docRoot}/../docs/index.html">&larr; The manual</a></p>'
GROUPS = {"What cells and tests call": "*", "The course's protocols": "distsys.algo.*",
          "The lessons' figures": "distsys.figures*:distsys.wild.figures"}


@cache
def sources() -> dict[Path, Path]:
    """The files of the public types and their packages, each with its page."""
    return {file: place.with_name(f"{place.stem.replace('package-info', 'package-summary')}.html")
            for file, place in public_api.files().items()}


def page_of(file: Path, start: Path) -> Path:
    """Its place in the site. `start` links to it; both are relative to the course's folder."""
    if ROOT / file not in sources():
        raise Failure(f"site: {start} links to the Javadoc of {file.name}, which is not part of "
                      f"the public API; leave out #{FRAGMENT}.")
    return PLACE / sources()[ROOT / file]


def write() -> None:
    """https://docs.oracle.com/en/java/javase/25/docs/specs/man/javadoc.html"""
    shutil.rmtree(BUILT, ignore_errors=True)
    jars = ":".join(map(str, [library.JAR, kernel.jjava(), *sorted(library.JARS.glob("*.jar"))]))
    groups = [word for title, packages in GROUPS.items() for word in ("-group", title, packages)]
    title = "Distributed Systems, Live"
    must([jdk.find().java.with_name("javadoc"), f"-J{jdk.SHORT_LIVED}", "-J-Duser.language=en",
          "-d", BUILT, "-quiet", "-Xdoclint:none", "-notimestamp", "-nohelp", "-notree",
          "--no-fonts", "-encoding", "UTF-8", "-windowtitle", title, "-doctitle", title, *groups,
          "-top", WAY_BACK, "-sourcepath", ":".join(map(str, public_api.FOLDERS)),
          "-classpath", jars, *sources()],
         "site-javadoc", "site: the Javadoc could not be written", telling=("error",))


STEP = Step("site-javadoc", "writing the Javadoc",
            lambda: digest(jdk.find().home / "release", Path(__file__), sources()),
            (BUILT / "index.html").exists, write)
