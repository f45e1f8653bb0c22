"""A route as Markdown, for the index and the README. See docs/routes.md."""

import re
from collections.abc import Iterable, Mapping, Sequence
from typing import NamedTuple

from ..base.say import counted
from ..content.lessons import number_of
from ..content.routes import Route
from ..content.times import Times

MARKED = re.compile(r"^(<!-- route (\S+) -->\n)(?:(?!<!-- route ).)*?^(<!-- end of route -->)", re.M | re.S)


class Stop(NamedTuple):
    title: str
    notebook: str  # relative to the page
    times: Times


def span(low: int, high: int) -> str:
    return str(low) if low == high else f"{low}–{high}"


def hours(stops: Iterable[Stop]) -> str:
    """For the cores and their exercises; empty if a lesson states no time."""
    times = [stop.times for stop in stops]
    low, high = sum(one.reading + one.exercise_low for one in times), sum(one.reading + one.exercise_high for one in times)
    return span(max(1, round(low / 60)), max(1, round(high / 60))) if all(one.reading for one in times) else ""


def summary(route: Route, lessons: Mapping[str, Stop]) -> str:
    total = hours(lessons[stop] for stop in route.stops)
    estimate = total and f", in an estimated {total} {'hour' if total == '1' else 'hours'} for the cores and their exercises"
    return f"{route.description}\n\n**{counted(len(route.stops), 'stop')}**{estimate}.\n".lstrip()


def table(route: Route, lessons: Mapping[str, Stop]) -> str:
    text = summary(route, lessons) + "\n| unit | stops, in this order | hours | electives |\n|---|---|--:|---|\n"
    for unit in route.units:
        electives = [name for stop in unit.stops for name in route.electives.get(stop, ())]
        row = (f"**{unit.title or route.title}**" + (unit.question and f"<br>{unit.question}"),
               "<br>".join(f"[{lessons[stop].title}]({lessons[stop].notebook})" for stop in unit.stops),
               hours(lessons[stop] for stop in unit.stops),
               ", ".join(f"[{number_of(name)}]({lessons[name].notebook})" for name in electives))
        text += "| " + " | ".join(" ".join(cell.replace("|", r"\|").split()) for cell in row) + " |\n"
    return text


def filled_in(readme: str, routes: Sequence[Route], lessons: Mapping[str, Stop]) -> str:
    """Puts each route's table between its markers. Raises a KeyError with the id if there is no such route."""
    by_id = {route.id: route for route in routes}
    return MARKED.sub(lambda marked: f"{marked[1]}\n{table(by_id[marked[2]], lessons)}\n{marked[3]}", readme)
