"""./course new-exercise: an exercise that works, in every place that one needs: its cells, its check, its mutants."""

import re
from pathlib import Path

from ..base import paths
from ..base.cli_parser import Parser
from ..base.failure import WRONG_USE, YES, Failure
from ..base.paths import COMMAND, LIBRARY, OURS, TOOLS, shown
from ..base.say import result
from ..base.steps import write_atomically
from ..base.text_files import read_text
from ..content import lessons
from ..install import own_checks

TEMPLATES = TOOLS / "templates" / "exercise"
CHECKS, TESTS = (LIBRARY / "src" / side / "java/distsys/exercise" for side in ("main", "test"))
if not OURS:
    CHECKS = paths.CHECKS / "distsys" / "exercise"
TOPIC = re.compile(r"distsys\.algo\.(\w+)")
# An instructor's course has no mutants, whose tests need a checkout, and so no rules that name them.
RULES = 'rules = @Rule(value = "A node greets every other node", mutant = "GreetsOne"),\n            '
END = re.compile(r"// %% \[markdown]\n// ## (?:What to remember|Going further|The )")  # what follows a core's exercises


def parser() -> Parser:
    parser = Parser("new-exercise", "start a graded exercise in a lesson that exists")
    parser.add_argument("name", help="the lesson's number and a name: 16b-greeting")
    parser.add_argument("--topic", help="the package of distsys.algo and distsys.exercise it belongs to; without it, the lesson's own")
    return parser


def camel(words: str) -> str:
    return "".join(word.capitalize() for word in words.split("-"))


def topic_of(lesson: Path) -> str:
    """The package of algorithms that the lesson names first."""
    found = TOPIC.search(read_text(lesson))
    if not found and not OURS:
        return "own"
    if not found:
        raise Failure(f"{shown(lesson)} imports no distsys.algo package; say --topic WORD.", WRONG_USE)
    return found[1]


def main(arguments: list[str]) -> int:
    options = parser().parse_args(arguments)
    if not lessons.NAME.fullmatch(options.name):
        raise Failure(f"{options.name!r} is not an exercise name; use two digits and lowercase words, like 16b-greeting.", WRONG_USE)
    number, _, name = options.name.partition("-")
    lesson = lessons.find(number)
    topic = options.topic or topic_of(lesson)
    if not re.fullmatch(r"[a-z][a-z0-9]*", topic):
        raise Failure(f"{topic!r} is not a topic; use one lowercase word, like clock.", WRONG_USE)
    marks = {"@ID@": options.name, "@NUMBER@": number, "@TITLE@": name.replace("-", " "), "@CLASS@": camel(name),
             "@TOPIC@": topic, "@TOPICCLASS@": camel(topic), "@RULES@": RULES if OURS else ""}
    files = {CHECKS / topic / f"{camel(name)}Exercise.java": "exercise.java", TESTS / topic / f"{camel(name)}Mutants.java": "mutants.java",
             TESTS / topic / f"{camel(topic)}GradersTest.java": "graders.java", CHECKS / topic / "package-info.java": "package-info.java"}
    text = read_text(lesson)
    if f'"{options.name}"' in text or next(iter(files)).exists():
        raise Failure(f"there is an exercise {options.name} already; choose another name.")
    if taken := own_checks.exercise_ids().get(options.name):
        owner = shown(taken) if taken.is_relative_to(paths.CHECKS) else "the library"
        raise Failure(f"{owner} already has an exercise {options.name}; choose another name.")
    # A topic has its test and its introduction once.
    new = [file for file in files if not file.exists() and (OURS or file.is_relative_to(CHECKS))]
    for file in new:
        write_atomically(file, filled(files[file], marks))
    at = end.start() if (end := END.search(text)) else -1
    cells = filled("cells.java", marks)
    write_atomically(lesson, text[:at] + cells + text[at:] if at >= 0 else text.rstrip("\n") + "\n\n" + cells)
    result(f"Added the exercise's cells to {shown(lesson)}, and created")
    for file in new:
        result(f"  {shown(file)}")
    steps = [f"build {number}", *[f"test {topic} --rewrite", f"test {topic}"] * OURS]
    result("After each change, run" + " these in order" * OURS + ":" + "".join(f"\n  {COMMAND} {step}" for step in steps))
    return YES


def filled(template: str, marks: dict[str, str]) -> str:
    text = (TEMPLATES / template).read_text(encoding="utf-8")
    for mark, value in marks.items():
        text = text.replace(mark, value)
    return text if OURS else text.replace("import distsys.judge.grade.Rule;\n", "")
