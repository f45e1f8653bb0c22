"""Reads the text files that an author writes."""

from pathlib import Path

from .failure import WRONG_USE, Failure
from .paths import shown


def read_text(file: Path) -> str:
    """Drops the byte order mark that Windows editors write. Raises a Failure if the file is not in UTF-8."""
    try:
        return file.read_text(encoding="utf-8-sig")
    except UnicodeDecodeError:
        raise Failure(f"{shown(file)} is not in UTF-8; save it in that encoding.", WRONG_USE) from None
