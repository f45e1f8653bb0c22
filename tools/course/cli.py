"""Takes the command line apart and calls the verb's module."""

import difflib
import errno
import importlib
import os
import signal
import sys
import traceback
from contextlib import suppress
from types import FrameType, ModuleType

from .base import locales
from .base.failure import INTERRUPTED, NO, OUR_FAULT, WRONG_USE, YES, Failure
from .base.paths import COMMAND, DESK, INSTALLED, LOGS, OURS, ROOT, SHARED, shown
from .base.process import JAVA_OPTION_VARIABLES
from .base.release import version
from .base.say import clear, progress, result
from .base.verbs import AUDIENCES, AUTHORS, CONTRIBUTORS, VERBS
from .content import syllabus
from .install import environment, first_start, jdk, temurin

NOT_WRITABLE = (errno.EACCES, errno.EPERM, errno.EROFS, errno.ENOSPC, errno.EDQUOT, errno.ENOTDIR, errno.EEXIST)
NAME = COMMAND.rpartition("/")[2]  # how messages begin
# Set when the verb is restarted inside the private environment, after set-up.
INSIDE = "COURSE_INSIDE"


def help_text() -> str:
    lines = ["Distributed Systems, Live", "", f"  {COMMAND + ' lab':<20}is all you need to begin", ""]
    for audience, verbs in AUDIENCES.items():
        if rows := [f"  {verb:<12} {VERBS[verb][1]}" for verb in verbs if verb in VERBS]:
            lines += [f"{audience}:", *rows, ""]
    lines += ["  help         this text", "  --version    the course's version", "", f"{COMMAND} VERB --help lists a verb's options.",
              *[f"The pages named above are in {ROOT / 'docs'}."] * INSTALLED,
              "Exit codes: 0 yes, 1 no, 2 cannot tell, 64 wrong use, 70 our fault, 130 stopped by Ctrl-C."]
    return "\n".join(lines)


def dispatch(arguments: list[str]) -> int:
    if not arguments or arguments[0] in ("help", "--help", "-h"):
        result(help_text())
        return YES
    verb, *rest = arguments
    if verb in CONTRIBUTORS and verb not in VERBS:
        raise Failure(f"{verb} works on the course itself; git clone its repository, and there ./course {verb} does it.", WRONG_USE)
    if verb in AUTHORS and INSTALLED and OURS and not {"--help", "-h"} & set(rest):
        raise Failure(f"{verb} works in a course's folder; start one with {COMMAND} new-course, or git clone ours.", WRONG_USE)
    if verb in ("--version", "-V"):
        result(f"{NAME} {version()}")
        return YES
    if verb not in VERBS:
        near = difflib.get_close_matches(verb, VERBS, 1)
        meant = f"did you mean {near[0]}?" if near else f"known are {', '.join(VERBS)} and help."
        raise Failure(f"there is no verb {verb!r}; {meant}", WRONG_USE)
    module_name, _, needs_environment = VERBS[verb]
    asks_for_help = ("--help" in rest or "-h" in rest) and verb != "nbgrader"
    if needs_environment and not asks_for_help and os.environ.get(INSIDE) != environment.python().as_posix():
        from .install import setup
        module = check_arguments(module_name, rest)
        syllabus.current()  # a mistake in it is told before the set-up, too
        needs_library, needs_cache = (getattr(module, name, lambda _: True)(rest) for name in ("needs_library", "needs_cache"))
        if verb == "lab" and first_start.applies():
            first_start.begin()
        else:
            setup.everything(with_library=needs_library, with_cache=needs_cache)
        for variable in JAVA_OPTION_VARIABLES:  # they would change what kernels print
            os.environ.pop(variable, None)
        os.environ[INSIDE] = environment.python().as_posix()
        python = str(environment.python())
        os.execv(python, [python, "-X", "utf8", *sys.argv])
    environment.isolate()
    if SHARED:  # before any command makes it with the usual mode: other students may be able to enter this one's home
        with suppress(OSError):
            DESK.mkdir(mode=0o700, parents=True, exist_ok=True)
    return importlib.import_module(f"course.{module_name}").main(rest)


def with_jdk(arguments: list[str]) -> int:
    """Does it, and if a JDK is missing, does it again once a person has let us fetch one."""
    try:
        return dispatch(arguments)
    except jdk.Missing as missing:
        if not temurin.offered(missing.why):
            raise
    return dispatch(arguments)


def check_arguments(module_name: str, arguments: list[str]) -> ModuleType:
    """Wrong use is told at once, not after minutes of set-up. Returns the verb's module."""
    module = importlib.import_module(f"course.{module_name}")
    module.parser().parse_args(arguments)
    return module


def on_terminate(signal_number: int, frame: FrameType | None) -> None:
    raise KeyboardInterrupt  # the same orderly end as Ctrl-C


def on_hangup(signal_number: int, frame: FrameType | None) -> None:
    """The terminal was closed. Children in sessions of their own do not get this signal, so we must end them."""
    signal.signal(signal.SIGHUP, signal.SIG_IGN)  # the shell and the kernel may each send one; the second must not interrupt the cleanup
    raise KeyboardInterrupt


def main(arguments: list[str]) -> int:
    signal.signal(signal.SIGTERM, on_terminate)
    if signal.getsignal(signal.SIGHUP) != signal.SIG_IGN:  # nohup asks us to outlive the terminal
        signal.signal(signal.SIGHUP, on_hangup)
    signal.signal(signal.SIGINT, signal.default_int_handler)  # background jobs of a script inherit "ignore"
    locales.ensure_utf8()
    try:
        return with_jdk(arguments)
    except Failure as failure:
        clear()
        progress(f"{NAME}: {failure}")
        return failure.code
    except KeyboardInterrupt:
        clear()
        progress(f"{NAME}: stopped. Run the same command again: what was finished is kept, the rest starts over.")
        return INTERRUPTED
    except BrokenPipeError:
        os.dup2(os.open(os.devnull, os.O_WRONLY), sys.stdout.fileno())
        return OUR_FAULT
    except Exception as fault:
        clear()
        if isinstance(fault, OSError) and fault.errno in NOT_WRITABLE:
            progress(f"{NAME}: {fault.filename or 'a file'} cannot be written ({fault.strerror}); "
                     "make room or give yourself the right, and run this again.")
            return NO
        where = report(traceback.format_exc())
        progress(f"{NAME}: a fault of ours ({type(fault).__name__}: {str(fault).splitlines()[0] if str(fault) else ''}); "
                 f"please report it with {where}.")
        return OUR_FAULT
    finally:
        first_start.stop()


def report(trace: str) -> str:
    try:
        LOGS.mkdir(parents=True, exist_ok=True)
        file = LOGS / "fault.log"
        file.write_text(trace)
        return shown(file)
    except OSError:
        return "the lines below\n" + trace
