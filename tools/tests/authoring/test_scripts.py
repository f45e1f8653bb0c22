import re
import unittest

import nbformat
from nbformat import NotebookNode
from nbformat.v4 import new_code_cell, new_markdown_cell, new_notebook, new_output

from course.authoring.scripts import CARRIED, keep_first_copies
from course.base.paths import NOTEBOOKS
from course.content.notebooks import outputs
from course.content.stills import html_of


def waiting(script: str) -> str:
    return f'<div><script>wait("{script}");</script></div>'


def whole(script: str) -> str:
    return waiting(script).replace("<script>", f'<script>/*script {script}*/unpack("{script}","dsv1:AA+/");\n')


def notebook(*pages: str) -> NotebookNode:
    return new_notebook(cells=[new_code_cell(outputs=[new_output("display_data", data={"text/html": page})]) for page in pages])


def built(*pages: str) -> list[str]:
    keep_first_copies(made := notebook(*pages))
    return [output.data["text/html"] for output in outputs(made)]


class FirstCopies(unittest.TestCase):
    def test_each_script_stays_in_the_first_output_that_has_it(self):
        self.assertEqual(built(whole("a1"), whole("b2"), whole("a1"), whole("b2")),
                         [whole("a1"), whole("b2"), waiting("a1"), waiting("b2")])

    def test_two_pictures_in_one_output_share_a_copy(self):
        self.assertEqual(built(whole("a1") + whole("a1")), [whole("a1") + waiting("a1")])

    def test_a_second_pass_changes_nothing(self):
        once = built(whole("a1"), whole("a1"))
        self.assertEqual(built(*once), once)

    def test_text_that_looks_like_a_script_is_no_copy(self):
        text = whole("a1").replace("<", "&lt;").replace(">", "&gt;")
        self.assertEqual(built(text, whole("a1"), text), [text, whole("a1"), text])

    def test_other_outputs_stay_as_they_are(self):
        others = [new_output("stream", text=whole("a1") * 2), new_output("display_data", data={"text/plain": whole("a1") * 2})]
        made = new_notebook(cells=[new_markdown_cell("Words"), new_code_cell(outputs=others)])
        before = str(made)
        keep_first_copies(made)
        self.assertEqual(str(made), before)

    def test_a_built_lesson_has_one_copy_of_each_script_that_its_pictures_wait_for(self):
        for file in NOTEBOOKS.glob("*/*.ipynb"):
            with self.subTest(file.name):
                html = "".join(map(html_of, outputs(nbformat.read(file, as_version=4))))
                wanted = set(re.findall(r'distsys-script-wanted",\{detail:h\}\)\)\}\)\("(\w+)"', html))
                self.assertEqual(sorted(CARRIED.findall(html)), sorted(wanted))
                self.assertEqual(html.count('"dsv1:'), len(wanted))
