"""exam: a midterm or a final in several versions, with their keys. See docs/exams.md."""

import re
from pathlib import Path
from string import ascii_uppercase

from ..base.cli_parser import Parser
from ..base.failure import WRONG_USE, YES, Failure
from ..base.say import counted, progress
from . import printing

USUAL = {"midterm": ([1, 2, 3], 75), "final": ([1, 2, 3, 4, 5], 120)}  # units, minutes
MINUTES = range(10, 241)
MOST_VERSIONS = 8
# In a key: distsys.classroom.exams.ProblemSheet.
CHANGE = re.compile(r"A proposed change.*?<code[^>]*>([a-z0-9-]+)</code>")


def parser() -> Parser:
    parser = Parser("exam", "write an exam to print, in several versions, each with its key")
    parser.add_argument("kind", choices=USUAL, metavar="midterm|final",
                        help="a midterm has units 1 to 3 and 75 minutes, and a final has all "
                             "units and 120 minutes, unless you choose others")
    parser.add_argument("--units", type=int, nargs="+", metavar="UNIT",
                        choices=range(1, len(printing.UNITS) + 1), help=printing.UNITS_HELP)
    parser.add_argument("--minutes", type=int, help="its length; a problem has one point for each "
                                                    "minute that we expect it to take, and a "
                                                    "larger unit gets more of the minutes")
    parser.add_argument("--versions", type=int, default=2, metavar="N",
                        help=f"how many, up to {MOST_VERSIONS}; default: 2")
    parser.add_argument("--with", dest="required", action="extend", nargs="+", default=[],
                        metavar="KIND", help="kinds of problem that it must have, such as paxos; "
                                             "docs/problems.md links to their list")
    parser.add_argument("--without", dest="excluded", action="extend", nargs="+", default=[],
                        metavar="KIND", help="kinds, or single proposed changes, that it must not "
                                             "have; a key names each problem")
    parser.add_argument("--title", help="default: Midterm exam, or Final exam")
    parser.add_argument("--out", default="exams", metavar="FOLDER", help="default: exams")
    printing.add_seed(parser)
    return parser


def asked_in_midterms(folder: Path) -> list[str]:
    """A proposed change has only one version, so a final must not repeat it."""
    keys = [key.read_text(encoding="utf-8", errors="replace")
            for key in folder.glob("midterm*-key.html") if key.is_file()]
    asked = sorted({name for key in keys for name in CHANGE.findall(key)})
    if asked:
        progress(f"leaving out {counted(len(asked), 'proposed change')} "
                 f"that a midterm in {folder} has")
    return asked


def main(arguments: list[str]) -> int:
    options = parser().parse_args(arguments)
    usual_units, usual_minutes = USUAL[options.kind]
    units = sorted(set(options.units or usual_units))
    minutes = usual_minutes if options.minutes is None else options.minutes
    if minutes not in MINUTES:
        raise Failure(f"exam: choose from {MINUTES[0]} to {MINUTES[-1]} minutes.", WRONG_USE)
    if not 1 <= options.versions <= MOST_VERSIONS:
        raise Failure(f"exam: choose from 1 to {MOST_VERSIONS} versions.", WRONG_USE)
    if both := set(options.required) & set(options.excluded):
        raise Failure(f"exam: {min(both)} is named by both --with and --without.", WRONG_USE)
    seed = printing.seed_of("exam", options.seed)
    folder = printing.private_folder("exam", options.out)
    repeats = asked_in_midterms(folder) if options.kind == "final" else []
    required = list(dict.fromkeys(options.required))
    excluded = list(dict.fromkeys(options.excluded + repeats))
    chosen = (("units", units), ("minutes", [minutes]), ("with", required), ("without", excluded))
    settings = " ".join(f"--{name} {' '.join(map(str, words))}" for name, words in chosen if words)
    note = f"Made with {settings} --seed {seed}. Anyone who knows the seed can print this key."
    versions = printing.generated("exam", "distsys.classroom.exams.Exam", {
        "title": options.title or f"{options.kind.title()} exam", "units": units,
        "minutes": minutes, "versions": options.versions, "required": required,
        "excluded": excluded, "seed": seed, "note": note})
    named = dict(zip((f"-{letter}" for letter in ascii_uppercase), versions, strict=False))
    printing.write(folder, options.kind, {name: one["sheet"] for name, one in named.items()},
                   {f"{name}-key": one["key"] for name, one in named.items()}, seed)
    return YES
