"""./course lint: checks the files that are newer than these checks; docs/checks.md says for what.

ruff and mypy read Python, javac's own lints and Checkstyle read Java. The older files, listed in EXEMPT, are left alone.
Lessons are named like Java files but are texts for JShell, so the notebook build checks their code.
"""

import json
import os
import re
import subprocess
import xml.etree.ElementTree as ElementTree
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from pathlib import Path

from ..base import deadline, locales
from ..base.cli_parser import Parser
from ..base.failure import NO, WRONG_USE, YES, Failure
from ..base.paths import LOCKS, MODULES, ROOT, STATE, TOOLS
from ..base.process import without_java_options
from ..base.say import fault, progress, result
from ..base.steps import Step, digest, ensure, write_atomically
from ..install import environment, jdk, kernel, library, maven, packages
from . import compiled_tests, wording

EXEMPT = Path("tools/lint/exempt.txt")
SETTINGS = TOOLS / "lint"
PYTHON_SETTINGS = ROOT / "pyproject.toml"
REQUIREMENTS = LOCKS / "lint.txt"
HOME = STATE / "lint"
COMMANDS = HOME / "bin"
CHECKSTYLE = STATE / "lint-checkstyle"  # the class path of Checkstyle, and of libraries that only the examples use
RULES = ("tools/lint/", "tools/requirements/lint", "pyproject.toml", "pom.xml")
JAVAC_LINTS = "-Xlint:all,-processing,-serial,-classfile,-path"  # not in pom.xml, where every learner would wait for them
TESTS = {"test", "tests"}  # folders whose Python need not say its types


@dataclass(frozen=True, order=True)
class Finding:
    """One thing to mend; the file as a person in the checkout would type it."""

    file: str
    line: int
    rule: str
    sentence: str

    def __str__(self) -> str:
        return f"{self.file}:{self.line}: {self.rule}: {self.sentence}"


def install() -> None:
    packages.install(HOME, REQUIREMENTS, "lint", afresh=True)


def fetch() -> None:
    maven.run(["dependency:build-classpath", f"-Dmdep.outputFile={CHECKSTYLE}", f"--file={SETTINGS}"], "lint-java",
              "Checkstyle could not be fetched (is the network there?)")


STEPS = (
    Step("lint", "installing ruff and mypy (once, for contributors)", lambda: packages.inputs(str(ROOT), REQUIREMENTS),
         (COMMANDS / "mypy").exists, install),
    Step("lint-java", "fetching Checkstyle (once, for contributors)",
         lambda: digest(str(ROOT), ROOT / "pom.xml", SETTINGS / "pom.xml"),
         lambda: maven.has_all(CHECKSTYLE), fetch),
    compiled_tests.FETCH,
)


def exempt(root: Path) -> set[str]:
    return set((root / EXEMPT).read_text(encoding="utf-8").splitlines())


def new_files(root: Path) -> list[str]:
    """All Python, and Java below a folder src: elsewhere a .java is a text for JShell. Git is not asked: it may be missing, or refuse."""
    ignored = {line.rstrip("/") for line in (root / ".gitignore").read_text(encoding="utf-8").splitlines() if line.endswith("/")} | {".git"}
    files: set[str] = set()
    for folder, folders, names in os.walk(root):
        here = Path(folder).relative_to(root)
        # A leading slash ties a pattern to the top: https://git-scm.com/docs/gitignore#_pattern_format
        if "src" not in here.parts:  # below it, "store" is a package
            folders[:] = [name for name in folders
                          if not ignored & {name, f"/{here / name}"} and not Path(folder, name, "pyvenv.cfg").exists()]
        files |= {(here / name).as_posix() for name in names if name.endswith(".py") or name.endswith(".java") and "src" in here.parts}
    return sorted(files - exempt(root))


