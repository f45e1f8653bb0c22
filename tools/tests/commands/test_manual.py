"""Every command in the README, the manual, the lessons and the help text is one that the real parser accepts."""

import contextlib
import io
import re
import shlex
import unittest

from course import cli
from course.base.failure import Failure
from course.base.paths import EXERCISES, ROOT
from course.checks import test
from course.content import lessons, syllabus

from .test_every_command import covered, module_of, subcommands

PAGES = [file for pattern in ("*.md", "docs/*.md", "notebooks/*.md", "examples/*/*.md", "lessons/*/*.java", "tools/templates/lesson.java")
         for file in sorted(ROOT.glob(pattern))]
CODE_SPAN = re.compile(r"(?<!`)`([^`]+)`(?!`)")
START = re.compile(r"(?:\./course|(?:^|&& |\$ |=\S+ )distsys) (?=\S)")
NOT_COMMANDS = {"trace 1"}  # the first line of a trace file
EXAMPLE = "16b-mine"  # a contributor who has followed the manual has this lesson
NEW_LESSONS = {EXAMPLE, "88", "90"}  # the manual has its reader write them first
PLACEHOLDERS = {"VERB": "lab", "COMMAND": "export", "TOPIC": "clock", "NN": "15",
                "greeting": "clock"}  # the topic that the manual's new exercise creates


def commands(text):
    """Yields the words of each command, and whether it is inside a sentence, which may name a command without its arguments."""
    text = re.sub(r"^// ?", "", text, flags=re.M).replace("\\\n", " ")
    pieces = [(span, True) for span in CODE_SPAN.findall(text)] + [(line, False) for line in CODE_SPAN.sub("", text).splitlines()]
    for piece, in_sentence in pieces:
        for rest in set(START.split(piece.strip())[1:]) - NOT_COMMANDS:
            yield shlex.split(re.split(r"&&| [|>#] |;", rest)[0]), in_sentence


def parse(words, in_sentence):
    """Raises a Failure if ./course would refuse these words."""
    verb, *rest = (PLACEHOLDERS.get(word, word) for word in words)
    if verb not in cli.VERBS:
        cli.dispatch([verb, *rest])  # help, the version, or a refusal
    elif in_sentence and " ".join(rest) in ("", *subcommands(verb)):
        return
    elif verb == "nbgrader" and f"nbgrader {rest[0]}" not in covered():  # only nbgrader itself can parse its commands
        raise Failure(f"no test runs nbgrader {rest[0]}")
    elif verb == "test":
        test.options_of(rest)  # it also knows the topics and classes
    else:
        check_names(verb, module_of(verb).parser().parse_args(rest))


def check_names(verb, options):
    """What a command creates must be new, and what it names must exist."""
    if verb == "new-lesson" and options.name != EXAMPLE and any(lesson.stem == options.name for lesson in lessons.all_lessons()):
        raise Failure("that lesson exists")
    if verb == "new-exercise" and options.name != "16b-greeting" and (EXERCISES / options.name).exists():
        raise Failure("that exercise exists")
    if verb == "build":
        for name in set(options.lessons) - NEW_LESSONS:
            lessons.find(name)
    if verb == "progress" and options.route not in (None, *(route.id for route in syllabus.current().routes)):
        raise Failure("there is no such route")
    if verb == "bench" and not re.search(rf"\b{options.name}\b", module_of(verb).parser().format_help()):
        raise Failure("there is no such benchmark")


def refusals(text):
    for words, in_sentence in commands(text):
        try:
            with contextlib.redirect_stdout(io.StringIO()), contextlib.suppress(SystemExit):  # --help
                parse(words, in_sentence)
        except Failure as refusal:
            yield f"{shlex.join(words)}: {refusal}"


class Manual(unittest.TestCase):
    def test_every_command_is_accepted(self):
        for page in PAGES:
            with self.subTest(str(page.relative_to(ROOT))):
                self.assertEqual(list(refusals(page.read_text(encoding="utf-8"))), [])

    def test_so_are_the_examples_in_the_help_text(self):
        self.assertEqual(list(refusals("\n".join(what for _, what, _ in cli.VERBS.values()))), [])

    def test_a_wrong_command_is_found_in_each_form(self):
        for text in ("Type `./course rnu 00`.", "    cd a && distsys lab --prot 1", "// ./course maelstrom test \\\n//   --nope",
                     "```sh\n./course site\n```", "`./course test\nNoSuchTest`", "    ./course build 15 && ./course test nope  # why",
                     "`distsys nbgrader relase a`", "`./course new-lesson 16-snapshots`", "`./course new-exercise 16-snapshot`",
                     "A=1 distsys nope", "./course build 999", "./course bench nope", "./course progress --route nope"):
            with self.subTest(text):
                self.assertEqual(len(list(refusals(text))), 1)
