"""Which of the library's types are meant for users, and so get a page of Javadoc."""

import re
from functools import cache
from pathlib import Path

from ..base.paths import ENGINE, MODULES, ROOT

FOLDERS = [module / "src" / "main" / "java" for module in MODULES]
IMPORT = re.compile(r"\bimport (?:static )?(distsys(?:\.[a-z]\w*)*)\.[A-Z*]")
PUBLIC = re.compile(r"^(?:@\S+ )*public ", re.M)
# Users meet these without a lesson importing them: in their own checks, or in a signature.
NOT_IMPORTED = ("judge/grade/*", "run/sim/Steering", "see/play/NodeCard", "see/touch/Knob",
                "see/view/Description", "trace/type/*")


def imported_packages() -> set[str]:
    """Those that every cell, a lesson or the manual imports."""
    texts = [ENGINE / "src/main/resources/distsys/run/imports.jsh", *ROOT.glob("docs/*.md"),
             *ROOT.glob("lessons/**/*.java")]
    return {name for file in texts for name in IMPORT.findall(file.read_text(encoding="utf-8"))}


@cache
def files() -> dict[Path, Path]:
    """The sources of the public types and their packages, each with its path below `java/`."""
    patterns = [*(f"{name.replace('.', '/')}/*" for name in imported_packages()),
                *(f"distsys/{pattern}" for pattern in NOT_IMPORTED)]
    found = {file: file.relative_to(folder) for folder in FOLDERS for pattern in patterns
             for file in folder.glob(f"{pattern}.java")}
    return {file: place for file, place in sorted(found.items())
            if file.stem == "package-info" or PUBLIC.search(file.read_text(encoding="utf-8"))}
