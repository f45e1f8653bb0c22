"""./course build: lessons/ (text) -> notebooks/ (executed, with outputs, byte-reproducible), solutions/ and exercises/."""

import json
import time
from collections.abc import Sequence
from dataclasses import dataclass, field
from pathlib import Path

from ..base.cli_parser import Parser
from ..base.failure import NO, YES, Failure
from ..base.paths import COMMAND, COURSE, HANDOUT_LIST, LESSONS, OURS, shown
from ..base.say import clear, counted, fault, progress, result, transient
from ..base.steps import write_atomically
from ..content import attachments, borrowing, lessons, syllabus
from ..install import jdk
from . import orphans


def parser() -> Parser:
    parser = Parser("build", "execute lessons/ and write notebooks/")
    parser.add_argument("lessons", nargs="*", metavar="LESSON", help="a path or a name like 15-time-and-clocks; default: all")
    parser.add_argument("--check", action="store_true", help="write nothing, compare with the committed notebooks")
    parser.add_argument("--solutions", action="store_true", help="write nothing, run the lessons with their reference solutions")
    parser.add_argument("--redraw", action="store_true", help="take fresh PNG files also where the committed ones look the same")
    parser.add_argument("--samples", action="store_true", help="record what the cells that use real systems or libraries show now")
    parser.add_argument("--vary", type=int, nargs="?", const=1, metavar="SEED",
                        help="write nothing, run each experiment with one number halved or doubled (or else with another seed), and "
                             "show the results; SEED picks other numbers. It fails if more than one cell in twenty ends in an error")
    parser.add_argument("--keep-going", action="store_true", help="go on with other lessons after a failure")
    parser.add_argument("--json", action="store_true", help="print one JSON line a lesson")
    return parser


def needs_cache(arguments: list[str]) -> bool:
    """Training the kernel's start-up cache takes longer than it saves a few lessons."""
    return not parser().parse_args(arguments).lessons


@dataclass
class Outcome:
    lesson: Path
    seconds: float = 0
    outputs: int = 0
    kept_pictures: int = 0
    problems: list[str] = field(default_factory=list)

    @property
    def ok(self) -> bool:
        return not self.problems

    def json(self) -> str:
        return json.dumps({"lesson": self.lesson.stem, "verdict": "pass" if self.ok else "fail", "outputs": self.outputs,
                           "kept-pictures": self.kept_pictures, "seconds": round(self.seconds, 1), "why": "; ".join(self.problems)})


def build(lesson: Path, *, check: bool = False, solutions: bool = False, redraw: bool = False, sampling: bool = False,
          verifying: bool = False, jvm_options: Sequence[str] = ()) -> Outcome:
    """Builds one lesson; with `check` or `solutions` nothing is written. `verifying` compares its recordings with real runs."""
    import nbformat

    from ..content import check_cells, reader_note, recordings, starters, stills, times
    from ..content.notebooks import outputs
    from ..desk.moving_in import remember_built
    from . import assignments, hidden_cells, pattern, references, samples
    from .compare import differences, keep_pictures
    from .execute import CellFailure, execute
    from .inspection import complaints, undeserved
    from .normalise import normalise, text_of
    from .scripts import keep_first_copies
    outcome, start = Outcome(lesson), time.monotonic()
    target = lessons.notebook_of(lesson)
    committed = nbformat.read(target, as_version=4) if target.exists() else None
    try:
        outcome.problems += pattern.complaints(lessons.read(lesson).cells) if syllabus.current().pattern else []
        fresh = lessons.read(lesson, solutions)
        outcome.problems += hidden_cells.complaints(lessons.number_of(lesson.stem), fresh.cells) if OURS else []
        checks = check_cells.to_run(fresh.cells, recordings.to_run(lessons.parsed(lesson).cells))
        cells = check_cells.without_checks(fresh.cells)
        references.require_assignments(cells)
        if not OURS:
            assignments.require_marked_answers(lesson)
        exercises = references.graded(cells)
        if not solutions:
            outcome.problems += attachments.build(lesson, cells, check)
        # Our own reference answers are graded by ./course test.
        if not OURS and solutions:
            references.also_submit(cells)
        elif not OURS:  # first, so that the files that cells write end up as the stubs leave them
            outcome.problems += references.problems(lesson, jvm_options)
        fresh.cells = cells + checks
        jvm_options = [*jvm_options, *samples.recording_options(sampling, verifying), starters.jvm_option(cells)]
        execute(fresh, target.parent, lambda cell, of: transient(f"{lesson.stem}: cell {cell} of {of}"), jvm_options, sampling, verifying)
        fresh.cells, checks = fresh.cells[:len(cells)], fresh.cells[len(cells):]
        recordings.show(lessons.number_of(lesson.stem), fresh.cells, checks, committed.cells if committed else ())
        if solutions:
            outcome.problems += references.shortfalls(fresh.cells, exercises)
        references.clear_repeats(fresh.cells)
        sampled = samples.files(fresh, lesson)
        if sampling:
            samples.record(fresh, sampled)
            return build(lesson, check=check, redraw=redraw)  # without the progress notes of that run
        samples.show(normalise(fresh), sampled)
        times.fill_in(fresh.cells)
        if OURS and fresh.cells:
            fresh.cells[0].source = reader_note.added(fresh.cells[0].source)
    except (CellFailure, Failure) as failure:
        outcome.problems.append(str(failure))
        return outcome
    outcome.outputs = len(outputs(fresh))
    outcome.problems += complaints(fresh)
    keep_first_copies(fresh)  # after the complaints, because a learner who runs a cell gets the whole output
    for output in outputs(fresh) if OURS else ():
        stills.make_still(output)
    if solutions and committed is not None:
        outcome.problems += undeserved(fresh, committed)
    if outcome.ok and not solutions:
        if committed is not None and not redraw:
            outcome.kept_pictures = keep_pictures(fresh, committed)
        text = text_of(fresh)
        if not check:
            if committed is None or target.read_text(encoding="utf-8") != text:
                write_atomically(target, text)
            remember_built(target)
        elif committed is None:
            outcome.problems.append(f"{shown(target)} does not exist; ./course build {lesson.stem} writes it")
        elif target.read_text(encoding="utf-8") != text:
            found = [str(difference) for difference in differences(fresh, committed)]
            outcome.problems.append(found[0] + (f" (and {len(found) - 1} more)" if found[1:] else "") if found
                                    else "metadata or formatting differ")
    outcome.seconds = time.monotonic() - start
    return outcome


