"""argparse with our manners: wrong use is one sentence and exit code 64."""

import argparse
import re
import sys
from collections.abc import Sequence
from typing import NoReturn

from .failure import WRONG_USE, Failure
from .paths import COMMAND

# What web pages and word processors make of "--" and "-": hyphens, en and em dashes, the minus sign, and their wide forms.
TYPOGRAPHIC = "\u2010\u2011\u2012\u2013\u2014\u2015\u2212\ufe58\ufe63\uff0d"
OPTION = re.compile(rf"[-{TYPOGRAPHIC}]+(?P<name>[A-Za-z][^=\s]*)")


class Parser(argparse.ArgumentParser):
    def __init__(self, verb: str, description: str) -> None:
        super().__init__(prog=f"{COMMAND} {verb}", description=description, allow_abbrev=False)
        self.verb = verb

    def error(self, message: str) -> NoReturn:
        raise Failure(f"{self.verb}: {message}; {COMMAND} {self.verb} --help lists the options.", WRONG_USE)

    def parse_known_args(self, args: Sequence[str] | None = None,  # type: ignore[override]
                         namespace: argparse.Namespace | None = None) -> tuple[argparse.Namespace, list[str]]:
        words = sys.argv[1:] if args is None else list(args)
        for word in words[:words.index("--")] if "--" in words else words:
            self.refuse_typographic(word)
        return super().parse_known_args(words, namespace)

    def refuse_typographic(self, word: str) -> None:
        """An option that was copied from a page would else be taken for a file, or for a word to the program that is tested."""
        found = OPTION.match(word)
        if not found or not any(dash in found.group() for dash in TYPOGRAPHIC):
            return
        name = "".join("-" if letter in TYPOGRAPHIC else letter for letter in found["name"])
        meant = f"--{name}" if len(name) > 1 else f"-{name}"
        if meant in self._option_string_actions:
            raise Failure(f"{self.verb}: {word} has a typographic dash, as web pages make of a plain one; type {meant}.", WRONG_USE)
