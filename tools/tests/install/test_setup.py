"""Set-up: chains of steps at the same time, the choice of an installer, and undoing it all."""

import contextlib
import io
import subprocess
import sys
import tempfile
import threading
import unittest
from pathlib import Path
from unittest import mock

from course import doctor
from course.base import process, steps
from course.base.failure import Failure
from course.base.steps import Step
from course.base.together import Chain, ensure_together, side_by_side, status
from course.install import packages, uninstall

PATIENCE = 120  # seconds; only a broken test waits so long


def step(name, work=lambda: None, seconds=0):
    return Step(name, f"doing {name}", lambda: "1", lambda: True, work, seconds)


class InAFolder(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.enterContext(mock.patch.object(steps, "STAMPS", self.folder / "stamps"))
        self.enterContext(mock.patch.object(process, "LOGS", self.folder / "log"))
        self.enterContext(contextlib.redirect_stderr(io.StringIO()))


class Together(InAFolder):
    def test_chains_run_at_the_same_time_and_each_in_order(self):
        both, order = threading.Barrier(2, timeout=PATIENCE), []
        ensure_together([step("a", both.wait), step("b", lambda: order.append(steps.stamped("a")))], [step("c", both.wait)])
        self.assertEqual(order, ["1"])

    def test_a_failure_ends_the_other_chains_commands_and_is_the_one_that_is_told(self):
        def fail():
            raise Failure("no network")
        endless = step("endless", lambda: process.must([sys.executable, "-c", "import signal; signal.pause()"], "endless", "ended"))
        with self.assertRaisesRegex(Failure, "no network"):
            ensure_together([endless], [step("failing", fail)])
        self.assertEqual(steps.stamped("endless"), "")

    def test_a_command_that_is_stopped_is_not_taken_for_a_failed_one(self):
        def fail():
            raise Failure("no network")
        codes = []
        with self.assertRaisesRegex(Failure, "no network"):
            side_by_side(lambda: codes.append(process.logged([sys.executable, "-c", "import signal; signal.pause()"], "endless")), fail)
        self.assertEqual(codes, [])

    def test_the_status_is_that_of_the_chain_that_takes_longest(self):
        chains = [Chain([step("a", seconds=10)], 0), Chain([step("b", seconds=20), step("c", seconds=5)], 2), Chain([], 0)]
        self.assertEqual(status(chains, 6), "  doing b: 4 s, about 21 s to go")
        self.assertEqual(status(chains, 27), "  doing b: 25 s, about 1 s to go")
        self.assertEqual(status(chains, 60), "  doing b: 58 s, longer than usual")

    def test_the_doctor_finds_no_fault_in_what_is_not_set_up_yet(self):
        self.assertEqual({(finding.ok, finding.sign()) for finding in doctor.steps()}, {(True, "todo")})


class Installer(InAFolder):
    def commands(self, pip_settings, uv_fails=False):
        (self.folder / "bin").mkdir(exist_ok=True)
        for program in ("python", "pip", "uv"):
            (self.folder / "bin" / program).touch()
        with (mock.patch.object(packages, "INSTALLER", self.folder), mock.patch.object(packages, "must") as pip,
              mock.patch.object(packages, "ensure"),
              mock.patch.object(packages, "logged", return_value=(int(uv_fails), None)) as uv,
              mock.patch.object(packages.subprocess, "run", return_value=subprocess.CompletedProcess([], 0, pip_settings))):
            packages.install(self.folder, self.folder / "requirements.txt", "log")
        for call in uv.call_args_list + pip.call_args_list:
            self.assertIn("--require-hashes", call.args[0])
        return ["uv"] * uv.call_count + ["pip"] * pip.call_count

    def test_uv_is_tried_first_and_pip_takes_over(self):
        self.assertEqual(self.commands("global.timeout='60'\n"), ["uv"])
        self.assertEqual(self.commands("", uv_fails=True), ["uv", "pip"])

    def test_a_mirror_that_pip_is_told_to_use_is_not_bypassed(self):
        for setting in ("global.index-url='https://mirror.example/simple'", ":env:.no-index='1'"):
            self.assertEqual(self.commands(f"global.timeout='60'\n{setting}\n"), ["pip"])


class Uninstall(InAFolder):
    def left(self, installed, desk="desk"):
        for file in (".course/venv/x", "lib/target/x.jar", "lib/course/pom.xml", f"{desk}/a.ipynb", "store/1/history.edn",
                     "m2/distsys.jar"):
            (self.folder / file).parent.mkdir(parents=True, exist_ok=True)
            (self.folder / file).touch()
        (self.folder / ".course/package").write_text("0.1.0 abc\nlib")
        places = {"ROOT": "", "STATE": ".course", "ASSEMBLED": "lib/target", "DESK": desk}
        with (mock.patch.multiple(uninstall, INSTALLED=installed, MODULES=[self.folder / "lib/course"],
                                  **{name: self.folder / place for name, place in places.items()}),
              mock.patch.object(uninstall.environment, "in_place", lambda: False),
              mock.patch.object(uninstall, "noted_servers", return_value=[]),
              mock.patch.object(uninstall.user_kernel, "PLACE", self.folder / "none"),
              mock.patch.object(uninstall.wheel_library, "cache", lambda: self.folder / "cache"),
              mock.patch.object(uninstall.artifact, "folder", lambda *_: self.folder / "m2"), contextlib.redirect_stdout(io.StringIO())):
            uninstall.main([])
        return sorted(str(file.relative_to(self.folder)) for file in self.folder.rglob("*") if file.is_file())

    def test_a_checkout_keeps_its_sources_and_the_users_work(self):
        self.assertEqual(self.left(False), ["desk/a.ipynb", "lib/course/pom.xml", "store/1/history.edn"])

    def test_the_installed_course_goes_too(self):
        self.assertEqual(self.left(True), ["desk/a.ipynb", "store/1/history.edn"])

    def test_a_desk_is_never_removed(self):
        with self.assertRaisesRegex(Failure, "your desk is inside"):
            self.left(True, desk="lib/mine")
        self.assertTrue((self.folder / "lib/mine/a.ipynb").exists())
