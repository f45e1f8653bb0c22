"""Cells that are edited, run again or run out of order: the kernel gives the right result, or says what is wrong."""

from .test_kernel import KernelCase


class MissingClasses(KernelCase):
    def test_the_missing_superclass_is_named_instead_of_the_errors_that_follow(self) -> None:
        advice = "line 1: Ancestor is not defined: run the cell that defines it, or check the spelling"
        heir = self.cell("class Heir extends Ancestor {\n@Override void hear() { log(role); }\n}")
        self.assertEqual(heir.err.splitlines()[::3], [f"error: {advice}"])
        for use in ("cluster(1, Heir::new).run()", "var heirs = cluster(1, Heir::new);", "Heir.class"):
            said = "\n".join(self.cell(use).trace)
            self.assertIn(f"In Heir, {advice}", said)
            self.assertNotIn("needs new", said)
        self.assertIn("Heir needs Ancestor, which is not defined: run the cell that defines Ancestor",
                      self.cell("class Grandchild extends Heir { @Override void hear() {} }").err)
        self.assertEqual(self.cell("class Ancestor { int role; void hear() {} void log(int n) {} }").err, "")
        self.assertEqual(self.cell("new Grandchild().role").value, "0")

    def test_a_constructor_reference_names_its_missing_class(self) -> None:
        self.assertIn("No cell that has run defines Skipped", "".join(self.cell("cluster(1, Skipped::new)").trace))
