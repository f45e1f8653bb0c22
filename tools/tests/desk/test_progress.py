import contextlib
import io
import json
import tempfile
import unittest
from concurrent.futures import ProcessPoolExecutor
from dataclasses import replace
from pathlib import Path
from typing import Any
from unittest import mock

from course import progress as command
from course.base.failure import Failure
from course.base.paths import NOTEBOOKS, ROOT
from course.content import contents
from course.content.contents import Lesson
from course.desk import progress

CLOCKS = Lesson("15-clocks", "1 · The problem", "15 · Clocks", "1-the-problem/15-clocks.ipynb", 2, ("15-lamport", "15-lock"), "last()")
GLOMERS = Lesson("07-glomers", "0 · Start here", "07 · Six challenges", "0-start-here/07-glomers.ipynb", 1, (), "table.agrees()")
SWIM = Lesson("31-swim", "3 · Gossip", "31 · SWIM", "3-gossip/31-swim.ipynb", 0, ("31-belief",), "")
ALL = [GLOMERS, CLOCKS, SWIM]
FULL = {"points": 10, "of": 10}


def cell(kind: str, text: str) -> dict[str, Any]:
    return {"cell_type": kind, "id": "c7", "source": text.splitlines(keepends=True)}


NOTEBOOK = {"cells": [
    cell("markdown", "# 15 · Clocks\n"),
    cell("code", 'lesson("15-clocks", "0.1")'),
    cell("markdown", "## 1 · A guess"),
    cell("code", 'predict("How many?",\n        "", "one", "two")\n// predict("not this")'),
    cell("markdown", "Words.\n\n## 2 · A clock\n\n### In detail\n"),
    cell("code", "\nclass Clock {\n}"),
    cell("code", 'grade("15-lamport", Clock.class)'),
]}


class Desk(unittest.TestCase):
    def setUp(self) -> None:
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.desk = Path(folder.name)
        self.file = self.desk / "progress.json"

    def write(self, **noted: Any) -> None:
        self.file.write_text(json.dumps({"version": 1} | noted), encoding="utf-8")

    def overview(self) -> dict[str, Any]:
        return progress.overview(progress.read(self.file), ALL, self.desk)

    def states(self) -> list[str]:
        return [lesson["state"] for lesson in self.overview()["lessons"]]


