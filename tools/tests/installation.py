"""The course as somebody installs it who has no checkout. Takes minutes, so no other test runs it:

    python3 tools/tests/installation.py          # the package, as pip wheel . makes it
    python3 tools/tests/installation.py --git    # pipx install git+file://…: what is committed

In an empty home pipx installs it and `distsys setup` prepares it. Then the network is cut, and lesson 00 runs to its end in JupyterLab's
server, a node is tested, a history judged. Each line says what was done and how long it took; the last what it takes on the disk.
"""

import json
import os
import shutil
import signal
import subprocess
import sys
import tempfile
import time
import urllib.request
import uuid
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
HISTORY = "{:index 0, :type :invoke, :f :write, :value 1, :process 0}\n{:index 1, :type :ok, :f :write, :value 1, :process 0}\n"
ECHO = """#!/usr/bin/env python3
import json, sys
for line in sys.stdin:
    message = json.loads(line)
    asked = message["body"]
    body = asked | {"type": asked["type"] + "_ok", "in_reply_to": asked["msg_id"]}
    print(json.dumps({"src": message["dest"], "dest": message["src"], "body": body}), flush=True)
"""
CHECK = ("distsys", "check", "history.edn", "--model", "linearizable")
OFFLINE = ("unshare", "--map-root-user", "--net", "sh", "-c", 'ip link set lo up && exec "$@"', "sh")  # Linux; loopback stays
NOWHERE = {name: "http://127.0.0.1:9" for name in ("http_proxy", "https_proxy", "HTTP_PROXY", "HTTPS_PROXY")} | {"no_proxy": "127.0.0.1"}


class Machine:
    """A home in which nothing is yet."""

    def __init__(self, home: Path) -> None:
        self.home = home
        self.data = home / "Application Support"  # a blank in the path, as macOS has it
        path = os.pathsep.join([str(home / "bin"), *(folder for folder in os.environ["PATH"].split(os.pathsep) if ".course" not in folder)])
        kept = {name: value for name, value in os.environ.items()
                if name.startswith(("PIP_", "PYENV", "LANG", "LC_")) or name.lower().endswith("_proxy")}
        self.environment = kept | {"HOME": str(home), "PATH": path, "XDG_DATA_HOME": str(self.data), "PIPX_HOME": str(home / "pipx"),
                                   "PIPX_BIN_DIR": str(home / "bin"), "MAVEN_OPTS": f"-Dmaven.repo.local={home}/.m2"}
        self.before: tuple[str, ...] = ()

    def cut_network(self) -> None:
        if shutil.which("unshare") and subprocess.run([*OFFLINE, "true"], capture_output=True).returncode == 0:
            self.before = OFFLINE
        else:
            self.environment |= NOWHERE

    def does(self, what: str, *command: object, folder: str = "work", expected: str = "") -> None:
        (self.home / folder).mkdir(exist_ok=True)
        start = time.monotonic()
        done = subprocess.run([*self.before, *map(str, command)], cwd=self.home / folder, env=self.environment, stdin=subprocess.DEVNULL,
                              capture_output=True, text=True)
        good = done.returncode == 0 and expected in done.stdout
        print(f"{'✓' if good else '✗'} {time.monotonic() - start:5.0f} s  {what}", flush=True)
        if not good:
            sys.exit(f"{done.stdout}\n{done.stderr}\nexit code {done.returncode}")


def megabytes(folder: Path) -> int:
    return sum(file.lstat().st_size for file in folder.rglob("*") if file.is_file() and not file.is_symlink()) >> 20


def install(machine: Machine, from_git: bool) -> None:
    pipx = machine.home / "tools" / "bin" / "python"
    machine.does("pipx itself", sys.executable, "-c", f"import venv; venv.create({str(pipx.parents[1])!r}, with_pip=True)")
    machine.does("… its package", pipx, "-m", "pip", "install", "-q", "pipx")
    package = f"git+file://{ROOT}"
    if not from_git:
        machine.does("build the package", pipx, "-m", "pip", "wheel", "--no-deps", "-q", "-w", machine.home / "dist", ROOT)
        package = str(next((machine.home / "dist").glob("*.whl")))
        print(f"          {Path(package).name}: {Path(package).stat().st_size / 1e6:.1f} MB")
    machine.does(f"pipx install {package}", pipx, "-m", "pipx", "install", "--python", sys.executable, package)
    (machine.home / "work" / "history.edn").write_text(HISTORY)
    machine.does("distsys check, before any set-up", *CHECK, expected='"pass"')
    machine.does("distsys setup", "distsys", "setup")


