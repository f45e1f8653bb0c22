"""The cluster on the front page: the Raft servers of lesson 44, with their code and three crashes computed in advance."""

import base64
import json
import re
import tempfile
import zlib
from pathlib import Path
from typing import Any

from ..base.failure import Failure
from ..base.paths import NOTEBOOKS, STATE, WEB
from ..base.steps import Step, digest, write_atomically
from ..content.notebooks import text
from ..install import jdk, library

LESSON = "4-consensus/44-raft-election.ipynb"
CELLS = WEB / "front"
BUILT = STATE / "tab" / "front.json"
CLASSES = re.compile(r"^(abstract )?class Server(Base)? ", re.M)


def lesson_cells() -> list[str]:
    cells = json.loads((NOTEBOOKS / LESSON).read_text(encoding="utf-8"))["cells"]
    return [text(cell) for cell in cells
            if "setup" in cell["metadata"].get("tags", []) or cell["cell_type"] == "code" and CLASSES.search(text(cell))]


def packed(answer: str) -> str:
    if problem := json.loads(answer).get("problem"):
        raise Failure(f"site: the front page's cluster did not answer web/front/crashes.jsh: {problem}")
    return base64.b64encode(zlib.compress(answer.encode(), 9)).decode()


def compute() -> None:
    # Not at the top: `site` reads its arguments before the environment with these packages exists.
    from nbformat.v4 import new_code_cell, new_notebook

    from ..authoring.execute import CellFailure, execute
    cells = [*lesson_cells(), (CELLS / "run.jsh").read_text(encoding="utf-8").strip()]
    notebook = new_notebook(cells=[new_code_cell(source) for source in [*cells, (CELLS / "crashes.jsh").read_text(encoding="utf-8")]])
    with tempfile.TemporaryDirectory() as folder:
        try:
            execute(notebook, Path(folder), jvm_options=jdk.batch_options())
        except CellFailure as problem:
            raise Failure(f"site: the front page's cluster (web/front/, with the classes of lesson 44) failed: {problem}") from None
        computed = json.loads(Path(folder, "front.json").read_text(encoding="utf-8"))
    for crash in computed["crashes"]:
        crash["answer"] = packed(crash["answer"])
    computed["recordings"] = [packed(answer) for answer in computed["recordings"]]
    write_atomically(BUILT, json.dumps(computed | {"lesson": LESSON, "cells": cells}))


def computed() -> dict[str, Any]:
    """The view's `html`, and what web/page/front.js needs."""
    return dict(json.loads(BUILT.read_text(encoding="utf-8")))


STEP = Step("site-front", "running the front page's cluster", lambda: digest(*lesson_cells(), CELLS.iterdir(), Path(__file__), library.JAR),
            BUILT.exists, compute)
