"""./course import: adds the zip that "Download all my work" gives to the desk. web/notebook/archive.js does the same in a browser."""

import json
import re
import zipfile
import zlib
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from ..base.cli_parser import Parser
from ..base.failure import WRONG_USE, YES, Failure
from ..base.paths import DESK, shown
from ..base.say import counted, result
from ..base.steps import digest, writing
from ..content import renamed
from ..content.notebooks import Cell, Notebook, is_cell, parsed, text
from . import attempts, desk, moving_in, progress
from .combine import combine
from .desk import GIVEN
from .merge import merge
from .ticks import with_ticks

MOST_BYTES, MOST_FILES = 200_000_000, 5_000
# In bytes. File systems allow 255 for a name and, on macOS, 1,024 for a path; “(imported)” and the desk's own path need room too.
LONGEST_NAME, LONGEST_PATH = 230, 700
OUTSIDE = re.compile(r"^/|^[A-Za-z]:|\\|(^|/)\.\.(/|$)")
HIDDEN = re.compile(r"(^|/)(\.(?!given/)|__MACOSX/)")
WRAPPER = re.compile(r"(?!\d-|\.given/)[^/]+/(?=\d-[^/]*/|progress\.json$)")
SERVICE_MARK = re.compile(r"(.+/)distsys-service")  # see ServiceFolder.java
PROGRESS = "progress.json"
IMPORTED = "distsys_imported"  # in a notebook's metadata: the fingerprints of the edited cells that have been imported


def parser() -> Parser:
    parser = Parser("import", "add the work that you have downloaded from the course's site to your desk; nothing there is overwritten")
    parser.epilog = (
        "Lessons are merged cell by cell. If both sides have changed a cell, both versions are "
        "kept. The imported one comes last, so it counts, unless you had imported that version "
        "before. Each exercise keeps its better result, and each stage the later version that "
        "passed. Any other file whose name is in use gets “(imported)” added to it. The whole zip "
        "is rejected if it is damaged, has a path outside its folder, or holds more than 200 MB or "
        "5,000 files. A service's folder is left out, since it holds keys.")
    parser.add_argument("file", metavar="FILE.zip", help="what “Download all my work” gave you")
    return parser


def needs_cache(arguments: list[str]) -> bool:
    """No kernel is started."""
    return False


def refusal(file: Path, why: str) -> Failure:
    return Failure(f"import: {file} {why}, so nothing was imported.")


def unpacked(file: Path) -> dict[str, bytes]:
    """ZipFile reads no more than an entry's stated size, and verifies its CRC: ZipExtFile._read1 in Python's zipfile."""
    try:
        with zipfile.ZipFile(file) as archive:
            entries = [entry for entry in archive.infolist() if not entry.is_dir()]
            if len(entries) > MOST_FILES or sum(entry.file_size for entry in entries) > MOST_BYTES:
                raise refusal(file, f"holds more than {MOST_BYTES // 1_000_000} MB or {MOST_FILES:,} files")
            if any(OUTSIDE.search(entry.filename.removeprefix("./")) for entry in entries):
                raise refusal(file, "holds a path that leads outside its folder")
            named = {entry.filename.removeprefix("./"): entry for entry in entries}
            return {path: archive.read(entry) for path, entry in named.items() if not HIDDEN.search(path)}
    except (zipfile.BadZipFile, zlib.error, EOFError, OSError, ValueError, RuntimeError):
        raise refusal(file, "is damaged, encrypted or not a zip file") from None


def unwrapped(files: dict[str, bytes]) -> dict[str, bytes]:
    """Safari unpacks downloads, and packing that folder again puts it around everything."""
    top = next((match[0] for path in files if (match := WRAPPER.match(path))), "")
    is_wrapper = all(path.startswith(top) for path in files)
    return {path.removeprefix(top): content for path, content in files.items()} if is_wrapper else files


