import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from unittest import mock

from course.install import kernel


class Updates(unittest.TestCase):
    def test_the_library_of_a_running_kernel_stays(self) -> None:
        with tempfile.TemporaryDirectory() as folder, mock.patch.object(kernel, "homes", lambda: Path(folder)):
            new, running, unused = (Path(folder, name) for name in ("new", "running", "unused"))
            for home in (new, running, unused):
                home.mkdir()
            command = [sys.executable, "-c", "print(flush=True); input()", str(running / "distsys.jar")]
            with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as process:
                process.stdout.readline()
                kernel.remove_unused(new)
                self.assertEqual(sorted(Path(folder).iterdir()), [new, running])
                process.communicate(b"\n")
            kernel.remove_unused(new)
            self.assertEqual(list(Path(folder).iterdir()), [new])

    def test_a_program_needs_no_installed_kernel(self) -> None:
        with tempfile.TemporaryDirectory() as folder, mock.patch.object(kernel.environment, "prefix", lambda: Path(folder)):
            self.assertEqual(kernel.program("Example")[-3:], ["-Ddistsys.main=Example", "-jar", str(kernel.library.JAR)])


if __name__ == "__main__":
    unittest.main()
