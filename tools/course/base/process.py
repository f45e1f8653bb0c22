"""Child processes that never outlive us."""

import os
import re
import signal
import subprocess
from collections.abc import Iterator, Sequence
from contextlib import contextmanager, suppress
from contextvars import ContextVar
from itertools import takewhile
from pathlib import Path

from . import deadline
from .failure import Failure
from .paths import COMMAND, LOGS, ROOT, shown

# A stray option in one of these changes what the kernel prints, or is announced on its stderr.
JAVA_OPTION_VARIABLES = ("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS")

# Maven 3.9 says why a download failed on an indented line, for a dependency below one that names it (seen with 3.9.16).
CAUSE = re.compile(r"\[ERROR\] (\t.+|dependency: .+)")
CAUSE_LINES = 2

_running: set[subprocess.Popen[bytes]] = set()
_stopped: set[subprocess.Popen[bytes]] = set()
_inherited: ContextVar[tuple[int, ...]] = ContextVar("inherited", default=())


@contextmanager
def inheriting(descriptor: int) -> Iterator[None]:
    """Meanwhile, this thread's logged commands keep the file open. A lock on it lasts until the last of them ends: flock(2)."""
    before = _inherited.set((*_inherited.get(), descriptor))
    try:
        yield
    finally:
        _inherited.reset(before)


def without_java_options(environment: dict[str, str] | None = None) -> dict[str, str]:
    source = os.environ if environment is None else environment
    return {name: value for name, value in source.items() if name not in JAVA_OPTION_VARIABLES}


def stop(child: subprocess.Popen[bytes], patience: float = 5) -> None:
    """Ends the child and all it started: each child leads its own process group."""
    for ending in (signal.SIGTERM, signal.SIGKILL):
        try:
            os.killpg(child.pid, ending)
        except (ProcessLookupError, PermissionError):  # macOS gives EPERM for a group of zombies: https://stackoverflow.com/q/12521705
            break
        try:
            child.wait(patience)
            break
        except subprocess.TimeoutExpired:
            continue
    child.wait()


def stop_all() -> None:
    """Ends the commands that other threads are waiting for: Ctrl-C reaches only the main thread.

    Those threads get a KeyboardInterrupt, so that none of them takes its command's end for a failure.
    """
    for child in list(_running):
        _stopped.add(child)
        stop(child)


def logged(command: Sequence[str | Path], log_name: str, *, environment: dict[str, str] | None = None,
           append: bool = False, folder: Path = ROOT, seconds: float | None = None) -> tuple[int, Path]:
    """Runs a command with its output in a log file; an exception here (Ctrl-C) ends the command.

    :param seconds: if it runs longer, or past its job's deadline, it is stopped, and a Failure quotes the last line that it printed
    """
    seconds = deadline.remaining(seconds)
    LOGS.mkdir(parents=True, exist_ok=True)
    log = LOGS / f"{log_name}.log"
    with log.open("ab" if append else "wb") as output:
        try:
            child = subprocess.Popen([str(part) for part in command], stdin=subprocess.DEVNULL, stdout=output,
                                     stderr=subprocess.STDOUT, cwd=folder, env=environment, start_new_session=True,
                                     pass_fds=_inherited.get())
        except OSError as problem:
            raise Failure(f"{command[0]} cannot be started: {problem.strerror}; {COMMAND} doctor says what is missing.") from None
        _running.add(child)
        try:
            code = child.wait(seconds)
            if child in _stopped:
                raise KeyboardInterrupt
            return code, log
        except subprocess.TimeoutExpired:
            stop(child)
            last = "".join(log.read_text(errors="replace").strip().splitlines()[-1:])
            raise Failure(f"it was stopped after {seconds:g} s; its last line was “{last}” (see {shown(log)})") from None
        except BaseException:
            stop(child)
            raise
        finally:
            _running.discard(child)


def piped(command: Sequence[str], folder: Path, environment: dict[str, str]) -> subprocess.Popen[bytes]:
    """Starts a command to talk to, whose errors come with its output. It runs until `close` or `stop_all`."""
    child = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, cwd=folder,
                             env=environment, start_new_session=True)
    _running.add(child)
    return child


def close(child: subprocess.Popen[bytes]) -> None:
    stop(child)
    _running.discard(child)
    for pipe in filter(None, (child.stdin, child.stdout)):
        with suppress(BrokenPipeError):
            pipe.close()


def must(command: Sequence[str | Path], log_name: str, what: str, *, environment: dict[str, str] | None = None,
         telling: Sequence[str] = ("ERROR",), folder: Path = ROOT) -> None:
    """Runs a logged command and turns its failure into one sentence, with the first telling line of its log."""
    code, log = logged(command, log_name, environment=environment, folder=folder)
    if code != 0:
        lines = log.read_text(errors="replace").splitlines()
        first = next((at for word in telling for at, line in enumerate(lines) if word in line), len(lines) - 1)
        reason = with_cause(lines[first:]) if lines else f"exit code {code}"
        raise Failure(f"{what}: {reason} (the whole story: {shown(log)})")


def with_cause(lines: Sequence[str]) -> str:
    """The first line, and the cause if it follows on lines of its own."""
    causes = takewhile(bool, map(CAUSE.fullmatch, lines[1:1 + CAUSE_LINES]))
    return " ".join([lines[0].strip(), *(cause[1].strip() for cause in causes if cause)])
