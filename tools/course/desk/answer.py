"""./course answer: an exercise as a project for an editor, with its check as a test: docs/editor.md."""

import difflib
import json
import re
from pathlib import Path
from xml.etree import ElementTree
from xml.sax.saxutils import escape

from ..base import release
from ..base.cli_parser import Parser
from ..base.failure import WRONG_USE, YES, Failure
from ..base.paths import COMMAND, DESK, ENGINE, EXERCISES, NOTEBOOKS, ROOT, STATE, TOOLS, shown
from ..base.say import progress, result
from ..base.steps import ensure, write_atomically
from ..content.contents import GRADED
from ..content.java_text import declarations
from ..content.lessons import STUB, number_of
from ..content.notebooks import Cell, text
from ..content.renamed import first_name
from ..install import artifact, jdk, maven, setup
from .merge import is_untouched_offer

ANSWERS = DESK / "answers"
TEMPLATES = TOOLS / "templates" / "answer"
IMPORTS = ENGINE / "src/main/resources/distsys/run/imports.jsh"
HOW = "\n\n---\nPut your code"  # what the assignment says of its cells, from there on
SOURCES, TESTS = Path("src/main/java"), Path("src/test/java")
PLUGINS = ("maven-resources-plugin", "maven-compiler-plugin", "maven-surefire-plugin")
# Maven takes it only when it runs tests, so a build of the library does not bring it.
TEST_RUNNER = "org/apache/maven/surefire/surefire-junit-platform"
OWN_TESTS = """
    /// Your own tests, one by one, on a right design.
    @org.junit.jupiter.api.Nested class OnARightDesign extends @CLASS@ {}
"""


def parser() -> Parser:
    parser = Parser("answer", "write an exercise as a project that IntelliJ IDEA and VS Code open, with its check as a test; "
                              "what you have written there stays")
    parser.add_argument("exercise", nargs="?", help="such as 15-lamport-clock; leave it out to list them all")
    parser.add_argument("--json", action="store_true", help="print the project's place as JSON")
    return parser


def cells_of(file: Path) -> list[Cell]:
    cells = json.loads(file.read_text(encoding="utf-8-sig"))["cells"]
    return [cell | {"source": text(cell)} for cell in cells]


def exercises() -> dict[str, list[Cell]]:
    """The cells of each exercise that is answered in Java."""
    all_cells = {file.stem: cells_of(file) for file in sorted(EXERCISES.glob("*/*.ipynb"))}
    return {name: cells for name, cells in all_cells.items() if any(GRADED.fullmatch(cell["source"]) for cell in cells)}


def find(name: str) -> tuple[str, list[Cell]]:
    known = exercises()
    name = name.rstrip("/").rpartition("/")[2]
    if name in known:
        return name, known[name]
    if (EXERCISES / name).is_dir():
        asking = (file.stem for file in sorted(NOTEBOOKS.glob("*/*.ipynb")) if f'"written:{name}"' in file.read_text(encoding="utf-8"))
        raise Failure(f"{name} is answered in words, in its lesson; {COMMAND} lab {number_of(next(asking, name))} opens it.", WRONG_USE)
    near = difflib.get_close_matches(name, known, 1, 0.4) or [next((other for other in known if other[:2] == name[:2]), next(iter(known)))]
    raise Failure(f"there is no exercise {name}; did you mean {near[0]}? {COMMAND} answer lists all.", WRONG_USE)


def imports(first_cell: str) -> list[str]:
    """What a cell has without saying so, and what the lesson imports. A module's names give way to those of packages."""
    ours = [line for line in IMPORTS.read_text(encoding="utf-8").splitlines() if re.match(r"import (static distsys\.Lab|distsys\.)", line)]
    lessons = [line.strip() for line in first_cell.splitlines() if line.startswith("import ")]
    return ["import module java.base;", *dict.fromkeys(ours + lessons)]


def comment(cells: list[Cell]) -> list[str]:
    """The exercise's text, as Markdown in front of the class: editors show it beside the code."""
    parts = []
    for cell in cells:
        text = cell["source"].split(HOW)[0].strip()
        parts.append(text if cell["cell_type"] == "markdown" else f"```java\n{text}\n```")
    return [f"/// {line}".rstrip() for line in "\n\n".join(parts).splitlines()]


def source(cells: list[Cell], answer: str) -> str:
    by_role = {cell["id"]: cell for cell in cells}
    first_cell = next((cell["source"] for name, cell in by_role.items() if name.endswith("-setup")), "")
    task = [cell for name, cell in by_role.items() if re.search(r"-(task|part-\d+)$", name)]
    return "\n".join([*imports(first_cell), "", *comment(task), answer.strip(), ""])


