"""Joins ES modules into one classic script, for the sandbox of a shared run: code without an origin cannot import files of the site.

This is all that a bundler does for modules whose names differ, and it keeps Node out of the site's build. Only plain forms are supported:
`import { a, b } from './x.js'`, `import './x.js'`, `export` before a declaration, a final `export { a, b }`, and a default
export that is imported under its file's name.
"""

import re
from collections.abc import Iterator
from pathlib import Path

from ..base.failure import Failure

IMPORT = re.compile(r"^import (?:(?:\{[^}]*\}|\w+) from )?'([^']+)';\n", re.M)
EXPORT = re.compile(r"^export (?!\{)", re.M)
EXPORT_LIST = re.compile(r"^export (\{[\w, ]*\});", re.M)
DECLARED = re.compile(r"^(?:export )?(?:async )?(?:function\*?|const|let|class) (\w+)", re.M)


def in_order(file: Path, seen: set[Path]) -> Iterator[Path]:
    """The order in which a browser evaluates them: https://tc39.es/ecma262/#sec-innermoduleevaluation"""
    seen.add(file)
    for name in IMPORT.findall(file.read_text(encoding="utf-8")):
        if (imported := (file.parent / name).resolve()) not in seen:
            yield from in_order(imported, seen)
    yield file


def scoped(file: Path, owners: dict[str, Path]) -> str:
    """A module's code. Unless it can have a scope of its own, its names are added to `owners`."""
    code = IMPORT.sub("", file.read_text(encoding="utf-8")).replace("import.meta.url", "'file:///'")
    if listed := EXPORT_LIST.search(code):
        return f"const {listed[1]} = (() => {{\n{code.replace(listed[0], f'return {listed[1]};')}\n}})();\n"
    code = code.replace("export default ", f"export const {file.stem} = ")
    if not EXPORT.search(code):
        return f"{{\n{code}\n}}\n"
    for name in DECLARED.findall(code):
        if owners.setdefault(name, file) != file:
            raise Failure(f"site: {file.name} and {owners[name].name} both declare {name}, but share a scope in the sandbox; rename one.")
    return EXPORT.sub("", code)


def linked(entry: Path) -> str:
    """The module and all that it imports. In a strict block, a name that is declared twice is a syntax error, never a silent override."""
    owners: dict[str, Path] = {}
    return "'use strict';\n{\n" + "".join(scoped(file, owners) for file in in_order(entry.resolve(), set())) + "}\n"
