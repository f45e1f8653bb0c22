"""Three versions of a notebook's cells become one, and nothing that a learner wrote is lost."""

import random
import unittest

from course.content.notebooks import Cell, text
from course.desk.merge import is_untouched_offer, merge


def code(source: str, identity: str, **more: object) -> Cell:
    return {"cell_type": "code", "id": identity, "metadata": {}, "source": source, "outputs": [], "execution_count": None} | more


def prose(source: str, identity: str, **metadata: object) -> Cell:
    return {"cell_type": "markdown", "id": identity, "metadata": metadata, "source": source}


def texts(cells: list[Cell]) -> list[str]:
    return [text(cell) for cell in cells]


LESSON = [prose("# Clocks", "c000"), code('predict("How much?", "", "1", "2")', "c001"), prose("A message takes some time.", "c002"),
          code("class Clock {\n    int tick() { throw new Missing(); }\n}", "c003"), code('grade("15", Clock.class)', "c004")]


class MergeTest(unittest.TestCase):
    def test_who_changed_nothing_gets_the_new_version(self):
        new = [*LESSON[:2], prose("A message takes 5 ms at least.", "c002"), prose("Try it.", "c003"), *LESSON[3:]]
        self.assertEqual(texts(merge(LESSON, LESSON, new).cells), texts(new))

    def test_what_the_learner_wrote_stays_when_the_prose_around_it_changes(self):
        mine = [LESSON[0], LESSON[1] | {"source": 'predict("How much?", "2", "1", "2")'}, LESSON[2], code("int x = 1;", "mine"),
                LESSON[3] | {"source": "class Clock {\n    int tick() { return ++time; }\n}"}, LESSON[4]]
        new = [prose("# Time and clocks", "c000"), LESSON[1], prose("New here.", "c002"), *LESSON[3:]]
        self.assertEqual(texts(merge(LESSON, mine, new).cells),
                         ["# Time and clocks", 'predict("How much?", "2", "1", "2")', "int x = 1;", "New here.", *texts(mine[4:])])

    def test_where_both_changed_a_cell_the_new_one_stands_above_marked_and_the_learners_counts(self):
        mine = [*LESSON[:3], LESSON[3] | {"source": "class Clock {\n    int tick() { return ++time; }\n}"}, LESSON[4]]
        newer = "class Clock {\n    /** Later than all before. */\n    int tick() { throw new Missing(); }\n}"
        new = [*LESSON[:3], code(newer, "c003"), LESSON[4]]
        merged = merge(LESSON, mine, new)
        self.assertEqual(merged.both, 1)
        offered, own = merged.cells[3:5]
        self.assertTrue(is_untouched_offer(offered))
        self.assertTrue(text(offered).startswith("// The course has changed the cell below."))
        self.assertIn("Later than all before", text(offered))
        self.assertEqual((text(own), own["id"]), (text(mine[3]), "c003"))
        again = merge(new, merged.cells, new)
        self.assertEqual((again.both, texts(again.cells)), (0, texts(merged.cells)))
        newest = [*new[:3], code(text(new[3]).replace("Later", "Greater"), "c003"), LESSON[4]]
        third = merge(new, merged.cells, newest)
        self.assertEqual(sum(map(is_untouched_offer, third.cells)), 1, "an offer that nobody touched is replaced by a newer one")

    def test_a_cell_that_the_lesson_drops_goes_unless_the_learner_changed_it(self):
        new = [LESSON[0], *LESSON[3:]]
        mine = [LESSON[0], LESSON[1] | {"source": 'predict("How much?", "2", "1", "2")'}, *LESSON[2:]]
        self.assertEqual(texts(merge(LESSON, mine, new).cells), texts([mine[0], mine[1], *LESSON[3:]]))

    def test_what_the_learner_deleted_comes_back_only_if_it_has_changed(self):
        mine = [LESSON[0], *LESSON[3:]]
        new = [*LESSON[:2], prose("A message takes 5 ms at least, and some time.", "c002"), *LESSON[3:]]
        self.assertEqual(texts(merge(LESSON, mine, new).cells), texts([LESSON[0], new[2], *LESSON[3:]]))

    def test_outputs_stay_with_equal_sources_and_folds_as_the_learner_left_them(self):
        folded = [LESSON[0], code("run()", "c001"), prose("## Answer", "c002", folded=True, tags=["old"])]
        mine = [LESSON[0], folded[1] | {"outputs": ["42"]}, prose("## Answer", "c002", tags=["old"])]
        new = [*folded[:2], prose("## Answer", "c002", folded=True, tags=["new"])]
        merged = merge(folded, mine, new).cells
        self.assertEqual(merged[1]["outputs"], ["42"])
        self.assertEqual(merged[2]["metadata"], {"tags": ["new"]})
        changed = merge(folded, mine, [new[0], code("run(2)", "c001"), new[2]]).cells
        self.assertEqual(changed[1]["outputs"], [])

    def test_any_edits(self):
        """300 lessons, each edited at random on both sides."""
        for seed in range(300):
            with self.subTest(seed=seed):
                draws = random.Random(seed)
                base = [self.cell(draws, f"c{i:03d}") for i in range(draws.randrange(1, 12))]
                mine = self.edited(base, draws, "mine")
                theirs = [cell | {"id": f"c{i:03d}"} for i, cell in enumerate(self.edited(base, draws, "theirs"))]
                merged = merge(base, mine, theirs).cells
                ids = [cell["id"] for cell in merged]
                self.assertEqual(len(ids), len(set(ids)))
                self.assertLessEqual(self.written(mine, base), set(texts(merged)), "the learner's")
                self.assertLessEqual(self.written(theirs, base), {line for cell in texts(merged) for line in (cell, cell.partition("\n")[2],
                                     cell.partition("\n\n")[2])}, "the lesson's")
                self.assertEqual(texts(merge(theirs, merged, theirs).cells), texts(merged), "a second update changes nothing")
                self.assertEqual(texts(merge(base, mine, base).cells), texts(mine))
                self.assertEqual(sorted(texts(merge(base, base, theirs).cells)), sorted(texts(theirs)))

    @staticmethod
    def cell(draws: random.Random, identity: str) -> Cell:
        words = " ".join(draws.choices(("node", "clock", "send", "run", "seed", "lost", "late"), k=draws.randrange(1, 9)))
        return code(words, identity) if draws.random() < 0.5 else prose(words, identity)

    def edited(self, cells: list[Cell], draws: random.Random, who: str) -> list[Cell]:
        out = []
        for i, cell in enumerate(cells):
            what = draws.random()
            if what < 0.1:
                continue
            out.append(cell | {"source": f"{text(cell)} {who}{i}"} if what < 0.3 else cell)
            if what > 0.9:
                out.append(self.cell(draws, f"{who}-{i}") | {"source": f"new {who}{i}"})
        return out

    @staticmethod
    def written(cells: list[Cell], base: list[Cell]) -> set[str]:
        return set(texts(cells)) - set(texts(base))
