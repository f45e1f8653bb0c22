"""Starts a JupyterLab server on this machine: a learner's, or an instructor's with nbgrader's formgrader."""

import os
import secrets
import socket
import subprocess
import time
import urllib.error
from collections.abc import Callable, Iterator, Mapping
from contextlib import AbstractContextManager, contextmanager, nullcontext
from dataclasses import dataclass
from pathlib import Path

from ..base.cli_parser import Parser
from ..base.failure import OUR_FAULT, YES, Failure
from ..base.paths import LOGS, shown
from ..base.process import stop
from ..base.say import progress
from ..base.servers import Address, ping

FIRST_PORT, LAST_PORT = 8888, 8938
START_SECONDS = 60


def port_number(text: str) -> int:
    number = int(text)
    if not 1 <= number <= 65535:
        raise ValueError
    return number


def is_free(port: int) -> bool:
    with socket.socket() as probe:
        probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)  # a port just left is free
        try:
            probe.bind(("127.0.0.1", port))
            return True
        except OSError:
            return False


def choose_port(wanted: int | None) -> int:
    if wanted is not None:
        if not is_free(wanted):
            raise Failure(f"port {wanted} is taken by another program; leave out --port to use a free one, or name another.")
        return wanted
    for port in range(FIRST_PORT, LAST_PORT + 1):
        if is_free(port):
            return port
    raise Failure(f"the ports {FIRST_PORT} to {LAST_PORT} are all taken; name a free one with --port.")


def codespace(port: int) -> str:
    """Where a browser sees this port in GitHub Codespaces; empty elsewhere. Jupyter lets no page of another address talk to a kernel. See
    docs.github.com, "Default environment variables for your codespace"."""
    name, domain = os.environ.get("CODESPACE_NAME"), os.environ.get("GITHUB_CODESPACES_PORT_FORWARDING_DOMAIN")
    return f"https://{name}-{port}.{domain}" if os.environ.get("CODESPACES") and name and domain else ""


def add_options(parser: Parser) -> None:
    parser.add_argument("--no-browser", action="store_true", help="only print the address")
    parser.add_argument("--port", type=port_number, help=f"default: the first free one from {FIRST_PORT} on")
    parser.add_argument("--json", action="store_true", help="print the address as JSON")


def new_address(port: int | None) -> Address:
    return Address(choose_port(port), secrets.token_hex(16))


@dataclass(frozen=True)
class Server:
    process: subprocess.Popen[bytes]
    port: int
    log: Path

    def wait_until_it_answers(self) -> None:
        deadline = time.monotonic() + START_SECONDS
        while time.monotonic() < deadline and self.process.poll() is None:
            try:
                ping(f"http://127.0.0.1:{self.port}/login")
                return
            except (urllib.error.URLError, OSError):
                time.sleep(0.1)
        raise Failure(f"JupyterLab did not start on port {self.port}; the reason is at the end of {shown(self.log)}.", OUR_FAULT)

    def wait_for_ctrl_c(self, meanwhile: Callable[[], AbstractContextManager[None]] = nullcontext) -> int:
        """Returns the command's exit code. Raises a Failure if the server ends first."""
        try:
            with meanwhile():
                self.process.wait()
        except KeyboardInterrupt:
            progress("\nending JupyterLab and its kernels …")
            return YES
        raise Failure(f"JupyterLab ended by itself; the reason is at the end of {shown(self.log)}.", OUR_FAULT)


@contextmanager
def started(address: Address, page: str, *, python: Path, top: Path, variables: Mapping[str, str], log_name: str) -> Iterator[Server]:
    """A server that shows the folder `top` and runs until the block ends. It may not answer yet."""
    command = [str(python), "-m", "jupyterlab", "--no-browser", f"--ServerApp.port={address.port}", "--ServerApp.port_retries=0",
               f"--ServerApp.root_dir={top}", f"--LabApp.default_url={page}"]
    if os.geteuid() == 0:
        command.append("--allow-root")  # containers
    if origin := codespace(address.port):
        command.append(f"--ServerApp.allow_origin={origin}")
    LOGS.mkdir(parents=True, exist_ok=True)
    log = LOGS / f"{log_name}.log"
    with log.open("wb") as output:
        child = subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=output, stderr=subprocess.STDOUT, cwd=top,
                                 start_new_session=True, env={**os.environ, **variables, "JUPYTER_TOKEN": address.token})
    try:
        yield Server(child, address.port, log)
    finally:
        stop(child, patience=15)  # the server needs a moment to end its kernels
