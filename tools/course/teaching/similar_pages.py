"""What ./course similar leaves for an instructor: a page for each exercise, with the texts of each pair side by side."""

from collections.abc import Iterable
from dataclasses import dataclass
from functools import cached_property
from html import escape
from pathlib import Path

from ..base.say import counted
from . import private

Lines = tuple[int, int]  # the first and the last one, from 1
SHORTEST_LINE = 4  # letters: braces are in every text
# Okabe and Ito's colours, made light; a number stands beside them.
COLOURS = ("#fde6b8", "#cfe8f8", "#c8ecdf", "#fbf6bf", "#c5dbee", "#f6d3bd", "#f0d7e5")
STYLE = """body{margin:20px;background:#f6f7f9;color:#1f2430;font:14px/1.45 Inter,"Segoe UI",Helvetica,Arial,sans-serif}
h1{font-size:20px}h2{font-size:16px}
.card{background:#fff;border:1px solid #e5e7eb;border-radius:10px;padding:14px 20px;margin:14px 0}
p{max-width:90ch}table{border-collapse:collapse}
th{font-weight:500;color:#5f6673;text-align:left}th,td{padding:5px 12px 5px 0;vertical-align:top}
.n{text-align:right;font-variant-numeric:tabular-nums}a{color:#0059a6}summary{cursor:pointer}
.both{display:grid;grid-template-columns:1fr 1fr;gap:14px}.both>div{overflow-x:auto}
pre{font:12px/1.45 Menlo,Consolas,monospace;margin:6px 0}
pre span{display:block;min-height:1.45em;padding-left:4ch}pre i{display:inline-block;width:3ch;margin-left:-4ch;margin-right:1ch;
color:#5f6673;font-style:normal;text-align:right;user-select:none}.given{color:#5f6673}"""
NO_PROOF = ("Similar answers need not be copied: short answers have few ways to be right, and students may have been allowed "
            "to work together. Read the answers before you speak to anyone. Names, comments and the starter code are ignored.")


@dataclass(frozen=True)
class Text:
    name: str
    place: str
    lines: list[str]
    given: frozenset[int]  # the numbers of those that all have from the course

    @cached_property
    def own(self) -> set[str]:
        """The lines that the writer has added, without their margins."""
        return {line.strip() for number, line in enumerate(self.lines, 1)
                if number not in self.given and len(line.strip()) >= SHORTEST_LINE}


@dataclass(frozen=True)
class Pair:
    first: Text
    second: Text
    similarity: float
    of_first: float
    of_second: float
    matches: list[tuple[Lines, Lines]]
    public: bool  # the second text is no student's
    shown: bool  # with its texts: one of the two is in no pair that is more similar

    @property
    def same_lines(self) -> int:
        return len(self.first.own & self.second.own)

    def row(self) -> dict[str, object]:
        return {"first": self.first.name, "second": self.second.name, "public": self.public, "similarity": round(self.similarity, 3),
                "of_first": round(self.of_first, 3), "of_second": round(self.of_second, 3), "same_lines": self.same_lines,
                "own_lines": len(self.first.own), "first_file": self.first.place, "second_file": self.second.place}


@dataclass(frozen=True)
class Exercise:
    id: str
    pairs: list[Pair]
    usual: float  # nine of ten pairs of students are at most as similar
    compared: int  # pairs of students
    untouched: list[str]  # students who wrote next to nothing
    sizes: list[int]  # in JPlag's tokens, of the others
    unparsed: list[str]  # places of what is no Java


def percent(share: float) -> str:
    return f"{100 * share:.0f} %"


def page(title: str, body: Iterable[str]) -> str:
    return ("<!doctype html><html lang='en'><meta charset='utf-8'><meta name='viewport' content='width=device-width'>"
            f"<title>{escape(title)}</title><style>{STYLE}</style><body><h1>{escape(title)}</h1>{''.join(body)}</body></html>\n")


