"""A built lesson's guesses, with their right answers, so that no kernel has to judge them."""

import re
from collections.abc import Sequence
from typing import NamedTuple

from .notebooks import Cell, text
from .predictions import PREDICT, REVEAL, STRING, asked_by, first_wordings

# Once its strings are taken out.
ONLY_ASKS = re.compile(r"(\w+ \w+ =[\s+]*;\s*)?predict\([\w\s,+]*\);?")
PEEKED = "(saw the answer first)"  # saved in place of a guess: web/shared/guess.js
TOLD = re.compile(r"The answer: (.*)\.$", re.M)  # distsys.desk.Predictions.tell


class Guess(NamedTuple):
    """progress.json keeps the question as `key`, and the options as `words`: their first wordings.

    `right` is empty if the answer is none of the options. `asked` and `revealed` are positions of
    cells; the second is -1 if no cell reveals the answer.
    """

    question: str
    key: str
    options: list[str]
    words: list[str]
    right: str
    asked: int
    revealed: int


def only_asks(cell: Cell) -> bool:
    return ONLY_ASKS.fullmatch(re.sub(STRING, "", text(cell))) is not None


def printed(cell: Cell) -> str:
    texts = (one.get("text") or one.get("data", {}).get("text/plain", "")
             for one in cell.get("outputs", []))
    return "\n".join(map("".join, texts))


def option_in(answer: str, options: list[str]) -> str:
    """An answer may go on after its option's words, with what was measured."""
    longer = (one for one in options if answer.startswith((f"{one}: ", f"{one}, ", f"{one}. ")))
    return answer if answer in options else next(longer, "")


def guesses(cells: Sequence[Cell]) -> list[Guess]:
    found: list[Guess] = []
    places: dict[str, int] = {}  # in `found`, by the argument that identifies a question
    for at, cell in enumerate(cells):
        source = text(cell) if cell["cell_type"] == "code" else ""
        arguments, told = REVEAL.findall(source), TOLD.findall(printed(cell))
        answers = told if len(told) == len(arguments) else [""] * len(arguments)
        for argument, answer in zip(arguments, answers, strict=True):
            if argument in places:
                guess = found[places[argument]]
                right = option_in(answer, guess.options)
                found[places[argument]] = guess._replace(right=right, revealed=at)
        if (predicts := PREDICT.search(source)) and (asked := asked_by(cell)):
            question, options = asked["question"], asked["options"].split("  ·  ")
            words = [first_wordings().get((question, one), one) for one in options]
            # The question may be written in several pieces in one call, and in one in the other.
            places[predicts[1]] = places[f'"{question}"'] = len(found)
            key = first_wordings().get((question,), question)
            found.append(Guess(question, key, options, words, "", at, -1))
    return found


def awaited(all_guesses: Sequence[Guess], at: int) -> list[Guess]:
    """Those that the cell at this position helps to answer: the next revealed, or else the last."""
    above = [guess for guess in all_guesses if guess.asked < at]
    limit = min((guess.asked for guess in all_guesses if guess.asked > at), default=float("inf"))
    end = min((guess.revealed for guess in above if at <= guess.revealed <= limit), default=None)
    return [guess for guess in above if guess.revealed == end] or above[-1:]
