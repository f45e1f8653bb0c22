"""New files with faults are reported by name and rule; exempt ones and clean ones are not."""

import subprocess
import tempfile
import unittest
from pathlib import Path
from unittest import mock

from course.base.steps import due
from course.checks import lint
from course.install import library

from ..depth import slow

MISSING = "" if library.present() and not any(map(due, lint.STEPS)) else "the linters are not installed; ./course lint installs them"
PACKAGE = "lib/course/src/main/java/distsys/planted"
BAD_PYTHON = "import os\n\n\ndef twice(number):\n    return number + numbr\n"
BAD_JAVA = """\
package distsys.planted;

import java.util.List;
import java.util.Map;

final class Bad {
    static int size(List<String> words, String last) {
        if (last == "stop")
            return 0;
        return (int) words.size();
    }
}
"""
FILES = {
    ".gitignore": "build/\n",
    "tools/lint/exempt.txt": f"{PACKAGE}/Old.java\ntools/gone.py\ntools/old.py\n",
    "tools/old.py": BAD_PYTHON,
    "tools/bad.py": BAD_PYTHON,
    "tools/clean.py": "def twice(number: int) -> int:\n    return 2 * number\n",
    "tools/tests/test_bad.py": BAD_PYTHON,
    "build/made.py": BAD_PYTHON,
    f"{PACKAGE}/package-info.java": "/** Planted by a test. */\npackage distsys.planted;\n",
    f"{PACKAGE}/Old.java": BAD_JAVA.replace("Bad", "Old"),
    f"{PACKAGE}/Bad.java": BAD_JAVA,
    f"{PACKAGE}/Clean.java": "package distsys.planted;\n\nfinal class Clean {\n    static int size(String word) {\n"
                             "        if (word == null) return 0;\n        return word.length();\n    }\n}\n",
    "lessons/20-planted.java": "// %%\nint x = 1\n",
}


def plant(root: Path, files: dict[str, str]) -> None:
    for name, text in files.items():
        file = root / name
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(text, encoding="utf-8")


@slow
@unittest.skipIf(MISSING, MISSING)
class Planted(unittest.TestCase):
    @classmethod
    def setUpClass(cls) -> None:
        folder = Path(cls.enterClassContext(tempfile.TemporaryDirectory())).resolve()
        plant(folder, FILES)
        told: list[str] = []
        with mock.patch.multiple(lint, ROOT=folder, STEPS=(), progress=told.append, fault=told.append):
            cls.passed, cls.findings = lint.run()
        cls.told = [line.strip() for line in told]

    def rules(self, file: str) -> list[str]:
        """Line and rule of each finding in a file."""
        return [":".join(line.removeprefix(f"{file}:").split(": ")[:2]) for line in self.told if line.startswith(f"{file}:")]

    def test_new_python_is_reported(self) -> None:
        self.assertEqual(self.rules("tools/bad.py"), ["1:F401", "4:no-untyped-def", "5:F821", "5:name-defined"])

    def test_a_new_test_is_linted_but_need_not_say_its_types(self) -> None:
        self.assertEqual(self.rules("tools/tests/test_bad.py"), ["1:F401", "5:F821"])

    def test_new_java_is_reported(self) -> None:
        self.assertEqual(self.rules(f"{PACKAGE}/Bad.java"), ["4:UnusedImports", "8:NeedBraces", "8:StringLiteralEquality", "10:cast"])

    def test_nothing_else_is(self) -> None:
        files = {line.partition(":")[0] for line in self.told[:-1]}
        self.assertEqual(files, {"tools/bad.py", "tools/tests/test_bad.py", f"{PACKAGE}/Bad.java"})
        # Three new files are clean, and so is the wording of Old.java.
        self.assertEqual((self.passed, self.findings), (4, len(self.told) - 1), self.told)

    def test_an_exempt_file_that_is_gone_may_have_moved(self) -> None:
        self.assertRegex(self.told[-1], "^1 exempt .* --moved")


@unittest.skipIf(MISSING, MISSING)
class Unreadable(unittest.TestCase):
    def test_a_file_that_is_no_java_does_not_hide_the_next(self) -> None:
        root = Path(self.enterContext(tempfile.TemporaryDirectory())).resolve()
        plant(root, {"src/A.java": "final class A {\n", "src/B.java": "import java.util.List;\n\nfinal class B { }\n"})
        found = {(finding.file, finding.rule) for finding in lint.check(root, ["src/A.java", "src/B.java"])}
        self.assertLessEqual({("src/A.java", "javac"), ("src/B.java", "UnusedImports")}, found)


@slow
@unittest.skipIf(MISSING, MISSING)
class OnlyChanged(unittest.TestCase):
    def test_a_file_outside_the_library_finds_its_unchanged_neighbours(self) -> None:
        root = Path(self.enterContext(tempfile.TemporaryDirectory())).resolve()
        changed = {"examples/one/src/test/java/B.java": "class B extends A { }\n", "web/src/D.java": "class D extends C { }\n"}
        plant(root, changed | {"examples/one/src/main/java/A.java": "class A { }\n", "web/src/C.java": "class C { }\n"})
        self.assertEqual(list(lint.javac(root, list(changed))), [])


class WithGit(unittest.TestCase):
    def setUp(self) -> None:
        self.root = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def git(self, *arguments: str) -> None:
        subprocess.run(["git", "-c", "user.name=test", "-c", "user.email=test@localhost", *arguments],
                       cwd=self.root, check=True, capture_output=True)

    def test_a_quick_run_reads_what_differs_from_upstream_and_everything_when_in_doubt(self) -> None:
        files = ["Committed.java", "Edited.java", "New.java", "Same.java", "a.py", "b.py"]
        plant(self.root, {name: "" for name in files if name != "New.java"})
        self.git("init")
        self.git("add", ".")
        self.git("commit", "-m", "upstream")
        self.assertEqual(lint.changed(self.root, files), files)
        self.git("update-ref", "refs/remotes/origin/HEAD", "HEAD")
        plant(self.root, {"Committed.java": "x"})
        self.git("commit", "-am", "mine")
        for edits, expected in ((["Edited.java", "New.java"], files[:3]), (["a.py"], files[:3] + files[4:]), (["pyproject.toml"], files)):
            plant(self.root, dict.fromkeys(edits, "x"))
            self.assertEqual(lint.changed(self.root, files), expected)

    def test_a_moved_file_stays_exempt_and_a_rewritten_one_does_not(self) -> None:
        root, git = self.root, self.git

        def lines(word: str) -> str:
            return "".join(f"{word}({number})\n" for number in range(20))

        plant(root, {"moved.py": lines("print"), "rewritten.py": lines("abs"), "stays.py": "",
                     "tools/lint/exempt.txt": "moved.py\nrewritten.py\nstays.py\n"})
        git("init")
        git("add", ".")
        git("commit", "-m", "old files")
        git("mv", "moved.py", "there.py")
        git("rm", "rewritten.py")
        plant(root, {"again.py": lines("assert")})
        git("add", ".")
        lint.follow_moves(root)
        self.assertEqual(lint.exempt(root), {"stays.py", "there.py"})
