"""./course new-lesson: a lesson's skeleton, in the rhythm every lesson keeps."""

from ..base.cli_parser import Parser
from ..base.failure import WRONG_USE, YES, Failure
from ..base.paths import COMMAND, LESSONS, OURS, TOOLS, shown
from ..base.say import result
from ..base.steps import write_atomically
from ..content import lessons

TEMPLATE = TOOLS / "templates" / "lesson.java"


def parser() -> Parser:
    parser = Parser("new-lesson", "start a lesson from the skeleton")
    parser.add_argument("name", help="two digits and a topic; a letter puts it between two lessons: 16b-mine")
    return parser


def main(arguments: list[str]) -> int:
    name = parser().parse_args(arguments).name
    if not lessons.NAME.fullmatch(name) or OURS and name[0] == "9":
        numbers = "00 to 89" if OURS else "00 to 99"
        raise Failure(f"{name!r} is not a lesson name; use two digits ({numbers}) and a lowercase topic, like 16b-mine.", WRONG_USE)
    lesson = LESSONS / lessons.part_of(name) / f"{name}.java"
    if lesson.exists():
        raise Failure(f"{shown(lesson)} exists already; choose another name.")
    title = name.partition("-")[2].replace("-", " ").capitalize()
    text = TEMPLATE.read_text(encoding="utf-8")
    for mark, value in {"@NAME@": name, "@NUMBER@": lessons.number_of(name), "@TITLE@": title}.items():
        text = text.replace(mark, value)
    write_atomically(lesson, text)
    result(f"{shown(lesson)}: edit it, then {COMMAND} build {name}")
    return YES
