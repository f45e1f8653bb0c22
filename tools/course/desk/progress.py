"""What a learner has done, where they were, and what comes next.

Kernels write the file (distsys.progress); docs/progress.md describes it.
"""

import fcntl
import json
import threading
from collections.abc import Iterator, Sequence
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import Any

from ..base.failure import WRONG_USE, Failure
from ..base.paths import COMMAND, UPDATE, shown
from ..base.say import counted
from ..base.steps import write_atomically
from ..content import contents, renamed
from ..content.contents import Lesson
from ..content.lessons import number_of
from ..content.routes import Route, implicit
from .ticks import FORMERLY_REQUIRED, with_ticks

VERSION = 1
WHOLE = {"id": "all"}  # the only stage of an exercise that declares none: distsys.judge.grade.Stages
IN_THIS_PROCESS = threading.Lock()  # a record lock keeps out only other processes, and JupyterLab's server has threads
Part = dict[str, Any]  # an object of the file


def read(file: Path) -> Part:
    """What kernels have noted; nothing if there is no file."""
    return with_ticks(as_stored(file))


def as_stored(file: Path) -> Part:
    try:
        found: Part = json.loads(file.read_text(encoding="utf-8"))
    except FileNotFoundError:
        return {"version": VERSION, "ticks": {}}
    except (OSError, ValueError) as problem:
        raise Failure(f"{shown(file)} cannot be read ({problem}); repair it, or rename it and start over.") from None
    version = found.get("version") if isinstance(found, dict) else None
    if not isinstance(version, int):
        raise Failure(f'{shown(file)} has no "version", so it is not a progress file; repair it, or rename it and start over.')
    if version > VERSION:
        raise Failure(f"{shown(file)} was written by a newer version of the course; update this one ({UPDATE}).")
    follow_moves(part(found, "lessons"))
    return found


def follow_moves(lessons: Part) -> None:
    """Moves what was noted under a lesson's former name to its present one. Kernels may have written under both."""
    for old, new in ((Path(old).stem, Path(new).stem) for old, new in renamed.moves().items()):
        if old in lessons:
            before, now = part(lessons, old), part(lessons, new)
            lists = {name: part(now, name) | part(before, name) for name in ("guesses", "ran") if name in before}
            lessons[new] = before | now | lists
            del lessons[old]


def part(of: Part, name: str) -> Part:
    """The object below a name; an empty one where a hand has written something else."""
    found = of.get(name)
    return found if isinstance(found, dict) else {}


def noted(progress: Part, lesson: Lesson, lessons: list[Lesson]) -> Part:
    """What is noted of a lesson, also if it was noted before the lesson got another name: its number stays."""
    known = part(progress, "lessons")
    if lesson.name in known:
        return part(known, lesson.name)
    names = {each.name for each in lessons}
    return part(known, next((name for name in known if name not in names and name[:3] == lesson.name[:3]), ""))


def standing(progress: Part, lesson: Lesson, lessons: list[Lesson]) -> Part:
    """A lesson, and how far it is done."""
    own = noted(progress, lesson, lessons)
    results = [part(part(progress, "exercises"), exercise) for exercise in lesson.exercises]
    exercises = [{"exercise": name, "title": lesson.titles.get(name, name), "points": number(found, "points"), "of": number(found, "of"),
                  "hints": uncovered(found), "stages": stages(found, lesson.stages.get(name, [])),
                  "solutionSeen": bool(part(found, "solutions")),
                  "core": name in lesson.core_exercises, "passed": passed(found, lesson.stages.get(name, []))}
                 for name, found in zip(lesson.exercises, results, strict=True)]
    guessed = min(len(part(own, "guesses")), lesson.predictions)
    required = [exercise["passed"] for exercise in exercises if exercise["exercise"] not in lesson.optional_exercises]
    tried = sum(bool(part(part(progress, "review"), problem)) for problem in lesson.problems)
    has_ended = lesson.last.startswith(str(own.get("cell", "\n"))) or lesson.last in part(own, "ran")
    worked = all(required) if required else has_ended or 0 < tried == len(lesson.problems)
    state = "done" if guessed == lesson.predictions and worked else "begun" if own or any(results) else "new"
    core = [exercise["passed"] for exercise in exercises if exercise["core"]]

    def remains(task: dict[str, str]) -> bool:
        if task["kind"] == "guess":
            return guessed < lesson.predictions and task.get("first", task["name"]) not in part(own, "guesses")
        return not (exercises[lesson.exercises.index(task["name"])]["passed"] if task["kind"] == "exercise" else worked)

    return {"lesson": lesson.name, "title": lesson.title, "part": lesson.part, "notebook": lesson.notebook, "state": state,
            "done": lesson.name in part(progress, "ticks") or (all(core) if core else state == "done"),
            "guessed": guessed, "predictions": lesson.predictions, "exercises": exercises,
            "problems": len(lesson.problems), "tried": tried,
            "remaining": [{key: task[key] for key in ("kind", "name", "cell")} for task in lesson.tasks if remains(task)]}


