"""The imports of the tools: each one resolves, and they follow the order of the packages."""

import ast
import graphlib
import importlib
import importlib.util
import re
import unittest

import course
from course.base.paths import TOOLS

ORDER = re.findall(r"^\s+(\w+)  +\w", course.__doc__, re.M)
SOURCES = [*TOOLS.glob("*.py"), *TOOLS.glob("course/**/*.py"), *TOOLS.glob("installed/*.py"), *TOOLS.glob("browser/tab/*.py")]
# These packages are installed in other environments, or on first use.
ELSEWHERE = {"hatchling"}


def name_of(file):
    return ".".join(file.relative_to(TOOLS).with_suffix("").parts)


def imports(file):
    """Yields the module and the name of each import, including those inside functions. The name is None for `import module`."""
    package = name_of(file).rpartition(".")[0]
    for node in ast.walk(ast.parse(file.read_bytes())):
        if isinstance(node, ast.Import):
            yield from ((alias.name, None) for alias in node.names)
        elif isinstance(node, ast.ImportFrom):
            module = importlib.util.resolve_name("." * node.level + (node.module or ""), package)
            yield from ((module, alias.name) for alias in node.names)


def dependencies():
    """For each module of the course's tools, those that it imports."""
    files = {name_of(file): file for file in TOOLS.glob("course/**/*.py")}
    return {user: {used for module, name in imports(file) for used in (module, f"{module}.{name}") if used in files}
            for user, file in files.items()}


def level(module):
    package = module.split(".")[1]
    return ORDER.index(package) if package in ORDER else len(ORDER)


class Layout(unittest.TestCase):
    def test_every_import_resolves(self):
        for file in SOURCES:
            for module, name in imports(file):
                if module.partition(".")[0] not in ELSEWHERE:
                    with self.subTest(file=name_of(file), module=module, name=name):
                        imported = importlib.import_module(module)
                        if name and not hasattr(imported, name):
                            importlib.import_module(f"{module}.{name}")

    def test_every_package_is_in_the_order_and_has_a_folder_of_tests(self):
        self.assertCountEqual([file.parent.name for file in TOOLS.glob("course/*/__init__.py")], ORDER)
        self.assertLessEqual(set(ORDER), {file.parent.name for file in TOOLS.glob("tests/*/test_*.py")})

    def test_a_package_imports_only_those_above_it(self):
        wrong = [f"{user} imports {used}" for user, all_used in dependencies().items() for used in all_used if level(used) > level(user)]
        self.assertEqual(wrong, [], "tools/course/__init__.py has the order")

    def test_no_modules_import_each_other(self):
        try:
            graphlib.TopologicalSorter(dependencies()).prepare()
        except graphlib.CycleError as cycle:
            self.fail(" imports ".join(reversed(cycle.args[1])))

    def test_files_of_tests_have_distinct_names(self):
        names = [file.name for file in TOOLS.glob("tests/**/test_*.py")]
        self.assertCountEqual(names, set(names), "a file's job and log are named after it")
