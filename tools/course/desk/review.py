"""./course review: the questions and problems that are due today. See docs/progress.md."""

import argparse
import json
from collections.abc import Collection, Sequence
from datetime import date
from pathlib import Path
from textwrap import indent

from ..base.cli_parser import Parser
from ..base.failure import YES
from ..base.paths import COMMAND, DESK, NOTEBOOKS
from ..base.say import result
from ..content import contents, practice
from ..content.contents import Lesson
from ..content.practice import Item
from . import progress, schedule

HELP = """\
To answer the questions, click Review in JupyterLab's course panel. The review
needs no Java.

What you have missed comes first. A generated problem returns in another
version, and a wrong guess as a multiple-choice question. You mark a self-test
yourself. Self-tests come from a lesson's core, or from "Going further" if the
core has none. Whenever you work on a lesson, its new questions wait until the
next day.

"Ask me more" also draws on today's lessons, the problems of unfinished
lessons, and other versions of the problems that you missed.

With --json, each question has an id, its lesson and that lesson's title, the
question and answer as text, and whether you missed it last time (missed).
A guess also has its context, its options and the right one (right).
The format of problem is internal."""


def parser() -> Parser:
    parser = Parser("review", "list today's questions about earlier lessons, starting with those that you missed")
    parser.epilog = HELP
    parser.formatter_class = argparse.RawDescriptionHelpFormatter
    parser.add_argument("--json", action="store_true", help="print them with their answers as JSON")
    return parser


def asked(item: Item) -> Item:
    """A lesson deals a deck from the top, so after that first problem, a review deals from the bottom."""
    fields = ("lesson", "title", "question", "answer", "id", "missed", "context", "options", "right")
    found: Item = {key: item[key] for key in fields if key in item}
    if "problems" not in item:
        return found
    problem = item["problems"][-item["turn"] % len(item["problems"])]
    return found | {"question": f"{item['name']}\n{problem['text']}", "answer": problem["key"], "problem": problem}


def due(desk: Path, lessons: list[Lesson], items: Sequence[Item], today: date, seen: Collection[str] | None = None) -> list[Item]:
    """What `--json` prints. For `seen`, see schedule.planned."""
    known = progress.read(desk / "progress.json")
    standings = [progress.standing(known, lesson, lessons) for lesson in lessons]
    return [asked(item) for item in schedule.planned(known, items, standings, today, seen)]


def listed(number: int, item: Item) -> str:
    first, _, rest = item["question"].partition("\n")
    return f"{number}. {first}  ({item['title']})\n{indent(rest, '   ')}".rstrip()


def main(arguments: list[str]) -> int:
    options = parser().parse_args(arguments)
    lessons = contents.lessons()
    found = due(DESK, lessons, practice.items(lessons, NOTEBOOKS), date.today())
    if options.json:
        result(json.dumps(found, ensure_ascii=False))
    elif not found:
        result("Nothing is due today. A lesson's questions come up from the day after you work on it.")
    else:
        result("\n".join(listed(number, item) for number, item in enumerate(found, 1)))
        result(f"\nTo check your answers, run {COMMAND} lab and click Review in the course panel. It remembers what you miss.")
    return YES
