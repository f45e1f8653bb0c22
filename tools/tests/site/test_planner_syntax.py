"""The planner reads Java 25 as JShell does, and runs a cell that it cannot read."""

import json
import random
import re
import unittest

from course.base.paths import NOTEBOOKS
from course.base.steps import ensure
from course.content.notebooks import text
from course.install import editor

from ..depth import QUICK, needs_node
from .planner import in_planner, plans

# Java allows all of these as names of variables. Some are keywords elsewhere, or only in the grammar.
NAMES = ["x", "limit", "record", "sealed", "permits", "when", "module", "open", "non", "to", "with", "uses", "größe", "$n", "MAX"]
# N is a name, and E an expression inside. Here a variable N hides the top-level one from E, …
HIDING = ["f(N -> E)", "f((a, N) -> E)", "f((int N) -> { return E; })", "f(() -> { int a = 0, N = 1; return E; })",
          "f(() -> { Map<A, List<B>> N = null; return E; })", "new A() { int g() { return E; } int N; }",
          "new A() { int g(int... N) { return E; } }", "f(() -> { record R(int N) { int g() { return E; } } })",
          "f(() -> { for (var N : all) g(E); })", "f(() -> { for (int N = 0; ; ) g(E); })", "f(() -> { try (var N = g()) { g(E); } })",
          "f(() -> { try {} catch (A | B N) { g(E); } })", "(o instanceof A N && E)", "(o instanceof A(B(var N), _) ? E : 0)",
          "(!(o instanceof A N) || E)", "f(() -> { if (!(o instanceof A(int N))) return; g(E); })",
          "switch (o) { case A N -> E; default -> 0; }", "switch (o) { case A(List<List<B>> N) when E -> 0; case null, default -> 1; }"]
# … and here it does not.
NOT_HIDING = ["f(N -> 0, E)", "f(a < lo, a > E)", "f(a < b, c >> E)", "f(a.N, A::N, E)", 'f("int N;", \'"\', /* int N; */ E)',
              'f("""\n  int N; \\""" }\n  """, E)', "f(() -> { { int N; } g(E); })", "f(() -> { g(E); int N; })",
              "new A() { void N() { g(E); } }", "new A() { void g(int N) {} int h = E; }", "f(() -> { for (var N : g(E)) {} })",
              "f(() -> { try (var N = g()) {} finally { g(E); } })", "(o instanceof A N || E)", "(o instanceof A(var N) ? 0 : E)",
              "f(() -> { if (o instanceof A N) {} else g(E); })", "f(() -> { if (!(o instanceof A N)) {} g(E); })",
              "switch (o) { case A N -> 0; case B _, C _ -> E; }", "switch (o) { case A N: yield 0; default: yield E; }"]
SNIPPETS = ["E", "g(E);", "var y = E;", "List<List<A>> y = g(E);", "<T> T y(T t) { return E; }", "sealed class Y permits Z { int z = E; }",
            "if (a) g(); else g(E);", "do g(); while (E);", "class Y {} g(E)"]


def random_use(chance):
    """A name; a cell that increments it somewhere deep inside; and whether it means the top-level variable there."""
    name, is_free = chance.choice(NAMES), True
    code = f"({name}++)"
    for _ in range(chance.randrange(4)):
        shape, local = chance.choice(HIDING + NOT_HIDING), chance.choice([name, chance.choice(NAMES)])
        is_free &= local != name or shape in NOT_HIDING
        code = shape.replace("N", local).replace("E", code)
    return name, chance.choice(SNIPPETS).replace("E", code), is_free


