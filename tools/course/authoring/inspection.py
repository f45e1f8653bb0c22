"""What a built notebook must keep to: no surprise errors, no huge output, no picture without words or without a finding."""

import json
import re
from collections.abc import Iterator
from html import unescape

from nbformat import NotebookNode

LARGEST_OUTPUT = 200_000  # bytes; a lesson must open quickly, on a telephone and on GitHub too
IMAGE_TAG = re.compile(r"<img\b[^>]*>", re.I)
# What Object.toString() gives: a class and a hash,
# https://docs.oracle.com/en/java/javase/25/docs/api/java.base/java/lang/Object.html#toString()
BARE_OBJECT = re.compile(r"(?<![\w$.@])[A-Za-z]\w*(?:\.[\w$]+)*\.\$?[A-Z][\w$]*@[0-9a-f]{1,8}(?!\w|\.\w)")
ALTERNATIVE_TEXT = re.compile(r"""\balt\s*=\s*(?:"[^"]*\S[^"]*"|'[^']*\S[^']*')""", re.I)
# How a picture's text begins if its title is the library's: Words.counts, Exploration.title, and title() of RunStory, Beliefs and Busy.
MACHINE_TITLE = re.compile(
    r"(?:space-time diagram|story of a run): (\d+ nodes?, [\d,]+ messages?|Found after \d+ steps?|“[^”]*” fails after \d+ steps?"
    r"|[a-z ]+ “[^”]*” (?:holds|fails)(?=:)|\S+ is [\w ]+ from (?:step \d+|[\d.,]+ m?s)(?=[.,] ))"
    r"|who believes what about whom: (No running member was considered dead|(?:In|At) the end,? [\w ]+ considered dead(?=\. )"
    r"|[\w ]+ considered dead while running;)"
    r"|who was busy with what: (No work had to wait;|Work waited up to \S+ \S+ for the)")
COLOURED = re.compile(r'data-coloured="([^"]*)"')  # the series of a chart that are drawn as our measurements
NOT_OURS = re.compile(r"(?:the )?(?:paper|formula)\b|1 ?/ ?\S|.*[,:(] ?(?:the )?(?:paper|formula)\)?$", re.I)


def complaints(notebook: NotebookNode) -> Iterator[str]:
    for number, cell in enumerate(notebook.cells, 1):
        for output in cell.get("outputs", []):
            for complaint in about(output, cell.metadata.get("tags", [])):
                yield f"cell {number}: {complaint}"


def about(output: NotebookNode, tags: list[str]) -> Iterator[str]:
    if (size := size_of(output)) > LARGEST_OUTPUT:
        yield f"an output of {size // 1000} KB; the largest allowed has {LARGEST_OUTPUT // 1000} KB, show less of it"
    if output.output_type == "error" and "raises-exception" not in tags:
        yield f"the error {output.ename}; if it is meant, tag the cell raises-exception"
    data = output.get("data", {})
    if found := BARE_OBJECT.search(data.get("text/plain", "") + output.get("text", "")):
        yield f"the output {found[0]}, another one at each build: show what the object holds, or end with println: printf gives a stream"
    if any(kind.startswith("image/") for kind in data) and not data.get("text/plain", "").strip():
        yield "a picture without alternative text (its text/plain is empty)"
    if found := MACHINE_TITLE.match(data.get("text/plain", "")):
        yield f'a picture titled by the machine, "{found[found.lastindex or 0]}"; say what it shows with .title("…")'
    html = data.get("text/html", "")
    if any(kind.startswith("image/") for kind in data) and not IMAGE_TAG.search(html):
        yield "a bare picture; JupyterLab shows it without alternative text, so add text/html with <img alt=…>"
    for name in filter(NOT_OURS.match, (name for names in COLOURED.findall(html) for name in json.loads(unescape(names)))):
        yield f'the series "{name}" is drawn as if we had measured it; use .paper(…) or .formula(…)'
    for image in IMAGE_TAG.findall(html):
        if not ALTERNATIVE_TEXT.search(image):
            yield f"a picture without alternative text ({image[:40]}…)"


def undeserved(solved: NotebookNode, committed: NotebookNode) -> list[str]:
    """The kernel's notes on reference answers: a learner who answers so has done nothing wrong, and the course has."""
    return [f"learners who answer as we do are told: {note}" for note in sorted(notes(solved) - notes(committed))]


def notes(notebook: NotebookNode) -> set[str]:
    """What the kernel has remarked on the code of the cells."""
    return {line for cell in notebook.cells for output in cell.get("outputs", [])
            for line in output.get("text", "").splitlines() if line.startswith(("note: ", "error: line "))}


def size_of(output: NotebookNode) -> int:
    texts = [output.get("text", ""), *output.get("traceback", []), *map(str, output.get("data", {}).values())]
    return sum(len(text.encode()) for text in texts)