def stages(exercise: Part, declared: list[dict[str, str]]) -> list[Part]:
    """Full points pass them all, even if they were earned before there were stages, unless the grader has kept the stages open."""
    covered = solved(exercise) and not exercise.get("stagesOpen")
    return [{**stage, "passed": covered or stage["id"] in part(exercise, "stages")} for stage in declared]


def passed(exercise: Part, declared: list[dict[str, str]]) -> bool:
    return all(stage["passed"] for stage in stages(exercise, declared or [WHOLE]))


def number(of: Part, name: str) -> int | None:
    found = of.get(name)
    return found if isinstance(found, int) else None


def uncovered(exercise: Part) -> int:
    asked = sum(count for count in part(exercise, "asked").values() if isinstance(count, int))
    return asked + sum(len(marks) for marks in part(exercise, "hints").values() if isinstance(marks, list))


def solved(exercise: Part) -> bool:
    return number(exercise, "points") is not None and exercise["points"] == exercise.get("of")


def place(progress: Part, lessons: list[Lesson], desk: Path) -> Part | None:
    """The last cell that ran in the lesson that was last run or typed in.

    Run All ends beyond the core. Then, or if no cell has run, it is the first task that remains of the core.
    """
    places = [(str(own[field]), lesson, own) for lesson in lessons for own in [noted(progress, lesson, lessons)]
              for field in ("at", "typedAt") if field in own]
    if not places:
        return None
    at, lesson, own = max(places, key=lambda each: each[0])
    notebook = str(own.get("notebook", ""))
    if not (desk / notebook).is_file():
        notebook = lesson.notebook  # it was moved since
    heading, cell = contents.find(desk / notebook, str(own.get("cell", "")))
    state, found = standing(progress, lesson, lessons), contents.cells(desk / notebook)
    if state["remaining"] and not state["done"] and ("at" not in own or cell in contents.past_the_core(found)):
        task = state["remaining"][0]["cell"]
        heading, cell = next(((above, task) for one, above in contents.headings(found) if one.identity == task), (heading, cell))
    return {"lesson": lesson.name, "title": lesson.title, "notebook": notebook, "heading": heading, "cell": cell, "at": at}


def followed(progress: Part, routes: Sequence[Route], last: str) -> Route:
    """The route that was chosen, or the default if that is gone. Without a choice, the first that includes the lesson `last`."""
    chosen = progress.get("route")
    return max(routes, key=lambda route: route.id == chosen if chosen else route.stop_of(last) is not None)


def coming(stops: list[Part], start: str | None) -> Part | None:
    """The first stop from `start` on that is not done, or else one that was skipped; with its first open core exercise."""
    at = next((i for i, lesson in enumerate(stops) if lesson["lesson"] == start), 0)
    for lesson in stops[at:] + stops[:at]:
        if not lesson["done"]:
            exercise = next((each["exercise"] for each in lesson["exercises"] if each["core"] and not each["passed"]), None)
            known = {key: lesson[key] for key in ("lesson", "title", "notebook")}
            return known | {"exercise": exercise if lesson["state"] == "begun" else None}
    return None


