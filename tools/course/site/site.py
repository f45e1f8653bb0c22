"""./course site: the lessons and the manual as static files that any web server can serve. docs/site.md describes them."""

import json
import re
import shlex
import shutil
import tempfile
from collections.abc import Iterable, Iterator
from html import escape
from pathlib import Path
from typing import Any
from urllib.parse import quote

from ..base.cli_parser import Parser
from ..base.failure import WRONG_USE, YES, Failure
from ..base.paths import COMMAND, COURSE, LOCKS, LOOK, OURS, PICTURES, ROOT, SOLUTIONS, STATE, TOOLS, WEB
from ..base.process import must
from ..base.say import counted, progress, result
from ..base.steps import Step, digest, ensure
from ..content import contents, contract, worked
from ..install import editor, jdk, library, own_checks, packages
from ..teaching import leaks
from . import site_front, site_javadoc, site_levels, site_review, tab

HOME = STATE / "site"
PYTHON = HOME / "bin" / "python"
REQUIREMENTS = LOCKS / "site.txt"
TEMPLATES = TOOLS / "templates" / "site"
ASSETS = (*TEMPLATES.glob("site.*"), *(TEMPLATES / name for name in ("offline.js", "pictures.js", "search.js", "sections.js")),
          *(WEB / "shared").glob("*.css"), TEMPLATES / "exercise-page.css",
          TEMPLATES / "incident.css", PICTURES / "room/room.css", *LOOK)
WRITTEN = ".course-site"  # in the site: the files that the last run wrote, one per line

STEP = Step("site", "installing JupyterLite and Pagefind (once, for the site)", lambda: packages.inputs(str(COURSE), REQUIREMENTS),
            PYTHON.exists, lambda: packages.install(HOME, REQUIREMENTS, "site", afresh=True))


def parser() -> Parser:
    parser = Parser("site", "write a website on which the lessons can be read and run")
    parser.add_argument("folder", metavar="FOLDER", help="a new or empty folder, or one that this command has written before")
    parser.add_argument("--url", default="", help="where the site will be, such as https://example.org/course/; for its sitemap, "
                                                  "the pictures in link previews, and the links on its 404 page")
    parser.add_argument("--with-solutions", action="store_true",
                        help="offer worked solutions to the exercises; anyone who can open the site can then read them")
    parser.epilog = (
        "A second run replaces only the files that the first one wrote, which FOLDER/.course-site "
        "lists. Without --with-solutions, it removes the solutions again. Without --url, the 404 "
        "page assumes that the site is at the top of its host. The command downloads JupyterLite, "
        "CodeMirror, pako, JSZip and Pagefind, but needs no Node. To get CodeMirror from another "
        "npm registry, set npm_config_registry. A link to a file that is not published becomes "
        "plain text, but a picture in such a folder stops the command.")
    return parser


def solved_exercises() -> list[str]:
    """The exercises of all lessons. Raises a Failure if one has no worked solution."""
    exercises = [name for lesson in contents.lessons() for name in lesson.exercises]
    if missing := next((name for name in exercises if not worked.built(SOLUTIONS / name)), None):
        raise Failure(f"site: solutions/ has no worked solution for {missing}; run {COMMAND} build first, or leave out --with-solutions.")
    return exercises


def written_before(folder: Path) -> list[Path]:
    """The files of an earlier site in this folder. Refuses a folder that holds other files, unless they are hidden, like .git."""
    if folder.exists() and not folder.is_dir():
        raise Failure(f"site: {folder} is a file; choose a new or empty folder.", WRONG_USE)
    if (folder / WRITTEN).is_file():
        files = (folder / name for name in (folder / WRITTEN).read_text(encoding="utf-8").splitlines())
        return [file for file in files if file.resolve().is_relative_to(folder.resolve()) and file.is_file()]
    if folder.exists() and any(not entry.name.startswith(".") for entry in folder.iterdir()):
        raise Failure(f"site: {folder} contains other files, which could be overwritten; choose a new or empty folder.", WRONG_USE)
    return []


def checked(url: str) -> str:
    """With a final slash."""
    if url and not re.fullmatch(r"https?://[^\s/?#]+[^\s?#]*", url):
        raise Failure(f"site: --url needs an address such as https://example.org/course/, not {url}.", WRONG_USE)
    return url and f"{url.rstrip('/')}/"


def sitemap(url: str, places: list[Path]) -> bytes:
    """https://www.sitemaps.org/protocol.html"""
    listed = sorted(place.as_posix() for place in places if place.suffix == ".html" and place.name not in ("404.html", "shared.html"))
    entries = "".join(f"<url><loc>{escape(url + quote(place))}</loc></url>\n" for place in listed)
    return (f'<?xml version="1.0" encoding="UTF-8"?>\n<urlset xmlns="http://www.sitemaps.org/schemas/sitemap/0.9">\n{entries}</urlset>\n'
            ).encode()


