"""./course lab: JupyterLab on the learner's desk, at the next stop of their route."""

import json
import os
import secrets
import socket
import subprocess
import time
import urllib.error
import urllib.request
import webbrowser
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from pathlib import Path
from urllib.parse import quote

from ..base.cli_parser import Parser
from ..base.failure import OUR_FAULT, WRONG_USE, YES, Failure
from ..base.paths import DESK, LOGS, NOTEBOOKS, OURS, ROOT, SOLUTIONS, WELCOME, shown
from ..base.process import stop
from ..base.say import progress, result
from ..content import contents, routes
from ..content.lessons import find_notebook
from ..install import environment, setup
from .progress import overview, read

FIRST_PORT, LAST_PORT = 8888, 8938
START_SECONDS = 60
ANSWER_SECONDS = 5

# After Shift-Enter JupyterLab scrolls to the next cell. One that is folded away has no place, and the page would jump to its top.
FOLDED = (".jp-Notebook .jp-Cell.lm-mod-hidden { display: block !important; visibility: hidden; height: 0; min-height: 0; "
          "margin: 0; border: 0; padding: 0; overflow: hidden; }\n")

# JupyterLab shows this folder and what is in it: in a checkout the docs and the built notebooks, too.
TOP = ROOT if OURS and DESK.is_relative_to(ROOT) else DESK


def ping(url: str) -> None:
    """Raises an OSError unless our server answers. A proxy cannot reach it and must not see its token, so none is used:
    https://docs.python.org/3/library/urllib.request.html#urllib.request.ProxyHandler"""
    urllib.request.build_opener(urllib.request.ProxyHandler({})).open(url, timeout=ANSWER_SECONDS).close()


@dataclass(frozen=True)
class Address:
    """Where a server of this folder is, and the word that lets one in."""

    port: int
    token: str

    def of(self, page: str) -> str:
        return f"http://127.0.0.1:{self.port}{quote(page)}?token={quote(self.token)}"

    def answers(self) -> bool:
        try:
            ping(self.of("/api/status"))
            return True
        except (urllib.error.URLError, OSError):
            return False

    def show(self, page: str, as_json: bool, browser: bool) -> None:
        url = self.of(page)
        result(json.dumps({"url": url, "port": self.port, "token": self.token}) if as_json else url)
        if browser:
            webbrowser.open(url)


def port_number(text: str) -> int:
    number = int(text)
    if not 1 <= number <= 65535:
        raise ValueError
    return number


def parser() -> Parser:
    parser = Parser("lab", "set up what is missing and open the notebooks in JupyterLab; Ctrl-C ends it")
    parser.add_argument("notebook", nargs="?", metavar="NOTEBOOK", help="what to open; default: the next stop of your route")
    parser.add_argument("--no-browser", action="store_true", help="only print the address")
    parser.add_argument("--port", type=port_number, help=f"default: the first free one from {FIRST_PORT} on")
    parser.add_argument("--json", action="store_true", help="print the address as JSON")
    return parser


def is_free(port: int) -> bool:
    with socket.socket() as probe:
        probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)  # a port just left is free
        try:
            probe.bind(("127.0.0.1", port))
            return True
        except OSError:
            return False


def running(port: int | None) -> Address | None:
    """The server that another ./course lab has started in this folder, on this port if one is given. Jupyter's servers leave a note of
    themselves (`jupyter server list` reads it), also those that were killed, so it is asked whether it is there."""
    for note in sorted(Path(os.environ["JUPYTER_RUNTIME_DIR"]).glob("jpserver-*.json")):
        with suppress(OSError, ValueError, KeyError):
            server = json.loads(note.read_text(encoding="utf-8"))
            address = Address(server["port"], server["token"])
            if Path(server["root_dir"]) == TOP and port in (None, address.port) and address.answers():
                return address
    return None


def choose_port(wanted: int | None) -> int:
    if wanted is not None:
        if not is_free(wanted):
            raise Failure(f"port {wanted} is taken by another program; leave out --port to use a free one, or name another.")
        return wanted
    for port in range(FIRST_PORT, LAST_PORT + 1):
        if is_free(port):
            return port
    raise Failure(f"the ports {FIRST_PORT} to {LAST_PORT} are all taken; name a free one with --port.")


def trust_notebooks() -> None:
    """Whoever runs ./course trusts this checkout: its widgets are live at once, without a Run All."""
    import nbformat
    from nbformat.sign import NotebookNotary
    notary = NotebookNotary()
    for file in NOTEBOOKS.glob("*/*.ipynb"):
        try:
            notary.sign(nbformat.read(file, as_version=4))
        except Exception:  # a broken notebook is for Jupyter to complain about, when it is opened
            continue