def said(root: Path, *command: str | Path, on_stderr: bool = False) -> str:
    """What a linter says of the files. Its exit code may count findings; if it printed nothing and the code is not 0 or 1, it broke."""
    done = subprocess.run(command, cwd=root, env=without_java_options() | {"LC_ALL": locales.fallback()}, stdin=subprocess.DEVNULL,
                          capture_output=True, text=True, timeout=deadline.remaining())
    if done.returncode not in (0, 1) and not done.stdout:
        raise Failure(f"{Path(command[0]).name} crashed: {(done.stderr.strip().splitlines() or ['it says nothing'])[-1]}")
    return done.stderr if on_stderr else done.stdout


def ruff(root: Path, files: list[str]) -> Iterator[Finding]:
    words = said(root, COMMANDS / "ruff", "check", "--config", PYTHON_SETTINGS, "--no-cache", "--output-format", "json", *files)
    for found in json.loads(words):
        yield Finding(found["filename"], found["location"]["row"], found["code"], found["message"])


def mypy(root: Path, files: list[str]) -> Iterator[Finding]:
    words = said(root, COMMANDS / "mypy", "--config-file", PYTHON_SETTINGS, "--cache-dir", HOME / "cache",
                 "--python-executable", environment.python(),  # it has the packages that our modules import
                 "--output", "json", "--no-error-summary", *files)
    for found in map(json.loads, words.splitlines()):
        if found["severity"] == "error":
            yield Finding(found["file"], max(found["line"], 1), found["code"] or "mypy", found["message"])


def jvm_options() -> list[str]:
    """What survives one collection (javac's trees, the cache of Checkstyle's parser) lives long, so it is promoted at once."""
    return [*jdk.batch_options(), "-XX:+UseSerialGC", "-Xms900m", "-Xmn100m", "-XX:MaxTenuringThreshold=0", "-XX:+UseCompactObjectHeaders"]


def javac(root: Path, files: list[str]) -> Iterator[Finding]:
    """Nothing is written; old classes come from the library."""
    # A quick run names only the changed files, and what these folders hold is in no jar.
    sources = [*(module / "src/test/java" for module in MODULES), *sorted(root.glob("examples/*/src/*/java")), *root.glob("web/src")]
    fetched = [paths.read_text().strip() for paths in (compiled_tests.JARS, CHECKSTYLE)]
    class_path = os.pathsep.join(map(str, [kernel.jjava(), library.JAR, library.CLASSROOM_JAR, library.WILD_JAR, *fetched]))
    words = said(root, jdk.find().home / "bin" / "javac", *(f"-J{option}" for option in jvm_options()),
                 "--release", str(jdk.NEEDED), JAVAC_LINTS, "-Xmaxwarns", "1000", "-proc:none",
                 "-implicit:none", "--should-stop=ifNoError=FLOW", "-sourcepath", os.pathsep.join(map(str, sources)),
                 "-classpath", class_path, *files, on_stderr=True)
    for file, line, rule, sentence in re.findall(r"^(\S.*\.java):(\d+): (?:error|warning): (?:\[([\w-]+)\] )?(.*)", words, re.M):
        yield Finding(file, int(line), rule or "javac", sentence)
    if without_place := re.search(r"^error: .*", words, re.M):
        raise Failure(f"javac failed: {without_place[0]}")


def checkstyle(root: Path, files: list[str]) -> Iterator[Finding]:
    words = said(root, jdk.find().java, *jvm_options(), "-classpath", CHECKSTYLE.read_text(),
                 "com.puppycrawl.tools.checkstyle.Main", "-c", SETTINGS / "checkstyle.xml", "-f", "xml", *files)
    for file in ElementTree.fromstring(words).iter("file"):
        for found in file.iter("error"):
            rule = found.attrib["source"].rpartition(".")[2].removesuffix("Check")
            yield Finding(file.attrib["name"], int(found.attrib["line"]), rule, found.attrib["message"])


def check(root: Path, files: list[str]) -> list[Finding]:
    """What the linters find in these files, by file and line."""
    python = [file for file in files if file.endswith(".py")]
    java = [file for file in files if file.endswith(".java")]
    source = [file for file in python if not TESTS & set(Path(file).parts)]
    linters = ((ruff, python), (mypy, source), (javac, java), (checkstyle, java))
    found = [finding for linter, of in linters if of for finding in linter(root, of)]
    return sorted(replace(finding, file=os.path.relpath(root / finding.file, root)) for finding in found)


