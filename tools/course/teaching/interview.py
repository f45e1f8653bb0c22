"""interview: questions about each student's own answer to a lab. See docs/exams.md."""

from ..base.cli_parser import Parser
from ..base.failure import YES
from ..base.paths import ROOT
from . import classroom, printing


def parser() -> Parser:
    parser = Parser("interview", "write three questions about each student's own answer to lab 41 "
                                 "or 46, and a key")
    parser.add_argument("submissions", metavar="SUBMISSIONS",
                        help="the folder or .zip of a class, as for grade")
    parser.add_argument("--lab", choices=("41", "46"), help="needed if there are answers to both")
    parser.add_argument("--layout", choices=classroom.LAYOUTS, help=classroom.LAYOUT_HELP)
    parser.add_argument("--without-isolation", action="store_true",
                        help="run students' code even where it can read and change your files")
    parser.add_argument("--out", default="exams", metavar="FOLDER", help="default: exams")
    printing.add_seed(parser)
    return parser


def main(arguments: list[str]) -> int:
    options = parser().parse_args(arguments)
    place = classroom.submissions("interview", options.submissions)
    seed = printing.seed_of("interview", options.seed)
    folder = printing.private_folder("interview", options.out)
    made = printing.generated("interview", "distsys.classroom.interview.InterviewFolder", {
        "submissions": str(place), "solutions": str(ROOT / "solutions"), "seed": str(seed),
        "lab": options.lab, "layout": options.layout,
        "withoutIsolation": options.without_isolation})
    printing.write(folder, f"lab-{made['lab']}", {"-interviews": made["papers"]},
                   {"-key": made["key"]}, seed)
    return YES
