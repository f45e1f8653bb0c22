"""Every command's --help, which the site adds to a page of the manual."""

import argparse
import importlib
from collections.abc import Callable, Iterator
from functools import partial
from pathlib import Path

from ..base.verbs import VERBS

PAGE = Path("docs/reference.md")
COLUMNS = 88


def with_subcommands(parser: argparse.ArgumentParser) -> Iterator[argparse.ArgumentParser]:
    yield parser
    for action in parser._actions:  # argparse has no public way to list them
        if isinstance(action, argparse._SubParsersAction):
            yield from action.choices.values()


def section(parser: argparse.ArgumentParser) -> str:
    """It does not depend on the terminal in which the site is written."""
    layout: Callable[..., argparse.HelpFormatter] = parser.formatter_class
    # argparse colours help by default: https://docs.python.org/3/library/argparse.html#color
    vars(parser).update(formatter_class=partial(layout, width=COLUMNS), color=False)
    return f"\n## {parser.prog.partition(' ')[2]}\n\n````text\n{parser.format_help()}````\n"


def markdown() -> str:
    parsers = (importlib.import_module(f"course.{module}").parser()
               for verb, (module, _, _) in VERBS.items() if verb != "nbgrader")  # it has its own
    return "".join(section(one) for parser in parsers for one in with_subcommands(parser))