def build_all(chosen: list[Path], *, keep_going: bool = True, as_json: bool = False, **how: bool) -> list[Outcome]:
    """Several lessons at a time; outcomes in the order of the lessons."""
    from .execute import in_parallel
    outcomes: list[Outcome] = []
    # Samples record real timings, and another course's cells may compute for minutes: both need the optimizing compiler.
    options = jdk.batch_options() if OURS and not how.get("sampling") else []
    for outcome in in_parallel(lambda lesson: build(lesson, jvm_options=options, **how), chosen):
        outcomes.append(outcome)
        clear()
        if as_json:
            result(outcome.json())
        verdict = "; ".join(outcome.problems) or f"{counted(outcome.outputs, 'output')}, {outcome.seconds:.1f} s"
        progress(f"[{len(outcomes)}/{len(chosen)}] {shown(outcome.lesson)}: {verdict}")
        if outcome.kept_pictures:
            progress(f"  {outcome.kept_pictures} PNG files differ only in shading, so the committed ones stay (--redraw replaces them)")
        if not outcome.ok and not keep_going:
            break
    return outcomes


def report_parts(parts: list[tuple[str, str]]) -> int:
    """One line for each assignment that is wrong; how many there are."""
    for name, problem in parts:
        if problem:
            fault(f"{name}: {problem}")
    return sum(bool(problem) for _, problem in parts)


def vary(chosen: list[Path], seed: int) -> int:
    from .execute import CellFailure, in_parallel
    from .varying import TOLERATED, Trial, trials

    def varied(lesson: Path) -> list[Trial]:
        try:
            return list(trials(lesson, seed))
        except CellFailure as failure:
            raise Failure(f"{lesson.stem}, {failure}") from None

    tried = failed = 0
    for lesson, found in zip(chosen, in_parallel(varied, chosen), strict=True):
        for trial in found:
            result(f"{lesson.stem}: {trial}")
        tried, failed = tried + len(found), failed + sum(trial.failed for trial in found)
    result(f"{failed} of {tried} changed cells ended in an error")
    return NO if failed > TOLERATED * tried else YES


def main(arguments: list[str]) -> int:
    options = parser().parse_args(arguments)
    if (COURSE / HANDOUT_LIST).exists():
        raise Failure(f"this folder is a handout, which is already built; {COMMAND} lab opens it.")
    lessons.require_usable_names()
    chosen = [lessons.find(name) for name in options.lessons] or lessons.all_lessons()
    borrowed = borrowing.borrowed()
    if not chosen and not borrowed:
        raise Failure(f"there are no lessons in {shown(LESSONS)}/; {COMMAND} new-lesson 90-leases starts one.")
    if options.vary is not None:
        return vary(chosen, options.vary)
    outcomes = build_all(chosen, keep_going=options.keep_going, as_json=options.json,
                         check=options.check, solutions=options.solutions, redraw=options.redraw, sampling=options.samples)
    failed = sum(not outcome.ok for outcome in outcomes)
    parts = []
    if not options.solutions and (not failed or options.keep_going):
        from . import assignments
        # Before the first whole build, `build 90` must also bring the assignments that the index links to.
        whole = not options.lessons or not all(lessons.notebook_of(lesson).exists() for lesson in borrowed)
        failed += report_parts([("borrowed lessons", borrowing.build(options.check)), ("notebooks", orphans.build(options.check))])
        # With --keep-going, the assignments of a lesson that has failed are neither replaced nor removed.
        built = [outcome.lesson for outcome in outcomes if outcome.ok or options.check]
        parts = assignments.build(built + borrowed * whole, check=options.check, complete=not options.lessons and built == chosen)
        failed += report_parts(parts)
        from ..content import routes, starters
        from . import glossary, index
        failed += report_parts([("glossary", glossary.build(options.check)), ("index", index.build(options.check)), *routes.check(),
                                ("starters", starters.build(chosen, options.check))])
    if not options.json:
        verb = "compared" if options.check else "made"
        taken = f"{len(borrowed)} borrowed, " if borrowed else ""
        outputs = sum(outcome.outputs for outcome in outcomes)
        result(f"{counted(len(outcomes), 'lesson')}, {counted(outputs, 'output')} {verb}, {taken}"
               f"{counted(len(parts), 'assignment')}, {failed} failed")
        if options.solutions:
            result("--solutions only runs the reference answers. To update notebooks/, exercises/ and solutions/, build without it.")
    return NO if failed else YES
