"""A lesson's core: where it ends, how long it takes, its recorded runs, and an exercise that is checked after each stage."""

import base64
import tempfile
import unittest
import zlib
from pathlib import Path
from unittest import mock

from course.authoring import assignments, pattern
from course.base.failure import Failure
from course.content import cores, lessons, recordings, times
from course.desk.merge import merge
from nbformat.v4 import new_code_cell, new_markdown_cell, new_output

LESSON = """// %% [markdown]
// ## First stage

// %% tags=["recorded"]
// Recorded: our run
draw(new Mine())

// %%
class Mine {
    // BEGIN SOLUTION
    int secret;
    // END SOLUTION
}

// %%
grade("90-mine", Mine.class)

// %% [markdown]
// ## Second stage

// %%
grade("90-mine", Mine.class)
"""


def picture(html="<img alt='x'>", **metadata):
    return new_code_cell("// Recorded\ndraw()", metadata=metadata,
                         outputs=[new_output("display_data", data={"text/html": html, "text/plain": "a run"})])


class Times(unittest.TestCase):
    def test_only_what_a_reader_sees_is_counted(self):
        prose = new_markdown_cell("## One · [two](a.ipynb) <!-- not this -->\n<details>nor this</details>\n```java\na();\n\nb();\n```")
        cells = [prose, picture(), picture(jupyter={"source_hidden": True}), new_code_cell("import a;", metadata={"tags": ["setup"]})]
        self.assertEqual(times.size(cells), (2, 4, 2))

    def test_the_time_is_that_of_the_core_rounded_up(self):
        cells = [new_markdown_cell("| **Time** | @reading · exercises 2–3 hours |"), new_markdown_cell("word " * 1300),
                 new_code_cell("f();\n" * 70), new_markdown_cell(cores.DIVIDER), new_markdown_cell("word " * 9000)]
        times.fill_in(cells)
        self.assertEqual(times.stated(cells), (25, 120, 180))
        self.assertIn("(estimates)", cells[0].source)

    def test_an_exercise_s_time_is_read_however_it_is_typed(self) -> None:
        for typed, minutes in [("exercise 25-45 min", (25, 45)), ("Exercises: 25 — 45 minutes", (25, 45)), ("exercise 30 min", (30, 30)),
                               ("exercise 1 to 1.5 h", (60, 90)), ("exercise 1 hour", (60, 60)), ("no exercise · paper 9 min", (0, 0)),
                               ("exercises 1 and 2: 25–45 min", (25, 45)), ("exercise 1: 20–30 min", (20, 30)),
                               ("exercise 25 min – 1 hour", (25, 60)), ("exercise 1 h 30 min", (90, 90)),
                               ("exercises 1–3: 2 h", (120, 120)), ("exercise 2 evenings", (0, 0)),
                               ("exercise 1: 20–30 min · exercise 2: 10 min", (30, 40))]:
            with self.subTest(typed):
                self.assertEqual(times.stated([new_markdown_cell(f"| **Time** | {typed} |")])[1:], minutes)

    def test_only_an_unreadable_time_gets_a_warning_and_the_lesson_still_builds(self) -> None:
        for typed, warns in [("exercise 2 evenings", True), ("exercise 1: 5 min · exercise 2: a day", True), ("exercise 1: 5 min", False),
                             ("exercise about 30 min", True), ("exercise ~30 min", True), ("exercise in lesson 46", False)]:
            cells = [new_markdown_cell(f"| **Time** | @reading · {typed} |")]
            with self.subTest(typed), mock.patch.object(times, "progress") as progress:
                times.fill_in(cells)
                self.assertEqual(f"{typed}” cannot be read" in str(progress.call_args), warns)
                self.assertIn("reading about 5 min", cells[0].source)

    def test_numbered_exercises_add_up_and_a_time_that_is_left_out_gets_a_warning(self) -> None:
        for typed, minutes, warning in [
                ("exercise 1: 20 min · exercise 2: 30 min · shift and repair 10 min", 50, "“shift and repair 10 min” is not counted"),
                ("shift and repair 10 min · exercise 1: 20 min", 20, "“shift and repair 10 min” is not counted"),
                ("exercise 20 min, or as a group exercise 1 h", 20, "“exercise 1 h” is not counted"),
                ("exercise 1: 20 min, 2: 30 min", 50, ""), ("exercises 1: 5 min; 2 and 3: 1 h, and 4: 5 min · 5: 5 min", 75, ""),
                ("exercise 1: 20 min, 2: a day", 20, "cannot be read"), ("exercise 1: 20 min · paper 1: 9 min, 2: 9 min", 20, "")]:
            cells = [new_markdown_cell(f"| **Time** | @reading · {typed} |")]
            with self.subTest(typed), mock.patch.object(times, "progress") as progress:
                times.fill_in(cells)
                self.assertEqual(times.stated(cells)[1:], (minutes, minutes))
                self.assertEqual([warning in call.args[0] for call in progress.call_args_list], [True] if warning else [])

    def test_every_lesson_has_a_computed_time_and_a_range_for_its_exercise(self):
        for lesson in lessons.all_lessons():
            source = lesson.read_text(encoding="utf-8")
            self.assertIn(times.PLACEHOLDER, source, lesson.stem)
            self.assertEqual(bool(times.EXERCISE.search(source)), '\ngrade("' in source or "\n// Problem:" in source, lesson.stem)

    def test_a_crash_course_session_fits_into_two_hours(self):
        for session in range(1, 7):
            stated = times.of(lessons.notebook_of(lessons.find(f"0{session}")))
            self.assertTrue(0 < stated.reading + stated.exercise_high <= 120, (session, stated))


