"""python3 lockstep.py FILE [ARGUMENT ...] runs a node on the simulator's clock and seed.

See docs/lock-step.md. It runs on the node's own python3, not the course's, so Python 3.9, which macOS has,
must be enough. The other modules share this one's prefix, so that they cannot shadow a module of the node's.
"""

import sys

sys.dont_write_bytecode = True  # leaves the user's folder, and ours, unchanged
STARTUP_MODULES = set(sys.modules)  # `python3 FILE` has these too, whatever is next to FILE

import atexit
import os
import pkgutil
import runpy
import traceback
from importlib.machinery import PathFinder

import lockstep_clock
import lockstep_random
import lockstep_refusals
import lockstep_streams
import lockstep_threads
from lockstep_protocol import Protocol
from lockstep_scheduler import Scheduler


def repeat_at_exit(error: Exception, protocol: Protocol) -> None:
    """The verdict explains an exit by the last step's log, but other threads may delay the exit."""
    crashed_in = protocol.steps

    @atexit.register
    def repeat() -> None:
        if protocol.steps != crashed_in:
            traceback.print_exception(type(error), error, error.__traceback__)


def forget_shadowed_modules(folder: str) -> None:
    """Lets the node import its own queue.py, for example, although the launcher has imported Python's."""
    for name in set(sys.modules) - STARTUP_MODULES - {pkgutil.__name__}:  # run_path() imports pkgutil
        package = name.partition(".")[0]
        own = PathFinder.find_spec(package, [folder])
        # A folder without __init__.py shadows nothing, and nothing shadows a built-in or frozen module:
        # https://docs.python.org/3/reference/import.html#the-meta-path
        origin = getattr(getattr(sys.modules[name], "__spec__", None), "origin", None)
        if own and own.has_location and origin not in ("built-in", "frozen"):
            del sys.modules[name]


def main() -> None:
    protocol = Protocol()
    scheduler = Scheduler(protocol)
    lockstep_streams.install(scheduler)
    lockstep_clock.install(scheduler)
    lockstep_random.install(protocol.seed)
    lockstep_threads.install(scheduler)
    lockstep_refusals.install(scheduler)
    del sys.argv[0]  # the node sees the arguments and the import path of `python3 FILE`
    sys.path[0] = os.path.dirname(os.path.realpath(sys.argv[0]))
    forget_shadowed_modules(sys.path[0])
    protocol.begin_step()
    try:
        runpy.run_path(sys.argv[0], run_name="__main__")
    except Exception as error:
        repeat_at_exit(error, protocol)
        raise
    finally:
        # Late in Python's shutdown, a daemon thread that is given the turn never returns it.
        scheduler.current.preemptible = False


if __name__ == "__main__":
    main()