@needs_node
class Syntax(unittest.TestCase):
    def test_every_cell_of_every_lesson_is_parsed(self):
        notebooks = sorted(NOTEBOOKS.rglob("*.ipynb"))[::10 if QUICK else 1]
        sources = [text(cell) for file in notebooks for cell in json.loads(file.read_text(encoding="utf-8"))["cells"]
                   if cell["cell_type"] == "code"]
        self.assertGreater(len(sources), 100)
        self.assertEqual(in_planner("unparsed", [[sources]]), [[]], "teach web/shared/syntax.js this syntax, or pages will run more cells")

    def test_the_offline_copy_has_every_module_of_the_parser(self):
        ensure([editor.STEP], quietly=True)
        modules = {f"{editor.file_of(package)}.js" for package in editor.PARSER}
        code = "".join((editor.BUILT / module).read_text(encoding="utf-8") for module in modules)
        self.assertEqual({"lezer-java.js", *re.findall(r"^import .* from '\./(.+)'", code, re.M)}, modules)

    def test_a_variable_may_have_the_name_of_a_contextual_keyword(self):
        lessons = [[f"var {name} = new ArrayList<A>();", "int other;", f"{name}.add(1);", f"{name}.size()"] for name in [*NAMES, "var"]]
        self.assertEqual(plans(*lessons), [[0, 2]] * len(lessons))

    def test_comparisons_are_not_type_arguments(self):
        calls = ["g(a < lo, a > limit)", "g(A < B, C > limit)", "g(a < lo, a >> limit)", "g(a < b, c < d, e >> limit)"]
        self.assertEqual(plans(*(["int limit = 1;", "limit = 7;", call] for call in calls)), [[0, 1]] * len(calls))

    def test_a_declaration_is_found_whatever_is_next_to_it(self):
        shapes = ["class x {} -1", "class x {} ~1", "F x = () -> { do {} while (a); }; while (b) {}", "int x = 1", "@interface x {}",
                  "non-sealed class x extends A {}", "try {} finally {} int x;", "import a.to.B; int x;", "List<List<a>> x = null;"]
        self.assertEqual(plans(*([shape, "f(x)"] for shape in shapes)), [[0]] * len(shapes))

    def test_imports_are_kept_apart(self):
        source = "import java.util.*; int x; import static a.with.B.c; // import no.More;\nimport module java.sql"
        self.assertEqual(in_planner("imports", [[source]]),
                         [["import java.util.*;", "import static a.with.B.c;", "import module java.sql;"]])

    def test_a_half_typed_cell_runs_for_what_it_names_or_may_declare(self):
        changes = ["x +=", "f(x", "x = 1 y = 2", 'f("a, x);', "f(/* x", "if (o instanceof A(int a, ) x++", "} x = 2;", "case x"]
        self.assertEqual(plans(*(["int x = 1;", cell, "x"] for cell in changes)), [[0, 1]] * len(changes))
        declarations = ["int x =", "class x { void f( }", "f(1;\nint x = 2;", "int x(int a) { return a + ; }", "%magic a:b"]
        self.assertEqual(plans(*([cell, "f(x)"] for cell in declarations)), [[0]] * len(declarations))

    def test_a_half_typed_cell_does_not_block_unrelated_ones(self):
        broken = ["class Mine extends Node<A> { void f() { int y = } }", "class Mine extends Node<A> { void f() { new B(", "a.x."]
        lessons = [["int x = 1;", cell, "class Other extends Node<A> { B b = g(x, y); }"] for cell in broken]
        self.assertEqual(plans(*lessons), [[0]] * len(broken))

    def test_code_that_is_nested_too_deeply_runs(self):
        self.assertEqual(plans(["int x;", f"x = {'(' * 5_000}1{')' * 5_000};", "x"]), [[0, 1]])

    def test_a_name_is_needed_exactly_where_no_local_one_hides_it(self):
        chance = random.Random(88)
        cases = [random_use(chance) for _ in range(100 if QUICK else 500)]
        found = plans(*([f"int {name} = 1;", cell] for name, cell, _ in cases))
        for (name, cell, is_free), plan in zip(cases, found, strict=True):
            self.assertEqual(plan, [0] if is_free else [], f"{name} in {cell}")

    def test_a_cell_that_is_cut_short_still_needs_what_it_names(self):
        chance, lessons = random.Random(25), []
        for name, cell, is_free in (random_use(chance) for _ in range(100 if QUICK else 500)):
            end_of_use = cell.index(f"({name}++") + len(f"({name}++")
            if is_free:
                lessons.append([f"int {name} = 1;", cell[:chance.randint(end_of_use, len(cell))]])
        for lesson, plan in zip(lessons, plans(*lessons), strict=True):
            self.assertEqual(plan, [0], lesson)
