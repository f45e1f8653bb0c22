"""Which outputs of a built lesson JupyterLab shows before their cells have run: those that give nothing away."""

import re
from collections.abc import Iterator, Sequence
from typing import Any

from .copies import pieces_of
from .notebooks import Cell, text
from .predictions import PREDICT, REVEAL, answer_span

# What these show is about the learner, or needs a kernel to be of any use.
PERSONAL = re.compile(r"\b(?:grade|submit|answers|questions|predict|reveal|progress|review|lesson|incident|SelfTest\.run|room\.\w+)\(")


def answering(cells: Sequence[Cell]) -> set[int]:
    """The positions of the cells that answer a prediction: those that the site folds, and any experiment just above a reveal."""
    numbered = [(number, piece) for number, cell in enumerate(cells) for piece in pieces_of(cell)]
    pieces = [piece for _, piece in numbered]
    first = next((at for at, piece in enumerate(pieces) if PREDICT.search(text(piece))), len(pieces))
    folded = {numbered[at][0] for start in range(first + 1, len(pieces)) for at in answer_span(pieces, start)}
    return folded | {at for at, below in enumerate(cells[1:]) if REVEAL.search(text(below)) and not PREDICT.search(text(cells[at]))}


def previews(cells: Sequence[Cell]) -> Iterator[dict[str, Any]]:
    """One for each code cell, so that the extension can also tell which cells the learner has changed."""
    answers = answering(cells)
    for at, cell in enumerate(cells):
        if cell["cell_type"] == "code":
            is_withheld = at in answers or PERSONAL.search(text(cell))
            yield {"source": text(cell), "isAnswer": at in answers, "outputs": [] if is_withheld else cell["outputs"]}
