"""Which JDK the course takes when a machine has several, or only a newer one."""

import io
import os
import tempfile
import unittest
from pathlib import Path
from unittest import mock

from course import doctor
from course.base import steps
from course.base.failure import Failure
from course.install import jdk, setup, temurin


class Choice(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.homes = []
        self.enterContext(mock.patch.object(jdk, "homes", lambda: self.homes))
        self.enterContext(mock.patch.dict(os.environ, DISTSYS_JAVA_HOME=""))
        self.enterContext(mock.patch.object(steps, "STAMPS", self.folder / "stamps"))
        self.enterContext(mock.patch.object(setup, "due", lambda _: False))
        self.fetch = self.enterContext(mock.patch.object(temurin, "fetch", side_effect=lambda: self.install("25.0.9")))
        self.install("26.0.1")

    def install(self, version):
        home = self.folder / version
        (home / "bin").mkdir(parents=True)
        for tool in ("java", "javac"):
            (home / "bin" / tool).touch(0o755)
        (home / "release").write_text(f'JAVA_VERSION="{version}"')
        self.homes.append(home)

    def said(self, typed=None):
        """What set-up prints; in a script, unless something is typed."""
        keyboard, screen = io.StringIO(typed), io.StringIO()
        keyboard.isatty = screen.isatty = lambda: typed is not None
        with mock.patch.multiple("sys", stdin=keyboard, stderr=screen):
            setup.library_only()
        return screen.getvalue()

    def test_25_is_preferred_unless_the_variable_names_another(self):
        self.install("17.0.2")
        self.install("25.0.3")
        self.assertEqual((jdk.find().version, self.said()), ("25.0.3", ""))
        os.environ["DISTSYS_JAVA_HOME"] = str(self.homes[0])
        self.assertEqual((jdk.find().version, self.said("y\n")), ("26.0.1", ""))
        self.assertIn("unset DISTSYS_JAVA_HOME", doctor.java().found)

    def test_a_script_is_told_once_and_a_person_still_gets_the_offer(self):
        self.assertRegex(self.said(), "26.0.1 .* is newer than 25.*--fetch-jdk")
        self.assertEqual((self.said(), jdk.find().version), ("", "26.0.1"))
        self.assertIn("[Y/n]", self.said("\n"))
        self.assertEqual(jdk.find().version, "25.0.9")

    def test_no_is_remembered_but_the_doctor_still_mentions_it(self):
        self.assertIn("Using JDK 26.0.1", self.said("n\n"))
        self.assertEqual((self.said("y\n"), self.fetch.called), ("", False))
        self.assertTrue(doctor.java().ok)
        self.assertIn("--fetch-jdk", doctor.java().found)

    def test_a_failed_download_does_not_stop_the_command(self):
        self.fetch.side_effect = Failure("no network")
        self.assertRegex(self.said("y\n"), "no network\nUsing JDK 26.0.1")