def overview(progress: Part, lessons: list[Lesson], desk: Path, routes: Sequence[Route] = ()) -> Part:
    """All that `--json` prints."""
    standings = [standing(progress, lesson, lessons) for lesson in lessons]
    where = place(progress, lessons, desk)
    last = where["lesson"] if where else ""
    route = followed(progress, routes or [implicit(lessons)], last)
    named = {lesson["lesson"]: lesson for lesson in standings}
    stops = [named[stop] for stop in route.stops]
    return {"where": where, "next": coming(stops, route.stop_of(last)), "lessons": standings, "levels": sorted(part(progress, "levels")),
            "route": route.json() | {"done": sum(stop["done"] for stop in stops)}}


def mark(lesson: Part) -> str:
    return "✓" if lesson["done"] else "" if lesson["state"] == "new" else "…"


def route_lines(route: Part, lessons: dict[str, Part]) -> Iterator[str]:
    if route["implicit"]:
        yield f"{route['done']} of {len(route['stops'])} lessons done"
        return
    yield f"{route['title']}: {route['done']} of {counted(len(route['stops']), 'stop')} done"
    width = max(len(unit["title"]) for unit in route["units"])
    for unit in route["units"]:
        yield f"  {unit['title']:<{width}}  " + "  ".join(f"{number_of(stop)} {mark(lessons[stop])}".strip() for stop in unit["stops"])


def text(all_of_it: Part) -> str:
    """The route, the lessons that were begun, then the two sentences that somebody who comes back wants to read."""
    route, where, then = all_of_it["route"], all_of_it["where"], all_of_it["next"]
    lessons = {lesson["lesson"]: lesson for lesson in all_of_it["lessons"]}
    begun = [lessons[name] for name in dict.fromkeys([*route["stops"], *lessons]) if lessons[name]["state"] != "new"]
    lines = [*route_lines(route, lessons), ""]
    width = max((len(lesson["title"]) for lesson in begun), default=0)
    for lesson in begun:
        guesses = f"{lesson['guessed']} of {lesson['predictions']} guessed"
        if lesson["problems"] and not lesson["predictions"]:
            guesses = f"{lesson['tried']} of {lesson['problems']} problems tried"
        lines.append(f"{mark(lesson)} {lesson['title']:<{width}}  {guesses}")
        lines += [f"    {exercise['exercise']:<{width}}{earned(exercise)}" + ("" if exercise["core"] else " (optional)")
                  for exercise in lesson["exercises"]]
        if all(map(solved, lesson["exercises"])):  # otherwise the lines above show what is left
            ending = "try the problems" if lesson["problems"] else "run the last cell"
            lines += [f"    still to guess: {task['name']}" if task["kind"] == "guess" else f"    still to do: {ending}"
                      for task in lesson["remaining"]]
    if all_of_it["levels"]:
        lines += ["", f"Levels solved: {', '.join(all_of_it['levels'])}"]
    if where:
        lines += ["", f"You were in {where['title']}" + (f", at “{where['heading']}”." if where["heading"] else ".")]
    if then is None:
        return "\n".join([*lines, "All lessons are done." if route["implicit"] else "You have finished this route."])
    return "\n".join([*lines, f"Next: {then['title']}" + (f", the exercise {then['exercise']}." if then["exercise"] else ".")])


def earned(exercise: Part) -> str:
    facts = [] if exercise["points"] is None else [f"{exercise['points']} of {exercise['of']} points"]
    if exercise["stages"]:
        facts.append(f"{sum(stage['passed'] for stage in exercise['stages'])} of {len(exercise['stages'])} stages")
    if exercise["hints"] and not solved(exercise):
        facts.append(counted(exercise["hints"], "hint"))
    if exercise["solutionSeen"]:
        facts.append("solution seen")
    return ", ".join(facts) or "not checked yet"


