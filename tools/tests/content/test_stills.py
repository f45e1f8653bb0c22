"""What a plain viewer finds in notebooks/, and what learners get back."""

import copy
import json
import unittest

from course.base.paths import NOTEBOOKS
from course.content import borrowing, stills
from course.content.notebooks import is_collapsed, text
from course.content.previews import previews
from course.site import site_cells

CLOCKS = NOTEBOOKS / "1-the-problem" / "15-time-and-clocks.ipynb"


def code_cells(notebook):
    return [cell for cell in json.loads(notebook)["cells"] if cell["cell_type"] == "code"]


def pictures(cells):
    return [output for cell in cells for output in cell["outputs"]
            if stills.PNG in output.get("data", {})]


class Stills(unittest.TestCase):
    def test_a_picture_gets_its_html_back_and_a_table_keeps_it(self):
        table = {"data": {"text/plain": "a table", stills.HTML: "<table>"}}
        picture = {"data": {"text/plain": "a run", stills.HTML: "<img>", stills.PNG: "eA=="}}
        for output, is_still in ((table, False), (picture, True)):
            saved = copy.deepcopy(output)
            stills.make_still(saved)
            self.assertEqual(stills.HTML not in saved["data"], is_still)
            self.assertEqual(stills.interactive(saved), output)

    def test_a_reader_finds_stills_and_little_hidden_code(self):
        cells = [cell for file in NOTEBOOKS.glob("*/*.ipynb")
                 for cell in code_cells(file.read_bytes())]
        self.assertEqual({frozenset(output["data"]) for output in pictures(cells)},
                         {frozenset({"text/plain", stills.PNG, stills.INTERACTIVE})})
        lines = [is_collapsed(cell) for cell in cells
                 for line in text(cell).splitlines() if line.strip()]
        self.assertLessEqual(sum(lines) / len(lines), 0.15)

    def test_a_desk_a_borrowed_lesson_and_the_site_get_html(self):
        saved = CLOCKS.read_text(encoding="utf-8")
        for cells in (list(previews(json.loads(saved)["cells"])),
                      code_cells(borrowing.adapted(saved, set()))):
            self.assertTrue(pictures(cells))
            for output in pictures(cells):
                self.assertIn("<img", output["data"][stills.HTML])
                self.assertNotIn(stills.INTERACTIVE, output["data"])
        self.assertIn("<img", site_cells.output(pictures(code_cells(saved))[0]))