def use(machine: Machine) -> None:
    work = machine.home / "work"
    (work / "echo.py").write_text(ECHO)
    (work / "echo.py").chmod(0o755)
    course = machine.data / "distsys"
    python = course / ".course" / "venv" / "bin" / "python"
    machine.does("distsys lab, and all cells of its first lesson", python, Path(__file__), "--lesson", folder="learn")
    machine.does("distsys run", "distsys", "run", "00", folder="learn", expected="1 passed, 0 failed")
    machine.does("distsys answer", "distsys", "answer", "15-lamport-clock", folder="learn")
    notebook = course / "exercises" / "15-lamport-clock" / "15-lamport-clock.ipynb"
    machine.does("distsys grade, on an unanswered exercise", "sh", "-c", 'distsys grade "$0"; test $? = 1', notebook, expected=" 0 of ")
    answered = course / "solutions" / "15-lamport-clock" / "15-lamport-clock.ipynb"
    machine.does("distsys grade, on a right answer", "distsys", "grade", answered, expected="10 of 10")
    machine.does("distsys progress", "distsys", "progress", folder="learn", expected="Next: ")
    test = ("distsys", "maelstrom", "test", "-w", "echo", "--time-limit", "5", "--bin")
    machine.does("distsys maelstrom test", *test, "echo.py", expected="✓ valid")
    machine.does("distsys check", *CHECK, expected='"pass"')
    machine.does("distsys node", "distsys", "node", "distsys.algo.glomers.Echoer", "-o", "echoer")
    machine.does("distsys maelstrom test, on that node", *test, "echoer", expected="✓ valid")
    print(f"          {megabytes(course)} MB in {course.name}/, {megabytes(machine.home / 'pipx')} MB in pipx/, "
          f"{megabytes(machine.home / '.m2')} MB fetched by Maven, {megabytes(machine.home / 'learn')} MB on the desk")
    machine.does("distsys uninstall", "distsys", "uninstall", folder="learn", expected="Removed")
    if course.exists() or not any((machine.home / "learn").glob("*/*.ipynb")):
        sys.exit("uninstall has left the course, or removed the desk")


def run_lesson() -> None:
    """Starts `distsys lab` and does what JupyterLab does with the lesson that it opens. Needs the course's own Python."""
    from websocket import create_connection
    lab = subprocess.Popen(["distsys", "lab", "--no-browser", "--json"], stdout=subprocess.PIPE, text=True)
    address = json.loads(lab.stdout.readline())
    place = address["url"].partition("/lab/tree/")[2].partition("?")[0]

    def ask(path: str, body: object = None) -> dict:
        data = None if body is None else json.dumps(body).encode()
        headers = {"Authorization": f"token {address['token']}", "Content-Type": "application/json"}
        return json.load(urllib.request.urlopen(urllib.request.Request(f"http://127.0.0.1:{address['port']}/api/{path}", data, headers)))

    cells = [cell["source"] for cell in ask(f"contents/{place}")["content"]["cells"] if cell["cell_type"] == "code"]
    session = ask("sessions", {"path": place, "name": "", "type": "notebook", "kernel": {"name": "distsys"}})
    kernel = create_connection(f"ws://127.0.0.1:{address['port']}/api/kernels/{session['kernel']['id']}/channels?token={address['token']}")
    failures = [failure for cell in cells for failure in execute(kernel, cell)]
    kernel.close()
    lab.send_signal(signal.SIGINT)
    lab.wait()
    sys.exit("\n".join(failures) or (0 if cells else "no cells"))


def execute(kernel, cell: str) -> list[str]:
    """What a cell failed with, by Jupyter's messaging protocol: jupyter-client.readthedocs.io/en/stable/messaging.html."""
    request = uuid.uuid4().hex
    header = {"msg_id": request, "msg_type": "execute_request", "username": "", "session": "", "date": "", "version": "5.3"}
    content = {"code": cell, "silent": False}
    kernel.send(json.dumps({"channel": "shell", "header": header, "parent_header": {}, "metadata": {}, "content": content}))
    failures = []
    while True:
        answer = json.loads(kernel.recv())
        if answer["parent_header"].get("msg_id") != request:
            continue
        if answer["msg_type"] == "error":
            failures.append(f"{answer['content']['evalue']} in\n{cell}")
        if answer["msg_type"] == "status" and answer["content"]["execution_state"] == "idle":
            return failures


def main() -> None:
    if "--lesson" in sys.argv:
        run_lesson()
    with tempfile.TemporaryDirectory(prefix="distsys-installation-") as home:
        machine = Machine(Path(home).resolve())
        install(machine, "--git" in sys.argv)
        machine.cut_network()
        use(machine)


if __name__ == "__main__":
    main()
