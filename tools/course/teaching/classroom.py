"""What the commands that read a class's submissions share. lib/classroom does their work."""

import os
from pathlib import Path

from ..base.failure import WRONG_USE, Failure
from ..base.paths import ROOT, SOLUTIONS

LAYOUTS = ("student", "assignment", "moodle", "canvas")
LAYOUT_HELP = ("where that cannot be told: whether students or assignments come first, or whose "
               "download it is")
# For the JVM. An own course may borrow our questions.
WRITTEN_QUESTIONS = f"-Ddistsys.solutions={SOLUTIONS}{os.pathsep}{ROOT / 'solutions'}"


def submissions(verb: str, name: str) -> Path:
    """Raises a Failure unless it is a folder or a .zip that can hold them."""
    place = Path(name)
    if not place.is_dir() and not (place.is_file() and place.suffix.lower() == ".zip"):
        problem = f"{place} is not a folder or a .zip" if place.exists() else f"there is no {place}"
        raise Failure(f"{verb}: {problem}; name the submissions of a class.", WRONG_USE)
    if (place / "week.toml").is_file():
        raise Failure(f"{verb}: {place} holds results; name the submissions instead.", WRONG_USE)
    return place
