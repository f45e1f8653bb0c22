"""What the build does for every lesson: the pattern's rules, check cells, excerpts, samples and changed numbers."""

import random
import tempfile
import unittest
from pathlib import Path

from course.authoring import pattern, samples, varying
from course.base.failure import Failure
from course.base.paths import EXERCISES, NOTEBOOKS, SOLUTIONS
from course.content import check_cells, contents, excerpts, lessons
from nbformat.v4 import new_code_cell, new_markdown_cell, new_notebook, new_output

from ..depth import slow


def check(source, **metadata):
    return new_code_cell(source, metadata={"tags": ["check"], **metadata})


HEAD = [new_markdown_cell("# 44\n\n## 1 · How it works", metadata={"tags": ["edition:3"]}), check("assert true;")]


class Rules(unittest.TestCase):
    def test_each_rule_refuses_a_cell_that_breaks_it(self):
        for source, words in {"if (x) assert y;": "assertion", "x" * 89: "89 columns", "f();\n" * 16: "16 lines",
                              "run.losing(12)": "by its number", 'reveal(question, "30")': "answer"}.items():
            found = list(pattern.complaints([*HEAD, new_code_cell(source)]))
            self.assertTrue(len(found) == 1 and words in found[0], found)

    def test_a_class_may_be_long_and_a_helper_wide(self):
        helper = new_code_cell("x" * 100, metadata={"jupyter": {"source_hidden": True}})
        self.assertEqual(list(pattern.complaints([*HEAD, new_code_cell("class A {\n" + "int x;\n" * 30 + "}"), helper])), [])

    def test_an_explanation_and_a_check_are_required_whatever_the_edition(self):
        self.assertEqual(len(list(pattern.complaints([new_markdown_cell("# 44", metadata={"tags": ["edition:3"]})]))), 2)
        self.assertEqual(len(list(pattern.complaints([new_markdown_cell("# 44"), new_code_cell("assert x;")]))), 3)


class Checks(unittest.TestCase):
    def test_a_check_runs_without_its_rule_and_other_cells_are_restored(self):
        first, second = new_code_cell("a(); // RULE 1: one\nb(); // RULE 12\n"), new_code_cell("c(); // RULE 2\nd();")
        cells = [first, check("one", without="RULE 1"), second, check("two", without="RULE 2"), check("plain")]
        self.assertEqual([cell.source for cell in check_cells.to_run(cells)],
                         ["plain", "// without RULE 1\nb(); // RULE 12\n", "one", first.source, "// without RULE 2\nd();", "two"])

    def test_a_rule_that_no_line_has_is_refused(self):
        with self.assertRaisesRegex(Failure, "RULE 9"):
            check_cells.to_run([check("x", without="RULE 9")])

    @slow
    def test_no_check_is_handed_out(self):
        files = [file for folder in (NOTEBOOKS, EXERCISES, SOLUTIONS) for file in folder.glob("*/*.ipynb")]
        handed_out = {cell.text for file in files for cell in contents.cells(file)}
        checks = {cell.source for lesson in lessons.all_lessons()
                  for cell in lessons.read(lesson).cells if check_cells.is_check(cell)}
        self.assertGreater(len(checks), 20)
        self.assertGreater(len(handed_out), len(files))
        self.assertEqual(checks & handed_out, set())


class Excerpts(unittest.TestCase):
    def test_a_method_is_cut_at_its_own_closing_brace(self):
        java = 'class A {\n    void g() {\n        f();\n    }\n    int f() {\n        say("}"); // }\n    }\n    int x;\n}'
        self.assertEqual(excerpts.member(java, "f"), 'int f() {\n    say("}"); // }\n}')

    def test_the_real_source_is_quoted_and_linked(self):
        prose = excerpts.expanded("@source algo/raft/Rules.java grantsVote")
        self.assertIn("boolean grantsVote(", prose)
        self.assertIn("(../../lib/course/src/main/java/distsys/algo/raft/Rules.java)", prose)
        with self.assertRaisesRegex(Failure, "no method or type grantVote"):
            excerpts.expanded("@source algo/raft/Rules.java grantVote")

    def test_readings_and_written_questions_come_from_their_one_source(self):
        self.assertRegex(excerpts.expanded("@readings 20 21"), r"(?s)gfs\.pdf.*MapReduce")
        self.assertRegex(excerpts.expanded("@written 20-gfs"), r"(?s)^\*\*Read .*Score yourself.*</details>$")
        for directive in ("@readings 99", "@written 20-nfs"):
            with self.assertRaisesRegex(Failure, directive.split()[1]):
                excerpts.expanded(directive)


class Samples(unittest.TestCase):
    def test_a_recorded_sample_is_shown_and_marked(self):
        cell = new_code_cell("real", metadata={"sample": "47-cable"}, outputs=[new_output("stream", name="stdout", text="n2 leads\n")])
        notebook = new_notebook(cells=[cell])
        files = samples.files(notebook, Path(self.enterContext(tempfile.TemporaryDirectory())) / "47.java")
        with self.assertRaisesRegex(Failure, "--samples"):
            samples.show(notebook, files)
        samples.record(notebook, files)
        samples.show(notebook, files)
        self.assertEqual([output.text for output in notebook.cells[0].outputs], [samples.NOTE + "n2 leads\n"])


class ChangedNumbers(unittest.TestCase):
    def changes(self, source):
        return {found[0] for seed in range(30) if (found := varying.changed(source, random.Random(seed)))}

    def test_only_parameters_are_changed(self):
        source = 'class A { int x = 7; }\nrun(n2, "9", 0, 1_000).seed(3) // 5'
        self.assertEqual(self.changes(source), {source.replace("1_000", new) for new in ("500", "2000")})

    def test_the_seed_is_changed_if_there_is_no_other_number(self):
        self.assertEqual(self.changes("run().seed(1)"), {"run().seed(2)"})
        self.assertEqual(self.changes("run()"), set())