def own(name: str, stub: str, lesson: str) -> str:
    """The learner's class, if it is written in the lesson on the desk already: the last one, as the notebook takes it."""
    written = ""
    for file in sorted(DESK.glob("*/*.ipynb")):
        if not first_name(file.stem).startswith(lesson):  # 50-separations is in lesson 50b
            continue
        try:
            cells = cells_of(file)
        except (OSError, ValueError, KeyError, TypeError):
            continue  # the lab says what is wrong with it
        for cell in cells:
            if cell["cell_type"] != "code" or not re.search(rf"\b(class|record)\s+{name}\b", cell["source"]):
                continue
            if STUB[0] not in cell["source"] and cell["source"].strip() != stub.strip() and not is_untouched_offer(cell):
                written = "\n\n".join(declarations(cell["source"])) or written
    return written if re.search(rf"\b(class|record)\s+{name}\b", written) else ""


def plugin_versions() -> dict[str, str]:
    """The versions that the library is built with, since they have already been downloaded."""
    managed = ElementTree.parse(ROOT / "pom.xml").iterfind("{*}build/{*}pluginManagement/{*}plugins/{*}plugin")
    versions = {plugin.findtext("{*}artifactId"): plugin.findtext("{*}version", "") for plugin in managed}
    return {name: versions[name] for name in PLUGINS}


def with_plugins(pom: str) -> str:
    """Pins the plugins that a POM doesn't mention, unless the learner has rearranged its build section.

    An editor builds with a Maven of its own, whose default versions may know neither `maven.compiler.release` nor JUnit 5.
    """
    pins = "".join(f"\n      <plugin><artifactId>{name}</artifactId><version>{version}</version></plugin>"
                   for name, version in plugin_versions().items() if name not in pom)
    return re.sub(r"<build>\s*<plugins>", lambda start: start[0] + pins, pom, count=1)


def pom_marks(name: str) -> dict[str, str]:
    return {"@ID@": name, "@VERSION@": release.version(), "@JDK@": escape(str(jdk.find().home))}


def fill(template: str, marks: dict[str, str]) -> str:
    text = (TEMPLATES / template).read_text(encoding="utf-8")
    for mark, value in marks.items():
        text = text.replace(mark, value)
    return text


def write(name: str, cells: list[Cell]) -> tuple[Path, str]:
    """The project's folder, and what became of the answer. Of the files that exist, only the POM is brought up to date."""
    folder = ANSWERS / name
    answer = next(found[2] for cell in cells if (found := GRADED.fullmatch(cell["source"])))
    marks = pom_marks(name) | {"@CLASS@": answer}
    said = "what you wrote there is as it was"
    stub = next(cell["source"] for cell in cells if cell["id"] == f"{name}-answer")
    if not any((folder / SOURCES).rglob("*.java")):
        mine = own(answer, stub, number_of(name))
        write_atomically(folder / SOURCES / f"{answer}.java", source(cells, mine or stub))
        said = f"{answer}.java holds " + ("your class from the notebook" if mine else "what is to be written")
    if not any((folder / TESTS).rglob("*.java")):
        own_tests = OWN_TESTS.replace("@CLASS@", answer) if "implements GradedTests" in stub else ""
        write_atomically(folder / TESTS / "AnswerTest.java", fill("AnswerTest.java", marks | {"@OWN_TESTS@": own_tests}))
    pom = folder / "pom.xml"
    text = pom.read_text(encoding="utf-8") if pom.exists() else fill("pom.xml", marks)
    current = re.sub(r"(<distsys\.version>)[^<]*", rf"\g<1>{release.version()}", with_plugins(text))
    if not pom.exists() or current != text:
        write_atomically(pom, current)
    return folder, said


def fetch_test_runner() -> None:
    """Maven fetches what runs tests when it first does: now, while there is a network, and not on the train."""
    if any((artifact.repository() / TEST_RUNNER / plugin_versions()["maven-surefire-plugin"]).glob("*.jar")):
        return
    trial = STATE / "trial"
    write_atomically(trial / "pom.xml", with_plugins(fill("pom.xml", pom_marks("trial"))))
    write_atomically(trial / TESTS / "TrialTest.java", "class TrialTest { @org.junit.jupiter.api.Test void runs() {} }\n")
    progress("fetching what Maven needs to run tests …")
    try:
        maven.run(["-f", str(trial / "pom.xml"), "test"], "trial", "Maven could not run a test")
    except Failure as failure:
        progress(f"  note: {failure}; the first mvn test will need the network")


def main(arguments: list[str]) -> int:
    options = parser().parse_args(arguments)
    if options.exercise is None:
        for name in exercises():
            result(json.dumps({"exercise": name, "begun": (ANSWERS / name).exists()}) if options.json
                   else f"{name:<22}{shown(ANSWERS / name) if (ANSWERS / name).exists() else ''}".rstrip())
        return YES
    name, cells = find(options.exercise)
    setup.library_only()
    ensure([artifact.STEP])
    fetch_test_runner()
    folder, said = write(name, cells)
    if options.json:
        result(json.dumps({"exercise": name, "folder": str(folder)}))
        return YES
    result(f"{shown(folder)}: {said}. Open the folder in IntelliJ IDEA or VS Code, and run or debug AnswerTest; "
           f"{COMMAND} grade {shown(folder)} gives the same verdict.")
    return YES
