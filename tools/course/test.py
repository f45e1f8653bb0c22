"""./course test: what a change can reach; --all adds the browser, and proves what was proven again in turn."""

import json
import re
import shutil
import subprocess
import tempfile
from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass, field
from functools import partial
from pathlib import Path

from . import browser, environment, fingerprints, jdk, lessons, library, library_tests, lint, nbgrader, reach
from .build import build_all, report_parts
from .cli_parser import Parser
from .failure import NO, WRONG_USE, YES, Failure
from .paths import SOLUTIONS, TOOLS, WEB, WILD, shown
from .process import logged, without_java_options
from .say import fault, progress, result, wrong
from .steps import digest, ensure, stamp, stamped
from .together import side_by_side

GENERATED = {"node_modules", "__pycache__", "target"}


@dataclass
class Tally:
    """Counts, and one line for each part."""

    passed: int = 0
    failed: int = 0
    skipped: int = 0
    lines: list[str] = field(default_factory=list)

    def add(self, what: str, passed: int, failed: int, skipped: int = 0, note: str = "") -> None:
        self.passed, self.failed, self.skipped = self.passed + passed, self.failed + failed, self.skipped + skipped
        self.lines.append(f"{what + ':':<13} {counts(passed, failed, skipped)}{note}")

    def together(self, *parts: Callable[["Tally"], None]) -> None:
        """Runs parts at the same time, because one alone would leave a core idle. Their lines are added in this order."""
        tallies = [Tally() for _ in parts]
        side_by_side(*map(partial, parts, tallies))
        for one in tallies:
            self.passed, self.failed, self.skipped = self.passed + one.passed, self.failed + one.failed, self.skipped + one.skipped
            self.lines += one.lines


def counts(passed: int, failed: int, skipped: int) -> str:
    return f"{passed} passed, {failed} failed" + (f", {skipped} skipped" if skipped else "")


def lint_tests(tally: Tally) -> None:
    progress("new files: linted …")
    tally.add("lint", *lint.run())


def run_library_tests(tally: Tally, plan: library_tests.Plan) -> None:
    if plan.classes:
        progress(f"library tests: {len(plan.classes)} classes …")
    passed, failed, skipped = library_tests.run(plan)
    tally.add("library", passed, failed, skipped, f", {plan.left_out} classes unchanged" if plan.left_out else "")


def tool_tests(tally: Tally, everything: bool) -> None:
    sources = digest([f for f in TOOLS.rglob("*") if f.is_file() and not GENERATED.intersection(f.relative_to(TOOLS).parts)],
                     library.sources(), WEB.rglob("*.js"))
    proof = fingerprints.Proof(sources, sources)
    if not everything and fingerprints.load(fingerprints.TOOLS_PART) == proof:
        tally.add("tools", 0, 0, 0, ", unchanged")
        return
    progress("tool tests …")
    _, log = logged([environment.python(), "-m", "unittest", "discover", "-s", TOOLS / "tests", "-t", TOOLS, "-v"], "tool-tests")
    text = log.read_text()
    ran = re.search(r"^Ran (\d+) tests?", text, re.M)
    bad = sum(int(number) for number in re.findall(r"(?:failures|errors|unexpected successes)=(\d+)", text))
    skipped = sum(int(number) for number in re.findall(r"skipped=(\d+)", text))
    if not ran:
        bad, skipped = 1, 0
    if bad:
        for line in re.findall(r"^(?:FAIL|ERROR|UNEXPECTED SUCCESS): .*", text, re.M):
            fault(line)
        progress(f"  see {shown(log)}")
        fingerprints.forget(fingerprints.TOOLS_PART)
    else:
        fingerprints.save(fingerprints.TOOLS_PART, proof)
    tally.add("tools", int(ran[1]) - bad - skipped if ran else 0, bad, skipped)


def wild_tests(tally: Tally, everything: bool) -> None:
    """Those of wild/, which is compiled with the library. A test with a real system runs only where that is installed."""
    sources = digest(WILD / "pom.xml", [f for f in (WILD / "src").rglob("*") if f.is_file()])
    proof = fingerprints.Proof(sources, sources)
    if not everything and fingerprints.load(fingerprints.WILD_PART) == proof:
        tally.add("wild", 0, 0, 0, ", unchanged")
        return
    progress("wild/: tests …")
    passed, failed, skipped = library_tests.run_wild()
    if failed:
        fingerprints.forget(fingerprints.WILD_PART)
    else:
        fingerprints.save(fingerprints.WILD_PART, proof)
    tally.add("wild", passed, failed, skipped, "".join(f", {version}" for version in library_tests.versions()))


