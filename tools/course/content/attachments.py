"""A lesson's attachments are the pictures and other files in its folder that its prose links to.

They are copied beside each copy of the notebook, so the same relative link works everywhere. A file that nothing links to stays private.
"""

import os
import re
import shutil
from collections.abc import Iterable, Iterator
from pathlib import Path
from urllib.parse import unquote, urlsplit

from ..base.failure import Failure
from ..base.paths import shown
from ..base.say import progress
from . import contents
from .lessons import notebook_of
from .markers import refuse_solutions
from .notebooks import Cell, text


def targets(prose: Iterable[str], tag: str = "") -> list[Path]:
    """The relative paths that these pieces of Markdown refer to; with `tag`, only from such elements."""
    from .site_text import addresses  # not at the top: set-up imports this module before it has installed any package
    found = (urlsplit(address) for piece in prose for name, address in addresses(piece) if tag in ("", name))
    return sorted({Path(os.path.normpath(unquote(url.path))) for url in found if url.path and not url.scheme and not url.netloc})


def prose_of(cells: Iterable[Cell]) -> list[str]:
    return [text(cell) for cell in cells if cell["cell_type"] == "markdown"]


def prose_in(notebook: Path) -> list[str]:
    return [cell.text for cell in contents.cells(notebook) if cell.kind == "markdown"]


def is_attachment(path: Path) -> bool:
    return bool(path.parts) and not path.is_absolute() and path.suffix != ".ipynb" and not any(part[0] == "." for part in path.parts)


def beside(notebook: Path) -> list[Path]:
    """The attachments of a built notebook, relative to its folder."""
    # Parsing Markdown is slow. However a link escapes a file's name, it has the name's longest run of letters and digits.
    files = [entry for entry in notebook.parent.rglob("*") if entry.suffix != ".ipynb" and entry.is_file()]
    words = {max(re.findall("[a-z0-9]+", entry.stem.lower()), key=len, default="") for entry in files}
    prose = [piece for piece in prose_in(notebook) if any(word in unquote(piece).lower() for word in words)] if words else []
    return [path for path in targets(prose) if is_attachment(path) and (notebook.parent / path).is_file()]


def differs(source: Path, target: Path) -> bool:
    return not target.is_file() or source.read_bytes() != target.read_bytes()


def copy(source: Path, target: Path) -> None:
    if differs(source, target):
        target.parent.mkdir(parents=True, exist_ok=True)
        shutil.copyfile(source, target)


def build(lesson: Path, cells: list[Cell], check: bool) -> Iterator[str]:
    """Copies a lesson's attachments beside its notebook, or with `check` only compares them. Yields what is wrong."""
    prose, folder = prose_of(cells), notebook_of(lesson).parent
    for path in targets(prose, "img"):
        if not is_attachment(path):
            progress(f"  warning: {shown(lesson)}: the picture {path} will be missing in notebooks; move it into {shown(lesson.parent)}/")
        elif not (lesson.parent / path).is_file() and not (folder / path).is_file():
            yield f"the picture {shown(lesson.parent / path)} does not exist"
    for path in filter(is_attachment, targets(prose)):
        source = lesson.parent / path
        if not source.is_file():
            continue  # a cell may write it; `site` reports broken links
        if source.suffix == ".java" and source.parent == lesson.parent:
            raise Failure(f"the link to {path} would publish a lesson's source; link to {path.stem}.ipynb instead.")
        refuse_solutions(source)
        if not check:
            copy(source, folder / path)
        elif differs(source, folder / path):
            yield f"{shown(folder / path)} is out of date; build the lesson again"


def bring(notebook: Path, folder: Path, given: Path) -> Iterator[str]:
    """Copies a notebook's attachments into a folder of the desk, and yields notes for the learner.

    :param given: holds what was copied last time, which shows whether the learner has changed a file
    """
    for path in beside(notebook):
        source, mine, base = notebook.parent / path, folder / path, given / path
        if not mine.exists() or base.is_file() and not differs(base, mine):
            copy(source, mine)
        elif differs(source, base) and differs(source, mine):
            yield f"{mine} has your changes and stays as it is; the course's new version is {source}"
        copy(source, base)