@contextmanager
def changing(desk: Path) -> Iterator[Part]:
    """What the file says, to be changed: kernels wait meanwhile. They take the same lock, a POSIX record lock on a file beside it."""
    if not desk.is_dir():
        yield {}
        return
    with IN_THIS_PROCESS, (desk / ".progress.lock").open("a") as guard:
        fcntl.lockf(guard, fcntl.LOCK_EX)
        file = desk / "progress.json"
        stored = as_stored(file)
        before, now = json.dumps(stored), with_ticks(stored)
        yield now
        if json.dumps(now) != before:
            write_atomically(file, json.dumps(now, indent=2, ensure_ascii=False) + "\n")


def store_ticks(desk: Path) -> None:
    """Before a kernel can note more, which would pass for earlier work. A damaged file is left to the kernel."""
    with suppress(Failure, OSError), changing(desk):
        pass


def choose(wanted: str, routes: Sequence[Route], desk: Path) -> None:
    if all(route.id != wanted for route in routes):
        known = ", ".join(route.id for route in routes if not route.implicit)
        advice = f"choose from {known}" if known else "this course has none, so take its lessons in order"
        raise Failure(f"there is no route {wanted}; {advice}.", WRONG_USE)
    desk.mkdir(parents=True, exist_ok=True)
    with changing(desk) as progress:
        progress["route"] = wanted


def forget(name: str, lessons: list[Lesson], desk: Path) -> Part:
    """Takes a lesson with its exercises, or one exercise, out of the file; returns what was taken out, in the file's own form."""
    stem = Path(name).stem
    lesson = next((each for each in lessons if stem in (each.name, number_of(each.name))), None)
    exercises = lesson.exercises if lesson else tuple(each for one in lessons for each in one.exercises if each == stem)
    if not lesson and not exercises:
        raise Failure(f"there is no lesson or exercise {name}; {COMMAND} progress --json lists all.", WRONG_USE)
    with changing(desk) as progress:
        own = noted(progress, lesson, lessons) if lesson else {}
        names = [key for key, each in part(progress, "lessons").items() if own and each is own]
        guessed = {key: progress["lessons"].pop(key) for key in names}
        checked = {key: progress["exercises"].pop(key) for key in exercises if key in part(progress, "exercises")}
        for ticked, required in FORMERLY_REQUIRED.items():
            if set(required) & set(checked):
                part(progress, "ticks").pop(ticked, None)
        reviewed = {key: progress["review"].pop(key) for key in list(part(progress, "review")) if lesson and is_own(key, lesson, lessons)}
        for key in list(part(progress, "attempts")):
            if lesson and key.startswith("problem ") and is_own(key.split(" ")[1], lesson, lessons):
                del progress["attempts"][key]
    return {"lessons": guessed, "exercises": checked} | ({"review": reviewed} if reviewed else {})


def is_own(item: str, lesson: Lesson, lessons: list[Lesson]) -> bool:
    """Whether this id of the review belongs to no other lesson."""
    def has(each: Lesson) -> bool:
        return item in each.problems + each.optional_problems or item.startswith(f"{number_of(renamed.first_name(each.name))}:")

    return list(filter(has, lessons)) == [lesson]


def told(name: str, forgotten: Part) -> str:
    """What was forgotten, in a sentence."""
    guesses = sum(len(part(lesson, "guesses")) for lesson in forgotten["lessons"].values())
    parts = [counted(guesses, "guess")] if guesses else []
    for key, found in forgotten["exercises"].items():
        facts = [f"{found['points']} of {found.get('of', 0)} points"] if "points" in found else []
        facts += [counted(len(found["stages"]), "passed version")] if part(found, "stages") else []
        parts.append(f"{key} ({', '.join([*facts, counted(uncovered(found), 'hint')])})")
    parts += [counted(len(forgotten["review"]), "answered question")] if "review" in forgotten else []
    if not parts:
        return f"There was nothing to forget of {name}."
    return f"Forgotten: {', '.join(parts)}. What you wrote in the notebook is still there."