def next_stop() -> Path:
    """The first lesson, if the course has no routes or the reader's is finished."""
    lessons, noted = contents.lessons(), {}
    with suppress(Failure):  # a kernel reports a damaged file, and puts it aside
        noted = read(DESK / "progress.json")
    found = overview(noted, lessons, DESK, routes.all_routes(lessons))
    return NOTEBOOKS / str(found["next"]["notebook"]) if found["next"] and not found["route"]["implicit"] else WELCOME


def start_page(notebook: str | None) -> str:
    """A lesson opens as the learner's copy of it, also if its built notebook was named."""
    from .desk import copy_of
    if notebook is None and not WELCOME.exists():
        return "/lab"
    file = find_notebook(notebook) if notebook else next_stop()
    if file.is_relative_to(NOTEBOOKS) and copy_of(file).exists():
        file = copy_of(file)
    if not file.is_relative_to(TOP):
        raise Failure(f"{notebook} lies outside of {TOP}; copy it into that folder to open it.", WRONG_USE)
    return f"/lab/tree/{file.relative_to(TOP)}"


def tidy_desk() -> None:
    from . import desk, moving_in
    news = desk.News()
    moving_in.move_in(news)
    desk.update(news)
    for line in news.lines():
        progress(line)


def codespace(port: int) -> str:
    """Where a browser sees this port in GitHub Codespaces; empty elsewhere. Jupyter lets no page of another address talk to a kernel. See
    docs.github.com, "Default environment variables for your codespace"."""
    name, domain = os.environ.get("CODESPACE_NAME"), os.environ.get("GITHUB_CODESPACES_PORT_FORWARDING_DOMAIN")
    return f"https://{name}-{port}.{domain}" if os.environ.get("CODESPACES") and name and domain else ""


@contextmanager
def server(port: int, page: str, token: str) -> Iterator[subprocess.Popen[bytes]]:
    command = [environment.python(), "-m", "jupyterlab", "--no-browser", f"--ServerApp.port={port}", "--ServerApp.port_retries=0",
               f"--ServerApp.root_dir={TOP}", f"--LabApp.default_url={page}", "--LabApp.custom_css=True"]
    if os.geteuid() == 0:
        command.append("--allow-root")  # containers
    if origin := codespace(port):
        command.append(f"--ServerApp.allow_origin={origin}")
    style = Path(os.environ["JUPYTER_CONFIG_DIR"], "custom", "custom.css")
    style.parent.mkdir(parents=True, exist_ok=True)
    style.write_text(FOLDED, encoding="utf-8")
    LOGS.mkdir(parents=True, exist_ok=True)
    with (LOGS / "lab.log").open("wb") as log:
        child = subprocess.Popen([str(part) for part in command], stdin=subprocess.DEVNULL, stdout=log, stderr=subprocess.STDOUT,
                                 cwd=TOP, start_new_session=True,
                                 env=os.environ | {"JUPYTER_TOKEN": token, "DISTSYS_DESK": str(DESK), "DISTSYS_SOLUTIONS": str(SOLUTIONS)})
    try:
        yield child
    finally:
        stop(child, patience=15)  # the server needs a moment to end its kernels


def wait_until_it_answers(child: subprocess.Popen[bytes], port: int) -> None:
    deadline = time.monotonic() + START_SECONDS
    while time.monotonic() < deadline and child.poll() is None:
        try:
            ping(f"http://127.0.0.1:{port}/login")
            return
        except (urllib.error.URLError, OSError):
            time.sleep(0.1)
    raise Failure(f"JupyterLab did not start on port {port}; the reason is at the end of {shown(Path(LOGS / 'lab.log'))}.", OUR_FAULT)


def needs_cache(arguments: list[str]) -> bool:
    """It is trained in the background, while the learner reads."""
    return False


def main(arguments: list[str]) -> int:
    options = parser().parse_args(arguments)
    if already := running(options.port):  # its notebooks are open: what is new comes to the desk at the next start
        progress("JupyterLab is running already, in another terminal; Ctrl-C there ends it.")
        already.show(start_page(options.notebook), options.json, not options.no_browser)
        return YES
    address = Address(choose_port(options.port), secrets.token_hex(16))
    tidy_desk()
    page = start_page(options.notebook)
    with server(address.port, page, address.token) as child:
        trust_notebooks()
        wait_until_it_answers(child, address.port)
        progress("JupyterLab is running; Ctrl-C ends it.")
        address.show(page, options.json, not options.no_browser)
        try:
            with setup.cache_meanwhile():
                child.wait()
        except KeyboardInterrupt:
            progress("\nending JupyterLab and its kernels …")
            return YES
    raise Failure(f"JupyterLab ended by itself; the reason is at the end of {shown(Path(LOGS / 'lab.log'))}.", OUR_FAULT)
