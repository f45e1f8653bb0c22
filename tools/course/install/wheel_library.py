"""The built library that goes into a wheel.

pipx builds a package from a URL twice, in two temporary clones: first only to learn its name, even if the URL is given one
(package_name_from_spec in pipx/commands/common.py). So the first build leaves its jars in the user's cache, and the second takes them.
"""

import json
import os
import shutil
import tempfile
from contextlib import suppress
from pathlib import Path

from ..base.paths import ROOT
from . import artifact, library


def cache() -> Path:
    """A relative path in the variable is to be ignored: https://specifications.freedesktop.org/basedir-spec/latest/"""
    chosen = Path(os.environ.get("XDG_CACHE_HOME", ""))
    return (chosen if chosen.is_absolute() else Path.home() / ".cache") / "distsys-wheel"


def files() -> list[Path]:
    """The record of the sources comes last, so a copy that was cut short is never taken for a whole one."""
    return [library.BUILT, library.ENGINE_JAR, artifact.COORDINATES, *sorted(library.JARS.glob("*.jar")), library.SOURCES]


def take() -> bool:
    """Empties the cache. Returns whether it held a build of these very sources, which is then in place."""
    try:
        if library.changed_since(cache() / library.SOURCES.relative_to(ROOT)):
            return False
        shutil.copytree(cache() / "lib", ROOT / "lib", dirs_exist_ok=True)
        return True
    except (OSError, ValueError):
        library.SOURCES.unlink(missing_ok=True)
        return False
    finally:
        shutil.rmtree(cache(), ignore_errors=True)


def leave() -> None:
    with suppress(OSError):  # the next build then takes longer
        for file in files():
            copy = cache() / file.relative_to(ROOT)
            copy.parent.mkdir(parents=True, exist_ok=True)
            shutil.copyfile(file, copy)


def build() -> list[Path]:
    """Returns the files for the wheel. Raises a Failure if the library cannot be built."""
    is_temporary = not library.present() and ROOT.is_relative_to(Path(tempfile.gettempdir()).resolve())
    if is_temporary and take():
        return files()
    library.build()
    artifact.COORDINATES.write_text(json.dumps(artifact.dependencies()), encoding="utf-8")
    if is_temporary:
        leave()
    return files()
