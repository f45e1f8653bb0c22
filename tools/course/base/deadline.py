"""The time by which the current thread's job must end. Everything that waits for a process asks here how long it may wait."""

import time
from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar

_end: ContextVar[float | None] = ContextVar("end", default=None)


@contextmanager
def after(seconds: float) -> Iterator[None]:
    token = _end.set(time.monotonic() + seconds)
    try:
        yield
    finally:
        _end.reset(token)


def remaining(at_most: float | None = None) -> float | None:
    """Seconds, and never 0, which some libraries take for no limit. Outside a job, the answer is `at_most`."""
    end = _end.get()
    if end is None:
        return at_most
    left = max(round(end - time.monotonic(), 1), 0.1)
    return left if at_most is None else min(left, at_most)
