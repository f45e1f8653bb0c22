"""In our notebooks/, a picture is a PNG, with its interactive form under a MIME type of our own.

GitHub and VS Code prefer HTML to a PNG, and GitHub strips what our HTML needs. No viewer knows our
type, so all of them take the PNG. Whatever we show to a learner gets the HTML back.
"""

from typing import Any

from .notebooks import Cell

Output = dict[str, Any]

HTML, PNG, SVG = "text/html", "image/png", "image/svg+xml"
# A type that ends in +json may hold any JSON, as Plotly's does:
# https://nbformat.readthedocs.io/en/latest/format_description.html#display-data
INTERACTIVE = "application/vnd.distsys.picture.v1+json"


def make_still(output: Output) -> None:
    """Changes a picture in place. Tables and cards have no PNG, so they keep their HTML."""
    data = output.get("data", {})
    if PNG in data and HTML in data:
        data[INTERACTIVE] = {"html": data.pop(HTML)}
        data.pop(SVG, None)


def html_of(output: Output) -> str:
    """Empty if it has none."""
    data = output.get("data", {})
    return "".join(data[INTERACTIVE]["html"] if INTERACTIVE in data else data.get(HTML, ""))


def interactive(output: Output) -> Output:
    """As the kernel sent it, but for the SVG, which the HTML contains."""
    if INTERACTIVE not in output.get("data", {}):
        return output
    others = {kind: content for kind, content in output["data"].items() if kind != INTERACTIVE}
    return output | {"data": others | {HTML: html_of(output)}}


def with_html(cell: Cell) -> Cell:
    if "outputs" not in cell:
        return cell
    return cell | {"outputs": [interactive(output) for output in cell["outputs"]]}
