"""The notebook's kernel without a notebook: it runs cells, and their output goes to the terminal.

The messages: https://jupyter-client.readthedocs.io/en/stable/messaging.html
"""

import os
import queue
import re
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

from jupyter_client.manager import KernelManager

from ..base.failure import Failure
from ..base.paths import COMMAND
from ..base.say import result
from ..install import kernel

# Cells print straight to our streams (Terminal.java), so JJava's own log must stay off them.
OPTIONS = ("-Ddistsys.terminal=true", f"-Djava.util.logging.config.file={os.devnull}",
           "-Ddistsys.batch=true")
START_SECONDS = 90
POLL_SECONDS = 0.5
COLOUR = re.compile(r"\x1b\[[0-9;]*m")


class CellError(Exception):
    """A cell did not compile, or threw. The message is the one that a notebook shows."""


class Session:
    def __init__(self, manager: KernelManager) -> None:
        self.manager = manager
        self.client = manager.client()

    def run(self, source: str) -> str | None:
        """Prints what the cell prints, and returns its value's text. Raises a CellError."""
        request = self.client.execute(source, allow_stdin=False, stop_on_error=False)
        value, error = None, None
        while True:
            message = self.next_output()
            content = message["content"]
            match message["msg_type"]:
                case "stream":  # of a thread that outlives its cell
                    stream = sys.stdout if content["name"] == "stdout" else sys.stderr
                    print(content["text"], end="", file=stream, flush=True)
                case _ if message["parent_header"].get("msg_id") != request:
                    pass
                case "display_data" | "update_display_data":
                    result(content["data"].get("text/plain", ""))
                case "execute_result":
                    value = content["data"].get("text/plain")
                case "error":
                    error = COLOUR.sub("", "\n".join(content["traceback"]))
                case "status" if content["execution_state"] == "idle":
                    break
        if error is not None:
            raise CellError(error)
        return value

    def next_output(self) -> dict[str, Any]:
        while True:
            try:
                return dict(self.client.get_iopub_msg(timeout=POLL_SECONDS))
            except queue.Empty:
                if not self.manager.is_alive():
                    raise Failure("jshell: Java has ended; it may have run out of memory, "
                                  "or been stopped from outside.") from None

    def is_complete(self, source: str) -> bool:
        """Whether more lines would be of no use: it can run, or will never compile."""
        request = self.client.is_complete(source)
        while (reply := self.client.get_shell_msg())["parent_header"].get("msg_id") != request:
            pass
        return bool(reply["content"]["status"] != "incomplete")

    def interrupt(self) -> None:
        self.manager.interrupt_kernel()


@contextmanager
def started() -> Iterator[Session]:
    manager = KernelManager(kernel_name=kernel.NAME)
    assert manager.kernel_spec
    manager.kernel_spec.argv[1:1] = OPTIONS
    # A script's checks are nobody's progress.
    manager.start_kernel(env=os.environ | {"DISTSYS_DESK": ""})
    session = Session(manager)
    try:
        session.client.start_channels()
        try:
            session.client.wait_for_ready(timeout=START_SECONDS)
        except RuntimeError:
            raise Failure(f"jshell: the kernel does not start; try {COMMAND} doctor.") from None
        yield session
    finally:
        session.client.stop_channels()
        manager.shutdown_kernel(now=True)
