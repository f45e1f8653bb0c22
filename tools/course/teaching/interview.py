"""interview: questions about each student's own answer to a lab. See docs/exams.md."""

from pathlib import Path

from ..base.cli_parser import Parser
from ..base.failure import WRONG_USE, YES, Failure
from ..base.paths import ROOT
from . import printing


def parser() -> Parser:
    parser = Parser("interview", "write three questions about each student's own answer to lab 41 "
                                 "or 46, and a key")
    parser.add_argument("submissions", metavar="SUBMISSIONS",
                        help="the folder or .zip of a class, as for grade")
    parser.add_argument("--lab", choices=("41", "46"), help="needed if there are answers to both")
    parser.add_argument("--layout", choices=("student", "assignment"),
                        help="whose folders come first, where that cannot be told")
    parser.add_argument("--out", default="exams", metavar="FOLDER", help="default: exams")
    printing.add_seed(parser)
    return parser


def main(arguments: list[str]) -> int:
    options = parser().parse_args(arguments)
    place = Path(options.submissions)
    if not place.is_dir() and not (place.is_file() and place.suffix.lower() == ".zip"):
        problem = f"{place} is not a folder or a .zip" if place.exists() else f"there is no {place}"
        raise Failure(f"interview: {problem}; name the submissions of a class.", WRONG_USE)
    if (place / "week.toml").is_file():
        raise Failure(f"interview: {place} holds results; name the submissions instead.", WRONG_USE)
    seed = printing.seed_of("interview", options.seed)
    folder = printing.private_folder("interview", options.out)
    made = printing.generated("interview", "distsys.judge.submissions.InterviewFolder", str(place),
                              str(ROOT / "solutions"), str(seed), options.lab or "",
                              options.layout or "")
    printing.write(folder, f"lab-{made['lab']}", {"-interviews": made["papers"]},
                   {"-key": made["key"]}, seed)
    return YES
