"""./course similar: which answers of a class resemble each other, or what is public: docs/similar.md.

The library writes the answers as Java files (distsys.classroom.similar.Texts), JPlag compares them in a process of its own
(tools/similar/), similar_pages writes what an instructor reads.
"""

import hashlib
import json
import shutil
import subprocess
import tempfile
from collections.abc import Sequence
from pathlib import Path
from typing import Any

from ..base.cli_parser import Parser
from ..base.failure import NO, WRONG_USE, YES, Failure
from ..base.paths import COMMAND, COURSE, LIBRARY, OURS, ROOT, SCRATCH, TOOLS, shown
from ..base.process import without_java_options
from ..base.say import counted, progress, result
from ..base.steps import Step, digest, ensure, exclusively
from ..install import jdk, library, maven, setup
from . import classroom, similar_pages
from .similar_pages import Exercise, Pair, Text

HERE = TOOLS / "similar"
CHECKSUMS = HERE / "jars.sha256"
JARS = SCRATCH / "similar"
PUBLIC = LIBRARY / "src/main/java/distsys/algo"  # what the lessons show of it, and what answers could be copied from
ANSWER = "Answer.java"
LEAST = 0.5  # less alike than this is told of nobody
MOST = 1000  # pairs an exercise, and besides each student's first


def checksums() -> dict[str, str]:
    return {name: checksum for checksum, name in map(str.split, CHECKSUMS.read_text(encoding="utf-8").splitlines())}


def present() -> bool:
    return all((JARS / name).exists() for name in checksums())


def fetch() -> None:
    """Maven knows the user's mirror and proxy. What it brings is used only if it is, to the letter, what was tried."""
    shutil.rmtree(JARS, ignore_errors=True)
    maven.run(["--file", str(HERE / "pom.xml"), "dependency:copy-dependencies", f"-DoutputDirectory={JARS}"],
              "similar-fetch", "JPlag, which compares the answers, could not be fetched (is the network there?)")
    for name, checksum in checksums().items():
        jar = JARS / name
        if not jar.exists() or hashlib.sha256(jar.read_bytes()).hexdigest() != checksum:
            shutil.rmtree(JARS)
            raise Failure(f"{name} is not what {shown(CHECKSUMS)} says, so JPlag was not installed; "
                          "does a mirror change what it hands out?")


STEP = Step("similar", "fetching JPlag, which compares the answers (once, 24 MB)", lambda: digest([CHECKSUMS, HERE / "pom.xml"]),
            present, fetch)


def parser() -> Parser:
    parser = Parser("similar", "find answers that resemble each other or the public ones, for a person to look at; it gives no marks, "
                               "and sends nothing anywhere (exit code 1: something in the folder could not be compared)")
    parser.add_argument("folder", help=f"submissions, as {COMMAND} grade reads them")
    parser.add_argument("--out", help="where index.html and a page for each exercise go; without it FOLDER-similar")
    parser.add_argument("--exercise", action="append", default=[], help="only this one, such as 15-lock; may be repeated")
    parser.add_argument("--layout", choices=classroom.LAYOUTS, help=classroom.LAYOUT_HELP)
    parser.add_argument("--json", action="store_true", help="one JSON line a pair on stdout")
    parser.add_argument_group(
        "exit codes",
        "0: everything was compared, apart from written answers. 1: something was not, and is "
        "listed with the reason. 64: the command or the folder is unclear.")
    return parser


def java(what: str, *words: str | Path) -> None:
    """Runs it; what it says goes into a log, but for the reason of a refusal, which is for the user."""
    done = subprocess.run([str(jdk.find().java), "-Xmx1g", "-XX:+UseSerialGC", *map(str, words)], stdin=subprocess.DEVNULL,
                          capture_output=True, text=True, encoding="utf-8", errors="replace",
                          env=without_java_options())
    if done.returncode == YES:
        return
    lines = done.stderr.strip().splitlines() or [f"exit code {done.returncode}"]
    if done.returncode == WRONG_USE:
        raise Failure(f"similar: {lines[-1]}", WRONG_USE)
    raise Failure(f"{what}: {next((line for line in lines if 'Exception' in line or 'Error' in line), lines[-1]).strip()}")


def lay_out(folder: Path) -> None:
    """The library's classes, each under its full name."""
    folder.mkdir()
    for file in PUBLIC.rglob("*.java"):
        if file.name != "package-info.java":
            shutil.copyfile(file, folder / ".".join(file.relative_to(PUBLIC.parents[1]).parts))


def name_of(place: str, known: dict[str, Any]) -> str:
    """Whose a text is, in words."""
    if place.startswith("class/"):
        return str(known["student"])
    if place.startswith("public/"):
        return f"the reference answer, lesson {known['place'].removesuffix('.java')}"
    return f"the library's {place.partition('/')[2].removesuffix('.java')}"


