"""Writes keys and students' code so that neither other users nor git see them."""

import os
import tempfile
from pathlib import Path


def write(folder: Path, texts: dict[str, str]) -> None:
    """A folder that was there already may hold other things, so only these files are hidden."""
    is_new = not folder.exists()
    folder.mkdir(mode=0o700, parents=True, exist_ok=True)
    ignore = folder / ".gitignore"
    lines = ignore.read_text(encoding="latin-1").splitlines() if ignore.exists() else []
    wanted = ["*"] if is_new else [f"/{name}" for name in texts]
    if "*" not in lines and (missing := [line for line in wanted if line not in lines]):
        ignore.write_text("".join(f"{line}\n" for line in lines + missing), encoding="latin-1")
    for name, text in texts.items():
        handle, draft = tempfile.mkstemp(dir=folder, prefix=".")  # only its owner can read it
        try:
            with open(handle, "w", encoding="utf-8", newline="\n") as file:
                file.write(text)
            os.replace(draft, folder / name)
        finally:
            Path(draft).unlink(missing_ok=True)
