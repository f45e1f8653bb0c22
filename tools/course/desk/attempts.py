"""Merges two versions of an attempt in progress.json, and drops no answer: docs/progress.md.

web/shared/merge.js does the same in a browser; test_attempts.py keeps the two equal.
"""

from .progress import Part, part


def time_of(state: Part) -> str:
    return str(state.get("at") or "")


def writer_of(state: Part) -> str:
    return str(state.get("by") or time_of(state))


def is_replaced_by(state: Part, other: Part) -> bool:
    if writer_of(other) == writer_of(state):
        return time_of(other) > time_of(state)
    seen = part(other, "replaces").get(writer_of(state))
    return isinstance(seen, str) and seen >= time_of(state)


def states_in(attempt: Part) -> list[Part]:
    """A file that was edited by hand may list none."""
    own = dict(attempt)
    listed = own.pop("all", None)
    states = [one for one in listed if isinstance(one, dict)] if isinstance(listed, list) else []
    return states or [own]


def merged(mine: Part, theirs: Part) -> Part:
    """The later state, with the better result, and `all` states that no other has replaced."""
    both = states_in(mine) + states_in(theirs)
    unique: dict[tuple[str, str], Part] = {}
    for state in both:
        if not any(is_replaced_by(state, other) for other in both):
            unique.setdefault((writer_of(state), time_of(state)), state)
    kept = sorted(unique.values(), key=time_of, reverse=True)
    attempt = dict(kept[0]) if kept else {}
    sides = (mine, theirs)
    if solved := [one["result"] for one in sides if one.get("result") in ("right", "corrected")]:
        attempt["result"] = min(solved)  # a miss on either side stays a miss
    if times := [one["solvedAt"] for one in sides if isinstance(one.get("solvedAt"), str)]:
        attempt["solvedAt"] = max(times)
    return attempt | {"all": kept} if len(kept) > 1 else attempt