def words(root: Path) -> list[Finding]:
    """Of all files, old ones, too: a file may have no more of the listed phrases than it had."""
    _, found = wording.check(root)
    return [Finding(name, line, "wording", f"“{phrase}”; write: {advice}") for name, line, phrase, advice in found]


def follow_moves(root: Path) -> None:
    """An old file that git sees moved since the list was last committed stays exempt; one that was mostly rewritten on the way is new."""
    written = said(root, "git", "log", "-1", "--format=%H", "--", EXEMPT).strip()
    moves = said(root, "git", "diff", "--cached", "--find-renames", "--diff-filter=R", "--name-status", written).splitlines()
    now = {old: new for _, old, new in (move.split("\t") for move in moves)}
    files = sorted(now.get(file, file) for file in exempt(root))
    write_atomically(root / EXEMPT, "".join(f"{file}\n" for file in files if (root / file).exists()))


def changed(root: Path, files: list[str]) -> list[str]:
    """Those that differ from the upstream's default branch, which CI has linted. All of them if git cannot tell, or a rule has changed."""
    try:
        differing = said(root, "git", "diff", "-z", "--name-only", "--relative", "--merge-base", "origin/HEAD", "--")
        names = set((differing + said(root, "git", "ls-files", "-z", "--others", "--exclude-standard")).split("\0"))
    except (Failure, OSError):
        return files
    if any(name.startswith(RULES) for name in names):
        return files
    any_python = any(name.endswith(".py") for name in names)  # a changed signature shows in its callers
    return [file for file in files if file in names or any_python and file.endswith(".py")]


def findings(only_changed: bool = False, within: Sequence[Path] = ()) -> tuple[int, list[str]]:
    """How many files pass, and a line for each finding. `within` limits them to these files and folders."""
    def is_chosen(file: str) -> bool:
        return not within or any((ROOT / file).is_relative_to(path) for path in within)

    files = list(filter(is_chosen, changed(ROOT, new_files(ROOT)) if only_changed else new_files(ROOT)))
    prose = list(filter(is_chosen, wording.files(ROOT)))
    found = check(ROOT, files)
    if prose:
        found += [finding for finding in words(ROOT) if is_chosen(finding.file)]
    return len({*files, *prose} - {finding.file for finding in found}), list(map(str, found))


def moved_hint() -> str:
    """Old files that have moved count as new, which explains their findings; empty if none is missing."""
    gone = sum(not (ROOT / file).exists() for file in exempt(ROOT))
    return f"{gone} exempt files are not where they were; if they moved, ./course lint --moved exempts them there" if gone else ""


def run(within: Sequence[Path] = ()) -> tuple[int, int]:
    """Tells each finding in a line; returns how many files passed and how many findings there are."""
    try:
        ensure(STEPS)
        passed, lines = findings(within=within)
    except Failure as failure:
        passed, lines = 0, [str(failure)]
    for line in lines:
        fault(line)
    if lines and (hint := moved_hint()):
        progress(f"  {hint}")
    return passed, len(lines)


def parser() -> Parser:
    parser = Parser("lint", "check the files that are newer than the checks: docs/checks.md")
    parser.add_argument("paths", nargs="*", type=Path, metavar="PATH", help="only these files or folders")
    parser.add_argument("--moved", action="store_true", help="first let the list of exempt files follow those that git sees moved")
    return parser


def needs_cache(arguments: list[str]) -> bool:
    """It starts no kernel."""
    return False


def main(arguments: list[str]) -> int:
    options = parser().parse_args(arguments)
    for path in options.paths:
        if not path.exists() or not path.resolve().is_relative_to(ROOT):
            raise Failure(f"lint: {path} is not a file or folder of this checkout.", WRONG_USE)
    if options.moved:
        follow_moves(ROOT)
    passed, findings = run([path.resolve() for path in options.paths])
    result(f"lint: {passed} passed, {findings} failed")
    return NO if findings else YES
