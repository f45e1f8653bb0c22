"""A cell tagged `recorded` runs with the reference answers. Learners get its picture, and neither its code nor theirs.

The picture is packed into the built cell's metadata, so a notebook needs no other file. The source has only its name.
distsys.results.Recording reads it, also from the source, where older notebooks have it.
"""

import base64
import re
import zlib
from collections.abc import Collection, Sequence
from contextlib import suppress
from itertools import chain, count

from nbformat import NotebookNode
from nbformat.v4 import new_code_cell, new_output

from ..base.failure import Failure
from .lessons import BEGIN, with_solutions
from .notebooks import RECORDING, caption, is_recorded

NAME_WORDS = 6
LIVE = re.compile(r"</?distsys-live\b[^>]*>")  # the element that offers to change a run, which takes the run's classes


def to_run(written: Sequence[NotebookNode]) -> list[NotebookNode]:
    """What runs after the lesson: its reference answers, and then its recorded cells. `written` still has the solutions' markers."""
    recorded = [cell for cell in written if is_recorded(cell)]
    answers = [new_code_cell(with_solutions(cell.source)) for cell in written if cell.cell_type == "code" and BEGIN in cell.source]
    return answers + recorded if recorded else []


def packed(picture: str) -> str:
    return base64.b64encode(zlib.compress(picture.encode(), 9)).decode()


def unpacked(data: str) -> str:
    """Empty if it is damaged."""
    with suppress(ValueError, zlib.error):
        return zlib.decompress(base64.b64decode(data)).decode()
    return ""


def name_of(lesson: str, cell: NotebookNode, taken: Collection[str]) -> str:
    """From the lesson's number and the first words of the caption: #45-count-the-copies."""
    words = re.findall(r"\w+", re.sub(r"^// *(\w+:)?|['’]", "", caption(cell)).lower())
    name = "#" + "-".join([lesson, *words[:NAME_WORDS]])
    return next(free for free in chain([name], (f"{name}-{n}" for n in count(2))) if free not in taken)


def show(lesson: str, cells: Sequence[NotebookNode], ran: Sequence[NotebookNode], committed: Sequence[NotebookNode] = ()) -> None:
    """Gives each recorded cell of the lesson with this number the picture that its counterpart in `ran` has drawn.

    Versions of zlib compress differently, so a `committed` recording stays as long as it holds the same picture.
    """
    known = {unpacked(cell.metadata[RECORDING]): cell.metadata[RECORDING] for cell in committed if RECORDING in cell.metadata}
    names: list[str] = []
    for cell, source in zip(filter(is_recorded, cells), filter(is_recorded, ran), strict=True):
        drawn = [output for output in source.outputs if "text/html" in output.get("data", {})]
        if len(drawn) != 1:
            raise Failure(f"the recorded cell {caption(cell)!r} must draw one picture, but draws {len(drawn)}.")
        data = dict(drawn[0].data) | {"text/html": LIVE.sub("", drawn[0].data["text/html"])}
        picture = f"{data['text/plain']}\0{data['text/html']}"
        cell.metadata[RECORDING] = known.get(picture) or packed(picture)
        names.append(name_of(lesson, cell, names))
        cell.source = f'{caption(cell)}\nrecorded("{names[-1]}")'
        cell.outputs = [new_output("display_data", data=data, metadata=drawn[0].metadata)]
        cell.metadata["jupyter"] = NotebookNode(source_hidden=True)