def column(text: Text, matches: list[Lines]) -> str:
    """A text with its line numbers; a part that is in the other text, too, has that part's colour, and what was given is grey."""
    rows = []
    for number, line in enumerate(text.lines, 1):
        part = next((index for index, (first, last) in enumerate(matches) if first <= number <= last), None)
        look = " class='given'" if number in text.given else ""
        if part is not None:
            look += f" style='background:{COLOURS[part % len(COLOURS)]}'"
        rows.append(f"<span{look}><i>{'' if part is None else chr(ord('A') + part % 26)}</i>{escape(line)}</span>")
    return f"<div><b>{escape(text.name)}</b> <small>{escape(text.place)}</small><pre>{''.join(rows)}</pre></div>"


def sides(pair: Pair) -> str:
    return (f"<div class='both'>{column(pair.first, [first for first, _ in pair.matches])}"
            f"{column(pair.second, [second for _, second in pair.matches])}</div>")


def summary(pair: Pair) -> str:
    return (f"<b>{percent(pair.similarity)}</b> {escape(pair.first.name)} · {escape(pair.second.name)} "
            f"<small>({percent(pair.of_first)} of the first text, {percent(pair.of_second)} of the second; "
            f"{pair.same_lines} of {counted(len(pair.first.own), 'line')} identical)</small>")


def table(title: str, pairs: list[Pair]) -> str:
    rows = [f"<details class='card'><summary>{summary(pair)}</summary>{sides(pair)}</details>" for pair in pairs if pair.shown]
    if others := [f"<li>{summary(pair)}</li>" for pair in pairs if not pair.shown]:
        rows.append(f"<details class='card'><summary>{counted(len(others), 'more pair')} of the same students</summary>"
                    f"<ul>{''.join(others)}</ul></details>")
    return f"<h2>{escape(title)}</h2>{''.join(rows) or '<p>None.</p>'}"


def exercise_page(exercise: Exercise) -> str:
    size = exercise.sizes[len(exercise.sizes) // 2] if exercise.sizes else 0
    body = [f"<p>{NO_PROOF}</p><p>{counted(exercise.compared, 'pair')} of students compared. "
            f"<b>Nine of ten are at most {percent(exercise.usual)} alike</b>: what stands out is far above that. "
            f"Half of the answers have at most {size} tokens of their own, as JPlag counts; the fewer there are, the more each equal "
            "line counts.</p><p>Passages that match, apart from names, share a colour and a letter, and may begin within a line. "
            "The starter code is grey.</p>",
            table("Like what is public", [pair for pair in exercise.pairs if pair.public]),
            table("Like each other", [pair for pair in exercise.pairs if not pair.public])]
    if exercise.untouched:
        body.append(f"<h2>Next to nothing of their own</h2><p>{escape(', '.join(exercise.untouched))}</p>")
    return page(f"Similar answers: {exercise.id}", body)


def write(out: Path, exercises: list[Exercise], unread: dict[str, str]) -> None:
    rows = []
    for exercise in exercises:
        most = max(exercise.pairs, key=lambda pair: pair.similarity, default=None)
        public = sum(pair.public for pair in exercise.pairs)
        numbers = (len(exercise.pairs) - public, public, percent(exercise.usual), percent(most.similarity) if most else "")
        cells = "".join(f"<td class='n'>{one}</td>" for one in numbers)
        rows.append(f"<tr><td><a href='{exercise.id}.html'>{exercise.id}</a></td>{cells}</tr>")
    body = [f"<p>{NO_PROOF}</p><div class='card'><table><tr><th>exercise</th><th>pairs of students</th><th>like a public text</th>"
            f"<th>90th percentile of pairs</th><th>the most</th></tr>{''.join(rows)}</table></div>"]
    if unread:
        lines = [f"<li>{escape(place)}: {escape(why)}</li>" for place, why in sorted(unread.items())]
        body.append(f"<h2>Not compared</h2><ul>{''.join(lines)}</ul>")
    pages = {f"{exercise.id}.html": exercise_page(exercise) for exercise in exercises}
    private.write(out, pages | {"index.html": page("Similar answers", body)})