def without_services(files: dict[str, bytes]) -> dict[str, bytes]:
    """Leaves out the folders of `./course serve`, which have a password and a private key."""
    folders = tuple(match[1] for path in files if (match := SERVICE_MARK.fullmatch(path)))
    return {path: content for path, content in files.items() if not path.startswith(folders)}


def base_of(notebook: Notebook, given: Notebook | None) -> list[Cell] | None:
    """The lesson's cells that a copy was made from. A desk keeps them in .given/, and a browser in the copy itself: docs/tab.md."""
    cells = given["cells"] if given else progress.part(progress.part(notebook, "metadata"), "distsys").get("base")
    return cells if isinstance(cells, list) and all(is_cell(cell) and "id" in cell for cell in cells) else None


def settled(path: tuple[str, ...], mine: Any, theirs: Any) -> Any:
    """What counts of two values at this place in progress.json, if it has a rule of its own (docs/progress.md); otherwise None."""
    match path, mine, theirs:
        case ("exercises", _, "stages", _) | ("exercises", _, "submitted"), dict(), dict():
            return mine | theirs if str(theirs.get("at") or "") > str(mine.get("at") or "") else theirs | mine
        case ("attempts", _), dict(), dict():
            return attempts.merged(mine, theirs)
        case ("exercises", _, "asked", _), int(), int():
            return max(mine, theirs)
        case ("exercises", _, "solutions", _), str(), str():
            return min(mine, theirs)
        case ("review", *_), bool(), bool():
            return mine and theirs
    return None


def joined(mine: Any, theirs: Any, path: tuple[str, ...] = ()) -> Any:
    """Everything that either progress file records. Where they differ mine is kept, but the better result of an exercise counts."""
    if (ruled := settled(path, mine, theirs)) is not None:
        return ruled
    if not isinstance(mine, dict) or not isinstance(theirs, dict):
        return mine
    if (progress.number(theirs, "points") or 0) > (progress.number(mine, "points") or 0):
        mine, theirs = theirs, mine
    both = theirs | {name: joined(value, theirs.get(name), (*path, name)) for name, value in mine.items()}
    if any(progress.solved(one) and not one.get("stagesOpen") for one in (mine, theirs)):
        both.pop("stagesOpen", None)  # full points that have passed all stages in either file still do
    return both


def free_name(file: Path, content: bytes) -> Path:
    """The file itself, unless that would overwrite something else."""
    found, number = file, 1
    while found.exists() and not (found.is_file() and found.read_bytes() == content):
        found, number = file.with_stem(f"{file.stem} (imported{f' {number}' * (number > 1)})"), number + 1
    return found


def fingerprint(cell: Cell) -> str:
    return digest(json.dumps([cell["id"], text(cell)]))


def by_age(imported: list[Cell], own: list[Cell], earlier: progress.Part) -> tuple[list[Cell], list[Cell]]:
    """The newer and the older side, cell by cell. An imported cell is the newer one, unless an `earlier` import had it already."""
    on_desk = {cell["id"]: cell for cell in own}
    repeated = {cell["id"]: cell for cell in imported if cell["id"] in on_desk and fingerprint(cell) in earlier}
    return [on_desk[cell["id"]] if cell["id"] in repeated else cell for cell in imported], [repeated.get(cell["id"], cell) for cell in own]


