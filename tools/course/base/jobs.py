"""One queue of work for all cores: whenever one is free, it takes the first job that can start."""

import subprocess
import time
from collections.abc import Callable, Iterator, Sequence
from concurrent.futures import FIRST_COMPLETED, Future, ThreadPoolExecutor, wait
from dataclasses import dataclass

from . import deadline
from .failure import Failure

SECONDS = 20 * 60  # a job that hangs must fail by name before CI cuts off the whole run
FULL_DEPTH_SECONDS = 3 * 60 * 60


@dataclass(frozen=True)
class Result:
    """What a job found. Each failure and each skipped test is one line that says why."""

    passed: int = 0
    failures: Sequence[str] = ()
    skipped: Sequence[str] = ()
    notes: Sequence[str] = ()  # worth a line in the summary although nothing is wrong


@dataclass(frozen=True, eq=False)
class Job:
    part: str  # the line of the summary that it counts for
    name: str
    work: Callable[[], Result | None]  # None if it only prepares for other jobs
    after: Sequence["Job"] = ()  # these must have succeeded first
    holds: str = ""  # jobs that hold the same thing never run at the same time


@dataclass(frozen=True)
class Done:
    job: Job
    result: Result
    seconds: float


def with_prerequisites(jobs: Sequence[Job]) -> list[Job]:
    """Each job once, and what others wait for at the front, so that no core is left idle while it runs."""
    first: dict[Job, None] = {}

    def add(job: Job) -> None:
        for earlier in job.after:
            add(earlier)
            first[earlier] = None

    for job in jobs:
        add(job)
    return list(first | dict.fromkeys(jobs))


def timed(job: Job, seconds: float) -> Done:
    start = time.monotonic()
    try:
        with deadline.after(seconds):
            result = job.work() or Result()
    except subprocess.TimeoutExpired:
        result = Result(failures=[f"it was stopped after {seconds:g} s"])
    except Failure as failure:
        result = Result(failures=[str(failure)])
    return Done(job, result, time.monotonic() - start)


def run(jobs: Sequence[Job], stop: Callable[[], None], workers: int, seconds: float = SECONDS) -> Iterator[Done]:
    """Yields each job as it ends. One whose prerequisite has failed counts as skipped.

    :param stop: ends the processes of the running jobs, after Ctrl-C or a bug in a job
    :param seconds: the time limit of each job
    """
    waiting = with_prerequisites(jobs)
    running: dict[Future[Done], Job] = {}
    succeeded: dict[Job, bool] = {}

    def can_start(job: Job) -> bool:
        return all(earlier in succeeded for earlier in job.after) and not (job.holds and any(job.holds == one.holds
                                                                                             for one in running.values()))

    with ThreadPoolExecutor(workers) as pool:
        try:
            while waiting or running:
                while len(running) < workers and (job := next(filter(can_start, waiting), None)):
                    waiting.remove(job)
                    if failed := [earlier.name for earlier in job.after if not succeeded[earlier]]:
                        succeeded[job] = False
                        yield Done(job, Result(skipped=[f"it needs “{failed[0]}”, which did not succeed"]), 0)
                    else:
                        running[pool.submit(timed, job, seconds)] = job
                for future in wait(running, return_when=FIRST_COMPLETED).done:
                    del running[future]
                    done = future.result()
                    succeeded[done.job] = not done.result.failures
                    yield done
        finally:
            while wait(running, 0.1).not_done:  # a job may start its next process before it notices
                stop()
