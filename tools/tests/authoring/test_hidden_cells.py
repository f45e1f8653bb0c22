"""The limit on collapsed cells in our lessons."""

import unittest
from unittest import mock

from nbformat.v4 import new_code_cell

from course.authoring import hidden_cells

LONG = "// Helper: a node\nclass A {}"


def complaints(source, **metadata):
    cell = new_code_cell(source, metadata={"jupyter": {"source_hidden": True}, **metadata})
    return list(hidden_cells.complaints("99", [cell]))


class HiddenCells(unittest.TestCase):
    def test_a_caption_and_one_statement_pass(self):
        for code in ("draw()", "draw();", 'draw("a; b") // c; d', "draw(run,\n    other)",
                     "var xs = new int[] {1, 2};", "draw(x -> { f(x); return x; })"):
            self.assertEqual(complaints(f"// Drawing: a run\n{code}"), [], code)

    def test_anything_more_is_refused(self):
        for code in ("var a = 1; draw(a)", "f();\ng();", "class A {}", "int f() { return 1; }",
                     "class A {};", "int f() { return 1; };", "class A {}\ndraw()",
                     "a\n.b()\n.c()\n.d()", f"f({'x' * 100})"):
            self.assertEqual(len(complaints(f"// Drawing: a run\n{code}")), 1, code)
        self.assertEqual(len(complaints("draw()")), 1)

    def test_cells_that_readers_never_get_may_be_long(self):
        for tag in ("recorded", "check"):
            self.assertEqual(complaints(LONG, tags=[tag]), [])

    def test_an_exception_holds_only_while_it_is_needed(self):
        with mock.patch.dict(hidden_cells.EXCEPTIONS, {("99", "// Helper: a node"): "a reason"}):
            self.assertEqual(complaints(LONG), [])
            self.assertIn("remove it", complaints("// Helper: a node\ndraw()")[0])
