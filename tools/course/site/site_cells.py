"""A built notebook's cells as HTML, for the site. A prediction becomes a multiple-choice question, and its answer is folded."""

import re
from collections.abc import Iterator, Sequence
from html import escape
from typing import Any

from ..content import notebooks, reader_note, titles
from ..content.contents import GRADED
from ..content.copies import FOLD, WRITTEN, pieces_of
from ..content.cores import is_divider
from ..content.guesses import Guess, guesses, only_asks
from ..content.notebooks import Cell, is_collapsed, text
from ..content.predictions import ANSWER_ENDS, ANSWER_STARTS, PREDICT, REVEAL, answer_span
from ..content.site_text import Prose, listing
from ..content.stills import html_of

COLOURS = re.compile(r"\x1b\[[0-9;]*m")
LIVE = '<p class="note">This cell uses real time or real processes, so its output differs from run to run and is not shown here.</p>'
FURTHER = "<!-- going further -->"  # stands for that heading; site_pages.py cuts the lesson there
# What these cells show is about the reader, so the build's output would be wrong.
PERSONAL = re.compile(r"(progress|SelfTest\.run)\(\)")
# An instruction that is only right for a notebook, and the words that replace it: docs/lessons.md.
ON_THE_PAGE = re.compile(r"<!-- in a notebook -->.*?<!-- on the page:\s*(.*?)\s*-->", re.S)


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
    if not (html := html_of(one)):
        return printed(joined(one["data"].get("text/plain", "")))
    html = html.replace("<script>", '<script type="text/plain">')  # pictures.js starts them
    html = html.replace("<img ", '<img loading="lazy" ')  # site_pages.py moves them into files
    return f'<div class="shown">{html}</div>'


def question(cell: Cell, guess: Guess, name: str) -> str:
    """The form that web/shared/guess.js makes for JupyterLab. The cell's code is shown only if it does something else too."""
    options = "".join(f'<label><input type="radio" name="{name}" value="{escape(option)}" data-word="{escape(word)}"> '
                      f"{escape(option)}</label>" for option, word in zip(guess.options, guess.words, strict=True))
    return (f'{"" if only_asks(cell) else code(cell | {"outputs": cell["outputs"][:-1]})}'
            f'<fieldset class="guess" data-question="{escape(guess.question)}" data-key="{escape(guess.key)}" '
            f'data-right="{escape(guess.right)}"><legend>{escape(guess.question)}</legend>{options}'
            '<p class="note" role="status">Make a guess before you read on. Your first guess counts.</p></fieldset>')


def code(cell: Cell, run: str = "") -> str:
    """As in JupyterLab, a collapsed cell hides its code but not its outputs. `run` is the address at which it can be run."""
    tags = cell["metadata"].get("tags", [])
    if "recorded" in tags:  # its source only names the picture
        return "".join(map(output, cell["outputs"]))
    html = listing(text(cell), "java") + (f'<p class="controls"><a class="run-cell" href="{escape(run)}">Run</a></p>' if run else "")
    outputs = "" if run and PERSONAL.fullmatch(text(cell).strip()) else "".join(map(output, cell["outputs"]))
    outputs = f'<div class="outputs">{outputs}</div>' if run else outputs + LIVE * ("live" in tags and not outputs)
    if "setup" in tags:
        return f'<details class="setup"><summary>Imports</summary>{html}{outputs}</details>'
    summary = escape(text(cell).partition("\n")[0].removeprefix("// "))
    return (f'<details class="setup"><summary>{summary}</summary>{html}</details>' if is_collapsed(cell) else html) + outputs


def for_the_page(markdown: str) -> str:
    return ON_THE_PAGE.sub(lambda found: found[1], reader_note.removed(markdown)).replace(ANSWER_STARTS, "").replace(ANSWER_ENDS, "")


def written_exercise(cell: Cell) -> str:
    """The id of the written exercise that this cell asks; empty for other cells."""
    return next((found[1] for tag in cell.get("metadata", {}).get("tags", []) if (found := WRITTEN.fullmatch(tag))), "")


def is_repeated(all_cells: Sequence[Cell], number: int) -> bool:
    """Whether this cell grades an exercise that a cell above it grades too."""
    graded = GRADED.fullmatch(text(all_cells[number]).strip())
    return graded is not None and any(text(cell).strip().startswith(f'grade("{graded[1]}"') for cell in all_cells[:number])


