"""Entry point of ./course. Standard library only: it runs before anything is installed."""

import os
import sys

if __name__ == "__main__":
    if os.name != "posix":  # such as Git Bash on Windows
        sys.exit("course: the course runs on Linux, macOS and WSL; on Windows, run `wsl --install`, then clone the course inside WSL.")
    from course.cli import main  # only now: it imports modules that Windows lacks
    sys.exit(main(sys.argv[1:]))
