"""The library's tests: compiled once, chosen by what they lean on, run in two JVMs."""

import difflib
import json
import re
import xml.etree.ElementTree as ElementTree
from dataclasses import dataclass, field
from functools import cache
from pathlib import Path

from . import fingerprints, library, maven, reach
from .failure import WRONG_USE, Failure
from .paths import LIBRARY, STATE, WILD
from .say import fault
from .steps import digest, write_atomically

REPORTS = LIBRARY / "target" / "surefire-reports"
CHOSEN = STATE / "tests.txt"
PASSED = fingerprints.FOLDER / "tests.json"  # by test class: what it depended on when it last passed
IN_ROTATION = "distsys/InRotation"  # the annotation on long tests


@dataclass
class Plan:
    """Which test classes run, and for which topics also what tests their graders thoroughly."""

    classes: list[str]
    left_out: int = 0
    thorough: set[str] = field(default_factory=set)
    rewrite: bool = False

    def topics(self) -> set[str]:
        return {reach.topic(name) for name in self.classes} - {""}


def compile() -> None:
    maven.run([library.ALONE, "test-compile"], "test-compile", "the library's tests could not be compiled")
    reach.classes.cache_clear()
    fingerprints.used_by.cache_clear()


def test_classes() -> list[str]:
    return sorted(name for name in reach.classes(reach.TESTS) if name.endswith("Test"))


def topics() -> list[str]:
    return sorted({reach.topic(name) for name in test_classes()} - {""})


def plan(everything: bool) -> Plan:
    """What leans on something that has changed since it was proven; for `everything` also what is no topic's, and in turn topics and
    the long tests."""
    turn = fingerprints.turn(topics()) if everything else set()
    due, thorough = set(turn), set(turn)
    for word in topics():
        proven, now = fingerprints.load(f"topic-{word}"), fingerprints.of_topic(word)
        if proven is None or proven.own != now.own:
            thorough.add(word)
        if proven is None or proven != now:
            due.add(word)
    # A class's digest does not cover its topic's files, such as reference answers: those count as the topic's own.
    long = {name for name in test_classes() if IN_ROTATION in reach.classes(reach.TESTS)[name].names}
    resting = long - fingerprints.turn(long)
    chosen = [name for name in test_classes() if reach.topic(name) in thorough
              or reach.topic(name) in due | {""} and (everything and name not in resting or not has_passed(name))]
    return Plan(chosen, len(test_classes()) - len(chosen), thorough)


def plan_fresh() -> Plan:
    return Plan(test_classes(), 0, set(topics()))


def plan_classes(words: list[str]) -> Plan:
    """The test classes with these simple names."""
    simple = {name: name.rpartition("/")[2] for name in test_classes()}
    if unknown := [word for word in words if word not in simple.values()]:
        close = difflib.get_close_matches(unknown[0], simple.values(), 1)
        raise Failure(f"test: lib/ has no test class {unknown[0]}" + (f"; did you mean {close[0]}?" if close else "."), WRONG_USE)
    return Plan([name for name in simple if simple[name] in words])


def plan_rewrite(word: str) -> Plan:
    """Only the topic's tests that write what happens into files, its scenarios and how its mutants behave, instead of comparing it."""
    return Plan([name for name in test_classes() if reach.topic(name) == word and name.endswith(("/ScenariosTest", "GradersTest"))],
                rewrite=True)


def plan_topic(word: str) -> Plan:
    chosen = [name for name in test_classes() if reach.topic(name) == word]
    return Plan(chosen, 0, {word})


def lean(name: str) -> str:
    """What a test class leans on, as a digest."""
    code = reach.classes(reach.MAIN, reach.TESTS)
    pictures = not reach.topic(name) and IN_ROTATION not in code[name].names  # see fingerprints.of_topic
    reached = reach.closure(code, [name], pictures)
    files = resources(frozenset(one.split("/")[1] for one in reached if one.count("/") > 1))
    # Other tests may look at every method by reflection, as those of the manual do.
    return reach.fingerprint(code, reached, files, used=fingerprints.used_by(reach.topic(name)) if reach.topic(name) else None)


@cache
def resources(packages: frozenset[str]) -> str:
    """The scripts, style sheets and texts of these packages and of no package: the compiled code does not show which tests read them."""
    def counts(parts: tuple[str, ...]) -> bool:
        return parts[0] != "distsys" or len(parts) == 2 or parts[1] in packages

    return digest([f for f in fingerprints.resources() if counts(f.relative_to(LIBRARY / "src/main/resources").parts)])


