"""How JupyterLab shows a built lesson: which cells it hides, and which outputs it shows before their cells have run."""

import re
from collections.abc import Iterator, Sequence
from typing import Any

from . import incident_cells
from .contents import GRADED
from .copies import pieces_of
from .guesses import TOLD, awaited, guesses, only_asks, printed
from .notebooks import Cell, is_collapsed, is_level, is_problem, tags, text
from .predictions import PREDICT, REVEAL, answer_span
from .stills import with_html

SECTION = re.compile(r"^## ", re.M)
# What these show is about the learner, or needs a kernel to be of any use.
PERSONAL = re.compile(r"\b(?:grade|submit|answers|questions|predict|progress|review|lesson|SelfTest\.run|room\.\w+)\(")


def answering(cells: Sequence[Cell]) -> set[int]:
    """The positions of the cells that answer a prediction: those that the site folds, and any experiment just above a reveal."""
    numbered = [(number, piece) for number, cell in enumerate(cells) for piece in pieces_of(cell)]
    pieces = [piece for _, piece in numbered]
    first = next((at for at, piece in enumerate(pieces) if PREDICT.search(text(piece))), len(pieces))
    folded = {numbered[at][0] for start in range(first + 1, len(pieces)) for at in answer_span(pieces, start)}
    return folded | {at for at, below in enumerate(cells[1:]) if REVEAL.search(text(below)) and not PREDICT.search(text(cells[at]))}


def role(cell: Cell, is_judged: bool = False) -> str:
    """Empty for a cell whose code the reader sees. A "quiet" one has nothing to show, and a "hidden" one only its result.

    :param is_judged: whether the cell reveals the answer to a guess whose form says it too
    """
    if GRADED.fullmatch(text(cell).strip()):
        return "check"
    if only_asks(cell):
        return "guess"
    if "setup" in tags(cell) or is_collapsed(cell) and (is_judged and TOLD.fullmatch(printed(cell).strip()) or not cell["outputs"]):
        return "quiet" if "live" not in tags(cell) else ""
    return "hidden" if is_collapsed(cell) or incident_cells.role_of(cell) in ("room", "diagram") else ""


def previews(cells: Sequence[Cell]) -> Iterator[dict[str, Any]]:
    """One for each code cell, so that the extension can also tell which cells the learner has changed.

    The `outputs` of a cell that `isAnswer` are shown only after the guesses that it `awaits`, which are named by their keys.
    Until then, it also `withholds` the result of a real run, unless it is a question or a check.
    """
    answers, asked = answering(cells), guesses(cells)
    is_asking = False  # what follows a question in its own section leads up to the answer
    for at, cell in enumerate(cells):
        source = text(cell)
        if cell["cell_type"] != "code":
            is_asking = is_asking and not SECTION.search(source)
            continue
        is_answer = (is_asking or at in answers or bool(REVEAL.search(source))) and not is_level(cell) and not is_problem(cell)
        own = role(cell, any(guess.revealed == at and guess.right for guess in asked))
        awaits = [guess.key for guess in awaited(asked, at) if is_answer]
        asks = next((guess._asdict() for guess in asked if guess.asked == at), None)
        yield {"id": cell["id"], "source": source, "role": own, "isAnswer": is_answer,
               "outputs": [] if PERSONAL.search(source) or own == "quiet" else with_html(cell)["outputs"],
               "awaits": awaits, "guess": asks, "withholds": [] if own in ("guess", "check") else awaits}
        is_asking = bool(PREDICT.search(source) or is_asking and not REVEAL.search(source))
