"""Finds what an interrupted installer has left half done.

pip and uv take a package for installed as soon as its .dist-info folder exists, even if most of its
files are missing. The folder's contents:
https://packaging.python.org/en/latest/specifications/recording-installed-packages/
"""

import csv
import os
import subprocess
from pathlib import Path

# Both installers write these two last, after a package's scripts and data are in place.
WRITTEN_LAST = ("INSTALLER", "RECORD")


def incomplete_package(home: Path) -> str | None:
    """What is wrong with the first package of this environment that lacks some of its files."""
    for folder in sorted(home.glob("lib/python*/site-packages/*.dist-info")):
        if missing := missing_file(folder):
            return f"the package {folder.stem} is incomplete ({missing})"
    return None


def missing_file(dist_info: Path) -> str | None:
    for name in WRITTEN_LAST:
        if not (dist_info / name).exists():
            return name
    record = (dist_info / "RECORD").read_text(encoding="utf-8", errors="replace")
    for row in csv.reader(record.splitlines()):
        # A row without a size is for bytecode, which may be deleted, or for RECORD itself.
        has_size = len(row) == 3 and row[2].isdigit()
        if has_size and size(f"{dist_info.parent}/{row[0]}") < int(row[2]):
            return row[0]
    return None


def size(file: str) -> int:
    """In bytes; -1 if there is no such file."""
    try:
        return os.stat(file).st_size
    except OSError:
        return -1


def failed_import(python: Path) -> str | None:
    """Why JupyterLab does not load. It also compiles the modules, which saves its first start."""
    try:
        # In a session of its own, so that Ctrl-C does not look like a failure.
        done = subprocess.run([python, "-P", "-c", "import jupyterlab.labapp, nbformat.sign"],
                              capture_output=True, text=True, start_new_session=True)
    except OSError as problem:
        return f"{python} cannot be started ({problem.strerror})"
    if done.returncode == 0:
        return None
    reason = done.stderr.strip().rpartition("\n")[2] or f"exit code {done.returncode}"
    return f"JupyterLab does not load ({reason})"
