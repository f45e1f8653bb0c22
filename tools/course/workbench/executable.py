"""Why a file cannot be started as a program, in a sentence: the system itself says no more than "no such file"."""

import os
import shutil
from pathlib import Path

BYTE_ORDER_MARK = b"\xef\xbb\xbf"
LONGEST_FIRST_LINE = 4096
# what a text without a first line of its own is run by: the system would give it to /bin/sh
INTERPRETERS = {".py": "python3", ".js": "node", ".mjs": "node", ".rb": "ruby", ".pl": "perl", ".clj": "bb", ".lua": "lua", ".php": "php"}
COMPILERS = {".go": "go build -o mynode", ".rs": "rustc -o mynode", ".c": "cc -o mynode", ".cpp": "c++ -o mynode", ".zig": "zig build-exe"}


def why_not(file: Path) -> str:
    """Empty if nothing speaks against it."""
    if file.is_dir():
        return f"{file} is a folder; name the program in it"
    if not file.is_file():
        found = shutil.which(file.name) if file.name == str(file) else None
        return f"there is no program {file}" + (f" in this folder; the one on your PATH is {found}" if found else "")
    if file.suffix in (".java", ".ipynb"):
        return f"{file} is not a program; with --node instead of --bin its node is compiled first"
    if file.suffix in COMPILERS:
        return f"{file} is source text; compile it ({COMPILERS[file.suffix]} {file}) and name the program"
    if not os.access(file, os.X_OK):
        return f"{file} may not be executed; chmod +x {file} allows it"
    try:
        with file.open("rb") as text:
            first = text.readline(LONGEST_FIRST_LINE)
    except OSError:
        return ""  # a program may be executable and not readable
    return why_not_interpreted(file, first)


def why_not_interpreted(file: Path, first: bytes) -> str:
    """What its first line, which names the interpreter, has against it."""
    if first.startswith(BYTE_ORDER_MARK + b"#!"):
        return f"{file} begins with a byte-order mark, so its first line names no interpreter; save it as UTF-8 without one"
    if not first.startswith(b"#!"):
        interpreter = INTERPRETERS.get(file.suffix)
        return f"{file} names no interpreter; let its first line be #!/usr/bin/env {interpreter}" if interpreter else ""
    if first.endswith(b"\r\n"):
        return (f"{file} has the line ends of Windows, so the system looks for an interpreter whose name ends with one; "
                f"perl -pi -e 's/\\r$//' {file} mends it")
    words = os.fsdecode(first[2:]).split()
    if not words:
        return f"{file} names no interpreter after its #!"
    if Path(words[0]).name == "env":
        name = next((word for word in words[1:] if not word.startswith("-") and "=" not in word), "")
        return "" if not name or shutil.which(name) else f"{file} is run by {name}, says its first line, and there is no {name} on the PATH"
    return "" if Path(words[0]).is_file() else f"{file} is run by {words[0]}, says its first line, and there is no such file"
