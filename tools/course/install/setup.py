"""Set-up: everything a fresh machine needs, and after a change only what the change asks for."""

from collections.abc import Iterator
from contextlib import contextmanager, suppress
from threading import Thread

from ..base.failure import Failure
from ..base.paths import OURS
from ..base.process import stop_all
from ..base.say import progress
from ..base.steps import due, ensure, exclusively
from ..base.together import ensure_together
from . import artifact, environment, extension, kernel, library, temurin


def everything(with_library: bool = True, with_cache: bool = True) -> None:
    """`with_library=False` leaves an installed kernel as it is, also if the library has changed since. `with_cache=False` leaves the
    kernel's start-up cache to `cache_meanwhile`."""
    temurin.offer_tested()  # before the long steps: without a JDK they are in vain
    jupyter, first, last = environment.steps(), [], []
    if with_library or not kernel.present() or any(map(due, jupyter)):  # a new environment has no kernel
        jupyter += [extension.STEP, *[kernel.NAMED] * (not kernel.present())]
        first = [library.STEP]
        # Projects that use the library get the new one, too.
        last = [kernel.STEP, *[kernel.CACHE] * with_cache, *[artifact.STEP] * (OURS and artifact.present())]
    if not any(map(due, (*jupyter, *first, *last))):
        return  # without the lock: another terminal may hold it for the cache
    with exclusively():
        if not kernel.present():
            progress("Setting up the course. This happens only once; after that, it needs no network.")
        ensure_together(jupyter, first)
        ensure_together(last)


def library_only() -> None:
    """For the commands that need no notebook."""
    temurin.offer_tested()
    if not due(library.STEP):
        return
    with exclusively():
        if not library.present():
            progress("Building the course's library. This happens only once.")
        ensure_together([library.STEP])


@contextmanager
def cache_meanwhile() -> Iterator[None]:
    """Trains the kernel's start-up cache in the background, without a word. If that is cut short, the next start tries again."""
    def train() -> None:
        with suppress(Failure, KeyboardInterrupt), exclusively():
            ensure([kernel.CACHE], quietly=True)

    training = Thread(target=train, daemon=True)
    if due(kernel.CACHE):
        training.start()
    try:
        yield
    finally:
        stop_all()
