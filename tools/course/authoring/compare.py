"""Compares a fresh build with the committed one, byte by byte. Only the shading at the edges in a PNG may differ: see pixels.py."""

from base64 import b64decode
from collections.abc import Iterator
from dataclasses import dataclass

from nbformat import NotebookNode

from ..content.notebooks import outputs
from .pixels import look_alike

PNG = "image/png"


def keep_pictures(fresh: NotebookNode, committed: NotebookNode) -> int:
    """Puts the committed PNG into each fresh output that differs from its committed one in nothing but shading; returns how many."""
    def pictures(notebook: NotebookNode) -> Iterator[tuple[str, NotebookNode]]:
        for data in (output.data for output in outputs(notebook) if PNG in output.get("data", {})):
            yield str(sorted(form for form in data.items() if form[0] != PNG)), data

    known = dict(pictures(committed))
    kept = 0
    for rest, new in pictures(fresh):
        if (old := known.get(rest)) and old[PNG] != new[PNG] and look_alike(b64decode(old[PNG]), b64decode(new[PNG])):
            new[PNG] = old[PNG]
            kept += 1
    return kept


@dataclass(frozen=True)
class Difference:
    cell: int
    what: str
    expected: str
    got: str

    def __str__(self) -> str:
        return f"cell {self.cell}, {self.what}: committed {excerpt(self.expected)}, now {excerpt(self.got)}"


def excerpt(text: str) -> str:
    return repr(text if len(text) <= 60 else text[:57] + "…")


def differences(fresh: NotebookNode, committed: NotebookNode) -> Iterator[Difference]:
    for number, (new, old) in enumerate(zip(fresh.cells, committed.cells, strict=False), 1):
        if new.source != old.source or new.cell_type != old.cell_type:
            yield Difference(number, "source", *first_unequal(old.source, new.source))
        new_parts, old_parts = parts(new), parts(old)
        for name in sorted(new_parts.keys() | old_parts.keys()):
            if new_parts.get(name) != old_parts.get(name):
                yield Difference(number, name, *first_unequal(old_parts.get(name, ""), new_parts.get(name, "")))
    if len(fresh.cells) != len(committed.cells):
        yield Difference(min(len(fresh.cells), len(committed.cells)) + 1, "number of cells",
                         str(len(committed.cells)), str(len(fresh.cells)))


def parts(cell: NotebookNode) -> dict[str, str]:
    found = {"metadata": str(dict(cell.metadata))}
    for number, output in enumerate(cell.get("outputs", []), 1):
        name = f"output {number}"
        found |= {f"{name} {kind}": str(content) for kind, content in output.get("data", {}).items()}
        found |= {f"{name} {output.get('name', key)}": str(output[key]) for key in ("text", "evalue") if key in output}
    return found


def first_unequal(old: str, new: str) -> tuple[str, str]:
    """The first lines that differ, from shortly before the difference on."""
    old_lines, new_lines = old.splitlines() or [""], new.splitlines() or [""]
    for index in range(max(len(old_lines), len(new_lines))):
        one = old_lines[index] if index < len(old_lines) else ""
        other = new_lines[index] if index < len(new_lines) else ""
        if one != other:
            at = next((i for i, (a, b) in enumerate(zip(one, other, strict=False)) if a != b), min(len(one), len(other)))
            return one[max(0, at - 20):], other[max(0, at - 20):]
    return old, new
