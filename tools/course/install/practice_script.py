"""The script of the library's problems as an ES module, with which JupyterLab and the site run a review without Java."""

import json

from ..base.paths import PICTURES

NAME = "practice.js"
# As in distsys.see.problem.Deck.
PARTS = ("live/elements", "live/attempt", "problem/units", "problem/typing", "problem/marking", "problem/fields", "problem/run",
         "problem/argument", "problem/card", "problem/deck", "problem/review")


def module() -> str:
    styles = (PICTURES / "problem/problem.css").read_text(encoding="utf-8")
    parts = "".join((PICTURES / f"{part}.js").read_text(encoding="utf-8") for part in PARTS)
    return f"{parts}\nconst STYLES = {json.dumps(styles)};\nexport {{ STYLES, mark, reviewCard, today }};\n"
