"""The tools and the site tell Java code from its comments and literals in the same way."""

import unittest

from course.content.java_text import declarations, only_code, without_comments
from tests.site.test_tab import in_node

from ..depth import needs_node

# A source, its code with "_" for each space, and the source without comments.
CASES = [
    ('a// "b\nc', "a_\nc", "a\nc"),
    ("a/*'\n//*/b/**/c", "a_b_c", "abc"),
    ('a"//"b"/*"c"*/"', "a_b_c_", 'a"//"b"/*"c"*/"'),
    (r'a"\"//"b"\\"//c', "a_b__", r'a"\"//"b"\\"'),
    ("a'\"'b'\"'c", "a_b_c", "a'\"'b'\"'c"),
    (r"a'\''b'\u0041'//c", "a_b__", r"a'\''b'\u0041'"),
    ('a"""\n"//\\"""\n"""b', "a_b", 'a"""\n"//\\"""\n"""b'),
    ('a"b\nc"d', 'a"b\nc"d', 'a"b\nc"d'),
    ("a/b/*c", "a/b/*c", "a/b/*c"),
]
SOURCES = [source for source, _, _ in CASES]
CODE = [code.replace("_", " ") for _, code, _ in CASES]
UNCOMMENTED = [rest for _, _, rest in CASES]


class JavaText(unittest.TestCase):
    def test_in_python(self) -> None:
        self.assertEqual([only_code(source) for source in SOURCES], CODE)
        self.assertEqual([without_comments(source) for source in SOURCES], UNCOMMENTED)

    @needs_node
    def test_in_javascript(self) -> None:
        calls = [[source] for source in SOURCES]
        self.assertEqual(in_node("java-text.js", "onlyCode", calls), CODE)
        self.assertEqual(in_node("java-text.js", "withoutComments", calls), UNCOMMENTED)

    def test_a_bracket_in_an_annotations_string_hides_no_type(self) -> None:
        declared = '/* } */ @Note("a) b") record A() {}'
        self.assertEqual(declarations(f'var s = "class B {{}}"; {declared}'), [declared])