def lesson_tests(tally: Tally, due: dict[Path, bool]) -> None:
    """Runs lessons and compares their outputs. `due` also says of each whether its fingerprint promised that nothing has changed."""
    if due:
        progress(f"lessons: {len(due)} of {len(lessons.all_lessons())} re-executed and compared …")
    outcomes = build_all(list(due), check=True)
    for outcome in outcomes:
        if outcome.ok:
            fingerprints.save(f"lesson-{outcome.lesson.stem}", fingerprints.of_lesson(outcome.lesson, outcome.reached))
            continue
        fault(f"{outcome.lesson.stem}: {'; '.join(outcome.problems)}")
        fingerprints.forget(f"lesson-{outcome.lesson.stem}")
        if due[outcome.lesson]:
            fault(f"{outcome.lesson.stem}: its fingerprint says that nothing it leans on has changed, so the fingerprint is wrong, or the "
                  "lesson does not come out the same each time")
    failed = sum(not outcome.ok for outcome in outcomes)
    compared = sum(outcome.outputs for outcome in outcomes)
    left = len(lessons.all_lessons()) - len(due)
    tally.add("lessons", len(outcomes) - failed, failed, 0, f", {compared} outputs compared" + (f", {left} unchanged" if left else ""))


def due_lessons(everything: bool) -> dict[Path, bool]:
    """Those whose fingerprint no longer holds, and, for everything, those whose turn it is."""
    turn = fingerprints.turn(lesson.stem for lesson in lessons.all_lessons()) if everything else set()
    proven = {lesson: is_proven(lesson) for lesson in lessons.all_lessons()}
    return {lesson: holds for lesson, holds in proven.items() if not holds or lesson.stem in turn}


def is_proven(lesson: Path, own: bool = False) -> bool:
    """Whether nothing that the lesson leans on has changed; or only nothing of its `own`: its text and the topics that it names."""
    proven = fingerprints.load(f"lesson-{lesson.stem}")
    if proven is None:
        return False
    now = fingerprints.of_lesson(lesson, proven.reached)
    return proven.own == now.own if own else proven.whole == now.whole


def solution_tests(tally: Tally, due: list[Path]) -> None:
    """Lessons must run through with their reference solutions, too."""
    with_solutions = [lesson for lesson in due if lessons.BEGIN in lesson.read_text(encoding="utf-8")]
    if with_solutions:
        progress(f"{len(with_solutions)} lessons with their reference solutions …")
        bad = [outcome for outcome in build_all(with_solutions, solutions=True) if not outcome.ok]
        for outcome in bad:
            fault(f"{outcome.lesson.stem} with its solutions: {'; '.join(outcome.problems)}")
        tally.add("solutions", len(with_solutions) - len(bad), len(bad))


def reference_tests(tally: Tally, topics: set[str]) -> None:
    """Grades these topics' reference answers, which learners are shown, as a class's submissions are graded, and demands full points."""
    topic = {identity: reach.topic(name) for identity, name in reach.exercises(reach.classes(reach.MAIN)).items()}
    exercises = sorted(identity for identity, word in topic.items() if word in topics)
    if not exercises:
        return
    progress(f"reference answers: {len(exercises)} graded …")
    with tempfile.TemporaryDirectory() as folder:
        place = Path(folder) / "submitted"
        for identity in exercises:
            (place / identity).mkdir(parents=True)
            shutil.copyfile(SOLUTIONS / identity / f"{identity}.ipynb", place / identity / f"{identity}.ipynb")
        graded = subprocess.run([jdk.find().java, "-Xmx1g", "-cp", library.JAR, "distsys.judge.submissions.GradeFolder", place, "--json"],
                                capture_output=True, text=True, env=without_java_options())
    rows = {row["student"]: row for row in map(json.loads, filter(None, graded.stdout.splitlines()))}
    failed = 0
    for identity in exercises:
        unseen = (graded.stderr.strip() or "it was not graded").splitlines()[-1]
        row = rows.get(identity, {"verdict": "fault", "points": 0, "outOf": 0, "why": unseen})
        if row["verdict"] != "pass" or row["points"] != row["outOf"]:
            failed += 1
            library_tests.forget(topic[identity])
            fault(f"the reference answer in solutions/{identity} gets {row['points']} of {row['outOf']} points: {row['why']}")
    tally.add("references", len(exercises) - failed, failed)


def assignment_tests(tally: Tally, everything: bool) -> None:
    """solutions/ always; exercises/, which nbgrader makes, where nbgrader is or where everything is asked for."""
    from . import assignments
    progress("assignments: solutions/ and exercises/ compared …")
    parts = assignments.build(lessons.all_lessons(), check=True, complete=True, release=everything or nbgrader.present())
    failed = report_parts(parts)
    tally.add("assignments", len(parts) - failed, failed)


def browser_tests(tally: Tally) -> None:
    progress("JupyterLab in a browser …")
    outcome = browser.run()
    tally.add("browser", outcome.passed, outcome.failed, outcome.skipped, outcome.note)


