"""Where things lie in a checkout, or in the folder that the installed package keeps like one."""

import os
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent.parent
TOOLS = ROOT / "tools"
LOCKS = TOOLS / "requirements"  # the Python packages, pinned
LESSONS = ROOT / "lessons"
NOTEBOOKS = ROOT / "notebooks"
SOLUTIONS = ROOT / "solutions"
EXERCISES = ROOT / "exercises"
LIBRARY = ROOT / "lib"
WILD = ROOT / "wild"  # real systems beside ours
WEB = ROOT / "web"
WELCOME = NOTEBOOKS / "0-start-here" / "00-start-here.ipynb"

# The learner's own: working copies of the lessons, answers, progress. Kernels hear of it by the same variable.
DESK = Path(os.environ.get("DISTSYS_DESK") or ROOT / "desk").resolve()

# Everything that ./course makes for itself; deleting this folder undoes set-up.
STATE = ROOT / ".course"
STAMPS = STATE / "stamps"
LOGS = STATE / "log"
VENV = STATE / "venv"

# The installed command notes here which package it has unpacked (tools/installed/unpacking.py).
INSTALLED = (STATE / "package").exists()
# What a person types to call us. Messages name it; those of the library do by the variable, which all that we start inherits.
COMMAND = "distsys" if INSTALLED else "./course"
UPDATE = "pipx reinstall distsys" if INSTALLED else "git pull"
# What to do where our folder may not be written.
ELSEWHERE = f"{'set XDG_DATA_HOME to' if INSTALLED else 'clone the course into'} a folder of your own"
if INSTALLED:
    os.environ["DISTSYS_COMMAND"] = COMMAND


def shown(path: Path) -> str:
    """The path as a person in the checkout would type it; who has installed the course may be anywhere."""
    return str(path.relative_to(ROOT)) if path.is_relative_to(ROOT) and not INSTALLED else str(path)
