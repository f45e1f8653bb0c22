"""Calls the page's planner in Node, through the functions of page_sessions.mjs."""

from pathlib import Path

from course.base.steps import ensure
from course.install import editor

from .test_tab import in_node

SESSIONS = Path(__file__).with_name("page_sessions.mjs")


def in_planner(function: str, calls: list) -> list:
    ensure([editor.STEP], quietly=True)  # for the Java grammar
    return in_node(SESSIONS, function, calls)


def plans(*lessons: list[str]) -> list[list[int]]:
    """For each list of sources, the positions of the cells that its last one needs."""
    return in_planner("needs", [[sources] for sources in lessons])
