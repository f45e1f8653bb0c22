"""Runs JShell scripts in the notebook's kernel, and then whatever the user types.

JShell's own tool reads a script line by line, so it runs half of a statement whose next line begins
with a dot. It also goes on after an error, and exits with 0.
"""

import re
import signal
import sys
from contextlib import suppress
from pathlib import Path

from ..base.failure import INTERRUPTED, YES, Failure
from ..base.paths import COMMAND
from ..base.say import progress, result
from . import jshell_script, kernel_session
from .jshell_script import Cell, Command
from .kernel_session import CellError, Session

STANDARD_INPUT = "-"
# What the plain shell imports, as JShell's start-up script DEFAULT does since JEP 511.
JDK_IMPORTS = "import module java.base;"


class ScriptError(Exception):
    """Its message begins with the script's name."""


class Exit(Exception):
    def __init__(self, code: int) -> None:
        self.code = code


def read(name: str) -> str:
    try:
        content = sys.stdin.buffer.read() if name == STANDARD_INPUT else Path(name).read_bytes()
        return re.sub(r"\r\n?", "\n", content.decode("utf-8-sig"))
    except OSError as problem:
        raise CellError(f"{name} cannot be read ({problem.strerror}).") from None
    except UnicodeDecodeError:
        raise CellError(f"{name} is not in UTF-8; save it in that encoding.") from None


class Runner:
    def __init__(self, session: Session) -> None:
        self.session = session
        self.open_files: list[str] = []

    def run_file(self, name: str) -> None:
        """Raises a ScriptError at the first error, and a CellError if the file cannot be read."""
        if name in self.open_files:
            raise CellError(f"{name} opens itself.")
        script = read(name)
        shown = "standard input" if name == STANDARD_INPUT else name
        self.open_files.append(name)
        try:
            for part in jshell_script.parts(script, self.session.is_complete):
                try:
                    self.run_part(part)
                except CellError as error:
                    raise located(shown, str(error), part) from None
        except Exit as ending:
            if ending.code == YES:
                self.require_resolved(shown)
            raise
        finally:
            self.open_files.pop()
        self.require_resolved(shown)

    def require_resolved(self, shown: str) -> None:
        """JShell accepts a class that uses an unknown name, since that may be declared later."""
        if why := self.session.run("distsys.kernel.Evaluation.firstUnresolved()"):
            raise ScriptError(f"{shown}: {why}")

    def run_part(self, part: Cell | Command) -> None:
        match part:
            case Cell(source, first_line):
                # With the empty lines, the kernel's line numbers are those of the file.
                value = self.session.run("\n" * (first_line - 1) + source)
                if value is not None:
                    result(value)
            case Command(name, file) if "/open".startswith(name):
                if not file:
                    raise CellError("/open needs the name of a file.")
                self.run_file(str(Path(file).expanduser()))
            case Command(name, code) if "/exit".startswith(name):
                expression = code.rstrip("; ")
                raise Exit(int(self.session.run(f"Integer.valueOf((int) ({expression}\n))") or YES)
                           if expression else YES)
            case Command(name):
                raise CellError(f"with a file, the only commands are /open and /exit; for {name}, "
                                f"start {COMMAND} jshell without one.")

    def converse(self) -> None:
        """Until /exit or Ctrl-D. An error or Ctrl-C ends only what was typed last."""
        with suppress(ImportError):  # some builds of Python lack it
            import readline  # noqa: F401  (gives input() a history and the arrow keys)
        for ending in (signal.SIGTERM, signal.SIGHUP):  # elsewhere they count as Ctrl-C
            signal.signal(ending, lambda *_: sys.exit(INTERRUPTED))
        progress("/exit ends.")
        while True:
            try:
                for part in jshell_script.parts(self.typed(), self.session.is_complete):
                    self.run_part(part)
            except (CellError, ScriptError) as error:
                progress(str(error))
            except KeyboardInterrupt:
                self.session.interrupt()
                result("")
            except EOFError:
                result("")
                return

    def typed(self) -> str:
        source = input("jshell> ")
        while not jshell_script.COMMAND.match(source) and not self.session.is_complete(source):
            source += "\n" + input("   ...> ")
        return source


def located(shown: str, error: str, part: Cell | Command) -> ScriptError:
    """The kernel names lines where it can. It cannot if a cell's value throws as it is shown."""
    if isinstance(part, Cell) and re.search(r"(?m)^(?:    (?:in .*, )?)?line \d+", error):
        return ScriptError(f"{shown}: {error}")
    line = part.line if isinstance(part, Command) else part.last_line
    return ScriptError(f"{shown}: line {line}: {error}")


def run(files: list[str]) -> int:
    """Returns the exit code. Raises a Failure at the first error of a script."""
    with kernel_session.started() as session:
        runner = Runner(session)
        try:
            session.run(JDK_IMPORTS)
            for name in files:
                runner.run_file(name)
            if STANDARD_INPUT in files:
                return YES
            if sys.stdin.isatty():
                runner.converse()
            else:
                runner.run_file(STANDARD_INPUT)
            return YES
        except Exit as ending:
            return ending.code
        except (CellError, ScriptError) as error:
            raise Failure(str(error)) from None
