"""Phrases that make readers stumble: found in what people read, and never more of them than before."""

import tempfile
import unittest
from pathlib import Path

from course.checks import wording

LESSON = """// %% [markdown]
// A node that crashed is held
// for dead by all others; `surely` is a name.
// ```java
// String surely;
// ```

// %%
var surely = "whoever";
System.out.println("whoever asks again is served");
"""


class Phrases(unittest.TestCase):
    def setUp(self) -> None:
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.root = Path(folder.name)
        self.lesson = self.root / "lessons/3-gossip/31-swim.java"
        self.write(LESSON)

    def write(self, text: str) -> None:
        self.lesson.parent.mkdir(parents=True, exist_ok=True)
        self.lesson.write_text(text, encoding="utf-8")

    def allow(self, number: int) -> None:
        (self.root / wording.BASELINE).parent.mkdir(parents=True, exist_ok=True)
        (self.root / wording.BASELINE).write_text(f"{number} lessons/3-gossip/31-swim.java\n", encoding="utf-8")

    def test_they_are_found_in_prose_over_the_end_of_a_line_and_in_messages(self) -> None:
        found = [(line, phrase) for _, line, phrase, _ in wording.check(self.root)[1]]
        self.assertEqual(found, [(2, "held for dead"), (10, "whoever")])

    def test_old_ones_are_let_pass_and_their_number_only_falls(self) -> None:
        self.allow(2)
        self.assertEqual(wording.check(self.root)[1], [])
        self.write(LESSON.replace("whoever asks", "a client that asks"))
        self.assertEqual(wording.check(self.root)[1], [])
        self.assertEqual((self.root / wording.BASELINE).read_text(encoding="utf-8"), "1 lessons/3-gossip/31-swim.java\n")
        self.write(LESSON)
        self.assertEqual(len(wording.check(self.root)[1]), 2)
