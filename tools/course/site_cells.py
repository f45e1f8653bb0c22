"""A built notebook's cells as HTML, for the site. A prediction becomes a question to answer, and the cell that reveals it is folded."""

import re
from collections.abc import Iterator, Sequence
from html import escape
from typing import Any

from .merge import Cell, text
from .site_text import Prose, listing

# The first argument, a variable or a string, is what ties a reveal to its prediction.
ARGUMENT = r'\(\s*(\w+|"(?:[^"\\]|\\.)*")'
PREDICT, REVEAL = re.compile(rf"\bpredict{ARGUMENT}"), re.compile(rf"\breveal{ARGUMENT}")
# What distsys.Predictions returns when there is no guess yet.
ASKED = re.compile(r"(?P<question>.+)\n  (?P<options>.+)\nPut your guess between the quotes and run this cell again\.")
COLOURS = re.compile(r"\x1b\[[0-9;]*m")
LIVE = '<p class="note">This cell uses real time or real processes, so its output differs from run to run and is not shown here.</p>'


def joined(value: str | list[str]) -> str:
    return value if isinstance(value, str) else "".join(value)


def printed(words: str) -> str:
    return f'<pre class="printed" tabindex="0">{escape(COLOURS.sub("", words).rstrip())}</pre>'


def output(one: dict[str, Any]) -> str:
    """Every picture has an HTML form (docs/outputs.md). The kinds: https://nbformat.readthedocs.io/en/latest/format_description.html"""
    if one["output_type"] == "stream":
        return printed(joined(one["text"]))
    if one["output_type"] == "error":
        return printed("\n".join(one["traceback"]))
    data = one["data"]
    return f'<div class="shown">{joined(data["text/html"])}</div>' if "text/html" in data else printed(joined(data.get("text/plain", "")))


def question(cell: Cell, name: str) -> str | None:
    """The form for a cell that ends by asking for a guess; None for other cells. Its code is shown only if it prints something else too."""
    *before, last = cell["outputs"] or [{}]
    asked = ASKED.fullmatch(joined(last.get("data", {}).get("text/plain", "")))
    if not asked:
        return None
    options = "".join(f'<label><input type="radio" name="{name}" value="{escape(option)}"> {escape(option)}</label>'
                      for option in asked["options"].split("  ·  "))
    return (f'{code(cell | {"outputs": before}) if before else ""}'
            f'<fieldset class="guess" data-question="{escape(asked["question"])}"><legend>{escape(asked["question"])}</legend>{options}'
            '<p class="note">Make a guess before you read on.</p></fieldset>')


def code(cell: Cell) -> str:
    live = LIVE * ("live" in cell["metadata"].get("tags", []))
    return listing(text(cell), "java") + "".join(map(output, cell["outputs"])) + live


def cells(all_cells: Sequence[Cell], prose: Prose) -> Iterator[str]:
    """One element for each cell. Search reads only the prose."""
    open_questions: dict[str, str] = {}
    for number, cell in enumerate(all_cells):
        if cell["cell_type"] != "code":
            yield f'<div class="prose">{prose.html(text(cell))}</div>'
            continue
        name = f"cell-{number}"
        predicts = PREDICT.search(text(cell))
        answers = [open_questions.pop(argument) for argument in REVEAL.findall(text(cell)) if argument in open_questions]
        if predicts and (form := question(cell, name)):
            open_questions[predicts[1]] = name
            inside = form
        elif answers:
            inside = (f'<details class="result" data-answers="{" ".join(answers)}"><summary>The experiment and its result</summary>'
                      f'<p class="guessed" hidden></p>{code(cell)}</details>')
        elif "setup" in cell["metadata"].get("tags", []):
            inside = f'<details class="setup"><summary>Imports</summary>{code(cell)}</details>'
        else:
            inside = code(cell)
        yield f'<div class="cell" id="{name}" data-pagefind-ignore>{inside}</div>'
