"""No spelling of a solution marker publishes the answer."""

import random
import tempfile
import unittest
from pathlib import Path

from course.base.failure import Failure
from course.content import lessons
from course.content.markers import is_marker


def spelled(draw):
    """Both markers get the same mistake, because one correct marker would already stop the build."""
    case = draw.choice([str.upper, str.lower, str.title])
    gap = draw.choice([" ", "  ", "\t", "_", "-", "", "\u00a0", " \u200b", " of ", " the reference "])
    form = draw.choice(["// %s", "//%s", "/// %s", "// ### %s", "/* %s */", "/** %s */", " * %s", "### %s", "// <!-- %s -->",
                        "int a; // %s", "// --- %s ---", "// [%s]"])
    noun = draw.choice(["solution", "solution", "solutions", "soluton", "soltuion", "answer", "hidden tests"])
    tail = draw.choice(["", " ", ":", " 2", " (1 point)", " - part a"])
    order = draw.choice([1, 1, -1])
    return [form % (case(gap.join([edge, noun][::order])) + tail) for edge in (draw.choice(["begin", "start"]), "end")]


class Markers(unittest.TestCase):
    def read(self, content):
        file = Path(self.enterContext(tempfile.TemporaryDirectory()), "90-a.java")
        file.write_bytes(content)
        return lessons.read(file)

    def test_every_spelling_is_hidden_or_refused_with_its_line(self):
        for seed in range(1000):
            begin, end = spelled(random.Random(seed))
            try:
                shown = lessons.without_solutions(f"int f() {{\n    {begin}\n    return secret;\n    {end}\n}}")
            except ValueError as refusal:
                self.assertTrue(begin.strip() in str(refusal) or end.strip() in str(refusal), f"seed {seed}: {refusal}")
            else:
                self.assertNotIn("secret", shown, f"seed {seed}")

    def test_a_marker_where_it_hides_nothing_is_refused(self):
        for cell in ("[markdown]\n// BEGIN SOLUTION", "[markdown]\n// <!-- begin solution -->", "[markdown]\n// **Begin solution**",
                     "[raw]\n// BEGIN SOLUTION", 'tags=["solution"]', "BEGIN SOLUTION", "\nint a = 1; // SOLUTION"):
            with self.subTest(cell), self.assertRaisesRegex(Failure, "90-a.java, cell 1: "):
                self.read(f"// %% {cell}\n// secret\n".encode())

    def test_ordinary_words_are_no_marker(self):
        for line in ("// an end-to-end solution", "// the solution starts with a vote", "// send the answer", "// SEND SOLUTION",
                     "// send the solution", "## The solution", "// start resolution", "a.beginSolution();", "// answer and stop"):
            self.assertFalse(is_marker(line) or is_marker(line, prose=True), line)

    def test_a_byte_order_mark_is_dropped_and_another_encoding_is_named(self):
        lesson = "// %% [markdown]\r\n// # Größe\r\n"
        self.assertEqual([cell.source for cell in self.read(lesson.encode("utf-8-sig")).cells], ["# Größe"])
        with self.assertRaisesRegex(Failure, "90-a.java is not in UTF-8"):
            self.read(lesson.encode("cp1252"))
