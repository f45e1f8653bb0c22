"""sheet: a unit's generated problems to print, and their key. See docs/problems.md."""

from ..base.cli_parser import Parser
from ..base.failure import YES
from . import printing


def parser() -> Parser:
    parser = Parser("sheet", "write a problem sheet to print, and its key in a separate file")
    parser.add_argument("unit", type=int, choices=range(1, len(printing.UNITS) + 1), metavar="UNIT", help=printing.UNITS_HELP)
    parser.add_argument("folder", nargs="?", default="sheets", metavar="FOLDER", help="where to write both; default: sheets")
    printing.add_seed(parser)
    return parser


def main(arguments: list[str]) -> int:
    options = parser().parse_args(arguments)
    seed, folder = printing.seed_of("sheet", options.seed), printing.private_folder("sheet", options.folder)
    both = printing.generated("sheet", "distsys.classroom.exams.UnitSheet", {"unit": options.unit, "seed": seed})
    printing.write(folder, f"unit-{options.unit}", {"-problems": both["sheet"]}, {"-key": both["key"]}, seed)
    return YES
