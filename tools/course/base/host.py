"""How much work this machine can do at a time, and how fast."""

import os
import random
import time
from contextlib import suppress
from pathlib import Path

JOB_BYTES = 3 * 2**30  # the largest job has a browser, JupyterLab and a kernel
# A container's limits: https://docs.kernel.org/admin-guide/cgroup-v2.html. Both files say "max" if there is none.
CGROUP = Path("/sys/fs/cgroup")
REFERENCE_SECONDS = 0.0026  # what `slowness` measured on the machine for which the budgets were set


def cores() -> int:
    count = len(os.sched_getaffinity(0)) if hasattr(os, "sched_getaffinity") else os.cpu_count() or 1
    with suppress(OSError, ValueError):
        quota, period = map(int, (CGROUP / "cpu.max").read_text().split())
        count = min(count, -(-quota // period))
    return count


def memory() -> int:
    """In bytes."""
    size = os.sysconf("SC_PAGE_SIZE") * os.sysconf("SC_PHYS_PAGES")
    with suppress(OSError, ValueError):
        size = min(size, int((CGROUP / "memory.max").read_text()))
    return size


def workers() -> int:
    """One job per core, as far as the memory allows."""
    return max(1, min(cores(), memory() // JOB_BYTES))


def slowness() -> float:
    """The processor time of a fixed piece of work, relative to the reference machine. One sample takes a few milliseconds."""
    draws = random.Random(0)
    numbers = [draws.random() for _ in range(20_000)]
    start = time.thread_time()
    numbers.sort()  # in C, so the version of Python matters little
    return (time.thread_time() - start) / REFERENCE_SECONDS
