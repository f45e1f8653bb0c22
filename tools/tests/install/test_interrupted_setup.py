"""Set-up trusts nothing that an unfinished attempt has left, and repairs a broken installation."""

import contextlib
import fcntl
import io
import os
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from unittest import mock

from course import doctor
from course.base import process, steps
from course.base.failure import Failure
from course.base.paths import TOOLS
from course.base.steps import ensure, write_atomically
from course.install import environment, integrity, library, maven, packages

MODULES = ("jupyterlab/labapp.py", "jupyterlab/other.py", "nbformat/sign.py")
CODE = "pass\n"


class InAFolder(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory())).resolve()
        self.enterContext(mock.patch.object(steps, "STAMPS", self.folder / "stamps"))
        self.enterContext(mock.patch.object(process, "LOGS", self.folder / "log"))
        self.enterContext(contextlib.redirect_stderr(io.StringIO()))


class Packages(InAFolder):
    def setUp(self):
        super().setUp()
        self.home = self.folder / "venv"
        version = f"python{sys.version_info.major}.{sys.version_info.minor}"
        self.site = self.home / "lib" / version / "site-packages"
        self.info = self.site / "jupyterlab-4.dist-info"
        self.enterContext(mock.patch.multiple(environment, VENV=self.home,
                                              IN_PLACE=self.folder / "prefix"))
        self.uv = self.enterContext(mock.patch.object(packages, "with_uv", side_effect=self.copy))

    def copy(self, *_, modules=MODULES):
        """Like pip and uv, it leaves a package alone if its .dist-info exists."""
        if not self.info.exists():
            write_atomically(self.info / "RECORD",
                             "".join(f"{name},sha256=x,{len(CODE)}\n" for name in MODULES))
            write_atomically(self.info / "INSTALLER", "uv")
            write_atomically(self.home / "bin" / "jupyter-lab", "")
            for name in modules:
                write_atomically(self.site / name, CODE)
        return True

    def set_up(self):
        environment.recheck()
        ensure(environment.steps())

    def assert_whole(self):
        self.assertEqual([(self.site / name).read_text() for name in MODULES], [CODE] * 3)
        self.assertEqual(doctor.jupyterlab().sign(), "ok  ")

    def test_a_half_copied_package_is_gone_before_the_next_attempt(self):
        def interrupted(*_):
            self.copy(modules=MODULES[:1])
            raise KeyboardInterrupt
        self.uv.side_effect = interrupted
        self.assertRaises(KeyboardInterrupt, self.set_up)
        self.assertEqual(doctor.jupyterlab().sign(), "todo")
        self.uv.side_effect = self.copy
        ensure([environment.PACKAGES])
        self.assert_whole()

    def test_pip_does_not_build_on_what_uv_left_half_done(self):
        self.uv.side_effect = lambda *_: not self.copy(modules=())
        must = packages.must

        def with_pip(command, *rest, **named):
            return self.copy() if "install" in command else must(command, *rest, **named)
        with mock.patch.multiple(packages, pip=list, must=with_pip):
            ensure([environment.ENVIRONMENT, environment.PACKAGES])
        self.assert_whole()

    def test_the_doctor_sees_each_kind_of_damage_and_setup_repairs_it(self):
        damages = {"other.py": (self.site / "jupyterlab/other.py").unlink,
                   "labapp.py": lambda: (self.site / "jupyterlab/labapp.py").write_text(""),
                   "INSTALLER": (self.info / "INSTALLER").unlink,
                   "does not load .ModuleNotFoundError": lambda: shutil.rmtree(self.site)}
        self.set_up()
        for named, damage in damages.items():
            with self.subTest(named):
                damage()
                self.assertFalse(doctor.jupyterlab().ok)
                self.assertRegex(doctor.jupyterlab().found, named)
                self.set_up()
                self.assert_whole()

    def test_any_start_repairs_what_an_earlier_release_stamped_as_done(self):
        ensure([environment.ENVIRONMENT, environment.PACKAGES])
        (self.site / "jupyterlab/other.py").unlink()
        ensure(environment.steps())
        self.assert_whole()

    def test_a_healthy_installation_is_checked_once_and_an_update_keeps_what_was_added(self):
        self.set_up()
        (self.site / "mine.py").touch()
        with mock.patch.object(environment, "damage", side_effect=AssertionError):
            ensure(environment.steps())
        steps.stamp("packages", "of an older lock file")
        self.set_up()
        self.assertEqual((self.uv.call_count, (self.site / "mine.py").exists()), (2, True))

    def test_an_environment_of_an_older_python_is_made_anew(self):
        with mock.patch.object(sys.implementation, "cache_tag", "cpython-311"):
            self.set_up()
        old = self.site.parent.rename(self.home / "lib" / "python3.11")
        ensure(environment.steps())
        self.assertFalse(old.exists())
        self.assert_whole()

    def test_damage_that_stays_is_not_called_ready(self):
        with (mock.patch.object(integrity, "failed_import", return_value="it does not load"),
              self.assertRaisesRegex(Failure, "it does not load, even after a new installation")):
            self.set_up()
        self.assertTrue(steps.due(environment.VERIFIED))

    def test_a_half_deleted_environment_is_not_its_own_base(self):
        environment.create()
        (self.home / "pyvenv.cfg").unlink()
        code = ("import pathlib; from course.install import packages as p; "
                f"p.VENV = pathlib.Path('{self.home}'); p.create(p.VENV, 'venv', '--without-pip')")
        subprocess.run([environment.python(), "-c", code], cwd=TOOLS, check=True,
                       env=os.environ | {"DISTSYS_FOLDER": str(self.folder)})
        subprocess.run([environment.python(), "-c", ""], check=True)