class Divider(unittest.TestCase):
    def test_what_jupyterlab_could_not_fold_is_refused(self):
        core = [new_markdown_cell("## What to remember"), new_code_cell("assert x;", metadata={"tags": ["check"]})]
        for rest, count in (([cores.DIVIDER, "### Words"], 0), ([cores.DIVIDER, "## Words"], 1), (["Text\n" + cores.DIVIDER], 1)):
            self.assertEqual(len(list(pattern.complaints([*core, *map(new_markdown_cell, rest)]))), count, rest)


class Recordings(unittest.TestCase):
    def setUp(self):
        self.lesson = Path(self.enterContext(tempfile.TemporaryDirectory()), "90-mine.java")
        self.lesson.write_text(LESSON, encoding="utf-8")
        self.cells = lessons.read(self.lesson).cells

    def test_the_cell_runs_after_the_reference_answer_and_learners_get_neither(self):
        answer, cell = recordings.to_run(lessons.parsed(self.lesson).cells)
        self.assertTrue("int secret" in answer.source and "draw(" in cell.source)
        recordings.show("90", self.cells, [picture('<distsys-live name="a"><img></distsys-live>', tags=["recorded"])])
        self.assertEqual(recordings.unpacked(self.cells[1].metadata.recording), "a run\0<img>")
        self.assertRegex(self.cells[1].source, r'\nrecorded\("#90(-[a-z]+)+"\)$')
        self.assertNotRegex(str(self.cells), r"secret|draw\(|distsys-live")

    def test_each_version_of_an_edited_cell_keeps_its_own_picture(self):
        base, mine, theirs = ([new_code_cell(f'// Recorded: {words}\nrecorded("#{data}")', id="c1", metadata={"recording": data})]
                              for words, data in (("our run", "old"), ("our run, nice", "old"), ("our run", "new")))
        self.assertEqual([cell["metadata"]["recording"] for cell in merge(base, mine, theirs).cells], ["new", "old"])

    def test_a_name_comes_from_the_caption_and_is_unique(self):
        cell = new_code_cell("// Recorded: Ann’s write is lost, and then found again")
        name = "#90-anns-write-is-lost-and-then"
        self.assertEqual(recordings.name_of("90", cell, []), name)
        self.assertEqual(recordings.name_of("90", cell, [name]), name + "-2")

    def test_a_new_picture_under_the_same_name_reaches_the_desk(self):
        def version(words, data):
            source = f'// Recorded: {words}\nrecorded("#90-our-run")'
            return [new_code_cell(source, id="c1", metadata={"recording": data})]

        for words in ("our run", "our run, nice"):
            merged = merge(version("our run", "old"), version(words, "old"), version("our run", "new"))
            self.assertEqual([cell["metadata"]["recording"] for cell in merged.cells], ["new"])

    def test_a_cell_without_a_picture_is_refused(self):
        with self.assertRaisesRegex(Failure, "draws 0"):
            recordings.show("90", self.cells, self.cells)

    def test_another_compression_of_the_same_picture_is_no_change(self):
        data = base64.b64encode(zlib.compress(b"a run\0<img>", 0)).decode()
        old = new_code_cell(metadata={"tags": ["recorded"], "recording": data})
        for html, is_kept in (("<img>", True), ("<img new>", False)):
            recordings.show("90", self.cells, [picture(html, tags=["recorded"])], [old])
            self.assertEqual(self.cells[1].metadata.recording == data, is_kept)

    def test_all_stages_make_one_assignment_without_the_recorded_code(self):
        (assignment,) = assignments.cut(self.lesson, {"90-mine": 5})
        self.assertRegex(assignment.text, r"(?s)First stage.*recorded run.*Second stage")
        self.assertNotIn("draw(", assignment.text)