def read(work: Path, identity: str, known: dict[str, dict[str, str]]) -> Exercise:
    """What JPlag has found about an exercise; tools/similar/Compare.java says what the fields mean."""
    found = json.loads((work / identity / "result.json").read_text(encoding="utf-8"))
    stub = {line.strip() for line in (work / identity / "given" / ANSWER).read_text(encoding="utf-8").splitlines()}

    def text(place: str) -> Text:
        file = work / place if place.startswith("library/") else work / identity / place / ANSWER
        lines = file.read_text(encoding="utf-8").splitlines()
        given = {number for first, last in found["given"].get(place, []) for number in range(first, last + 1)}
        given |= {number for number, line in enumerate(lines, 1) if line.strip() in stub}  # JPlag finds only what is long enough
        return Text(name_of(place, known.get(place, {})), known.get(place, {}).get("place", ""), lines, frozenset(given))

    pairs = [Pair(text(pair["first"]), text(pair["second"]), pair["similarity"], pair["ofFirst"], pair["ofSecond"],
                  [((a[0], a[1]), (b[0], b[1])) for a, b in pair["matches"]], not pair["second"].startswith("class/"), pair["shown"])
             for pair in found["public"] + found["pairs"]]
    own: dict[str, int] = {}  # by student: the longest of their answers
    too_small = {place: 0 for place, state in found["skipped"].items() if state == "TOO_SMALL"}  # JPlag's SubmissionState
    for place, tokens in (found["own"] | too_small).items():
        if place.startswith("class/"):
            own[known[place]["student"]] = max(tokens, own.get(known[place]["student"], 0))
    return Exercise(identity, pairs, found["usual"], found["compared"],
                    sorted(student for student, tokens in own.items() if tokens < found["shortest"]),
                    sorted(tokens for tokens in own.values() if tokens >= found["shortest"]),
                    [known[place]["place"] for place in found["skipped"] if place not in too_small])


def compare(folder: Path, asked: Sequence[str], layout: str | None, work: Path) -> tuple[list[Exercise], dict[str, str]]:
    """The exercises; and what was not compared, by its place, and why."""
    order = {"submissions": str(folder), "out": str(work), "courses": [str(ROOT)] * (not OURS) + [str(COURSE)], "asked": asked,
             "layout": layout}
    java("the submissions could not be read", "-cp", library.JAR, classroom.WRITTEN_QUESTIONS, "distsys.classroom.similar.Texts",
         json.dumps(order))
    index = json.loads((work / "index.json").read_text(encoding="utf-8"))
    known = {identity: texts for identity, texts in index["exercises"].items() if any("student" in text for text in texts.values())}
    students = {text["student"] for texts in known.values() for text in texts.values() if "student" in text}
    progress(f"similar: {counted(len(students), 'student')}, {counted(len(known), 'exercise')}; read as {index['layout']}")
    if lacking := [identity for identity in known if not (work / identity / "given").is_dir()]:
        raise Failure(f"similar: no lesson here has the reference answer of {lacking[0]}; run this in the course's own folder, "
                      "or choose other exercises with --exercise.", WRONG_USE)
    if known:
        lay_out(work / "library")
        for identity, texts in known.items():
            authors = {place: text["student"] for place, text in texts.items() if "student" in text}
            (work / identity / "authors.json").write_text(json.dumps(authors), encoding="utf-8")
        java("JPlag could not compare the answers", "-cp", JARS / "*", HERE / "Compare.java", work / "library", str(LEAST), str(MOST),
             *(work / identity for identity in known))
    exercises = [read(work, identity, texts) for identity, texts in known.items()]
    unparsed = {place: "it cannot be parsed as Java" for exercise in exercises for place in exercise.unparsed}
    return exercises, index["unread"] | unparsed


def main(arguments: list[str]) -> int:
    options = parser().parse_args(arguments)
    folder = classroom.submissions("similar", options.folder)
    name = folder.absolute().name if folder.is_dir() else folder.stem
    out = Path(options.out) if options.out else folder.absolute().with_name(f"{name}-similar")
    if out.exists() and not out.is_dir():
        raise Failure(f"similar: {out} is a file; name a folder for the pages with --out.", WRONG_USE)
    setup.library_only()
    with exclusively():
        ensure([STEP])
    with tempfile.TemporaryDirectory(prefix="distsys-similar-") as work:
        exercises, unread = compare(folder, options.exercise, options.layout, Path(work))
    for place, why in sorted(unread.items()):
        progress(f"similar: not compared: {place}: {why.removesuffix('.')}")
    similar_pages.write(out, exercises, unread)
    if options.json:
        for exercise in exercises:
            for pair in exercise.pairs:
                result(json.dumps({"exercise": exercise.id, **pair.row()}, ensure_ascii=False))
    progress(f"similar: {out / 'index.html'}")
    return NO if unread else YES