class Installer(InAFolder):
    def test_a_pip_or_uv_without_its_stamp_is_installed_again(self):
        for program in ("python", "pip", "uv"):
            write_atomically(self.folder / "bin" / program, "")
        create, must = self.enterContext(mock.patch.object(packages, "create")), mock.Mock()
        with (mock.patch.multiple(packages, INSTALLER=self.folder, must=must,
                                  logged=mock.Mock(return_value=(0, None))),
              mock.patch.object(packages.subprocess, "run", return_value=mock.Mock(stdout=""))):
            for _ in range(2):
                packages.with_uv(Path("python"), Path("requirements.txt"), "log")
        self.assertEqual((create.call_count, must.call_count), (1, 1))
        self.assertIn("--ignore-installed", must.call_args.args[0])


class Library(InAFolder):
    def test_maven_sees_nothing_of_an_unfinished_build_but_keeps_a_finished_one(self):
        jar, seen = self.folder / "engine/target/engine.jar", []
        self.enterContext(mock.patch.multiple(
            library, MODULES=[self.folder / "engine"], LIBRARY=self.folder, present=lambda: False,
            ASSEMBLED=self.folder / "target",
            JARS=self.folder / "jars", SOURCES=self.folder / "sources.json", source_digests=dict))
        self.enterContext(mock.patch.object(maven, "run", lambda *_: seen.append(jar.exists())))
        for _ in range(2):
            write_atomically(jar, "half")
            library.build_ours()
        self.assertEqual(seen, [False, True])


class Orphans(InAFolder):
    def test_a_command_that_outlives_a_killed_setup_keeps_its_step_locked(self):
        pipe = self.folder / "pipe"
        os.mkfifo(pipe)
        code = f"""if True:
            from course.base import process, steps
            def work(): process.logged(["sh", "-c", "kill -9 $PPID; cat '{pipe}'"], "it")
            steps.ensure([steps.Step("it", "", str, bool, work)])"""
        subprocess.run([sys.executable, "-c", code], cwd=TOOLS, capture_output=True,
                       env=os.environ | {"DISTSYS_FOLDER": str(self.folder)})
        with (self.folder / ".course/stamps/it.lock").open() as lock:
            with pipe.open("w"):  # the command ends when this is closed
                self.assertRaises(BlockingIOError, fcntl.flock, lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
            fcntl.flock(lock, fcntl.LOCK_EX)
