"""Turns a file of the course into a page of the site. Pages keep the places of their files, so relative links need only new extensions."""

import json
import os
import re
from dataclasses import dataclass, field
from html import escape, unescape
from itertools import groupby
from pathlib import Path
from urllib.parse import quote, unquote, urlsplit

from jinja2 import Environment, FileSystemLoader, StrictUndefined

from . import contents
from .failure import Failure
from .lessons import number_of
from .paths import TOOLS
from .site_cells import cells
from .site_text import Prose, listing
from .tab import PLACE

TEMPLATES = Environment(loader=FileSystemLoader(TOOLS / "templates" / "site"), autoescape=True, undefined=StrictUndefined,
                        trim_blocks=True, lstrip_blocks=True)
PICTURES = {".png", ".svg", ".jpg"}
# Nothing else is published, whatever links to it: not solutions/ or lessons/, which hold the reference answers, nor anyone's desk.
PUBLIC = ("README.md", "CONTRIBUTING.md", "docs", "notebooks", "exercises", "lib/src/main")
LINK = re.compile(r'<a href="(?P<address>[^"]*)"[^>]*>(?P<words>.*?)</a>', re.S)
IMAGE = re.compile(r'<img src="(?P<address>(?!data:)[^"]*)"')


@dataclass
class Page:
    """`links` are the files of the course that it refers to."""

    place: Path
    content: bytes = b""
    links: set[Path] = field(default_factory=set)


def place_of(file: Path) -> Path:
    if file.suffix in PICTURES:
        return file
    if file.name == "README.md":
        return file.with_name("index.html")
    return file.with_suffix(".html") if file.suffix in (".md", ".ipynb") else file.with_name(f"{file.name}.html")


def relative_address(start: Path, file: Path) -> str:
    """The address of a file's page, as seen from the page of another file. It is relative, so the site works below any path."""
    return quote(os.path.relpath(place_of(file), start.parent))


class Site:
    """All paths are relative to the course's folder, `root`."""

    def __init__(self, root: Path) -> None:
        self.root = root
        self.lessons = {Path("notebooks", lesson.notebook): lesson for lesson in contents.lessons(root / "notebooks")}

    def page(self, file: Path) -> Page:
        page = Page(place_of(file))
        if file.suffix in PICTURES:
            page.content = (self.root / file).read_bytes()
            return page
        prose = Prose()
        body = self.linked(self.body(file, prose), file, page.links)
        if file == Path("README.md") and self.lessons:  # its first link says how to get this site; here it can lead into it
            start = self.running(next(iter(self.lessons)), "")
            body = LINK.sub(lambda link: f'<a class="start" href="{start}">{link["words"]}</a>', body, count=1)
        title = next((heading.text for heading in prose.headings if heading.level == 1), file.name)
        order = list(self.lessons)
        at = order.index(file) if file in self.lessons else None
        page.content = TEMPLATES.get_template("page.html").render(
            title=title, body=body, top="../" * len(file.parent.parts), sections=[one for one in prose.headings if one.level == 2],
            searched=at is not None or file.parts[0] == "docs", number=number_of(file.stem) if at is not None else "",
            running=self.running(file),
            parts=[(part, [self.entry(file, lesson) for lesson in lessons])
                   for part, lessons in groupby(order, lambda lesson: self.lessons[lesson].part)],
            previous=self.entry(file, order[at - 1]) if at else None,
            following=self.entry(file, order[at + 1]) if at is not None and order[at + 1:] else None).encode()
        return page

    def running(self, file: Path, top: str = "../../") -> str:
        """The address at which a lesson runs in the browser; empty for other files. `top` leads to the top of the site."""
        return f"{top}{PLACE}/notebooks/index.html?path={quote(self.lessons[file].notebook)}" if file in self.lessons else ""

    def entry(self, start: Path, lesson: Path) -> dict[str, object]:
        return {"title": self.lessons[lesson].title, "address": relative_address(start, lesson), "current": lesson == start}

    def body(self, file: Path, prose: Prose) -> str:
        text = (self.root / file).read_text(encoding="utf-8")
        if file.suffix == ".md":
            return f'<div class="prose">{prose.html(text)}</div>'
        if file.suffix == ".ipynb":
            return "\n".join(cells(json.loads(text)["cells"], prose, self.running(file)))
        return f"<h1>{escape(file.name)}</h1>{listing(text, file.suffix[1:])}"

    def linked(self, html: str, start: Path, found: set[Path]) -> str:
        """Points links at pages, and adds their files to `found`. A link to what is not published becomes plain text."""
        def address(given: str) -> str | None:
            parts = urlsplit(unescape(given))
            if parts.scheme or parts.netloc or not parts.path:
                return given
            file = Path(os.path.normpath(start.parent / unquote(parts.path)))
            if not (self.root / file).exists():
                raise Failure(f"site: {start} has a link to {parts.path}, which does not exist.")
            if not (self.root / file).is_file() or not any(map(file.is_relative_to, PUBLIC)):
                return None
            found.add(file)
            return escape(relative_address(start, file) + (f"#{parts.fragment}" if parts.fragment else ""))

        def link(match: re.Match[str]) -> str:
            there = address(match["address"])
            return match["words"] if there is None else match[0].replace(match["address"], there, 1)

        return IMAGE.sub(lambda match: f'<img src="{address(match["address"]) or ""}"', LINK.sub(link, html))
