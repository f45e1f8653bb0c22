"""Lab 46 from an empty class. The exercise's screen shows what the manual's page says."""

import re
from typing import Any

from ..base.paths import ROOT

PAGE = ROOT / "docs" / "raft-from-the-paper.md"
EXERCISES = ("46-raft-election", "46-raft-log", "46-raft-persistence")
STARTER = re.compile(r"```java\n(.*?)\n```", re.S)
HEADING = "## The contract"


def offered_in(catalog: dict[str, Any]) -> dict[str, Any]:
    """The library's list of exercises, with a `contract` for web/shared/exercise-contract.js."""
    page = PAGE.read_text(encoding="utf-8")
    contract = {"starter": STARTER.findall(page)[0], "text": page[page.index(HEADING):]}
    return {name: about | {"contract": contract} if name in EXERCISES else about
            for name, about in catalog.items()}
