"""A failed installation names its real cause."""

import os
import tempfile
import unittest
from pathlib import Path
from unittest import mock

from course.base.failure import Failure
from course.install import maven, packages


class Causes(unittest.TestCase):
    def test_a_missing_wheel_is_not_blamed_on_the_network(self) -> None:
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.enterContext(mock.patch.object(packages, "create"))
        self.enterContext(mock.patch.multiple(packages, LOGS=folder, pip=list, with_uv=lambda *_: False,
                                              must=mock.Mock(side_effect=Failure("network"))))
        for error, cause in (("error: subprocess-exited-with-error", "no wheel of pyyaml-6.0.3 "), ("Read timed out.", "network")):
            (folder / "pip.log").write_text(f"  Downloading pyyaml-6.0.3.tar.gz (130 kB)\n  {error}\n")
            with self.assertRaisesRegex(Failure, cause):
                packages.install(folder, folder / "requirements.txt", "pip")

    def test_maven_behind_a_proxy_points_to_its_settings(self) -> None:
        for error, hinted in (("Could not transfer artifact", True), ("COMPILATION ERROR", False)):
            with (mock.patch.multiple(maven, command=mock.Mock(), must=mock.Mock(side_effect=Failure(error))),
                  mock.patch.dict(os.environ, HTTPS_PROXY="set"), self.assertRaises(Failure) as raised):
                maven.run([], "log", "it failed")
            self.assertEqual("settings.xml" in str(raised.exception), hinted)
