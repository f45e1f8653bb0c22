"""The program and the start-up cache of a compiled node."""

import os
import select
import subprocess
import tempfile
import unittest
from pathlib import Path
from unittest import mock

from course.base.failure import Failure
from course.workbench import node


class Output(unittest.TestCase):
    def test_the_script_is_not_given_the_name_of_another_kind_of_file(self) -> None:
        for name in ("echo.jar", "Echo.java", "echo.EXE"):
            with self.subTest(name), self.assertRaisesRegex(Failure, "must end in .sh or have no extension"):
                node.main(["Echo.java", "-o", name])


class Training(unittest.TestCase):
    def setUp(self) -> None:
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.home = Path(folder.name)

    def train(self, script: str) -> bool:
        """Trains with a shell script in place of Java."""
        java = self.home / "java"
        java.write_text(f"#!/bin/sh\ncd '{self.home}'\n{script}\n")
        java.chmod(0o755)
        return node.train(node.Node(self.home, "Echo"), mock.Mock(java=java))

    def test_a_whole_cache_is_kept(self) -> None:
        self.assertTrue(self.train("touch node.aot"))
        self.assertTrue((self.home / "node.aot").exists())

    def test_the_cache_of_a_failed_training_is_deleted(self) -> None:
        self.assertFalse(self.train("touch node.aot node.aot.config; exit 1"))
        self.assertEqual(list(self.home.glob("node.aot*")), [])

    def test_a_timeout_ends_the_second_process_too_and_deletes_its_cache(self) -> None:
        os.mkfifo(self.home / "alive")
        alive = os.open(self.home / "alive", os.O_RDONLY | os.O_NONBLOCK)
        self.addCleanup(os.close, alive)
        wait = subprocess.Popen.wait

        def time_out_once_started(child: subprocess.Popen[bytes], timeout: float | None = None) -> int:
            if timeout is None:
                return wait(child)
            select.select([alive], [], [], timeout)
            self.assertEqual(os.read(alive, 1), b"\n")
            raise subprocess.TimeoutExpired("java", timeout)

        with mock.patch.object(subprocess.Popen, "wait", time_out_once_started):
            self.assertFalse(self.train("(touch node.aot; echo; exec sleep 60) > alive & wait"))
        self.assertFalse((self.home / "node.aot").exists())
        select.select([alive], [], [], node.TRAINING_SECONDS)
        self.assertEqual(os.read(alive, 1), b"", "the pipe ends when the last process that holds it does")