def parser() -> Parser:
    parser = Parser("test", "test what a change can reach")
    parser.add_argument("topics", nargs="*", metavar="TOPIC",
                        help="only this: a package of distsys.algo or distsys.exercise, such as clock, with the lessons that use it; "
                             "or one test class, such as FaultPlanTest")
    parser.add_argument("--all", action="store_true", help="what CI runs: besides, the browser, and in turn what has not changed")
    parser.add_argument("--rewrite", action="store_true", help="with a topic: write into its files what happens now: its scenarios, and how its mutants behave")
    parser.add_argument("--fresh", action="store_true", help="with --all: everything, whatever was proven before")
    return parser


def uses(lesson: Path, word: str) -> bool:
    """Whether the lesson names a class of this topic or grades an exercise of it."""
    code = reach.classes(reach.MAIN)
    text = lesson.read_text(encoding="utf-8")
    graded = {reach.topic(name) for identity, name in reach.exercises(code).items() if identity in fingerprints.GRADED.findall(text)}
    return word in graded or re.search(rf"distsys\.algo\.{word}\b", text) is not None


def of_classes(tally: Tally, names: list[str], rewrite: bool) -> None:
    if rewrite:
        raise Failure(f"test: --rewrite goes with a topic, such as raft, and {names[0]} is a class.", WRONG_USE)
    plan, before = library_tests.plan_classes(names), tally.passed + tally.failed + tally.skipped
    run_library_tests(tally, plan)
    if tally.passed + tally.failed + tally.skipped == before:
        raise Failure(f"test: no tests ran in {', '.join(names)}; if it is abstract, name a class that extends it.", WRONG_USE)
    if plan.topics():  # the topic's fingerprint may have been renewed, and that vouches for its reference answers too
        reference_tests(tally, plan.topics())


def of_topics(tally: Tally, words: list[str], rewrite: bool) -> None:
    named = [word for word in words if word.endswith("Test")]
    words = [word for word in words if word not in named]
    known = library_tests.topics()
    if unknown := [word for word in words if word not in known]:
        raise Failure(f"test: there is no topic {unknown[0]}; there is {', '.join(known)}.", WRONG_USE)
    if named:
        of_classes(tally, named, rewrite)
    for word in words:
        run_library_tests(tally, library_tests.plan_rewrite(word) if rewrite else library_tests.plan_topic(word))
    if rewrite or not words:
        return
    lesson_tests(tally, {lesson: False for lesson in lessons.all_lessons() if any(uses(lesson, word) for word in words)})
    reference_tests(tally, set(words))


def main(arguments: list[str]) -> int:
    options = parser().parse_args(arguments)
    if options.fresh and not options.all:
        raise Failure("test: --fresh goes with --all.", WRONG_USE)
    if options.rewrite and not options.topics:
        raise Failure("test: --rewrite goes with a topic, such as raft.", WRONG_USE)
    tally = Tally()
    with suppress(Failure):  # lint reports it. This comes first so that two Maven runs never download the same jar
        ensure(lint.STEPS)
    tally.together(lint_tests, lambda _: library_tests.compile())
    if options.topics:
        of_topics(tally, options.topics, options.rewrite)
    else:
        of_everything(tally, options.all, options.fresh)
    for line in wrong:
        result(line)
    for line in tally.lines:
        result(line)
    result(counts(tally.passed, tally.failed, tally.skipped))
    return NO if tally.failed or not tally.passed else YES


def of_everything(tally: Tally, everything: bool, fresh: bool) -> None:
    for stray in fingerprints.strays():
        fault(f"{stray} is the fingerprint of nothing that exists; delete it")
        tally.add("fingerprints", 0, 1)
    # All is chosen before anything runs: what passes renews its fingerprint.
    plan = library_tests.plan_fresh() if fresh else library_tests.plan(everything)
    due = {lesson: False for lesson in lessons.all_lessons()} if fresh else due_lessons(everything)
    solved = [lesson for lesson in due if fresh or due[lesson] or not is_proven(lesson, own=True)]
    if everything:
        ensure([nbgrader.STEP])
    tally.together(partial(run_library_tests, plan=plan), partial(tool_tests, everything=everything))
    tally.together(partial(wild_tests, everything=everything), partial(assignment_tests, everything=everything))
    # Fingerprints tell what passed elsewhere. The first lesson shows that kernel, engines, pictures and grader work here, too.
    first = {} if stamped("tested") else {lessons.all_lessons()[0]: False}
    lesson_tests(tally, first | due)
    if not tally.failed:
        stamp("tested", "once")
    reference_tests(tally, plan.topics())
    if everything:
        solution_tests(tally, solved)
        browser_tests(tally)
