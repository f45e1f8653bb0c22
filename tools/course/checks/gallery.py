"""./course gallery: wrong answers as a learner sees them. See docs/failures.md."""

import argparse
import json
import random
import shutil
import subprocess
import tempfile
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from html import escape
from pathlib import Path
from typing import Any

from ..base.cli_parser import Parser
from ..base.failure import NO, WRONG_USE, YES, Failure
from ..base.paths import LIBRARY, NOTEBOOKS, ROOT, TOOLS, shown
from ..base.process import must, without_java_options
from ..base.say import counted, progress, result
from ..base.steps import Step, digest, ensure
from ..content import contents, routes
from ..install import jdk
from . import browser, compiled_tests, library_tests

FOLDER = ROOT / "target" / "gallery"
Exhibit = dict[str, Any]  # see Gallery.java
Engine = Callable[[str, Exhibit], Any]

# The checks run in an installed JVM, so an edit of the library needs no new site.
SITE = Step("gallery-site", "writing the site",
            lambda: digest((ROOT / "web").glob("page/*.js"), TOOLS.glob("templates/site/*.*"), NOTEBOOKS.rglob("*.ipynb")),
            browser.SITE.exists, browser.write_site)


def parser() -> Parser:
    parser = Parser("gallery", "show each mutant and unfinished stage as the exercise screen does")
    parser.epilog = ("The pictures go into target/gallery/, and replace those of the last run; incidents get only text. "
                     "For a blind trial, give the pictures of --covered to someone who has read only the lesson's core, "
                     "and ask which event caused the failure. index.html is the key.")
    parser.add_argument("names", nargs="+", metavar="NAME", help="a topic, an exercise, or a route for the exercises of its cores")
    parser.add_argument("--text", action="store_true", help="only print each verdict and story, which needs no browser")
    parser.add_argument("--only", action="append", metavar="ANSWER",
                        help="a mutant's name, before-STAGE, or a file with an answer's cell; may be repeated")
    parser.add_argument("--sample", type=int, metavar="N", help="draw this many at random")
    parser.add_argument("--seed", type=int, default=1, help="for --sample (1)")
    parser.add_argument("--covered", action="store_true", help="leave the verdict, hints and code out of the pictures, for a blind trial")
    return parser


def needs_library(arguments: list[str]) -> bool:
    """Only the files that have changed are compiled, as for a single test."""
    return False


def needs_cache(arguments: list[str]) -> bool:
    """No kernel is started."""
    return False


def exercises(name: str) -> list[str]:
    if found := [identity for identity, topic in library_tests.exercises().items() if name in (identity, topic)]:
        return found
    lessons = {lesson.name: lesson for lesson in contents.lessons()}
    for route in routes.all_routes(list(lessons.values())):
        if route.id == name:
            return [identity for stop in route.stops for identity in lessons[stop].core_exercises + lessons[stop].optional_exercises]
    raise Failure(f"gallery: {name} is not a topic, an exercise or a route; try failover, 59-failover or main.", WRONG_USE)


@contextmanager
def running(command: Sequence[str]) -> Iterator[Engine]:
    with subprocess.Popen(command, cwd=LIBRARY, env=without_java_options(), stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                          encoding="utf-8") as jvm:
        def ask(action: str, exhibit: Exhibit) -> Any:
            assert jvm.stdin and jvm.stdout
            print(json.dumps({"gallery": action, **exhibit}), file=jvm.stdin, flush=True)
            if not (reply := jvm.stdout.readline()):
                raise Failure(f"gallery: Java stopped while it worked on {exhibit['exercise']}.")
            return json.loads(reply)

        try:
            yield ask
        finally:
            jvm.kill()


def chosen(ask: Engine, identities: Sequence[str], given: argparse.Namespace) -> list[Exhibit]:
    exhibits = [exhibit for identity in identities for exhibit in ask("list", {"exercise": identity})]
    if given.only:
        exhibits = [exhibit for name in given.only for exhibit in named(name, exhibits, identities)]
    return random.Random(given.seed).sample(exhibits, min(given.sample, len(exhibits))) if given.sample else exhibits


