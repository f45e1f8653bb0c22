"""What was proven of lessons and topics, so that it need not be proven again on every landing.

A lesson's outputs, and the tests of a topic, are a function of what they lean on. The folder .ci/fingerprints/ holds, for each, a
digest of all that: where it is still the same, nothing can have changed. A lesson's file also lists the library's classes that ran, as
its kernel told (their initialisation); tests are followed through the code. What is wrong in such a list would hide a change, so an
eighth of all is run whatever the digest says, another eighth with each commit, and a difference then is told as what it is. `--fresh`
believes none.
"""

import json
import re
import subprocess
from collections.abc import Iterable
from dataclasses import dataclass
from functools import cache
from pathlib import Path

from . import jdk, kernel, lessons, reach
from .failure import Failure
from .paths import LIBRARY, LOCKS, ROOT, SOLUTIONS, TOOLS, WILD, shown
from .steps import digest, write_atomically

FOLDER = ROOT / ".ci" / "fingerprints"
MISTAKES = ".mistakes"  # what the tests of an exercise write beside its class
TOOLS_PART, WILD_PART = "part-tools", "part-wild"
SHARE = 8
GRADING = "distsys/judge/submissions/GradeFolder"
REMEDY = "delete it, and ./course test makes it anew"
SOURCE = re.compile(r"^(?:lib|wild)/src/main/java/|\.java$")  # what a class's file has more than its name
GRADED = re.compile(r'\bgrade\("([\w-]+)"')
PACKAGE = re.compile(r"\bdistsys(?:\.[a-z]\w*)*")
INITIALISED = re.compile(r"(?:Initializing '|verification for: )(distsys[/.][\w/.]+)")


@dataclass(frozen=True)
class Proof:
    """`own` covers what is the thing's own; `whole` all that it leans on, the rest of the library too."""

    whole: str
    own: str
    reached: frozenset[str] = frozenset()

    def text(self) -> str:
        packages: dict[str, list[str]] = {}
        for name in sorted(self.reached):
            package, _, simple = name.rpartition("/")
            packages.setdefault(package, []).append(simple)
        return f"whole {self.whole}\nown {self.own}\n" + "".join(f"{package} {' '.join(names)}\n" for package, names in packages.items())


def file(name: str) -> Path:
    return FOLDER / f"{name}.txt"


def load(name: str) -> Proof | None:
    """What was proven of it; None if nothing was yet."""
    if not file(name).exists():
        return None
    values: dict[str, str] = {}
    for line in file(name).read_text(encoding="utf-8").splitlines():
        key, _, rest = line.partition(" ")
        values[key] = rest
    whole, own = values.pop("whole", ""), values.pop("own", "")
    if not all(re.fullmatch(r"[0-9a-f]{16}", one) for one in (whole, own)) or not all(key.startswith("distsys") for key in values):
        raise Failure(f"{shown(file(name))} is no fingerprint, perhaps after a merge; {REMEDY}.")
    return Proof(whole, own, frozenset(f"{package}/{simple}" for package, names in values.items() for simple in names.split()))


def save(name: str, proof: Proof) -> None:
    if load(name) != proof:
        write_atomically(file(name), proof.text())


def forget(name: str) -> None:
    """After a failure nothing is proven, whatever the digest says: the next run must not leave it out."""
    file(name).unlink(missing_ok=True)


def turn(names: Iterable[str]) -> set[str]:
    """Those whose turn it is to be run whatever their fingerprints say."""
    commit = subprocess.run(["git", "-C", ROOT, "rev-parse", "HEAD"], capture_output=True, text=True).stdout.strip()
    return set(sorted(names)[int(commit or "0", 16) % SHARE::SHARE])


def ran(log: Path) -> set[str]:
    """The library's classes that a JVM has initialised, as its log of class+init says."""
    text = log.read_text(errors="replace") if log.exists() else ""
    return {name.replace(".", "/") for name in INITIALISED.findall(text)}


def resources() -> list[Path]:
    """Without the scripts of see/touch: they come with a kernel's answers, and are in no output."""
    top = LIBRARY / "src/main/resources"
    return [f for f in top.rglob("*") if f.is_file() and f.suffix != MISTAKES and f.parent != top / "distsys/see/touch"]


def surroundings() -> str:
    """What else shapes a notebook: the JDK, the kernel, its jars, and the tools that write notebooks down."""
    release = (jdk.find().home / "release").read_text(errors="replace")
    build = re.search(r'^JAVA_RUNTIME_VERSION="([^"]*)"', release, re.M)
    jjava = re.search(r"^jjava==.*", (LOCKS / "course.in").read_text(encoding="utf-8"), re.M)
    shaping = [TOOLS / "course" / name for name in ("execute.py", "lessons.py", "normalise.py")]
    return digest(build[1] if build else "", " ".join(kernel.FLAGS), jjava[0] if jjava else "", LIBRARY / "pom.xml", resources(), shaping)


