"""The course without ./course lab: in a plain Jupyter client, and on a hub's server."""
# slow: it starts a kernel and a server

import json
import os
import socket
import subprocess
import sys
from pathlib import Path

from jupyter_client.kernelspec import KernelSpecManager
from jupyter_client.manager import KernelManager

from course.base.paths import NOTEBOOKS, SOLUTIONS, TOOLS
from course.desk.server import Server
from course.install import user_kernel

from .harness import CommandTest, Served, covers

LESSON = "1-the-problem/15-time-and-clocks.ipynb"
EXERCISE = "15-lamport-clock"


def without_ours():
    return {name: value for name, value in os.environ.items()
            if not name.startswith(("DISTSYS_", "JPY_", "JUPYTER_"))}


class PlainClient(CommandTest):
    def setUp(self):
        super().setUp()
        self.variables["JUPYTER_DATA_DIR"] = str(self.folder / "jupyter")
        if user_kernel.PLACE.exists():  # the contributor's own registration
            self.addCleanup(user_kernel.PLACE.write_bytes, user_kernel.PLACE.read_bytes())
        else:
            self.addCleanup(user_kernel.PLACE.unlink, missing_ok=True)

    def start_kernel(self):
        """Returns a function that runs a cell, and returns all that it has shown."""
        found = KernelSpecManager(kernel_dirs=[str(self.folder / "jupyter/kernels")])
        manager = KernelManager(kernel_name="distsys", kernel_spec_manager=found)
        manager.start_kernel(cwd=(self.folder / "desk" / LESSON).parent, env=without_ours())
        self.addCleanup(manager.shutdown_kernel, now=True)
        client = manager.blocking_client()
        client.start_channels()
        self.addCleanup(client.stop_channels)
        client.wait_for_ready(timeout=120)

        def run(source):
            shown = []
            reply = client.execute_interactive(source, output_hook=shown.append, timeout=120)
            self.assertEqual(reply["content"]["status"], "ok", reply)
            return json.dumps([one["content"] for one in shown])

        return run

    @covers("register")
    def test_it_keeps_progress_and_offers_worked_solutions(self):
        self.assertIn("is registered", self.course("register").stdout)
        run = self.start_kernel()
        cells = json.loads(self.read(f"desk/{LESSON}"))["cells"]
        sources = ["".join(cell["source"]) for cell in cells if cell["cell_type"] == "code"]
        run(next(source for source in sources if "lesson(" in source))
        run(next(source for source in sources if "class LamportClock" in source))
        check = f'grade("{EXERCISE}", LamportClock.class)'
        self.assertIn("class LamportClock", run(f"System.out.println({check}.solution())"))
        run((SOLUTIONS / EXERCISE / "feedback/answer.java").read_text(encoding="utf-8"))
        run(check)
        noted = json.loads(self.read("desk/progress.json"))
        self.assertEqual(noted["exercises"][EXERCISE]["points"], 10)
        self.assertEqual(self.json("progress")["where"]["notebook"], LESSON)


class Hub(CommandTest):
    def test_a_kernel_ends_when_its_server_is_killed(self):
        """The kernel inherits the launcher's output, so that stays open until both have ended."""
        launcher = ("import os; from jupyter_client.manager import start_new_kernel\n"
                    "start_new_kernel(kernel_name='distsys', startup_timeout=120)\n"
                    "os._exit(0)")
        variables = without_ours() | {"JUPYTER_RUNTIME_DIR": str(self.folder)}
        subprocess.run([sys.executable, "-c", launcher], env=variables, cwd=self.folder,
                       capture_output=True, check=True, timeout=180)

    def test_a_students_commands_use_their_own_folders(self):
        self.write("course/.course/prefix", "")
        (self.folder / "other/.given").mkdir(parents=True)
        # No folder is read-only to root, so this stands in for the file system.
        code = ("import os; access = os.access\n"
                "os.access = lambda path, mode: 'course' not in path.parts and access(path, mode)\n"
                "from course.base import paths; print(paths.DESK, paths.LOGS, sep='\\n')")
        for folder, desk in (("", "distsys-desk"), ("other/unit", "other")):
            variables = {"HOME": str(self.folder), "PWD": str(self.folder / folder),
                         "DISTSYS_FOLDER": str(self.folder / "course")}
            found = subprocess.check_output([sys.executable, "-c", code], env=variables, cwd=TOOLS,
                                            text=True).splitlines()
            self.assertEqual(found, [str(self.folder / place)
                                     for place in (desk, ".cache/distsys/log")])

    def test_a_students_first_server_fills_a_private_desk(self):
        home = self.folder / "home"
        home.mkdir()
        with socket.create_server(("127.0.0.1", 0)) as probe:
            port = probe.getsockname()[1]
        variables = without_ours() | {"HOME": str(home), "JUPYTERHUB_USER": "ann",
                                      "JUPYTER_TOKEN": "secret"}
        command = [sys.executable, "-m", "jupyter_server", "--allow-root", f"--port={port}"]
        log = self.folder / "server.log"
        with (log.open("wb") as output,
              subprocess.Popen(command, cwd=home, env=variables, stderr=output) as server):
            try:
                Server(server, port, log).wait_until_it_answers()
                served = Served(json.dumps({"port": port, "token": "secret"}))
                self.assertIn("routes", served.json("/distsys/progress"))
            finally:
                server.terminate()
        desk = home / "distsys-desk"
        self.assertEqual(desk.stat().st_mode & 0o777, 0o700)
        for lesson in NOTEBOOKS.glob("*/*.ipynb"):
            self.assertTrue(Path(desk, lesson.relative_to(NOTEBOOKS)).is_file(), lesson)
