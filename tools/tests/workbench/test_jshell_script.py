"""How a JShell script is divided into cells and commands."""

import random
import unittest

from course.workbench.jshell_script import Cell, Command, parts

# None of these may be divided, whatever stands around it.
STATEMENTS = ["var e = explore(1, A::new)\n    // why\n\n    .always(x)", "int n = a\n  + b // c",
              'String s = """\n/exit 4\nword\nword\n"""', "f(a)\n/* b\n/exit */\n.g()",
              "int q = a\n  / b", "boolean is = a\ninstanceof B", 'f("//",\nb\n)', "f(new\nA())",
              "g('\"')", "int[] a = {1,\n2}", "Runnable r = () -> { f(); }",
              'var s = (String)\n"a"', "if (a == b) { c = d; }\nelse f()"]


def is_complete(source):
    """Stands in for the kernel."""
    return source.count("(") == source.count(")") and source.count('"""') % 2 == 0


def divided(script):
    return list(parts(script, is_complete))


class Parts(unittest.TestCase):
    def test_code_with_all_its_semicolons_is_one_cell(self):
        script = "class A { B b; }\nclass B {}\nif (x) f();\nelse g();\nlast()"
        self.assertEqual(divided(script + "\n// the end\n"), [Cell(script, 1, 5)])

    def test_a_script_without_code_has_no_parts(self):
        self.assertEqual(divided("\n// nothing\n"), [])

    def test_commands_stand_between_cells(self):
        self.assertEqual(divided("f();\n  /open my file.jsh\n/exit"),
                         [Cell("f();", 1, 1), Command("/open", "my file.jsh", 2),
                          Command("/exit", "", 3)])

    def test_a_cell_ends_exactly_where_a_semicolon_is_left_out(self):
        for seed in range(200):
            draws = random.Random(seed)
            chosen = draws.choices([*STATEMENTS, "/exit"], k=draws.randint(1, 6))
            script = "".join(text + draws.choice(["\n", "\n\n"]) for text in chosen)
            found = divided(script)
            texts = [part.name if isinstance(part, Command) else part.source for part in found]
            self.assertEqual([text.strip() for text in texts], chosen, f"seed {seed}")
            for cell in (part for part in found if isinstance(part, Cell)):
                lines = script.split("\n")[cell.first_line - 1:cell.last_line]
                self.assertEqual("\n".join(lines), cell.source, f"seed {seed}")