def named(text: str, names: Iterable[str]) -> set[str]:
    """Those of these classes that a lesson's text names: by a word of it, in a package that it or every cell imports."""
    imports = (LIBRARY / "src/main/resources/distsys/run/imports.jsh").read_text(encoding="utf-8")
    packages = {package.replace(".", "/") for package in PACKAGE.findall(text + imports)}
    words = set(re.findall(r"\w+", text))
    return {name for name in names if name.rpartition("/")[0] in packages and name.rpartition("/")[2] in words}


def of_lesson(lesson: Path, reached: Iterable[str]) -> Proof:
    """What the lesson's outputs depend on, given the classes that ran; its own are its text and the algorithms that it names."""
    code = reach.classes(reach.MAIN)
    text = lesson.read_text(encoding="utf-8")
    mentioned = named(text, code)
    topics = {reach.topic(name) for identity, name in reach.exercises(code).items() if identity in GRADED.findall(text)}
    # Whoever asks for one exercise makes all of them known; only its own topic's matter.
    counting = frozenset(name for name in reached if not name.startswith("distsys/exercise/") or reach.topic(name) in topics | {""})
    notebook = lessons.notebook_of(lesson)
    outputs = notebook.read_text(encoding="utf-8") if notebook.exists() else ""
    wild = [f.read_text(encoding="utf-8") for f in (WILD / "src/main/java").rglob("*.java")] if "distsys.wild" in text else []
    used = reach.called(code, counting | mentioned, "\n".join([text, *wild]))
    whole = reach.fingerprint(code, counting | mentioned, text, outputs, surroundings(), mistakes(GRADED.findall(text)), used=used)
    return Proof(whole, reach.fingerprint(code, {name for name in mentioned if reach.topic(name)}, text), counting)


def mistakes(identities: Iterable[str]) -> list[Path]:
    """What the checks of these exercises know of wrong answers: runs that they make, and hints."""
    folder = LIBRARY / "src/main/resources/distsys/exercise"
    return sorted(f for identity in set(identities) for f in folder.glob(f"*/{identity}{MISTAKES}"))


def concerns(lesson: Path, changed: Iterable[str]) -> bool:
    """Whether one of these changed sources of the library may matter to the lesson: it ran, or the lesson names it, or it is no class."""
    proven = load(f"lesson-{lesson.stem}")
    names = {file: SOURCE.sub("", file) for file in changed}
    return any(name == file or proven is None or name in proven.reached for file, name in names.items()) or bool(
        named(lesson.read_text(encoding="utf-8"), names.values()))


def of_topic(word: str) -> Proof:
    """What the tests of a topic depend on; its own are its algorithms, its exercises, their mutants and reference answers.

    They judge runs, so a change in how runs are drawn does not count: the tests of that code and the lessons' outputs cover it.
    """
    code = reach.classes(reach.MAIN, reach.TESTS)
    own, reached = classes_of(word)
    identities = {identity for identity, name in reach.exercises(code).items() if name in own}
    answers = "".join(code_of(SOLUTIONS / identity / f"{identity}.ipynb") for identity in sorted(identities))
    files = [f for f in test_resources(word) + mistakes(identities) if f.exists()]
    return Proof(reach.fingerprint(code, reached, answers, files, used=used_by(word)), reach.fingerprint(code, own, answers, files))


def classes_of(word: str) -> tuple[set[str], set[str]]:
    """A topic's own classes, and all that they reach apart from pictures."""
    code = reach.classes(reach.MAIN, reach.TESTS)
    own = {name for name in code if reach.topic(name) == word}
    return own, reach.closure(code, own, pictures=False)


@cache
def used_by(word: str) -> set[str]:
    """The methods that may be called by a topic's tests, by the grading of its reference answers, and by the Java that they compile.

    A test may grade an exercise of another topic, so the answers are those of every exercise that the tests reach.
    """
    code = reach.classes(reach.MAIN, reach.TESTS)
    _, reached = classes_of(word)
    notebooks = [SOLUTIONS / identity / f"{identity}.ipynb" for identity, name in reach.exercises(code).items() if name in reached]
    answers = ["".join(cell) for notebook in notebooks for cell in json.loads(code_of(notebook))]
    source = "\n".join(answers + [file.read_text(encoding="utf-8", errors="replace") for file in test_resources(word)])
    return reach.called(code, reached | reach.closure(code, [GRADING], pictures=False), source)


def test_resources(word: str) -> list[Path]:
    top = LIBRARY / "src/test/resources/distsys"
    return [f for kind in ("algo", "exercise") for f in (top / kind / word).rglob("*") if f.is_file()]


def code_of(notebook: Path) -> str:
    """Its code cells: rewording an exercise does not change what its tests find."""
    cells = json.loads(notebook.read_text(encoding="utf-8"))["cells"] if notebook.exists() else []
    return json.dumps([cell["source"] for cell in cells if cell["cell_type"] == "code"])


def strays() -> list[str]:
    """Fingerprints of what no longer exists."""
    code = reach.classes(reach.MAIN, reach.TESTS)
    known = {TOOLS_PART, WILD_PART} | {f"lesson-{lesson.stem}" for lesson in lessons.all_lessons()}
    known |= {f"topic-{reach.topic(name)}" for name in code if reach.topic(name)}
    return [shown(f) for f in sorted(FOLDER.glob("*.txt")) if f.stem not in known]
