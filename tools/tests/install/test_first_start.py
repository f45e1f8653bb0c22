"""The set-up that runs beside the first JupyterLab. tools/browser/lab/first-start.spec.mjs tests it end to end, at full depth."""

import asyncio
import os
import sys
import tempfile
import unittest
from pathlib import Path
from unittest import mock

from course import lab_server
from course.desk import lab
from course.install import environment, first_start, kernel


class TheChild(unittest.TestCase):
    def setUp(self):
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.enterContext(mock.patch.object(first_start, "FAILED", folder / "failed"))

    def spawn(self, code):
        first_start.spawn([sys.executable, "-c", code])
        self.addCleanup(first_start.stop)
        return int(os.environ[first_start.CHILD])

    def test_its_failure_ends_the_command_with_its_code(self):
        self.spawn("raise SystemExit(3)")
        with self.assertRaises(SystemExit) as ended:
            first_start.wait(until=lambda: False)
        self.assertEqual(ended.exception.code, 3)

    def test_its_failure_leaves_jupyterlab_open(self):
        self.spawn("raise SystemExit(3)")
        server = mock.Mock(**{"process.poll.return_value": None})
        with mock.patch.object(lab, "progress") as said, lab.rest_of_setup(server):
            self.assertIn("lab again", said.call_args.args[0])
        self.assertTrue(first_start.FAILED.exists())
        self.spawn("pass")
        self.assertFalse(first_start.FAILED.exists())

    def test_a_second_terminal_waits_for_its_own_attempt(self):
        self.spawn("raise SystemExit(3)")
        with mock.patch.multiple(lab, running=mock.Mock(), start_page=mock.Mock(), progress=mock.Mock()):
            self.assertRaisesRegex(SystemExit, "3", lab.main, [])

    def test_its_success_ends_the_wait(self):
        self.spawn("pass")
        first_start.wait(until=lambda: False)
        self.assertNotIn(first_start.CHILD, os.environ)

    def test_it_runs_until_it_is_stopped(self):
        child = self.spawn("import signal; signal.pause()")
        first_start.wait(until=lambda: True)
        self.assertEqual(os.getpgid(child), child)
        first_start.stop()
        self.assertRaises(ProcessLookupError, os.getpgid, child)
        self.assertTrue(first_start.FAILED.exists())


class TheServer(unittest.IsolatedAsyncioTestCase):
    async def test_a_kernel_starts_only_once_it_is_installed(self):
        prefix = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.enterContext(mock.patch.object(environment, "prefix", lambda: prefix))
        kernel.name_in_advance()
        self.assertFalse(kernel.present())
        server, start = mock.Mock(), mock.AsyncMock(return_value="its id")
        server.kernel_manager.start_kernel = start
        lab_server.hold_back_kernels(server)

        starting = asyncio.create_task(server.kernel_manager.start_kernel(path="desk"))
        await asyncio.wait([starting], timeout=0)
        start.assert_not_called()
        kernel.write_specification(Path("java"), prefix / "distsys.jar", ())
        self.assertEqual(await starting, "its id")
        start.assert_awaited_once_with(path="desk")