def named(name: str, exhibits: Sequence[Exhibit], identities: Sequence[str]) -> list[Exhibit]:
    if found := [exhibit for exhibit in exhibits if exhibit["name"] == name]:
        return found
    if not Path(name).is_file():
        raise Failure(f"gallery: {name} is neither a file nor one of the wrong answers; --text without --only lists them.", WRONG_USE)
    if len(identities) != 1:
        raise Failure(f"gallery: name the one exercise that {name} answers.", WRONG_USE)
    return [{"exercise": identities[0], "name": str(Path(name).resolve()), "mistake": "from a file"}]


def heading(exhibit: Exhibit) -> str:
    return f"{exhibit['number']}. {exhibit['exercise']}, {Path(exhibit['name']).name}: {exhibit['mistake']}"


def words(exhibit: Exhibit) -> str:
    return exhibit.get("problem") or f"{exhibit['verdict']}\n{exhibit['story']}".strip()


def page(exhibits: Sequence[Exhibit]) -> str:
    def section(exhibit: Exhibit) -> str:
        picture = f'<img src="{exhibit["number"]}.png" alt="The exercise screen" loading="lazy">' if exhibit.get("hasScreen") else ""
        return f"<h2>{escape(heading(exhibit))}</h2>{picture}<pre>{escape(words(exhibit))}</pre>\n"

    return ('<!doctype html><html lang="en"><meta charset="utf-8"><title>Failures</title><style>body{font-family:sans-serif}'
            f'img{{max-width:100%;border:1px solid}}pre{{white-space:pre-wrap}}</style>\n{"".join(map(section, exhibits))}</html>\n')


def photograph(exhibits: Sequence[Exhibit], command: Sequence[str], covered: bool) -> None:
    shutil.rmtree(FOLDER, ignore_errors=True)
    FOLDER.mkdir(parents=True)
    (FOLDER / "index.html").write_text(page(exhibits), encoding="utf-8")
    order = FOLDER / "order.json"
    order.write_text(json.dumps({"command": command, "covered": covered, "exhibits": [one for one in exhibits if one.get("hasScreen")]}))
    progress("taking the pictures …")
    must(["node", browser.FOLDER / "gallery.mjs", order], "gallery", "the pictures could not be taken",
         environment=browser.surroundings(), telling=("Error",))
    result(f"{counted(len(exhibits), 'answer')} in {shown(FOLDER / 'index.html')}")


def main(arguments: list[str]) -> int:
    given = parser().parse_args(arguments)
    if given.sample is not None and given.sample < 1:
        raise Failure("gallery: --sample must be at least 1.", WRONG_USE)
    identities = list(dict.fromkeys(identity for name in given.names for identity in exercises(name)))
    if not given.text:
        if not browser.chromium() or not shutil.which("node"):
            raise Failure("gallery: the pictures need Chromium and Node; install them, or use --text.", WRONG_USE)
        ensure([browser.STEP, SITE])
    with tempfile.TemporaryDirectory() as overlay:
        compiled_tests.update(Path(overlay))
        command = [str(jdk.find().java), *library_tests.jvm_options(), *jdk.batch_options(),
                   "-cp", compiled_tests.class_path(LIBRARY, first=[Path(overlay)]), "distsys.judge.grade.Gallery"]
        with running(command) as ask:
            exhibits = chosen(ask, identities, given)
            for number, exhibit in enumerate(exhibits, 1):
                exhibit.update(ask("check", exhibit), number=number)
                if given.text:
                    result(f"## {heading(exhibit)}\n{words(exhibit)}\n")
                else:
                    progress(f"[{number}/{len(exhibits)}] {exhibit['exercise']}")
        if not given.text:
            photograph(exhibits, command, given.covered)
    return NO if any("problem" in exhibit for exhibit in exhibits) else YES
