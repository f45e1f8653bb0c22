"""What a live cell printed on an author's machine, for readers who cannot run it. The cell names its file: `sample="47-cable"`."""

import re
from pathlib import Path

from nbformat import NotebookNode
from nbformat.v4 import new_output

from ..base.failure import Failure
from ..base.paths import OURS, WILD, shown
from ..base.steps import write_atomically

NOTE = "Sample output from one real run; yours will differ.\n\n"
RECORDINGS = WILD / "src/main/resources/distsys/wild/recordings"


def recording_options(sampling: bool, verifying: bool) -> list[str]:
    """JVM options for distsys.wild.Recordings. The recordings ship in our jar, so another course's experiments simply run."""
    mode = "RECORD" if sampling else "VERIFY" if verifying else "PLAY"
    return [f"-Ddistsys.recordings={mode}", f"-Ddistsys.recordings.folder={RECORDINGS}"] if OURS else []


def files(notebook: NotebookNode, lesson: Path) -> dict[int, Path]:
    """By the index of the cell."""
    names = {index: str(cell.metadata["sample"]) for index, cell in enumerate(notebook.cells) if "sample" in cell.metadata}
    if odd := next((name for name in names.values() if not re.fullmatch(r"[\w-]+", name)), None):
        raise Failure(f'sample="{odd}" is not a name; use letters, digits and hyphens.')
    return {index: lesson.parent / "samples" / f"{name}.txt" for index, name in names.items()}


def printed(cell: NotebookNode) -> str:
    texts = (output.get("text") or output.get("data", {}).get("text/plain", "") for output in cell.outputs)
    return "\n".join(text.rstrip() for text in texts) + "\n"


def record(notebook: NotebookNode, samples: dict[int, Path]) -> None:
    for index, file in samples.items():
        write_atomically(file, printed(notebook.cells[index]))


def show(notebook: NotebookNode, samples: dict[int, Path]) -> None:
    for index, file in samples.items():
        if not file.is_file():
            raise Failure(f"there is no sample {shown(file)}; build with --samples on a machine that has the real system.")
        notebook.cells[index].outputs = [new_output("stream", name="stdout", text=NOTE + file.read_text(encoding="utf-8"))]