class StagesAndWhatRemains(Desk):
    def shown(self) -> dict[str, Any]:
        stages = {"31-belief": [{"id": "calm", "title": "No faults"}, {"id": "loss", "title": "Loss"}]}
        tasks = ({"kind": "guess", "name": "How long?", "first": "For how long?", "cell": "c1"},
                 {"kind": "guess", "name": "Who?", "cell": "c2"}, {"kind": "exercise", "name": "31-belief", "cell": "c3"})
        return progress.overview(progress.read(self.file), [replace(SWIM, stages=stages, tasks=tasks, predictions=2)], self.desk)

    def test_an_exercise_that_was_solved_before_it_had_stages_has_passed_them_all(self) -> None:
        at = {"at": "2026-12-21T14:55:07Z"}  # the file is in the format of release e3b53355
        self.write(lessons={"31-swim": {"guesses": {"For how long?": "1 s"}, "notebook": SWIM.notebook, "cell": "class A {"} | at},
                   exercises={"31-belief": {"hints": {"forward": ["79fcccae"]}} | FULL | at})
        lesson = self.shown()["lessons"][0]
        self.assertEqual([stage["passed"] for stage in lesson["exercises"][0].pop("stages")], [True, True])
        self.assertEqual(lesson["exercises"],
                         [{"exercise": "31-belief", "title": "31-belief",
                           "hints": 1, "solutionSeen": False, "core": True, "passed": True} | FULL])
        self.assertEqual(lesson["remaining"], [{"kind": "guess", "name": "Who?", "cell": "c2"}])
        self.assertIn("10 of 10 points, 2 of 2 stages\n    still to guess: Who?", progress.text(self.shown()))

    def test_full_points_do_not_pass_stages_that_the_grader_kept_open(self) -> None:
        self.write(exercises={"31-belief": {"stagesOpen": True, "stages": {"calm": {"at": "2026"}}} | FULL})
        self.assertIn("10 of 10 points, 1 of 2 stages", progress.text(self.shown()))
        self.assertFalse(self.shown()["lessons"][0]["done"])

    def test_passing_all_stages_finishes_an_exercise_without_full_points(self) -> None:
        self.write(exercises={"31-belief": {"points": 6, "of": 10, "stages": {"calm": {}, "loss": {}}}})
        lesson = self.shown()["lessons"][0]
        self.assertTrue(lesson["done"])
        self.assertNotIn("exercise", [task["kind"] for task in lesson["remaining"]])

    def test_stages_hints_and_a_solution_are_shown_without_points_and_forgotten_only_with_their_exercise(self) -> None:
        entry = {"stages": {"calm": {"at": "2026", "source": "class A {}"}}, "asked": {"a": 2, "b": 1}, "solutions": {"loss": "2026"}}
        self.write(exercises={"31-belief": entry, "15-lock": entry})
        self.assertIn("15-lock (1 passed version, 3 hints)", progress.told("15", progress.forget("15", ALL, self.desk)))
        self.assertEqual(progress.read(self.file)["exercises"], {"31-belief": entry})
        self.assertIn("1 of 2 stages, 3 hints, solution seen", progress.text(self.shown()))

    def test_every_guess_of_our_lessons_can_be_named(self) -> None:
        for lesson in contents.lessons():
            asked = [cell.question for cell in contents.cells(ROOT / "notebooks" / lesson.notebook) if cell.question]
            self.assertEqual([task["name"] for task in lesson.tasks if task["kind"] == "guess"], asked, lesson.name)
            self.assertEqual(len(asked), lesson.predictions, lesson.name)


