"""Does independent work at the same time. For chains of set-up steps, it shows what is being done and how long it will still take."""

import time
from collections.abc import Callable, Iterable, Sequence
from concurrent.futures import FIRST_EXCEPTION, ThreadPoolExecutor, wait
from dataclasses import dataclass

from .process import stop_all
from .say import clear, transient
from .steps import Step, due, ensure

TICK = 0.5  # seconds between two updates of the status line


@dataclass
class Chain:
    """Steps that must be done in order. The first one in `left` is being done, since `began`."""

    left: list[Step]
    began: float = 0

    def work(self) -> None:
        while self.left:
            self.began = time.monotonic()
            ensure(self.left[:1])
            self.left = self.left[1:]


def status(chains: Iterable[Chain], now: float) -> str:
    """The step that the others wait for, and the time that is usually left at this point."""
    busy = [(steps, now - chain.began) for chain in chains if (steps := chain.left)]
    if not busy:
        return ""
    steps, spent = max(busy, key=lambda one: sum(step.seconds for step in one[0]) - one[1])
    left = sum(step.seconds for step in steps) - spent
    return f"  {steps[0].title}: {spent:.0f} s, " + (f"about {max(left, 1):.0f} s to go" if left > -1 else "longer than usual")


def ensure_together(*chains: Sequence[Step]) -> None:
    """Like `ensure` for each chain. The first failure, or Ctrl-C, ends the commands of all of them."""
    running = [Chain(list(steps), time.monotonic()) for steps in chains if any(map(due, steps))]
    if running:
        side_by_side(*(chain.work for chain in running), told=lambda: status(running, time.monotonic()))


def side_by_side(*works: Callable[[], None], told: Callable[[], str] = str) -> None:
    """Runs each in a thread of its own. The first failure, or Ctrl-C, ends the logged commands of all of them.

    :param told: the status line
    """
    with ThreadPoolExecutor(len(works)) as pool:
        futures = [pool.submit(work) for work in works]
        try:
            while True:
                done, pending = wait(futures, TICK, FIRST_EXCEPTION)
                for future in done:
                    future.result()
                if not pending:
                    return
                transient(told())
        finally:
            clear()
            while wait(futures, 0.1).not_done:  # a thread may start its next command before it notices
                stop_all()