def opener(exercise: str, is_card: bool) -> str:
    """web/shared/exercise-card.js makes it a card, or one line."""
    kind = f'id="exercise-{exercise}" class="opener"' if is_card else 'class="opener brief"'
    return (f'<div {kind} data-exercise="{exercise}" lang="en" data-pagefind-ignore>'
            f'<a href="#exercise-{exercise}">{"Open" if is_card else "Continue"} the exercise</a></div>')


def openers(all_cells: Sequence[Cell]) -> dict[int, str]:
    """By a cell's number, the way above it to an exercise's screen: at the learner's class, and at each check that is far from it."""
    sources = [text(cell).strip() if cell["cell_type"] == "code" else "" for cell in all_cells]
    found: dict[int, str] = {}
    for check, graded in enumerate(map(GRADED.fullmatch, sources)):
        if graded:
            answer = max((at for at in range(check) if re.search(rf"\b(class|record) {graded[2]}\b", sources[at])), default=check)
            if not is_repeated(all_cells, check):
                found[check if answer in found else answer] = opener(graded[1], is_card=True)
            if check > answer + 1:
                found.setdefault(check, opener(graded[1], is_card=False))
    return found


def with_answer(piece: Cell, identity: str, prose: Prose) -> str:
    """A written question gets a box between itself and the model answer. It is the cell that copies.without_outputs adds."""
    exercise = written_exercise(piece)
    model = FOLD.search(text(piece)) if exercise and identity else None
    if not model:
        return prose.html(for_the_page(text(piece)))
    box = (f'<textarea data-cell="{identity}-answer" id="exercise-{exercise}" rows="5" aria-label="Your answer" disabled '
           'placeholder="Write your answer here. It is saved as you type."></textarea>')
    return prose.html(text(piece)[:model.start()]) + box + prose.html(model[0])


def cells(all_cells: Sequence[Cell], prose: Prose, notebook: str = "") -> Iterator[str]:
    """The elements of a page. The answer to a question is folded under that question's words.

    :param notebook: the address at which the cells can be run, if there is one
    """
    if notebook:
        all_cells = titles.in_prose(all_cells)
    asked = {guess.asked: guess for guess in guesses(all_cells)}
    numbered = [(number, piece) for number, cell in enumerate(all_cells) for piece in pieces_of(cell)]
    pieces = [piece for _, piece in numbered]
    names: dict[str, str] = {}  # of questions, by the argument that identifies them
    words: dict[str, str] = {}  # of questions, by their names
    fold = range(0)
    links = openers(all_cells) if notebook else {}
    for at, (number, piece) in enumerate(numbered):
        name, source = f"cell-{number}", text(piece) if piece["cell_type"] == "code" else ""
        predicts = PREDICT.search(source)
        form = question(piece, asked[number], name) if number in asked else ""
        if fold and at not in fold:
            yield "</details>"
        if at not in fold:
            fold = answer_span(pieces, at) if words else range(0)
            if fold:
                revealed = [names[argument] for one in fold for argument in REVEAL.findall(text(pieces[one])) if argument in names]
                yield fold_for({one: words[one] for one in revealed or list(words)[-1:]})
        if predicts and form:
            names[predicts[1]], words[name] = name, asked[number].question
        identity = all_cells[number].get("id", "")
        if not source:
            printable = " data-printable" * ("printable" in notebooks.tags(piece) and not text(piece).startswith("#"))
            html = f'<div class="prose"{printable}>{with_answer(piece, identity, prose)}</div>'
            yield FURTHER if notebook and is_divider(piece) else html
            continue
        is_check = notebook and GRADED.fullmatch(source.strip())
        if is_check:  # the page has its own card
            piece["outputs"] = []
        runs = notebook and not form and {"live", "recorded"}.isdisjoint(piece["metadata"].get("tags", []))
        html, mark = (code(piece, f"{notebook}&run={identity}"), f' data-cell="{identity}"') if runs else (form or code(piece), "")
        # Search reads only the prose.
        yield f'{links.get(number, "")}<div class="cell{" check" if is_check else ""}" id="{name}"{mark} data-pagefind-ignore>{html}</div>'
    yield "</details>" * bool(fold)


def fold_for(questions: dict[str, str]) -> str:
    """The start of a fold. `questions` has their words by their names."""
    return (f'<details class="result" data-answers="{" ".join(questions)}">'
            f'<summary>Answer to: {escape(" ".join(questions.values()))}</summary>')
