"""./course progress: prints what desk/progress.py finds. `progress()` in a cell shows what `--json` says."""

import argparse
import json

from .base.cli_parser import Parser
from .base.failure import YES
from .base.paths import COMMAND, DESK
from .base.say import result
from .content import contents
from .content.routes import all_routes
from .desk.progress import choose, forget, overview, read, text, told

HELP = """\
--forget takes a lesson's number or name, or one exercise, such as
15-lamport-clock. For a lesson, it also forgets your place, its exercises'
passed versions, and the review of questions that no other lesson shares.
With --json, it prints what it removed, in the format of progress.json.

--json prints one object. A value is null if there is nothing to report.
  where    the cell that you ran last: lesson, title, notebook (its path on
           the desk), heading (the one above it), cell (its id) and at
  next     the stop at which to continue: lesson, title and notebook. Once you
           have begun it, exercise is the first in its core that has not passed
  route    id, title, description, stops, units and electives, as in
           course.toml but with full lesson names. done counts the finished
           stops, and implicit is true if the course defines no routes
  levels   the ids of the levels that you have solved
  lessons  for each: lesson, title, part, notebook, done (as a stop), state,
           guessed of predictions, tried of problems, exercises and remaining

Within a lesson:
  state      new, begun or done. Here, done needs every guess, and every stage
             of the exercises that are not tagged optional
  exercises  for each: exercise, title, points, of, hints, solutionSeen, core,
             passed (all stages) and stages. A stage has id, title and passed;
             the list is empty if the exercise is not divided into stages
  remaining  what is left to do, optional or not: kind (guess, exercise, or end
             for the last cell), name (the question or exercise) and cell"""


def parser() -> Parser:
    parser = Parser("progress", "show what you have done, lesson by lesson, where you were, and what comes next")
    parser.epilog = HELP
    parser.formatter_class = argparse.RawDescriptionHelpFormatter
    parser.add_argument("--route", metavar="ID", help="follow this route from now on; without this option, the command lists the ids")
    parser.add_argument("--forget", metavar="NAME",
                        help="start a lesson or an exercise over: forget its guesses, points, stages and hints; your notebook stays")
    parser.add_argument("--json", action="store_true", help="print all lessons as JSON; with --forget, what was forgotten")
    return parser


def main(arguments: list[str]) -> int:
    options = parser().parse_args(arguments)
    lessons = contents.lessons()
    routes = all_routes(lessons)
    if options.route is not None:
        choose(options.route, routes, DESK)
    if options.forget:
        forgotten = forget(options.forget, lessons, DESK)
        result(json.dumps(forgotten, ensure_ascii=False) if options.json else told(options.forget, forgotten))
        return YES
    all_of_it = overview(read(DESK / "progress.json"), lessons, DESK, routes)
    result(json.dumps(all_of_it, ensure_ascii=False) if options.json else text(all_of_it))
    if not options.json and (others := [route.id for route in routes if route.id != all_of_it["route"]["id"]]):
        result(f"\nOther routes: {', '.join(others)}. To switch: {COMMAND} progress --route {others[0]}")
    return YES