def into_lesson(path: str, content: bytes, their_given: bytes) -> list[str] | None:
    """Returns what the learner should know, or None if this is no copy of a lesson on the desk."""
    given, mine, theirs = desk.read(GIVEN / path), desk.read(DESK / path), parsed(content)
    if not given or not mine or not theirs or not (base := base_of(theirs, parsed(their_given))):
        return None
    lesson = given["cells"]
    # Merging with an unchanged lesson gives the cells their ids back, if an editor has dropped them.
    here = merge(lesson, mine["cells"], lesson)
    news = desk.News()
    there = desk.brought(DESK / path, base, theirs, lesson, news)
    metadata = progress.part(mine, "metadata")
    earlier, unchanged = progress.part(metadata, IMPORTED), set(map(text, lesson))
    newer, older = by_age(there.cells, here.cells, earlier)
    merged = combine(lesson, newer, older)
    imported = earlier | {fingerprint(cell): True for cell in there.cells if text(cell) not in unchanged}
    desk.write(DESK / path, mine | {"cells": merged.cells, "metadata": metadata | {IMPORTED: imported}})
    notes = news.merged
    if both := there.both + merged.both:
        notes.append(f"{path}: both versions of {counted(both, 'cell')} were kept, and the last one counts")
    if stale := sum(text(kept) != text(cell) and text(kept) not in unchanged for kept, cell in zip(newer, there.cells, strict=True)):
        notes.append(f"{path}: for {counted(stale, 'cell')} that you had imported before, the later version on your desk still counts")
    return notes


def add(files: dict[str, bytes], bases: dict[str, bytes]) -> Iterator[str]:
    """Yields what the learner should know."""
    for path, content in files.items():
        if (notes := into_lesson(renamed.place_now(path), content, bases.get(f"{GIVEN.name}/{path}", b""))) is None:
            target = free_name(DESK / path, content)
            target.parent.mkdir(parents=True, exist_ok=True)
            with writing(target):
                target.write_bytes(content)
            if target != DESK / path:
                yield f"{path} is already there, so the imported one is called {target.name}"
        else:
            yield from notes


def progress_in(files: dict[str, bytes], file: Path) -> progress.Part:
    try:
        found = json.loads(files.pop(PROGRESS).decode("utf-8-sig")) if PROGRESS in files else {"version": progress.VERSION}
    except ValueError:
        found = None
    if not isinstance(found, dict) or found.get("version") != progress.VERSION:
        raise refusal(file, f"holds a {PROGRESS} that is damaged or from a newer version of the course")
    progress.follow_moves(progress.part(found, "lessons"))
    return with_ticks(found)


def check_places(files: dict[str, bytes], file: Path) -> None:
    for path in files:
        if len(path.encode()) > LONGEST_PATH or any(len(name.encode()) > LONGEST_NAME for name in path.split("/")):
            raise refusal(file, "holds a name that is too long for a file")
        if not (DESK / path).resolve().is_relative_to(DESK.resolve()):  # through a link on the desk
            raise refusal(file, "holds a path that leads outside its folder")
        folders = map(str, Path(path).parents)
        if taken := next((folder for folder in folders if folder in files or folder == PROGRESS or (DESK / folder).is_file()), None):
            raise refusal(file, f"needs a folder {taken}, which is the name of a file")


def main(arguments: list[str]) -> int:
    file = Path(parser().parse_args(arguments).file)
    if not file.is_file():
        raise Failure(f"import: there is no file {file}; name the zip that “Download all my work” gave you.", WRONG_USE)
    packed = unwrapped(unpacked(file))
    files = without_services(packed)
    has_service = len(files) < len(packed)
    bases = {path: files.pop(path) for path in list(files) if path.startswith(f"{GIVEN.name}/")}
    if not (count := len(files)):
        raise refusal(file, "is empty")
    theirs = progress_in(files, file)
    check_places(files, file)
    progress.read(DESK / PROGRESS)  # if it is damaged, fail before anything has changed
    news = desk.News()
    moving_in.move_in(news)
    desk.update(news)
    for line in [*news.lines(), *add(files, bases)]:
        result(line)
    with progress.changing(DESK) as mine:
        mine |= joined(mine, theirs)
    if has_service:
        result("A service's folder was left out, since it holds keys. If it is yours, copy it by hand.")
    result(f"{counted(count, 'file')} added to {shown(DESK)}. If JupyterLab has one of them open, choose File, Reload Notebook from Disk.")
    return YES
