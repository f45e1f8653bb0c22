"""The launcher's side of the protocol in docs/lock-step.md."""

import io
import os
import sys
from contextlib import suppress

POLLS_TO_REPORT = 10  # asyncio polls a few times in most steps


class Protocol:
    """Owns the real stdin and stdout. Times are nanoseconds since 1970."""

    def __init__(self) -> None:
        self.input = open(0, "rb", closefd=False)
        self.output = open(1, "wb", closefd=False)
        self.log = sys.stderr
        self.seed, self.origin = map(int, self.receive().split())
        self.step_time = self.origin
        self.now = self.origin  # reading the clock moves it ahead of the step's time
        self.steps = 0
        self.polls = 0  # in this step
        self.unread = bytearray()

    def receive(self) -> bytes:
        line = self.input.readline()
        if not line:
            os._exit(0)  # sys.exit() would end only this thread
        return line

    def flush_log(self) -> None:
        """Skips a stderr that is written in Python: it might take a lock, and so re-enter the scheduler."""
        for stream in self.log, sys.stderr:
            with suppress(ValueError):  # the node has closed or detached it
                if type(stream) is io.TextIOWrapper and type(stream.buffer) in (io.BufferedWriter, io.FileIO):
                    stream.flush()

    def send(self, data: bytes) -> None:
        self.flush_log()  # so that log lines count toward this step
        self.output.write(data)
        self.output.flush()

    def begin_step(self) -> None:
        at, _, message = self.receive().partition(b" ")
        self.steps += 1
        self.polls = 0
        self.step_time = int(at)
        self.now = max(self.now, self.step_time)
        if message != b"\n":
            self.unread.extend(message)

    def count_poll(self) -> None:
        self.polls += 1
        if self.polls == POLLS_TO_REPORT:
            self.send(b"@polling\n")

    def end_step(self, next_timer: float) -> None:
        """A timer that is infinitely far away, or too far for the simulator, counts as none."""
        self.send(b"@%d\n" % (next_timer if next_timer < 2**63 else 0))
