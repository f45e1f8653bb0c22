"""A learner's work in a lesson of release c43c48be, after that lesson has been rewritten."""

import json
import lzma
import random
import tempfile
import unittest
from pathlib import Path

from course.content.notebooks import text
from course.desk import desk, rewriting
from course.site import tab
from tests.site.test_tab import edited, in_node

from ..depth import needs_node, slow

FIRST = json.loads(lzma.decompress(tab.FIRST_LESSONS.read_bytes()))
NOW = {path: json.loads(content)["cells"] for path, content in tab.notebooks()}
REWRITTEN = [path for path in FIRST if path in NOW and rewriting.is_rewritten(FIRST[path], NOW[path])]
VOTE = "4-consensus/44-raft-election.ipynb"
MODELS, ISOLATION = "5-consistency/50-consistency-models.ipynb", "5-consistency/50b-isolation-levels.ipynb"


def code(identity, source):
    return {"cell_type": "code", "id": identity, "metadata": {}, "source": source, "outputs": [], "execution_count": None}


def answered(cells):
    """Each answer begins with a mark of its own."""
    marks = {at: f"// answer {at}\n" for place, at in rewriting.places(cells).items() if place.startswith(("answer:", "class:"))}
    return [cell | {"source": marks.get(at, "") + text(cell)} for at, cell in enumerate(cells)], list(marks.values())


def habits():
    """Ways to answer other than in the stub alone: the learner's cells, and the sources that must end at the exercise's place."""
    old, at = FIRST[VOTE], rewriting.places(FIRST[VOTE])["class:44-vote"]
    tried, final = (old[at] | {"source": f"{text(old[at])}\n// {mark}"} for mark in ("first try", "final, uses n"))
    copied, scratch = code("own", text(final)), code("scratch", "var last = cluster(3, Gone::new);")
    setup = next(index for index, cell in enumerate(old) if "setup" in rewriting.tags(cell))
    importing = old[setup] | {"source": "import java.util.zip.*;\n" + text(old[setup])}
    yield [*old[:at], tried, copied, *old[at + 1:]], [text(final)]
    yield [*old[:at + 1], copied, *old[at + 1:]], [text(final)]
    yield [*old, copied], [text(final)]
    yield [*old[:at], final, *old[at + 1:], code("broken", text(tried))], [text(final)]
    yield [*old[:at], code("n", "int n = 1;"), final, scratch, *old[at + 1:]], [text(final)]
    yield [*old[:setup], importing, *old[setup + 1:at], final, *old[at + 1:]], ["import java.util.zip.*;", text(final)]


class Rewriting(unittest.TestCase):
    def setUp(self):
        self.copy = Path(self.enterContext(tempfile.TemporaryDirectory())) / "44-raft-election.ipynb"
        self.old = self.copy.with_name("44-raft-election-edition-2.ipynb")

    def bring(self, cells):
        return desk.brought(self.copy, FIRST[VOTE], {"cells": cells, "metadata": {}}, NOW[VOTE], desk.News()).cells

    def test_every_answer_finds_its_exercise(self):
        self.assertIn(VOTE, REWRITTEN)
        for path in REWRITTEN:
            mine, marks = answered(FIRST[path])
            cells = rewriting.carry(FIRST[path], mine, NOW[path], None)
            self.assertEqual([cell["id"] for cell in cells], [cell["id"] for cell in NOW[path]])
            if path == MODELS:
                cells += rewriting.carry(FIRST[path], mine, NOW[ISOLATION], None)
            self.assertEqual([mark for mark in marks if sum(text(cell).startswith(mark) for cell in cells) != 1], [], path)

    def test_an_answer_brings_the_learners_cells_that_it_uses(self):
        own = [code("a", "import java.util.zip.*;"), code("b", "int newer(int x) { return deep(x); }"), code("c", "int unused = 1;"),
               code("d", "int deep(int x) { return x; }")]
        mine = [cell | {"source": text(cell).replace("// YOUR CODE HERE", "newer(1);")} for cell in FIRST[VOTE]] + own
        sources = [text(cell) for cell in self.bring(mine)]
        at = next(index for index, source in enumerate(sources) if "newer(1);" in source)
        self.assertEqual(sources[at - 3:at], [text(own[0]), text(own[1]), text(own[3])])
        self.assertNotIn(text(own[2]), sources)

    def test_the_version_that_was_graded_moves_with_no_more_than_it_needs(self):
        known = {text(cell) for cell in NOW[VOTE]}
        for mine, expected in habits():
            cells = rewriting.carry(FIRST[VOTE], mine, NOW[VOTE], None)
            self.assertEqual([text(cell) for cell in cells if text(cell) not in known], expected)

    def test_other_edits_stay_in_a_whole_copy_that_is_linked(self):
        mine = edited(FIRST[VOTE], random.Random(1), "me")
        cells = self.bring(mine)
        self.assertEqual([text(cell) for cell in desk.read(self.old)["cells"]], [text(cell) for cell in mine])
        self.assertIn(f"]({self.old.name})", text(cells[1]))

    def test_a_second_old_copy_joins_the_first(self):
        for note in ("first", "second", "second"):
            self.bring([*FIRST[VOTE], code(note, note)])
        self.assertEqual(sorted(text(cell) for cell in desk.read(self.old)["cells"][len(FIRST[VOTE]):]), ["first", "second"])

    def test_an_untouched_lesson_is_simply_replaced(self):
        self.assertEqual(self.bring(FIRST[VOTE]), NOW[VOTE])
        self.assertFalse(self.old.exists())

    @slow
    @needs_node
    def test_a_browser_does_the_same(self):
        draw = random.Random(5)
        calls = [[FIRST[path], edited(answered(FIRST[path])[0], draw, "me"), NOW[path], name]
                 for path in REWRITTEN for name in (None, "old.ipynb", "old.ipynb")]
        calls += [[FIRST[VOTE], mine, NOW[VOTE], None] for mine, _ in habits()]
        for call, in_tab in zip(calls, in_node("rewriting.js", "carry", calls), strict=True):
            self.assertTrue(in_tab == rewriting.carry(*call), text(call[0][0])[:30])
