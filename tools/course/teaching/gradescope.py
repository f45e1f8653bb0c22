"""./course gradescope: an autograder as a zip file, laid out as in https://gradescope-autograders.readthedocs.io/en/latest/specs/."""

import difflib
import shlex
import stat
import zipfile
from pathlib import Path

from ..base.cli_parser import Parser
from ..base.failure import WRONG_USE, YES, Failure
from ..base.paths import TOOLS
from ..base.say import counted, result
from ..base.steps import writing
from ..install import jdk, library, setup

SCRIPTS = TOOLS / "templates" / "gradescope"
# Gradescope allows at most 40 minutes, and gives 0 after that: https://gradescope-autograders.readthedocs.io/en/latest/troubleshooting/
MINUTES = 40
SECONDS = (MINUTES - 1) * 60  # after which our script ends the grader
LONGEST_BUDGET = 600  # seconds for one exercise, as for grade


def parser() -> Parser:
    parser = Parser("gradescope", "write the autograder for one Gradescope assignment")
    parser.add_argument("exercises", nargs="+", metavar="EXERCISE", help="what the assignment consists of, such as 15-lamport-clock")
    parser.add_argument("--cohort", help="any words: they make the seeds that only you know")
    parser.add_argument("--out", metavar="FILE.zip", type=Path, help="default: grading/autograder-EXERCISE.zip")
    parser.add_argument("--without-isolation", action="store_true",
                        help="give scores even where a submission could forge its own: docs/other-graders.md")
    return parser


def total_points(exercises: list[str]) -> int:
    """Raises a Failure for an exercise that the library does not have."""
    points = library.points(library.JAR)
    for name in exercises:
        if name not in points:
            nearest = difflib.get_close_matches(name, points, 1, 0)[0]
            raise Failure(f"gradescope: there is no automatically graded exercise {name}; did you mean {nearest}?", WRONG_USE)
    return sum(points[name] for name in exercises)


def write(file: Path, jar: Path, options: list[str]) -> None:
    """Packs the two scripts, the library and the jars that its manifest names; `options` are passed to the grader."""
    file.parent.mkdir(parents=True, exist_ok=True)
    draft = file.with_name(f".{file.name}.draft")
    try:
        draft.touch(0o600)  # it has the cohort's words
        with writing(file), zipfile.ZipFile(draft, "w", strict_timestamps=False) as archive:
            for name in ("setup.sh", "run_autograder"):
                entry = zipfile.ZipInfo(name)
                entry.external_attr = (stat.S_IFREG | 0o755) << 16
                script = (SCRIPTS / name).read_text(encoding="utf-8")
                script = script.replace("@JDK@", str(jdk.NEEDED)).replace("@SECONDS@", str(SECONDS))
                archive.writestr(entry, script.replace("@OPTIONS@", shlex.join(options)))
            for each in (jar, *sorted(jar.parent.glob("lib/*.jar"))):
                archive.write(each, each.relative_to(jar.parent))
        draft.replace(file)
    finally:
        draft.unlink(missing_ok=True)


def main(arguments: list[str]) -> int:
    options = parser().parse_args(arguments)
    exercises = list(dict.fromkeys(options.exercises))
    file = options.out or Path("grading", f"autograder-{exercises[0]}.zip")
    if file.suffix.lower() != ".zip" or file.is_dir():
        raise Failure(f"gradescope: --out must name a .zip file, not {file}.", WRONG_USE)
    setup.library_only()
    points = total_points(exercises)
    words = [word for name in exercises for word in ("--exercise", name)]
    words += ["--budget", str(min(LONGEST_BUDGET, (SECONDS - 60) // len(exercises)))]
    words += [] if options.cohort is None else ["--cohort", options.cohort]
    write(file, library.JAR, words + ["--without-isolation"] * options.without_isolation)
    result(f"Wrote {file}. Upload it as the autograder of a programming assignment worth {counted(points, 'point')}, "
           f"and choose at least 2 GB and a timeout of {MINUTES} minutes.")
    return YES
