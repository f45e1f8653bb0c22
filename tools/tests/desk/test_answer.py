"""An exercise becomes a project for an editor, once, and what is written there stays."""

import json
import re
import tempfile
import unittest
from pathlib import Path
from unittest import mock

from course.base import release
from course.base.failure import Failure
from course.content.java_text import declarations
from course.desk import answer
from course.install import artifact, jdk

CLOCK = "15-lamport-clock"


class Project(unittest.TestCase):

    def setUp(self) -> None:
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.desk = Path(folder.name)
        for name, value in (("DESK", self.desk), ("ANSWERS", self.desk / "answers")):
            patch = mock.patch.object(answer, name, value)
            patch.start()
            self.addCleanup(patch.stop)

    def written(self) -> tuple[Path, str, str]:
        folder, said = answer.write(*answer.find(CLOCK))
        return folder, said, (folder / "src/main/java/LamportClock.java").read_text(encoding="utf-8")

    def test_holds_the_task_the_stub_the_imports_and_one_test(self) -> None:
        folder, _, source = self.written()
        self.assertRegex(source, "/// # Lesson 15 · .*Lamport's clock")
        self.assertIn("import distsys.algo.clock.*;\n", source)
        self.assertIn("        // YOUR CODE HERE\n", source)
        self.assertNotIn("lesson(", source)
        self.assertNotIn("run the cells", source)
        self.assertEqual(["AnswerTest.java"], [file.name for file in (folder / "src/test").rglob("*.java")])
        self.assertIn(f"<distsys.version>{release.version()}<", (folder / "pom.xml").read_text(encoding="utf-8"))
        self.assertNotRegex("".join(file.read_text(encoding="utf-8") for file in folder.rglob("*.*") if file.is_file()), "@[A-Z]{2,}@")

    def test_no_task_speaks_of_what_only_the_notebook_has(self) -> None:
        for name, cells in answer.exercises().items():
            task = [line for line in answer.source(cells, "").splitlines() if line.startswith("///")]
            self.assertNotRegex("\n".join(task), r"(?i)\b(run the cell|cell (above|below)|Plausible`)", name)

    def test_maven_on_an_older_java_is_told_where_the_jdk_is(self) -> None:
        self.assertIn(f"<jvm>{jdk.find().home}/bin/java</jvm>", (self.written()[0] / "pom.xml").read_text(encoding="utf-8"))

    def test_stays_as_the_learner_left_it_but_uses_the_library_of_now(self) -> None:
        folder, *_ = self.written()
        old = folder / "src/main/java/LamportClock.java"
        old.rename(old.with_name("Mine.java"))
        pom = folder / "pom.xml"
        pom.write_text(pom.read_text(encoding="utf-8").replace(f">{release.version()}<", ">0.0.1<").replace("<version>1<", "<version>7<"))
        answer.write(*answer.find(CLOCK))
        self.assertFalse(old.exists())
        self.assertIn(f"<distsys.version>{release.version()}<", pom.read_text(encoding="utf-8"))
        self.assertIn("<version>7<", pom.read_text(encoding="utf-8"))

    def test_a_project_of_an_earlier_release_gets_the_plugins_that_it_lacks(self) -> None:
        pom = self.written()[0] / "pom.xml"
        whole = pom.read_text(encoding="utf-8")
        older = [line for line in whole.splitlines() if not re.search("(compiler|surefire)-plugin", line)]
        pom.write_text("\n".join(older))
        self.written()
        self.assertCountEqual(pom.read_text(encoding="utf-8").splitlines(), whole.splitlines())
        self.assertEqual(len(older) + 2, len(whole.splitlines()))

    def test_begins_with_the_class_that_stands_in_the_notebook(self) -> None:
        cells = ["class LamportClock { /* first */ }",
                 "record Pair(int a, int b) {}\nclass LamportClock { String s = \"}\"; }\nnew LamportClock().tick()"]
        lesson = self.desk / "1-the-problem" / "15-time-and-clocks.ipynb"
        lesson.parent.mkdir()
        lesson.write_text(json.dumps({"cells": [{"cell_type": "code", "source": text, "metadata": {}} for text in cells]}))
        _, said, source = self.written()
        self.assertIn("your class from the notebook", said)
        self.assertTrue(source.endswith('record Pair(int a, int b) {}\n\nclass LamportClock { String s = "}"; }\n'), source)

    def test_is_written_for_what_is_answered_in_java(self) -> None:
        for name, said in (("15-reading", "in words"), ("15-lamport", f"did you mean {CLOCK}?")):
            with self.subTest(name), self.assertRaisesRegex(Failure, said):
                answer.find(name)


class Declarations(unittest.TestCase):

    def test_are_the_types_of_a_cell(self) -> None:
        cell = """// a clock\nclass A { char c = '}'; }\nvar a = new A();\n@Deprecated public record B(int n) {}
                  for (int i = 0; i < 2; i++) { }\n1 + 1"""
        self.assertEqual(["// a clock\nclass A { char c = '}'; }", "@Deprecated public record B(int n) {}"], declarations(cell))


class Repository(unittest.TestCase):

    def test_is_where_mavens_settings_put_it(self) -> None:
        with tempfile.TemporaryDirectory() as folder, mock.patch.object(artifact, "home", lambda: Path(folder)), \
                mock.patch.dict("os.environ", {"MAVEN_OPTS": "", "MAVEN_ARGS": ""}):
            self.assertEqual(Path(folder, ".m2/repository"), artifact.repository())
            (Path(folder) / ".m2").mkdir()
            place = "<localRepository>${user.home}/jars</localRepository>"
            (Path(folder) / ".m2/settings.xml").write_text(f'<settings xmlns="http://maven.apache.org/SETTINGS/1.2.0">{place}</settings>')
            self.assertEqual(Path(folder, "jars"), artifact.repository())
            with mock.patch.dict("os.environ", {"MAVEN_OPTS": "-Xmx1g -Dmaven.repo.local=/elsewhere"}):
                self.assertEqual(Path("/elsewhere"), artifact.repository())
