"""Reads the output of Playwright's JSON reporter. Its format is the type JSONReport in playwright/types/testReporter.d.ts."""

import json
import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from ..base.jobs import Result

COLOUR = re.compile(r"\x1b\[[0-9;]*m")


def read(file: Path) -> Result:
    report = json.loads(file.read_text(encoding="utf-8"))
    passed, failures, skipped = 0, [], []
    for spec in specs(report):
        name = f"{spec['file']}:{spec['line']} {spec['title']}"
        for test in spec["tests"]:
            if test["status"] == "expected":
                passed += 1
            elif test["status"] == "skipped":
                skipped.append(f"{name}: it did not run to its end")
            else:
                reasons = [first_line(error) + place(error) for result in test["results"] for error in result["errors"]]
                failures.append(": ".join([name, *reasons[:1]]))
    # Errors outside any test: a file that does not load, or the deadline of the whole run.
    return Result(passed, [*failures, *map(first_line, report["errors"])], skipped)


def specs(suite: dict[str, Any]) -> Iterator[dict[str, Any]]:
    yield from suite.get("specs", [])
    for inner in suite.get("suites", []):
        yield from specs(inner)


def first_line(error: dict[str, Any]) -> str:
    return COLOUR.sub("", error.get("message") or error.get("value", "")).strip().partition("\n")[0]


def place(error: dict[str, Any]) -> str:
    """Which assertion failed. A long test has many of one kind, and some CI services keep nothing but the summary."""
    location = error.get("location")
    return f" at {Path(location['file']).name}:{location['line']}" if location else ""
