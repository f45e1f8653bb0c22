"""Similar answers are told from what JPlag has found once; nothing is fetched and no Java runs."""

import contextlib
import hashlib
import io
import json
import tempfile
import unittest
from pathlib import Path
from unittest import mock

from course.base.failure import Failure
from course.teaching import similar

ID = "15-lamport-clock"
# As distsys.classroom.similar.Texts and tools/similar/Compare.java wrote them for these texts.
ANN = """class LamportClock implements LogicalClock {
    long time = 0;

    public long tick() {
        long next = time + 1;
        time = next;
        return next;
    }
}"""
TEXTS = {"class/0001": ANN, "class/0002": ANN.replace("next", "n"), "class/0003": "class LamportClock {", "class/0004": ANN,
         "class/0005": ANN, "class/0006": ANN, "public/lesson": ANN,
         "given": "class LamportClock implements LogicalClock {\n    long time = 0;\n}"}
INDEX = {"layout": "STUDENT/ASSIGNMENT", "unread": {"eve.pdf": "it is no notebook"},
         "exercises": {ID: {"class/0001": {"student": "ann", "place": "ann/a.ipynb"},
                            "class/0002": {"student": "<b>Zoë", "place": "zoe/a.ipynb"},
                            "class/0003": {"student": "cid", "place": "cid/a.ipynb"},
                            "class/0004": {"student": "ann", "place": "ann/b.ipynb"},
                            "class/0005": {"student": "dan", "place": "dan/a.ipynb"},
                            "class/0006": {"student": "eva", "place": "eva/a.ipynb"},
                            "public/lesson": {"place": "15-time-and-clocks.java"}}}}


def pair(first: str, second: str, similarity: float = 1.0, shown: bool = True) -> dict[str, object]:
    return {"shown": shown, "first": first, "second": second, "similarity": similarity, "ofFirst": similarity, "ofSecond": similarity,
            "matches": [[[1, 8], [1, 8]]]}


RESULT = {"given": {"class/0001": [], "class/0002": [[1, 1]]}, "shortest": 9, "compared": 3, "usual": 0.4,
          "skipped": {"class/0003": "CANNOT_PARSE", "class/0005": "TOO_SMALL"},
          "own": {"class/0001": 16, "class/0002": 16, "class/0004": 0, "class/0006": 16, "public/lesson": 13},
          "pairs": [pair("class/0001", "class/0002"), pair("class/0002", "class/0006", 0.9, False)],
          "public": [pair("class/0001", "public/lesson", 0.75)]}
AUTHORS: dict[str, str] = {}


def java(what: str, *words: str | Path) -> None:
    """In the place of both programs."""
    if "distsys.classroom.similar.Texts" in words:
        work = Path(json.loads(str(words[-1]))["out"])
        (work / "index.json").write_text(json.dumps(INDEX), encoding="utf-8")
        for place, text in TEXTS.items():
            (work / ID / place).mkdir(parents=True)
            (work / ID / place / "Answer.java").write_text(text, encoding="utf-8")
    else:
        AUTHORS.update(json.loads((Path(words[-1]) / "authors.json").read_text(encoding="utf-8")))
        (Path(words[-1]) / "result.json").write_text(json.dumps(RESULT), encoding="utf-8")


class Similar(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.enterContext(mock.patch.object(similar, "java", java))
        self.enterContext(mock.patch.object(similar, "ensure"))
        self.enterContext(mock.patch.object(similar.setup, "library_only"))
        (self.folder / "class").mkdir()

    def run_it(self, *options: str) -> tuple[int, list[dict[str, object]], str]:
        with contextlib.redirect_stdout(io.StringIO()) as said, contextlib.redirect_stderr(io.StringIO()) as told:
            code = similar.main([str(self.folder / "class"), *options])
        return code, [json.loads(line) for line in said.getvalue().splitlines()], told.getvalue()

    def page(self, name: str) -> str:
        return (self.folder / "class-similar" / name).read_text(encoding="utf-8")

    def test_a_line_of_json_a_pair(self) -> None:
        _, rows, _ = self.run_it("--json")
        self.assertEqual([(row["first"], row["second"], row["public"], row["similarity"]) for row in rows],
                         [("ann", "the reference answer, lesson 15-time-and-clocks", True, 0.75), ("ann", "<b>Zoë", False, 1.0),
                          ("<b>Zoë", "eva", False, 0.9)])
        # "public long tick() {" and no line with the other name: what was given does not count
        self.assertEqual([(row["same_lines"], row["own_lines"]) for row in rows], [(4, 4), (1, 4), (1, 4)])

    def test_two_files_of_one_student_are_one_students(self) -> None:
        self.run_it()
        self.assertEqual((AUTHORS["class/0001"], AUTHORS["class/0004"]), ("ann", "ann"))
        self.assertIn("<p>dan</p>", self.page(f"{ID}.html"), "Ann has written something, though not in her second file")

    def test_nobody_is_left_out_in_silence(self) -> None:
        code, _, told = self.run_it()
        self.assertEqual(code, 1)
        for who in ("eve.pdf", "cid/a.ipynb"):
            self.assertIn(f"not compared: {who}", told)
            self.assertIn(who, self.page("index.html"))
        self.assertIn("<p>dan</p>", self.page(f"{ID}.html"))  # wrote next to nothing

    def test_a_name_stays_text(self) -> None:
        self.run_it()
        self.assertIn("&lt;b&gt;Zoë", self.page(f"{ID}.html"))
        self.assertNotIn("<b>Zoë", self.page(f"{ID}.html"))

    def test_a_crowd_hides_nobody(self) -> None:
        """Texts stand side by side where one of the two is new."""
        self.run_it()
        self.assertEqual(self.page(f"{ID}.html").count("class='both'"), 2)
        self.assertIn("1 more pair of the same students", self.page(f"{ID}.html"))

    def test_the_pages_are_private(self) -> None:
        self.run_it()
        pages = self.folder / "class-similar"
        self.assertEqual([file.stat().st_mode & 0o777 for file in (pages, pages / "index.html")], [0o700, 0o600])
        self.assertEqual(self.page(".gitignore"), "*\n")

    def test_wrong_use(self) -> None:
        (self.folder / "file").write_text("")
        for words in ([str(self.folder / "none")], [str(self.folder / "class"), "--out", str(self.folder / "file")]):
            with self.subTest(words), self.assertRaises(Failure) as refused:
                similar.main(words)
            self.assertEqual(refused.exception.code, 64)


class Fetch(unittest.TestCase):
    """Maven is asked for the jars; what it brings is compared."""

    def setUp(self) -> None:
        home = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.jars = home / "similar"
        checksums = home / "jars.sha256"
        checksums.write_text(f"{hashlib.sha256(b'tried').hexdigest()}  jplag.jar\n")
        self.enterContext(mock.patch.multiple(similar, JARS=self.jars, CHECKSUMS=checksums))

    def fetch(self, content: bytes) -> None:
        def run(goals: list[str], log_name: str, what: str) -> None:
            self.jars.mkdir()
            (self.jars / "jplag.jar").write_bytes(content)

        with mock.patch.object(similar.maven, "run", run):
            similar.fetch()

    def test_what_was_tried_is_taken(self) -> None:
        self.fetch(b"tried")
        self.assertTrue(similar.present())

    def test_another_jar_is_not(self) -> None:
        with self.assertRaisesRegex(Failure, "jplag.jar is not what"):
            self.fetch(b"other")
        self.assertFalse(self.jars.exists())


if __name__ == "__main__":
    unittest.main()
