"""Which release of the course this is."""

import re

from .paths import ROOT


def version() -> str:
    """Such as 1.0.0. It is set in pom.xml, and nowhere else."""
    found = re.search("<revision>([^<]+)<", (ROOT / "pom.xml").read_text(encoding="utf-8"))
    return found[1] if found else "of unknown version"
