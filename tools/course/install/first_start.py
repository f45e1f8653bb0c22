"""The first ./course lab opens the lesson while the library is still being built, which is most of the set-up's time.

The set-up runs in a child process, because ./course replaces itself with the private Python on the way, and threads would not survive
that. Its children do: https://pubs.opengroup.org/onlinepubs/9799919799/functions/exec.html
"""

import os
import signal
import sys
import time
from collections.abc import Callable
from contextlib import suppress

from ..base.failure import INTERRUPTED
from ..base.paths import STATE, TOOLS
from ..base.steps import due
from . import environment, extension, kernel, library, temurin

CHILD = "DISTSYS_SETUP_PID"  # empty unless the set-up is running
FLAG = "--beside-lab"
POLL_SECONDS = 0.1
FAILED = STATE / "setup-failed"  # exists from a failure until the next `spawn`, so that the server can tell its pages


def applies() -> bool:
    """A wheel brings its library. After an update, JupyterLab waits, so that no new lesson meets the old kernel."""
    return not library.present() and not kernel.present()


def can_show_lessons() -> bool:
    return kernel.specification_file().exists() and not any(map(due, (*environment.steps(), kernel.NAMED, extension.STEP)))


def begin() -> None:
    """Returns as soon as JupyterLab can start."""
    temurin.offer_tested()  # also notices a missing JDK, which the child could not offer to download
    spawn([sys.executable, "-X", "utf8", str(TOOLS / "main.py"), "setup", FLAG])
    wait(until=can_show_lessons)


def spawn(command: list[str]) -> None:
    """In a process group of its own, so that only `stop` interrupts it, and only once. A Popen might reap it before `wait` does."""
    FAILED.unlink(missing_ok=True)
    no_input = (os.POSIX_SPAWN_OPEN, 0, os.devnull, os.O_RDONLY, 0)
    # With SIGTTOU blocked, a background group may always write to the terminal (POSIX, XBD 11.1.4).
    child = os.posix_spawn(command[0], command, os.environ, file_actions=[no_input], setpgroup=0, setsigmask=[signal.SIGTTOU])
    os.environ[CHILD] = str(child)


def wait(until: Callable[[], bool]) -> None:
    """Also returns once the set-up is complete. If that fails, it has said why, and this exits with its code."""
    while os.environ.get(CHILD) and not until():
        ended, status = os.waitpid(int(os.environ[CHILD]), os.WNOHANG)
        if not ended:
            time.sleep(POLL_SECONDS)
            continue
        del os.environ[CHILD]
        if code := os.waitstatus_to_exitcode(status):
            note_failure()
            sys.exit(code if code > 0 else INTERRUPTED)


def stop() -> None:
    if child := os.environ.pop(CHILD, ""):
        os.kill(int(child), signal.SIGTERM)
        os.waitpid(int(child), 0)
        note_failure()  # another terminal's server may still be waiting


def note_failure() -> None:
    with suppress(OSError):  # a full disk may be the cause
        FAILED.touch()