class WhatIsDone(Desk):
    def test_nothing_is_noted_before_somebody_begins(self) -> None:
        found = self.overview()
        self.assertEqual((self.states(), found["where"], found["next"]["lesson"]), (["new"] * 3, None, "07-glomers"))
        self.assertEqual(progress.text(found), "0 of 3 lessons done\n\nNext: 07 · Six challenges.")

    def test_a_lesson_is_done_with_all_guesses_and_all_points(self) -> None:
        guesses = {"guesses": {"How many?": "one", "How long?": "1 s"}}
        self.write(lessons={"15-clocks": guesses}, exercises={"15-lamport": FULL, "15-lock": {"points": 3, "of": 8}})
        self.assertEqual(self.states(), ["new", "begun", "new"])
        self.write(lessons={"15-clocks": guesses}, exercises={"15-lamport": FULL, "15-lock": FULL, "31-belief": FULL})
        self.assertEqual(self.states(), ["new", "done", "done"])

    def test_a_lesson_without_exercises_is_done_at_its_last_cell(self) -> None:
        for last, state in (("predict(", "begun"), ("table.agrees()", "done")):
            self.write(lessons={"07-glomers": {"guesses": {"How many?": "24"}, "cell": last}})
            self.assertEqual(self.states()[0], state)

    def test_what_was_noted_stays_when_a_lesson_gets_another_name(self) -> None:
        self.write(lessons={"15-time": {"guesses": {"How many?": "one"}}})
        self.assertEqual(self.overview()["lessons"][1]["guessed"], 1)

    def test_where_one_was_and_what_comes_next(self) -> None:
        (self.desk / "1-the-problem").mkdir()
        (self.desk / CLOCKS.notebook).write_text(json.dumps(NOTEBOOK), encoding="utf-8")
        place = {"notebook": CLOCKS.notebook, "cell": "class Clock {", "at": "2026-12-21T14:55:07Z"}
        self.write(lessons={"15-clocks": place, "07-glomers": {"at": "2026-12-20T14:55:07Z"}},
                   exercises={"15-lamport": FULL, "15-lock": {"points": 3, "of": 8, "hints": {"safe": ["a", "b"]}}})
        self.assertEqual(self.overview()["where"]["cell"], "c7")
        self.assertEqual(progress.text(self.overview()).splitlines(), [
            "0 of 3 lessons done", "",
            "… 07 · Six challenges  0 of 1 guessed",
            "… 15 · Clocks          0 of 2 guessed",
            "    15-lamport         10 of 10 points",
            "    15-lock            3 of 8 points, 2 hints", "",
            "You were in 15 · Clocks, at “In detail”.",
            "Next: 15 · Clocks, the exercise 15-lock."])

    def test_after_run_all_the_place_is_the_first_task_that_remains(self) -> None:
        lesson = contents.lessons()[0]
        found = contents.cells(NOTEBOOKS / lesson.notebook)
        code = [cell for cell in found if cell.kind == "code"]
        for cell, wanted in ((code[-2], lesson.tasks[0]["cell"]), (code[1], code[1].identity)):
            noted = {"lessons": {lesson.name: {"cell": cell.first_line, "at": "2026-12-21T14:55:07Z"}}}
            self.assertEqual(progress.overview(noted, [lesson], NOTEBOOKS)["where"]["cell"], wanted)

    def test_typing_counts_as_where_one_was(self) -> None:
        self.write(lessons={"31-swim": {"at": "2026-12-21T14:55:07Z"}, "15-clocks": {"typedAt": "2026-12-21T15:00:00.000Z"}})
        self.assertEqual((self.overview()["where"]["lesson"], self.overview()["next"]["lesson"]), ("15-clocks", "15-clocks"))

    def test_after_the_last_lesson_come_those_that_were_left_out(self) -> None:
        self.write(lessons={"31-swim": {"at": "2026-12-21T14:55:07Z"}}, exercises={"31-belief": FULL})
        self.assertEqual(self.overview()["next"]["lesson"], "07-glomers")

    def test_a_file_edited_by_hand_stops_nobody(self) -> None:
        self.write(lessons={"15-clocks": 7, "07-glomers": {"guesses": "all", "cell": 3, "at": 4, "notebook": None}},
                   exercises={"15-lamport": {"points": "ten", "hints": {"safe": 3}}, "15-lock": []})
        self.assertEqual(self.states(), ["begun", "begun", "new"])
        self.assertIn("15-lamport         not checked yet", progress.text(self.overview()))


class TheFile(Desk):
    def test_says_in_a_sentence_why_it_cannot_be_read(self) -> None:
        for text, why in (('{"version": 1, "less', "cannot be read"), ("", "cannot be read"), ("[]", 'no "version"'),
                          ('{"version": 2}', "newer version")):
            self.file.write_text(text, encoding="utf-8")
            with self.subTest(text), self.assertRaisesRegex(Failure, why):
                self.overview()

    def test_forgets_a_lesson_with_its_exercises_and_says_what(self) -> None:
        self.write(lessons={"15-clocks": {"guesses": {"How many?": "one"}}, "07-glomers": {}},
                   exercises={"15-lamport": {"points": 7, "of": 10, "hints": {"safe": ["a"]}}, "31-belief": FULL})
        self.assertEqual(progress.told("15", progress.forget("15", ALL, self.desk)),
                         "Forgotten: 1 guess, 15-lamport (7 of 10 points, 1 hint). What you wrote in the notebook is still there.")
        self.assertEqual(progress.read(self.file),
                         {"version": 1, "ticks": {}, "lessons": {"07-glomers": {}}, "exercises": {"31-belief": FULL}})
        self.assertEqual(progress.told("15", progress.forget("15", ALL, self.desk)), "There was nothing to forget of 15.")

    def test_forgets_one_exercise(self) -> None:
        self.write(exercises={"15-lamport": FULL, "15-lock": FULL})
        self.assertEqual(progress.forget("15-lock", ALL, self.desk), {"lessons": {}, "exercises": {"15-lock": FULL}})
        self.assertEqual(list(progress.read(self.file)["exercises"]), ["15-lamport"])

    def test_forgets_nothing_that_there_is_not(self) -> None:
        with self.assertRaisesRegex(Failure, "no lesson or exercise 16-none"):
            progress.forget("16-none", ALL, self.desk)
        self.assertEqual(progress.forget("15", ALL, self.desk / "missing"), {"lessons": {}, "exercises": {}})

    def test_is_changed_by_one_at_a_time(self) -> None:
        self.write(exercises={f"{i}": FULL for i in range(20)})
        lessons = [Lesson(f"l{i}", "", "", "", 0, (f"{i}",), "") for i in range(20)]
        with ProcessPoolExecutor(4) as pool:
            even = [f"{i}" for i in range(0, 20, 2)]
            list(pool.map(progress.forget, even, [lessons] * len(even), [self.desk] * len(even)))
        self.assertEqual(list(progress.read(self.file)["exercises"]), [f"{i}" for i in range(1, 20, 2)])


