"""The command `distsys`: where it puts the course, and which folder it takes for the learner's desk."""

import contextlib
import io
import os
import tempfile
import unittest
from pathlib import Path
from unittest import mock

from installed import desk, unpacking


class Folders(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory())).resolve()

    def make(self, *files: str) -> None:
        for file in files:
            (self.folder / file).parent.mkdir(parents=True, exist_ok=True)
            (self.folder / file).write_text(file)


class Desk(Folders):
    def near(self, here: str = ".") -> str:
        return str(desk.near(self.folder / here).relative_to(self.folder))

    def test_an_empty_folder_becomes_the_desk(self) -> None:
        self.assertEqual(self.near(), ".")

    def test_hidden_files_do_not_fill_a_folder(self) -> None:
        self.make(".git/config", ".DS_Store")
        self.assertEqual(self.near(), ".")

    def test_a_folder_with_other_things_gets_one_inside(self) -> None:
        self.make("thesis.tex")
        self.assertEqual(self.near(), "distsys-desk")

    def test_it_is_found_again_from_around_and_from_inside(self) -> None:
        self.make("thesis.tex", "distsys-desk/.given/15.ipynb", "distsys-desk/1-the-problem/15.ipynb")
        self.assertEqual(self.near(), "distsys-desk")
        self.assertEqual(self.near("distsys-desk"), "distsys-desk")
        self.assertEqual(self.near("distsys-desk/1-the-problem"), "distsys-desk")

    def test_progress_or_an_answer_alone_makes_a_desk(self) -> None:
        for file in ("progress.json", "answers/15-lock/pom.xml"):
            with self.subTest(file):
                self.make(f"{file[0]}/{file}", f"{file[0]}/notes.txt")
                self.assertEqual(self.near(file[0]), file[0])

    def test_a_folder_of_other_answers_does_not(self) -> None:
        self.make("answers/to-letters/may.txt")
        self.assertEqual(self.near(), "distsys-desk")


class Unpacking(Folders):
    def setUp(self) -> None:
        super().setUp()
        self.make("tree/tools/main.py", "tree/tools/__pycache__/main.pyc", "tree/pom.xml")
        self.home = self.folder / "data" / "distsys"
        self.enterContext(mock.patch.dict(os.environ, XDG_DATA_HOME=str(self.folder / "data")))
        self.enterContext(mock.patch.object(unpacking, "TREE", self.folder / "tree"))

    def unpack(self, package: str) -> str:
        """What it says; it puts the package there."""
        with mock.patch.object(unpacking, "identity", lambda: package), contextlib.redirect_stderr(io.StringIO()) as said:
            self.assertEqual(unpacking.course(), self.home)
        return said.getvalue()

    def files(self) -> set[str]:
        return {str(file.relative_to(self.home)) for file in self.home.rglob("*") if file.is_file() and ".course" not in file.parts}

    def test_once_for_each_package(self) -> None:
        self.assertIn(str(self.home), self.unpack("1"))
        self.assertEqual(self.files(), {"tools/main.py", "pom.xml"})
        self.assertEqual(self.unpack("1"), "")

    def test_the_next_package_replaces_the_files_of_the_last_and_nothing_else(self) -> None:
        self.unpack("1")
        self.make("data/distsys/mine.txt", "data/distsys/.course/venv/bin/python", "data/distsys/tools/compiled")
        (self.folder / "tree/pom.xml").unlink()
        self.make("tree/docs/new.md")
        self.unpack("2")
        self.assertEqual(self.files(), {"tools/main.py", "docs/new.md", "mine.txt"})
        self.assertTrue((self.home / ".course/venv/bin/python").exists())

    def test_an_interrupted_replacement_is_begun_again(self) -> None:
        self.unpack("1")
        with mock.patch.object(unpacking, "remove", side_effect=KeyboardInterrupt), self.assertRaises(KeyboardInterrupt):
            self.unpack("2")
        self.unpack("2")
        self.assertEqual(self.files(), {"tools/main.py", "pom.xml"})

    def test_a_relative_data_folder_is_ignored_as_its_specification_demands(self) -> None:
        with mock.patch.dict(os.environ, XDG_DATA_HOME="here", HOME=str(self.folder)):
            self.assertTrue(unpacking.data().is_relative_to(self.folder))


if __name__ == "__main__":
    unittest.main()
