"""Where things lie in a checkout, or in the folder that the installed package keeps like one."""

import os
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
TOOLS = ROOT / "tools"
LOCKS = TOOLS / "requirements"  # the Python packages, pinned
SYLLABUS = "course.toml"
HANDOUT_LIST = ".course-handout"  # in a handout: its files, one per line


def course_around() -> Path:
    """The instructor's own course that this folder is in (docs/own-course.md), or else ours. Another copy of ours doesn't count."""
    if named := os.environ.get("DISTSYS_FOLDER"):
        return Path(named)
    try:
        found = next((folder for folder in (Path.cwd(), *Path.cwd().parents) if (folder / SYLLABUS).is_file()), ROOT)
    except OSError:  # the current folder has been deleted, or one above it may not be read
        return ROOT
    return ROOT if (found / "tools" / "course").is_dir() else found


# ROOT has the tools, the library and the manual. COURSE has the lessons, and all that is made from them.
COURSE = course_around()
OURS = COURSE == ROOT
if not OURS:  # for the programs that we start in other folders
    os.environ |= {"DISTSYS_FOLDER": str(COURSE), "DISTSYS_COURSE": str(ROOT)}
LESSONS = COURSE / "lessons"
NOTEBOOKS = COURSE / "notebooks"
SOLUTIONS = COURSE / "solutions"
EXERCISES = COURSE / "exercises"
CHECKS = COURSE / "checks"  # the Java sources of an instructor's own exercises
ENGINE = ROOT / "lib/engine"
LIBRARY = ROOT / "lib/course"  # its jar holds the engine too
CLASSROOM = ROOT / "lib/classroom"  # what only instructors need
WILD = ROOT / "lib/wild"  # real systems beside ours
ASSEMBLED = ROOT / "lib/target"  # the library's jar, and the jars that it needs
MODULES = (ENGINE, LIBRARY, CLASSROOM, WILD)  # of Maven; each may depend on those before it
WEB = ROOT / "web"
PICTURES = ENGINE / "src/main/resources/distsys/see"
DRAFT_SCRIPT = PICTURES / "draft.js"  # the marking page needs it too, so it is among the library's resources
LOOK = (PICTURES / "tokens.css", *sorted(PICTURES.glob("fonts/*")))  # what pages share with the pictures
WELCOME = min(NOTEBOOKS.glob("[0-9]*/[0-9]*.ipynb"), default=NOTEBOOKS / "0-start-here" / "00-start-here.ipynb")

# Everything that ./course makes for itself; deleting this folder undoes set-up.
STATE = COURSE / ".course"
# Whether someone else has set the course up for many users, as on a hub: docs/hub.md.
SHARED = os.path.exists(STATE / "prefix") and not os.access(STATE, os.W_OK)
HUB_DESK = "distsys-desk"  # in the folder that a student's server shows, which is usually their home


def default_desk() -> Path:
    """In a shared course, the desk around the current folder, or else the one in the user's home."""
    if not SHARED or os.access(COURSE / "desk", os.W_OK):
        return COURSE / "desk"
    here = Path(os.environ.get("PWD", "/"))  # unlike Path.cwd(), it cannot fail; ./course is a shell script, so it is set
    own = (folder for folder in (here, *here.parents) if os.access(folder / ".given", os.W_OK))
    return next(own, Path(os.path.expanduser("~")) / HUB_DESK)


# The learner's own: working copies of the lessons, answers, progress. Kernels hear of it by the same variable.
DESK = Path(os.environ.get("DISTSYS_DESK") or default_desk()).resolve()

STAMPS = STATE / "stamps"
# What commands make as they run.
SCRATCH = Path(os.environ.get("XDG_CACHE_HOME") or os.path.expanduser("~/.cache")) / "distsys" if SHARED else STATE
LOGS = SCRATCH / "log"
VENV = STATE / "venv"

# The installed command notes here which package it has unpacked (tools/installed/unpacking.py).
INSTALLED = (ROOT / ".course" / "package").exists()
# What a person types to call us. Messages name it; those of the library do by the variable, which all that we start inherits.
COMMAND = "distsys" if INSTALLED else str(ROOT / "course") if SHARED else "./course"
UPDATE = "pipx reinstall distsys" if INSTALLED else "git pull"
# What to do where our folder may not be written.
ELSEWHERE = f"{'set XDG_DATA_HOME to' if INSTALLED else 'clone the course into'} a folder of your own"
if INSTALLED:
    os.environ["DISTSYS_COMMAND"] = COMMAND


def shown(path: Path) -> str:
    """The path as a person in the course's folder would type it; who has installed our course may be anywhere."""
    return str(path.relative_to(COURSE)) if path.is_relative_to(COURSE) and not (INSTALLED and OURS) else str(path)
