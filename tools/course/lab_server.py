"""What the JupyterLab extension needs to know without a kernel: the lessons' outputs, the exercises and the learner's progress.

https://jupyter-server.readthedocs.io/en/latest/developers/extensions.html
"""

import asyncio
import os
from collections.abc import Callable
from datetime import date
from functools import cache
from pathlib import Path
from typing import Any

import nbformat
from jupyter_server.auth.decorator import authorized
from jupyter_server.base.handlers import APIHandler
from jupyter_server.serverapp import ServerApp
from jupyter_server.utils import url_path_join
from tornado.web import HTTPError, authenticated

from .authoring.scripts import CARRIED
from .base.failure import Failure
from .base.paths import DESK, NOTEBOOKS, SOLUTIONS
from .content import contents, contract, practice, routes, worked
from .content.notebooks import outputs
from .content.previews import previews
from .content.stills import html_of
from .desk import desk, importing, progress, review, schedule
from .install import first_start, kernel, library

lessons = cache(contents.lessons)  # the desk, too, is updated only when the server starts
RECORDED = ("lessons", "levels", "attempts", "review")  # the parts of progress.json that a page may add to


def notebooks() -> list[str]:
    return [file.relative_to(NOTEBOOKS).as_posix() for file in contents.notebooks()]


def standing(route: str | None = None) -> dict[str, Any]:
    """What `./course progress --json` prints, with all `routes`; or else a `problem`. It first switches to `route`, if given."""
    try:
        offered = routes.all_routes(lessons())
        if route is not None:
            progress.choose(route, offered, DESK)
        found = progress.overview(progress.read(DESK / "progress.json"), lessons(), DESK, offered)
        return found | {"routes": [{"id": one.id, "title": one.title} for one in offered]}
    except (Failure, OSError) as failure:
        return {"problem": str(failure)}


@cache
def catalog() -> dict[str, Any]:
    """It starts a JVM, so it waits until a learner opens an exercise."""
    exercises = contract.offered_in(library.exercises(library.JAR))
    return {name: about | {"hasSolution": bool(worked.built(SOLUTIONS / name))} for name, about in exercises.items()}


def saved() -> dict[str, Any]:
    """What progress.json has, including the code that passed each stage."""
    noted = progress.read(DESK / "progress.json")
    return {name: progress.part(noted, name) for name in ("exercises", *RECORDED)}


def record(facts: progress.Part) -> None:
    """Adds them to progress.json, whose format they have."""
    with progress.changing(DESK) as known:
        known |= importing.joined({name: facts[name] for name in RECORDED if name in facts}, known)


@cache
def review_items() -> list[practice.Item]:
    return practice.items(lessons(), NOTEBOOKS)


def questions() -> dict[str, Any]:
    """All that a review can ask, without the decks' problems."""
    return {"items": [{key: value for key, value in item.items() if key != "problems"} for item in review_items()]}


def due(day: date, seen: str | None) -> list[practice.Item]:
    """A new learner's first page does not wait for all notebooks to be read."""
    items = review_items() if (DESK / "progress.json").exists() else []
    return review.due(DESK, lessons(), items, day, None if seen is None else seen.split())


class ReviewHandler(APIHandler):
    auth_resource = "contents"

    def day(self) -> date:
        """The browser's, because a hub may be in another time zone."""
        if found := schedule.day_of(self.get_query_argument("day")):
            return found
        raise HTTPError(400)

    @authenticated
    @authorized
    async def get(self) -> None:
        try:
            self.finish({"items": await asyncio.to_thread(due, self.day(), self.get_query_argument("seen", None))})
        except (Failure, OSError) as failure:
            self.finish({"problem": str(failure)})