class Contents(unittest.TestCase):
    def test_a_notebook_says_what_it_asks(self) -> None:
        with tempfile.TemporaryDirectory() as folder:
            file = Path(folder) / "1-the-problem" / "15-clocks.ipynb"
            file.parent.mkdir()
            file.write_text(json.dumps(NOTEBOOK), encoding="utf-8")
            self.assertEqual(contents.lessons(Path(folder)), [Lesson(
                "15-clocks", "1 · The problem", "15 · Clocks", "1-the-problem/15-clocks.ipynb", 1, ("15-lamport",),
                'grade("15-lamport", Clock.class)')])

    def test_every_prediction_and_exercise_of_the_course_is_found_and_asked_once(self) -> None:
        """A guess is looked for by its question alone, so that a lesson may get another name."""
        asked: list[str] = []
        for lesson in contents.lessons():
            notebook = json.loads((contents.NOTEBOOKS / lesson.notebook).read_text(encoding="utf-8"))
            outputs = [output.get("data", {}).get("text/plain", []) for cell in notebook["cells"] for output in cell.get("outputs", [])]
            questions = [text[0] for text in outputs if text and text[-1].startswith("Put your guess")]
            self.assertEqual(len(questions), lesson.predictions, lesson.name)
            asked += questions
        self.assertEqual(len(asked), len(set(asked)))
        exercises = [exercise for lesson in contents.lessons() for exercise in lesson.exercises]
        self.assertEqual(len(exercises), len(set(exercises)))
        self.assertTrue(exercises)

    def test_no_two_cells_under_different_headings_begin_alike(self) -> None:
        for lesson in contents.lessons():
            above: dict[str, str] = {}
            for cell, heading in contents.headings(contents.cells(contents.NOTEBOOKS / lesson.notebook)):
                if not contents.GRADED.fullmatch(cell.first_line):  # each stage repeats its exercise's check
                    self.assertEqual(above.setdefault(cell.first_line, heading), heading, f"{lesson.name}: {cell.first_line}")


class Command(Desk):
    def test_prints_the_same_for_people_and_for_programs(self) -> None:
        with mock.patch.object(command, "DESK", self.desk):
            for arguments, expected in (([], "stops done"), (["--json"], '"next": {"lesson": "00-start-here"'),
                                        (["--route", "crash"], "The crash course: 0 of"), (["--forget", "00"], "nothing to forget")):
                out = io.StringIO()
                with contextlib.redirect_stdout(out):
                    self.assertEqual(command.main(arguments), 0)
                self.assertIn(expected, out.getvalue())

    def test_needs_the_standard_library_only(self) -> None:
        for module in ("progress", "desk/progress", "content/contents"):
            text = (ROOT / "tools" / "course" / f"{module}.py").read_text(encoding="utf-8")
            self.assertNotRegex(text, r"import (nbformat|jupytext)|from \.+authoring")
