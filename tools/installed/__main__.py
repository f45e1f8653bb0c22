"""Unpacks the course if this package has not done so yet, chooses the desk, and leaves the rest to the course's own tools."""

import os
import sys
from pathlib import Path
from typing import NoReturn

# Settings of another Python must not reach the course's own.
FOREIGN = ("PYTHONHOME", "PYTHONPATH", "PYTHONSTARTUP")


def main() -> NoReturn:
    if os.name != "posix":
        sys.exit("distsys: the course runs on Linux, macOS and WSL; on Windows, run `wsl --install`, then install the course inside WSL.")
    from . import desk, unpacking  # only now: they import modules that Windows lacks
    try:
        course = unpacking.course()
        chosen = desk.near(Path.cwd())
    except OSError as problem:
        sys.exit(f"distsys: {problem.filename or 'this folder'} cannot be used ({problem.strerror}); "
                 "make room or give yourself the right, or set XDG_DATA_HOME to a folder that can be written.")
    except KeyboardInterrupt:
        sys.exit(130)
    environment = {name: value for name, value in os.environ.items() if name not in FOREIGN}
    environment.setdefault("DISTSYS_DESK", str(chosen))
    os.execve(sys.executable, [sys.executable, "-X", "utf8", str(course / "tools" / "main.py"), *sys.argv[1:]], environment)


if __name__ == "__main__":
    main()
