"""./course lab: JupyterLab on the learner's desk, at the next stop of their route."""

from contextlib import AbstractContextManager, nullcontext, suppress
from pathlib import Path
from threading import Thread

from ..base.cli_parser import Parser
from ..base.failure import WRONG_USE, YES, Failure
from ..base.paths import COMMAND, DESK, NOTEBOOKS, OURS, ROOT, WELCOME
from ..base.say import progress
from ..base.servers import Address, noted_servers
from ..content import contents, routes
from ..content.lessons import find_notebook
from ..install import environment, extension, first_start, setup
from . import server
from .progress import overview, read

# JupyterLab shows this folder and what is in it: in a checkout the docs and the built notebooks, too.
TOP = ROOT if OURS and DESK.is_relative_to(ROOT) else DESK


def parser() -> Parser:
    parser = Parser("lab", "set up what is missing and open the notebooks in JupyterLab; Ctrl-C ends it")
    parser.add_argument("notebook", nargs="?", metavar="NOTEBOOK", help="what to open; default: the next stop of your route")
    server.add_options(parser)
    return parser


def running(port: int | None) -> Address | None:
    """The server that another ./course lab has started in this folder, on this port if one is given."""
    return next((address for address, top in noted_servers() if top == TOP and port in (None, address.port) and address.answers()), None)


def trust_notebooks() -> None:
    """Whoever runs ./course trusts this checkout: its notebooks open without a warning."""
    import nbformat
    from nbformat.sign import NotebookNotary
    notary = NotebookNotary()
    for file in NOTEBOOKS.glob("*/*.ipynb"):
        try:
            notary.sign(nbformat.read(file, as_version=4))
        except Exception:  # a broken notebook is for Jupyter to complain about, when it is opened
            continue


def next_stop() -> Path:
    """The first lesson, if the course has no routes or the reader's is finished."""
    lessons, noted = contents.lessons(), {}
    with suppress(Failure):  # a kernel reports a damaged file, and puts it aside
        noted = read(DESK / "progress.json")
    found = overview(noted, lessons, DESK, routes.all_routes(lessons))
    return NOTEBOOKS / str(found["next"]["notebook"]) if found["next"] and not found["route"]["implicit"] else WELCOME


def start_page(notebook: str | None) -> str:
    """A lesson opens as the learner's copy of it, also if its built notebook was named."""
    from .desk import copy_of
    if notebook is None and not WELCOME.exists():
        return "/lab"
    file = find_notebook(notebook) if notebook else next_stop()
    if file.is_relative_to(NOTEBOOKS) and copy_of(file).exists():
        file = copy_of(file)
    if not file.is_relative_to(TOP):
        raise Failure(f"{notebook} lies outside of {TOP}; copy it into that folder to open it.", WRONG_USE)
    return f"/lab/tree/{file.relative_to(TOP)}"


def tidy_desk() -> None:
    from . import desk, moving_in
    news = desk.News()
    moving_in.move_in(news)
    desk.update(news)
    for line in news.lines():
        progress(line)


def needs_cache(arguments: list[str]) -> bool:
    """It is trained in the background, while the learner reads."""
    return False


def rest_of_setup(lab: server.Server) -> AbstractContextManager[None]:
    try:
        first_start.wait(until=lambda: lab.process.poll() is not None)
    except SystemExit:  # the learner may be typing, and only the server can save that
        progress("No cell can run yet, but JupyterLab stays open and saves your edits.\n"
                 f"Press Ctrl-C, fix the problem above, and run {COMMAND} lab again. {COMMAND} doctor checks this machine.")
        return nullcontext()
    return setup.cache_meanwhile() if lab.process.poll() is None else nullcontext()


def main(arguments: list[str]) -> int:
    options = parser().parse_args(arguments)
    if already := running(options.port):  # its notebooks are open: what is new comes to the desk at the next start
        progress("JupyterLab is running already, in another terminal; Ctrl-C there ends it.")
        already.show(start_page(options.notebook), options.json, not options.no_browser)
        first_start.wait(until=lambda: False)  # if its set-up has failed, this is the next attempt
        return YES
    address = server.new_address(options.port)
    tidy_desk()
    page = start_page(options.notebook)
    variables = {"DISTSYS_DESK": str(DESK), first_start.CHILD: ""}
    with server.started(address, page, python=environment.python(), top=TOP, variables=variables, log_name="lab") as lab:
        trust_notebooks()
        lab.wait_until_it_answers()
        progress("JupyterLab is running; Ctrl-C ends it.")
        address.show(page, options.json, not options.no_browser)
        Thread(target=extension.add_grammar, daemon=True).start()  # in case set-up could not get it
        return lab.wait_for_ctrl_c(meanwhile=lambda: rest_of_setup(lab))