def has_passed(name: str) -> bool:
    return remembered().get(name) == lean(name)


def remembered() -> dict[str, str]:
    try:
        known: dict[str, str] = json.loads(PASSED.read_text())
        return known
    except (OSError, ValueError):
        return {}


def run(plan: Plan) -> tuple[int, int, int]:
    """How many tests pass, fail and are skipped. What passes as a whole is remembered, and a topic's fingerprint renewed."""
    if not plan.classes:
        return 0, 0, 0
    for old in REPORTS.glob("TEST-*.xml"):
        old.unlink()
    write_atomically(CHOSEN, "".join(f"{name}.java\n" for name in plan.classes))
    problem = ""
    try:
        maven.run([library.ALONE, "-Dmaven.test.failure.ignore=true", f"-Dsurefire.includesFile={CHOSEN}",
                   f"-Ddistsys.thorough={','.join(sorted(plan.thorough)) or 'none'}", f"-Ddistsys.rewrite={str(plan.rewrite).lower()}",
                   "surefire:test"],
                  "test", "the library's tests could not be run")
    except Failure as failure:
        problem = str(failure)
    passed, failed, skipped, broken = read(REPORTS)
    if problem:
        fault(problem)
        return passed, failed + 1, skipped
    remember(plan, broken)
    return passed, failed, skipped


def forget(word: str) -> None:
    """Nothing is proven of a topic whose reference answers fail: the next run tests all of it again."""
    plan = plan_topic(word)
    remember(plan, set(plan.classes))


def run_wild() -> tuple[int, int, int]:
    """The tests of wild/, which are no topic's. Maven compiles the library first, and runs none of its tests: their names do not match."""
    write_atomically(CHOSEN, "distsys/wild/**/*Test.java\n")
    for old in (WILD / REPORTS.relative_to(LIBRARY)).glob("TEST-*.xml"):
        old.unlink()
    try:
        maven.run([f"--projects={WILD.name}", "--also-make", "-Dmaven.test.failure.ignore=true",
                   f"-Dsurefire.includesFile={CHOSEN}", "test"],
                  "test-wild", "the tests of wild/ could not be run")
    except Failure as failure:
        fault(str(failure))
        return 0, 1, 0
    return read(WILD / REPORTS.relative_to(LIBRARY))[:3]


def versions() -> list[str]:
    """The real systems that the last tests of wild/ ran, as VersionsTest prints them."""
    reports = (WILD / REPORTS.relative_to(LIBRARY)).glob("TEST-*.VersionsTest.xml")
    return sorted({name for report in reports for name in re.findall(r"passed with (\w+ [\d.]+)", report.read_text(errors="replace"))})


def read(reports: Path) -> tuple[int, int, int, set[str]]:
    """How many tests passed, failed and were skipped, and in which classes some failed; each failure is told in a line."""
    passed = failed = skipped = 0
    broken = set()
    for report in sorted(reports.glob("TEST-*.xml")):
        for case in ElementTree.parse(report).getroot().iter("testcase"):
            bad = case.find("failure") if case.find("failure") is not None else case.find("error")
            if bad is not None:
                failed += 1
                broken.add(report.stem.removeprefix("TEST-").replace(".", "/"))
                message = (bad.get("message") or bad.text or "").strip().splitlines() or [""]
                fault(f"failed: {case.get('classname')}: {case.get('name')}: {message[0]}")
            elif case.find("skipped") is not None:
                skipped += 1
            else:
                passed += 1
    return passed, failed, skipped, broken


def remember(plan: Plan, broken: set[str]) -> None:
    good = {name: lean(name) for name in plan.classes if not any(one == name or one.startswith(f"{name}$") for one in broken)}
    known = set(test_classes())
    before = {name: one for name, one in remembered().items() if name in known.difference(plan.classes)}
    write_atomically(PASSED, json.dumps(dict(sorted((before | good).items())), indent=0) + "\n")
    for word in {reach.topic(name) for name in set(plan.classes).difference(good)} - {""}:
        fingerprints.forget(f"topic-{word}")
    for word in topics():
        if not all(has_passed(name) for name in known if reach.topic(name) == word):
            continue
        proven, now = fingerprints.load(f"topic-{word}"), fingerprints.of_topic(word)
        if word in plan.thorough:
            fingerprints.save(f"topic-{word}", now)
        elif proven is not None:  # what tests its graders thoroughly was left out, so this is as it was proven
            fingerprints.save(f"topic-{word}", fingerprints.Proof(now.whole, proven.own))
