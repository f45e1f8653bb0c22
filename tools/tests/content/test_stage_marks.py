"""One source for all stages of an answer."""

import random
import tempfile
import unittest
from pathlib import Path
from unittest import mock

from course.base.failure import Failure
from course.content import worked
from course.content.stage_marks import parse

HEADER = "//: stages of 90-lab-votes: one two\n//: stages of 90-lab-disk: one\n\n"
SOURCE = HEADER + """class A {
    //: before two
    stub();
    //: from two
    vote();
    save();  //: from disk/one
    reply();
    //: always
    old();  //: from two before reference
}
"""
REFERENCE = "class A {\nvote(); // why\nsave();\nmore();\nreply();\n}"


class Marks(unittest.TestCase):
    def test_a_region_lasts_until_the_next_and_a_trailing_mark_for_its_line(self):
        self.assertEqual([" ".join(code.split()) for _, code in parse(SOURCE, "a").solutions()],
                         ["class A { stub(); }", "class A { vote(); reply(); old(); }", "class A { vote(); save(); reply(); old(); }"])

    def test_each_stage_gets_exactly_its_lines(self):
        for seed in range(100):
            draw = random.Random(seed)
            names = [f"s{at}" for at in range(draw.randint(1, 6))]
            text, expected = f"//: stages of 90-a: {' '.join(names)}\n", [""] * len(names)
            for number in range(20):
                first, end = sorted(draw.sample(range(len(names) + 1), 2))
                mark = f"//: from {names[first]}" + (f" before {names[end]}" if end < len(names) else "")
                code = f"  call({number});  // why"
                text += draw.choice([f"{mark}\n{code}\n", f"{code} {mark}\n"])
                for at in range(first, end):
                    expected[at] += f"{code}\n"
            self.assertEqual([code for _, code in parse(text, "a").solutions()], expected, seed)

    def test_a_mistake_is_reported_with_its_line(self):
        for mark, said in (("from three", "there is no stage three"), ("from one", "one is ambiguous"), ("until two", ".* is not a mark"),
                           ("from two before votes/one", ".* covers none"), ("from reference", ".* covers none")):
            with self.subTest(mark), self.assertRaisesRegex(Failure, f"^a:4: {said}"):
                parse(f"{HEADER}//: {mark}\nx();", "a")
        with self.assertRaisesRegex(Failure, "a:1: the file must begin"):
            parse("class A {}", "a")
        for line in ("// : form two", "/*: from two */", "//;: from two", "x();  // before disk/one"):
            with self.subTest(line), self.assertRaisesRegex(Failure, "a:4: this comment looks like a mark"):
                parse(HEADER + line, "a")

    def test_other_colons_are_not_taken_for_marks(self):
        for line in ("// :ok or :fail", "// :)", "// ::apply", "//   : b;", 's = "tcp://*:5555";'):
            with self.subTest(line):
                self.assertEqual({code for _, code in parse(HEADER + line, "a").solutions()}, {f"{line}\n"})

    def test_a_fix_that_is_made_only_in_the_lesson_is_refused(self):
        parse(SOURCE, "a").require_agreement(REFERENCE)
        with self.assertRaisesRegex(Failure, r'a:8: .*"vote\(\);".*"//: from 90-lab-votes/two before reference"'):
            parse(SOURCE, "a").require_agreement(REFERENCE.replace("vote()", "vote(once)"))


class Files(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.enterContext(mock.patch.object(worked, "STAGES", self.folder))
        (self.folder / "90-lab.jsh").write_text(SOURCE, encoding="utf-8-sig", newline="\r\n")
        (self.folder / "90-lab-disk").mkdir()

    def wanted(self):
        files = worked.wanted("90-lab-disk", REFERENCE, "last", worked.by_exercise()["90-lab-disk"])
        return {file.name: code for file, code in files.items()}

    def test_a_whole_file_can_add_a_stage_but_not_repeat_one(self):
        (self.folder / "90-lab-disk/last.java").write_text("whole")
        self.assertEqual(self.wanted(), {"stage-one.java": "class A {\n    vote();\n    save();\n    reply();\n    old();\n}\n",
                                         "stage-last.java": "whole", "answer.java": "whole"})
        (self.folder / "90-lab-disk/one.java").write_text("again")
        with self.assertRaisesRegex(Failure, "in both .*90-lab.jsh and .*one.java"):
            self.wanted()

    def test_a_wrong_id_or_order_is_refused(self):
        for stages, said in (({"90-lab-votes": ["one", "two"]}, "no exercise 90-lab-disk"),
                             ({"90-lab-votes": ["one"], "90-lab-disk": ["one"]}, "lists one two, but"),
                             ({"90-lab-votes": ["two", "one"], "90-lab-disk": ["one"]}, "in this order, two one")):
            with self.subTest(said), self.assertRaisesRegex(Failure, said):
                worked.require_known(worked.by_exercise(), stages)
