"""A cell tagged `recorded` runs with the reference answers. Learners get its picture, and neither its code nor theirs.

The picture is packed into the built cell's source, so it needs no other file on a desk or in a tab. distsys.Recording reads it.
"""

import base64
import re
import zlib
from collections.abc import Sequence
from contextlib import suppress

from nbformat import NotebookNode
from nbformat.v4 import new_code_cell, new_output

from ..base.failure import Failure
from .lessons import BEGIN, with_solutions
from .notebooks import caption, is_recorded

PIECE = 60_000  # a string constant has at most 65,535 bytes: https://docs.oracle.com/javase/specs/jvms/se25/html/jvms-4.html#jvms-4.11
LIVE = re.compile(r"</?distsys-live\b[^>]*>")  # the element that offers to change a run, which takes the run's classes


def to_run(written: Sequence[NotebookNode]) -> list[NotebookNode]:
    """What runs after the lesson: its reference answers, and then its recorded cells. `written` still has the solutions' markers."""
    recorded = [cell for cell in written if is_recorded(cell)]
    answers = [new_code_cell(with_solutions(cell.source)) for cell in written if cell.cell_type == "code" and BEGIN in cell.source]
    return answers + recorded if recorded else []


def packed(picture: str) -> str:
    data = base64.b64encode(zlib.compress(picture.encode(), 9)).decode()
    return "recorded(" + ",\n".join(f'"{data[at:at + PIECE]}"' for at in range(0, len(data), PIECE)) + ")"


def unpacked(call: str) -> str:
    """Empty if the call is damaged."""
    with suppress(ValueError, zlib.error):
        return zlib.decompress(base64.b64decode("".join(re.findall(r'"([^"]*)"', call)))).decode()
    return ""


def show(cells: Sequence[NotebookNode], ran: Sequence[NotebookNode], committed: Sequence[NotebookNode] = ()) -> None:
    """Gives each recorded cell the picture that its counterpart in `ran` has drawn.

    Versions of zlib compress differently, so a `committed` call stays as long as it holds the same picture.
    """
    known = {unpacked(call): call for call in (cell.source.partition("\n")[2] for cell in committed if is_recorded(cell))}
    for cell, source in zip(filter(is_recorded, cells), filter(is_recorded, ran), strict=True):
        drawn = [output.data for output in source.outputs if "text/html" in output.get("data", {})]
        if len(drawn) != 1:
            raise Failure(f"the recorded cell {caption(cell)!r} must draw one picture, but draws {len(drawn)}.")
        data = dict(drawn[0]) | {"text/html": LIVE.sub("", drawn[0]["text/html"])}
        picture = f"{data['text/plain']}\0{data['text/html']}"
        cell.source = f"{caption(cell)}\n{known.get(picture) or packed(picture)}"
        cell.outputs = [new_output("display_data", data=data)]
        cell.metadata["jupyter"] = NotebookNode(source_hidden=True)
