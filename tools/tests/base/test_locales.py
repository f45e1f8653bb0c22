"""No locale makes one student out of two."""

import os
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from unittest import mock

from course.base import locales
from course.base.paths import ROOT

from ..depth import slow

MISSING = "xx_XX.UTF-8"


class Locales(unittest.TestCase):
    def test_only_a_locale_that_java_cannot_use_is_replaced(self) -> None:
        good = locales.fallback()
        for variables, expected in (({"LANG": MISSING}, good), ({"LANG": good, "LC_TIME": MISSING}, good), ({"LC_ALL": "C"}, good),
                                    ({"LANG": good}, None)):
            with self.subTest(variables), mock.patch.dict(os.environ, variables, clear=True):
                locales.ensure_utf8()
                self.assertEqual(os.environ.get("LC_ALL"), expected)

    def grade(self, encoding: str) -> str:
        """Returns what the grader says about two students whose folders are named in this encoding."""
        with tempfile.TemporaryDirectory() as folder:
            for name in ("Jörg", "Jürg"):
                own = Path(folder, "in", os.fsdecode(name.encode(encoding)))
                own.mkdir(parents=True)
                (own / "empty.ipynb").touch()
            return subprocess.run([ROOT / "course", "grade", Path(folder, "in")], capture_output=True, encoding="utf-8",
                                  env=os.environ | {"LC_ALL": "", "LANG": locales.fallback(), "LC_TIME": MISSING}).stderr

    @slow
    def test_a_missing_locale_merges_no_students(self) -> None:
        self.assertRegex(self.grade("utf-8"), "(?s)Jörg has no total.*Jürg has no total")

    @slow
    @unittest.skipIf(sys.platform == "darwin", "macOS allows only UTF-8 in file names")
    def test_names_in_another_encoding_are_refused(self) -> None:
        self.assertIn("is not valid UTF-8", self.grade("latin-1"))
