"""Notebooks and their cells as data. Only the standard library is used, so this works before set-up."""

import json
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from nbformat import NotebookNode

Cell = dict[str, Any]  # as nbformat writes it: https://nbformat.readthedocs.io/en/latest/format_description.html#cell-types
Notebook = dict[str, Any]
RECORDED = "recorded"  # a cell's tag: see recordings.py
RECORDING = "recording"  # in such a cell's metadata


def text(cell: Cell) -> str:
    source = cell.get("source", "")
    return source if isinstance(source, str) else "".join(source)


def parsed(content: bytes) -> Notebook | None:
    """Files that Windows' editors saved begin with a byte order mark."""
    try:
        notebook = json.loads(content.decode("utf-8-sig"))
    except ValueError:
        return None
    is_notebook = isinstance(notebook, dict) and isinstance(notebook.get("cells"), list) and all(map(is_cell, notebook["cells"]))
    return notebook if is_notebook else None


def is_cell(cell: object) -> bool:
    """Whether it has what we use of a cell, in the forms that nbformat allows; an editor that is none may have written anything."""
    if not isinstance(cell, dict) or cell.get("cell_type") not in ("code", "markdown", "raw"):
        return False
    source = cell.get("source", "")
    is_text = isinstance(source, str) or isinstance(source, list) and all(isinstance(line, str) for line in source)
    return is_text and isinstance(cell.get("metadata", {}), dict) and not isinstance(cell.get("id"), list | dict)


def outputs(notebook: "NotebookNode") -> list["NotebookNode"]:
    return [output for cell in notebook.cells for output in cell.get("outputs", [])]


def is_recorded(cell: "NotebookNode") -> bool:
    return cell.cell_type == "code" and RECORDED in cell.metadata.get("tags", [])


def tags(cell: Cell) -> list[str]:
    found = (cell.get("metadata") or {}).get("tags")
    return [str(tag) for tag in found] if isinstance(found, list) else []


def is_collapsed(cell: Cell) -> bool:
    """JupyterLab shows only its first line: https://nbformat.readthedocs.io/en/latest/format_description.html#cell-metadata"""
    return bool(cell.get("metadata", {}).get("jupyter", {}).get("source_hidden"))


def is_level(cell: Cell) -> bool:
    """Whether it is a recorded level of "You are the network": docs/touch.md."""
    return text(cell).startswith("// Level:")


def is_problem(cell: Cell) -> bool:
    """Whether it is a recorded problem: docs/problems.md."""
    return text(cell).startswith("// Problem:")


def caption(cell: "NotebookNode") -> str:
    first: str = cell.source.partition("\n")[0]
    return first if first.startswith("//") else "// A recorded run"