def pages(front: dict[str, Any] | None, url: str = "") -> Iterator[tuple[Path, bytes]]:
    """The front page, the README, and everything that can be reached from it or from a lesson, by their places in the site."""
    from . import site_pages
    site = site_pages.Site(COURSE, url, None if OURS else ROOT)
    yield from ((page.place, page.content) for page in site.own_pages(front))
    todo = [Path("README.md"), Path("docs/node.md"), *site.lessons]  # each editor links to node.md
    seen = set(todo)
    while todo:
        page = site.page(todo.pop())
        yield page.place, page.content
        yield from page.images.items()
        todo += sorted(page.links - seen)
        seen |= page.links
    if not OURS:  # the checks are published in compiled form
        leaks.inspect([*(COURSE / file for file in sorted(seen) if (COURSE / file).is_file()), *own_checks.sources()])


def put(files: Iterable[tuple[Path, bytes]], folder: Path) -> None:
    for place, content in files:
        (folder / place).parent.mkdir(parents=True, exist_ok=True)
        (folder / place).write_bytes(content)


def write(folder: Path, url: str) -> int:
    """Writes the site into an empty folder, and returns how many pages it has."""
    assets = [(Path("assets", file.name), file.read_bytes()) for file in ASSETS]
    version = digest(REQUIREMENTS, tab.BUILT / "packs" / "index.bin", WEB.rglob("*.js"), tab.own_scripts(), editor.LOCK)
    worker = (TEMPLATES / "service-worker.js").read_text(encoding="utf-8").replace("{{ version }}", version)
    worker = worker.replace("{{ java }}", json.dumps(tab.java_files()))
    assets.append((Path("service-worker.js"), worker.encode()))  # at the top, because it serves only the folder that it is in
    written = dict(pages(site_front.computed() | {"levels": site_levels.computed()} if OURS else None, url))
    if url:
        assets.append((Path("sitemap.xml"), sitemap(url, list(written))))
    put([*written.items(), *assets], folder)
    # https://pagefind.app/docs/installation/, "Running via Python"
    must([PYTHON, "-m", "pagefind", "--site", folder], "site-search", "the site's search index could not be built", telling=("rror",))
    count = len(list(folder.rglob("*.html")))
    if OURS:  # after the index, since it has a search of its own
        shutil.copytree(site_javadoc.BUILT, folder / site_javadoc.PLACE)
    tab.write(PYTHON, folder)
    put(site_review.files(), folder)
    (folder / tab.PLACE / "stages.json").write_text(json.dumps(contract.offered_in(library.exercises(library.JAR))), encoding="utf-8")
    return count


def replace(old: list[Path], draft: Path, folder: Path) -> None:
    """Files that we did not write, such as a CNAME, stay."""
    new = sorted(file.relative_to(draft) for file in draft.rglob("*") if file.is_file())
    if taken := sorted({folder / file for file in new if (folder / file).exists()}.difference(old)):
        raise Failure(f"site: {taken[0]} was not written by this command and would be overwritten; move it away and run this again.")
    folder.mkdir(parents=True, exist_ok=True)
    for file in old:
        file.unlink()
    (folder / WRITTEN).write_text("".join(f"{file.as_posix()}\n" for file in new), encoding="utf-8")
    for file in new:
        (folder / file).parent.mkdir(parents=True, exist_ok=True)
        shutil.copyfile(draft / file, folder / file)


def main(arguments: list[str]) -> int:
    given = parser().parse_args(arguments)
    folder, url = Path(given.folder), checked(given.url)
    old = written_before(folder)
    if not contents.lessons() or not (COURSE / "README.md").is_file():
        raise Failure(f"site: a site needs a README.md and built lessons; {COMMAND} build makes the lessons.", WRONG_USE)
    if not OURS:
        leaks.require_current_build()
    solved = solved_exercises() if given.with_solutions else []
    if not (java := jdk.find()).tested:  # its classes are packed for natives that were written for ours
        progress(f"  warning: {jdk.untested(java)}; {jdk.remedy_for_untested()}.")
    ensure([STEP, *tab.STEPS, editor.STEP, *[site_front.STEP, site_levels.STEP, site_javadoc.STEP] * OURS])
    progress("writing the pages …")
    with tempfile.TemporaryDirectory() as draft:
        count = write(Path(draft), url)
        worked.publish(Path(draft), solved)
        replace(old, Path(draft), folder)
    serve = shlex.join(["python3", "-m", "http.server", "--bind", "127.0.0.1", "--directory", str(folder)])
    included = f", with solutions to {counted(len(solved), 'exercise')}" if solved else ""
    result(f"{counted(count, 'page')} in {folder}{included}. To open them: {serve}")
    return YES
