"""./course review: each lesson's questions are found with their answers, and every day has others."""

import json
import re
import tempfile
import unittest
from datetime import date
from pathlib import Path

from course.base.paths import NOTEBOOKS
from course.content import contents
from course.desk import review


class Review(unittest.TestCase):
    def test_every_lesson_that_ends_with_questions_can_be_asked_about(self):
        for lesson in contents.lessons(NOTEBOOKS):
            text = "\n".join(cell.text for cell in contents.cells(NOTEBOOKS / lesson.notebook) if cell.kind == "markdown")
            asked = re.search(r"^###? (?:\w+ questions|Questions)\n(.*?)<details>", text, re.M | re.S)
            if asked:
                found = review.questions(NOTEBOOKS / lesson.notebook, lesson.name, lesson.title)
                self.assertEqual(len(re.findall(r"^\d+\. ", asked[1], re.M)), len(found), lesson.name)
                for one in found:
                    self.assertGreater(len(one.question), 10, one)
                    self.assertGreater(len(one.answer), 1, one)
                    self.assertNotIn("**", one.question + one.answer)

    def test_asks_about_what_was_read_before_today_and_every_day_others(self):
        read = ["15-time-and-clocks", "20-google-file-system", "21-mapreduce"]
        with tempfile.TemporaryDirectory() as folder:
            desk = Path(folder)
            lessons = {name: {"at": "2026-12-01T10:00:00Z"} for name in read}
            (desk / "progress.json").write_text(json.dumps({"version": 1, "lessons": lessons}))
            self.assertEqual([], review.due(desk, NOTEBOOKS, date(2026, 12, 1)))
            monday = review.due(desk, NOTEBOOKS, date(2026, 12, 2))
            self.assertEqual(review.A_DAY, len(monday))
            self.assertLessEqual({one.lesson for one in monday}, set(read))
            self.assertEqual(monday, review.due(desk, NOTEBOOKS, date(2026, 12, 2)))
            self.assertNotEqual(monday, review.due(desk, NOTEBOOKS, date(2026, 12, 3)))
