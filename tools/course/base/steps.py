"""Set-up as steps that are redone only when their inputs change.

A step's stamp holds the digest of its inputs and is written last, so an interrupted step runs again. It must then trust nothing
that it left behind: either its work overwrites all of that, or its `reset` removes it.
"""

import fcntl
import hashlib
import os
import time
from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

from .failure import Failure
from .paths import COMMAND, ELSEWHERE, ROOT, STAMPS, STATE
from .process import inheriting
from .say import progress

IN_ROOT = os.path.join(ROOT, "")


@dataclass(frozen=True)
class Step:
    name: str
    title: str
    inputs: Callable[[], str]
    present: Callable[[], bool]
    work: Callable[[], None]
    seconds: int = 0  # what it usually takes the first time, on two cores
    reset: Callable[[], None] = lambda: None  # precedes the work, unless the last attempt was finished


def digest(*parts: str | Path | Iterable[Path]) -> str:
    """One hash over strings and over the names and contents of files."""
    sha = hashlib.sha256()
    for part in parts:
        if isinstance(part, str):
            sha.update(f"{len(part)} {part}\n".encode())
            continue
        for file in [part] if isinstance(part, Path) else sorted(part):
            content = file.read_bytes()
            # Every command hashes thousands of files, and Path.relative_to would take most of its time.
            name = path.removeprefix(IN_ROOT) if (path := str(file)).startswith(IN_ROOT) else file.name
            sha.update(f"{name} {len(content)}\n".encode())
            sha.update(content)
    return sha.hexdigest()[:16]


@contextmanager
def writing(file: Path) -> Iterator[None]:
    """A full disk fails a write, not an open, so the error has no file name until it gets one here."""
    try:
        yield
    except OSError as error:
        error.filename = error.filename or str(file)
        raise


def write_atomically(file: Path, text: str) -> None:
    """A reader sees the old content or the new one, never half of it."""
    file.parent.mkdir(parents=True, exist_ok=True)
    draft = file.with_name(f".{file.name}.{os.getpid()}")
    try:
        with writing(file):
            draft.write_text(text, encoding="utf-8", newline="\n")
        os.replace(draft, file)
    finally:
        draft.unlink(missing_ok=True)


def stamped(name: str) -> str:
    stamp = STAMPS / name
    return stamp.read_text() if stamp.exists() else ""


def stamp(name: str, key: str) -> None:
    write_atomically(STAMPS / name, key)


def forget(name: str) -> None:
    """The step counts as unfinished."""
    (STAMPS / name).unlink(missing_ok=True)


def due(step: Step) -> bool:
    return stamped(step.name) != step.inputs() or not step.present()


def ensure(steps: Iterable[Step], quietly: bool = False) -> None:
    say: Callable[[str], None] = (lambda _: None) if quietly else progress
    for step in filter(due, steps):
        # If only we are killed, the step's commands run on. They hold this lock, so that the next attempt waits for them.
        with exclusively(f"{step.name}.lock", STAMPS) as lock, inheriting(lock):
            key = step.inputs()  # taken before the work: what is edited meanwhile is due again
            finished = stamped(step.name)
            if finished == key and step.present():
                continue  # whoever held the lock has done it
            forget(step.name)
            say(f"{step.title} …")
            start = time.monotonic()
            if not finished:
                step.reset()
            step.work()
            stamp(step.name, key)
        say(f"  {step.name}: done in {time.monotonic() - start:.0f} s")


@contextmanager
def exclusively(name: str = "lock", state: Path | None = None) -> Iterator[int]:
    """Two terminals may call ./course at once: one sets up, the other waits for it. Yields the lock's file descriptor."""
    state = state or STATE
    try:
        state.mkdir(parents=True, exist_ok=True)
        lock = (state / name).open("w")
    except OSError as problem:
        raise Failure(f"{state} cannot be written ({problem.strerror}); "
                      f"{ELSEWHERE} and run the course from there.") from None
    with lock:
        try:
            fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            progress(f"another {COMMAND} is setting up the course; waiting for it …")
            fcntl.flock(lock, fcntl.LOCK_EX)
        yield lock.fileno()
