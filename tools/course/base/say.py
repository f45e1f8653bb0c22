"""Progress goes to stderr, results to stdout."""

import sys


def progress(line: str) -> None:
    clear()
    sys.stderr.write(f"{line}\n")  # in one piece: two threads may speak at the same time
    sys.stderr.flush()


def fault(line: str) -> None:
    """Something that makes this command fail, though it goes on."""
    progress(f"  {line}")


def transient(line: str) -> None:
    """A line that the next one replaces; only people see it, not log files."""
    if sys.stderr.isatty():
        print(f"\r\033[K{line}", end="", file=sys.stderr, flush=True)


def clear() -> None:
    transient("")


def counted(number: int, what: str) -> str:
    """1 hint, 2 hints; 2 guesses."""
    return f"{number} {what}" + ("" if number == 1 else "s" if what[-1] != "s" else "es")


def result(line: str) -> None:
    print(line, flush=True)
