"""Writes keys and students' code so that neither other users nor git see them."""

import os
import tempfile
from pathlib import Path

from ..base.steps import writing


def write(folder: Path, texts: dict[str, str]) -> None:
    """A folder that was there already may hold other things, so only these files are hidden."""
    is_new = not folder.exists()
    folder.mkdir(mode=0o700, parents=True, exist_ok=True)
    ignore = folder / ".gitignore"
    old = ignore.read_text(encoding="latin-1") if ignore.exists() else ""
    lines = old.splitlines()
    wanted = ["*"] if is_new else [f"/{name}" for name in texts]
    if "*" not in lines and (missing := [line for line in wanted if line not in lines]):
        with writing(ignore), ignore.open("a", encoding="latin-1") as file:  # a full disk must not cost the lines that it has
            file.write("\n" if old and not old.endswith("\n") else "")
            file.write("".join(f"{line}\n" for line in missing))
    for name, text in texts.items():
        handle, draft = tempfile.mkstemp(dir=folder, prefix=".")  # only its owner can read it
        try:
            with writing(folder / name), open(handle, "w", encoding="utf-8", newline="\n") as file:
                file.write(text)
            os.replace(draft, folder / name)
        finally:
            Path(draft).unlink(missing_ok=True)
