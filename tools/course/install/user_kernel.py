"""A copy of the kernel's specification in the user's own Jupyter folder, where VS Code looks.

https://docs.jupyter.org/en/latest/use/jupyter-directories.html#data-files
"""

import json
import os
import sys
from pathlib import Path

from ..base.paths import COURSE, SCRATCH, STATE
from ..base.steps import write_atomically

PLACE = SCRATCH / "user-kernel"  # names the copy, so that updates and `uninstall` find it
# Read on import, before environment.isolate() replaces it.
CHOSEN = os.environ.get("JUPYTER_DATA_DIR", "")


def data_folder() -> Path:
    """As jupyter_data_dir in jupyter_core/paths.py. A terminal of our own lab has our folder."""
    if CHOSEN and Path(CHOSEN).parts[-3:] != (STATE.name, "jupyter", "data"):
        return Path(CHOSEN).absolute()
    if sys.platform == "darwin":
        return Path.home() / "Library" / "Jupyter"
    return Path(os.environ.get("XDG_DATA_HOME") or Path.home() / ".local" / "share") / "jupyter"


def register(specification: Path) -> Path:
    """Returns the copy. It replaces that of another course, since notebooks name one kernel."""
    copy = data_folder() / "kernels" / specification.parent.name / specification.name
    write_atomically(copy, specification.read_text(encoding="utf-8"))
    write_atomically(PLACE, str(copy))
    return copy


def registered() -> Path | None:
    """The copy, unless there is none or another course has replaced it."""
    try:
        copy = Path(PLACE.read_text(encoding="utf-8"))
        variables = json.loads(copy.read_text(encoding="utf-8"))["env"]
        course = variables.get("DISTSYS_FOLDER") or variables["DISTSYS_COURSE"]
    except (OSError, ValueError, KeyError):
        return None
    return copy if course == str(COURSE) else None