def hold_back_kernels(server: ServerApp) -> None:
    """The first ./course lab starts this server during set-up. Only our own page knows to wait."""
    manager: Any = server.kernel_manager
    start_kernel = manager.start_kernel

    async def start_when_ready(**options: object) -> str:
        while kernel.is_pending():
            await asyncio.sleep(first_start.POLL_SECONDS)
        return str(await start_kernel(**options))

    manager.start_kernel = start_when_ready


class ReadyHandler(APIHandler):
    auth_resource = "kernels"

    @authenticated
    @authorized
    async def get(self) -> None:
        self.finish({"isReady": not kernel.is_pending(), "hasFailed": first_start.FAILED.exists()})


class ExercisesHandler(APIHandler):
    auth_resource = "contents"

    @authenticated
    @authorized
    async def get(self, wanted: str) -> None:
        readers: dict[str, Callable[[], dict[str, Any]]] = {"catalog": catalog, "saved": saved, "questions": questions}
        try:
            self.finish(await asyncio.to_thread(readers[wanted]))
        except (Failure, OSError) as failure:
            self.finish({"problem": str(failure)})


class RecordHandler(APIHandler):
    auth_resource = "contents"

    @authenticated
    @authorized
    async def post(self) -> None:
        facts = self.get_json_body()
        if not isinstance(facts, dict):
            raise HTTPError(400)
        try:
            await asyncio.to_thread(record, facts)
            self.finish({})
        except (Failure, OSError) as failure:
            self.finish({"problem": str(failure)})


class LessonHandler(APIHandler):
    """A lesson's previews. They come only from the installed notebooks/, never from the desk."""

    auth_resource = "contents"

    @authenticated
    @authorized
    async def get(self, notebook: str) -> None:
        if notebook not in notebooks():
            raise HTTPError(404)
        built = nbformat.v4.reads((NOTEBOOKS / notebook).read_text(encoding="utf-8"))  # it joins each text's lines
        # The only copy of a picture's script may be in an output that is withheld.
        pages = map(html_of, outputs(built))
        scripts = {script["hash"]: script[0] for page in pages for script in CARRIED.finditer(page)}
        self.finish({"cells": list(previews(built.cells)), "scripts": scripts})


class ProgressHandler(APIHandler):
    auth_resource = "contents"

    @authenticated
    @authorized
    async def get(self) -> None:
        self.finish(await asyncio.to_thread(standing))

    @authenticated
    @authorized
    async def post(self) -> None:
        self.finish(await asyncio.to_thread(standing, self.get_query_argument("route")))


def prepare_desk(server: ServerApp) -> None:
    """On a hub, nobody runs ./course lab. A home folder may be open to other students, so a new desk is not."""
    news = desk.News()
    try:
        DESK.mkdir(mode=0o700, parents=True, exist_ok=True)
        desk.update(news)
    except OSError as problem:
        server.log.error("The desk %s cannot be filled: %s", DESK, problem)
    for line in news.lines():
        server.log.info("%s", line)


def load(server: ServerApp) -> None:
    """Does nothing on a server that does not show the desk."""
    top = Path(server.root_dir).resolve()
    if not DESK.is_relative_to(top):
        return
    if "JUPYTERHUB_USER" in os.environ:
        prepare_desk(server)
    if kernel.is_pending():
        hold_back_kernels(server)
    paths = {notebook: (DESK / notebook).relative_to(top).as_posix() for notebook in notebooks()}
    config = server.web_app.settings.setdefault("page_config_data", {})
    config["distsysLessons"] = paths
    config["distsysDesk"] = f"{server.base_url} {DESK}"  # one address may serve several desks in turn, and each has its own drafts
    base = url_path_join(server.base_url, "distsys")
    server.web_app.add_handlers(".*$", [(f"{base}/lessons/(.+)", LessonHandler), (f"{base}/progress", ProgressHandler),
                                        (f"{base}/exercises/(catalog|saved|questions)", ExercisesHandler),
                                        (f"{base}/review", ReviewHandler), (f"{base}/record", RecordHandler),
                                        (f"{base}/ready", ReadyHandler)])
