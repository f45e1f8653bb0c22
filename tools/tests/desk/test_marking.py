"""How a page marks the answers to the built lessons' problems: see/problem/marking.js in the engine's resources."""

import random
import tempfile
import unittest
from pathlib import Path

from course.base.paths import NOTEBOOKS
from course.content import contents, practice
from course.install import practice_script

from ..depth import needs_node
from ..site.test_tab import in_node

PARTS = [part for item in practice.items([lesson for lesson in contents.lessons() if lesson.problems], NOTEBOOKS)
         for problem in item.get("problems", []) for part in problem["parts"] if part["form"] != "argument"]  # no program marks those
TYPED = [part for part in PARTS if not part["offered"]]


def marks(calls):
    with tempfile.TemporaryDirectory() as folder:
        module = Path(folder, "practice.mjs")
        module.write_text(practice_script.module(), encoding="utf-8")
        return zip(calls, in_node(module, "mark", calls), strict=True)


def as_typed(part, values, draw):
    shuffled = draw.sample(values, len(values)) if part["form"] == "set" else values
    text = draw.choice([" ", ",", " ,  ", ";", "/", " and ", "\u00a0", "，", "]["]).join(shuffled)
    return draw.choice([str.upper, str.lower])(draw.choice(["{}", " [{}] ", "({}).", "{{{}}}"]).format(text) if values else " None")


def part_with(form, *answer, words=(), labels=(), question="When, in ms?"):
    return {"form": form, "question": question, "answer": answer, "offered": [], "mistakes": [], "reasons": {}, "hint": "Hint.",
            "words": words, "labels": labels}


@needs_node
class Marking(unittest.TestCase):
    def test_the_right_answer_is_accepted_however_it_is_written(self):
        draw = random.Random(1)
        self.assertEqual({part["form"] for part in PARTS}, {"one", "all", "number", "sequence", "set", "order"})
        calls = [[part, as_typed(part, part["answer"], draw)] for part in TYPED * 4]
        calls += [[part, list(map(part["offered"].index, part["answer"]))] for part in PARTS if part["offered"]]
        for (part, given), mark in marks(calls):
            self.assertEqual(mark, {"isRight": True}, f"{part['question']} {given}")

    def test_each_misconception_gets_its_own_reason(self):
        draw, mistakes = random.Random(2), [(part, mistake) for part in TYPED for mistake in part["mistakes"]]
        self.assertGreater(len(mistakes), 100)
        calls = [[part, as_typed(part, mistake["given"], draw)] for part, mistake in mistakes]
        for (_, mistake), ((_, given), mark) in zip(mistakes, marks(calls), strict=True):
            self.assertEqual(mark, {"isRight": False, "reason": mistake["reason"]}, given)

    def test_a_wrong_click_is_refused_with_a_reason(self):
        calls = [[part, [at]] for part in PARTS if part["form"] in ("one", "all")
                 for at, label in enumerate(part["offered"]) if [label] != part["answer"]]
        calls += [[part, list(map(int, max(part["endings"], key=part["endings"].get)))] for part in PARTS if part["form"] == "order"]
        for (part, given), mark in marks(calls):
            self.assertIs(mark["isRight"], False, f"{part['question']} {given}")
            self.assertNotIn("undefined", mark["reason"])

    def test_what_people_type(self):
        """None means that the learner is asked to type it again."""
        cases = [(part_with("number", "1200"), {"1,200 ms": True, "t1 = +1200.0": True, "±1200": True, "-1200": False, "1.200": False,
                                                "1200 or 7": None, "": None, "1" * 201: None}),
                 (part_with("number", "604"), {"0.604 s": True, "604,000 µs": True, "604 s": False, "not 604": None, "604 KB": None}),
                 (part_with("number", "90", question="For how many seconds is it within 5 ms?"), {"1.5 min": True, "90ms": False}),
                 (part_with("number", "3", question="How many requests?"), {"3 requests": True, "3 s": None, "3k": None}),
                 (part_with("sequence", "37", "82"), {"0.037s, 82 ms": True, "37 s, 82 s": False}),
                 (part_with("set", "350", "700"), {"350,700 ms": True, "[350,700ms]": True, "0.35, 0.7 seconds": True, "350 kg": None}),
                 (part_with("set", "1200", "2400"), {"1,200 ms, 2,400 ms": True, "1 200, 2 400": True, "1,200 ms, 2,500 ms": False}),
                 (part_with("set", "350", "700", "1200"), {"350 700 1,200": True, "350,000, 700,000, 1,200,000 us": True}),
                 (part_with("sequence", "37", "82"), {"37, 0.082 s": True}),
                 (part_with("number", "125"), {"0,125 s": True, "3 hundred": None}),
                 (part_with("number", "1500"), {"1 500 ms": True, "1 s 500 ms": None}),
                 (part_with("number", "-5"), {"− 5": True, "5": False, "R > -5": None, "-5 (s = 37)": None}),
                 (part_with("sequence", "0", "1", "0"), {"010": True, "0, 0+1, 0": None, "1:0 2:1 3:0": None}),
                 (part_with("sequence", "1", "1", "3"), {"113": True, "1-1-3": True, "1 3 1": False, "1 1": False, "1 1 3 3": False,
                                                         "what?": None}),
                 (part_with("set", "A2", "B1"), {"[B,1][A,2]": True, "a:2 b=1": True, "A2B1": True, "A1 B2": False, "none": False,
                                                 "constructor": None}),
                 (part_with("set", "S2", "S5"), {"2, 5": True, "only servers s5 and S 2": True, "s2 s 5": True, "S2 S4": False}),
                 (part_with("set", "2", "4"), {"2 to 4": None, "2-4": None, "v2 v4": None, "≥2": None, "<2, 4>": True}),
                 (part_with("sequence", "621", "641"), {"621.0, 641.0": True, "from 621ms to 641 ms": True, "631±10": None}),
                 (part_with("sequence", "3", "4", labels=["A", "B"]), {"B:4, A:3": True, "A3 B4": True, "B:3 A:4": False, "A 3 4": None}),
                 (part_with("sequence", "suspect", "5"), {"suspected, incarnation 5": True, "5, suspect": True, "suspect5": True}),
                 (part_with("sequence", "abort", "wait", words=["commit"], labels=["P1", "P2"]),
                  {"P1 aborts, P2 waits": True, "a w": True, "commit wait": False, "abrot wait": None}),
                 (part_with("sequence", "gap", "B", "A"), {"gap BA": True, "_ B A": None, "- B A": None, "gapB A": None})]
        calls = [[part, text] for part, texts in cases for text in texts]
        self.assertEqual([(text, mark.get("isRight")) for (_, text), mark in marks(calls)],
                         [pair for _, texts in cases for pair in texts.items()])
