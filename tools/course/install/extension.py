"""Installs the JupyterLab extension of web/lab/, and its half in the server: docs/jupyterlab.md."""

import shutil
from pathlib import Path

from ..base.failure import Failure
from ..base.paths import COURSE, DRAFT_SCRIPT, HUB_DESK, LOOK, TOOLS, WEB
from ..base.say import progress
from ..base.steps import Step, digest, write_atomically
from . import editor, environment, practice_script
from .jupyter_settings import SERVER_MODULE

NAME = "distsys-course"
# Binder's or a hub's server has neither our variables nor our path, and its terminals must not inherit them.
# A hub sets JUPYTERHUB_USER: https://jupyterhub.readthedocs.io/en/stable/reference/spawners.html
LOADER = '''"""Written by the course's set-up. It loads tools/course/lab_server.py."""
import os
import sys
from pathlib import Path


def _load_jupyter_server_extension(server):
    top, desk = Path(server.root_dir).resolve(), os.environ.get("DISTSYS_DESK") or {desk!r}
    is_shown = desk and Path(desk).resolve().is_relative_to(top) and os.access(desk, os.W_OK)
    if "JUPYTERHUB_USER" in os.environ and not is_shown:
        desk = os.environ.setdefault("DISTSYS_DESK", str(top / {own_desk!r}))  # for kernels and terminals too
    before = dict(os.environ)
    os.environ.update(DISTSYS_FOLDER={course!r}, DISTSYS_DESK=desk)
    sys.path.insert(0, {tools!r})
    try:
        from course.lab_server import load
    finally:
        del sys.path[0]
        os.environ.clear()
        os.environ.update(before)
    load(server)


def _jupyter_server_extension_points():
    return [dict(module=__name__)]
'''


def folder() -> Path:
    return environment.prefix() / "share" / "jupyter" / "labextensions" / NAME


def loaders() -> list[Path]:
    """Debian's Python calls the folder dist-packages, and conda's has it under two names."""
    return sorted({packages.resolve() / f"{SERVER_MODULE}.py" for packages in environment.prefix().glob("lib/python*/*-packages")})


def loader() -> str:
    desk = environment.for_kernels().get("DISTSYS_DEFAULT_DESK", "")
    return LOADER.format(course=str(COURSE), desk=desk, own_desk=HUB_DESK, tools=str(TOOLS))


def assemble(target: Path, scripts: str = "static") -> None:
    """As in the site, a front end's scripts and the shared ones end up in one folder, of this name."""
    for source in (WEB / "lab" / "static", WEB / "shared"):
        shutil.copytree(source, target / scripts, dirs_exist_ok=True)
    for file in (*LOOK, DRAFT_SCRIPT):
        shutil.copyfile(file, target / scripts / file.name)
    write_atomically(target / scripts / practice_script.NAME, practice_script.module())
    package = (WEB / "lab" / "package.json").read_text(encoding="utf-8")
    write_atomically(target / "package.json", package.replace('"static/', f'"{scripts}/'))


def scripts_folder() -> Path:
    """Each version has its own, since JupyterLab lets browsers keep an extension's files for a year: static_immutable_cache in
    jupyter_server's FileFindHandler."""
    return folder() / f"static-{inputs()}"


def add_grammar() -> None:
    """JupyterLab's own Java grammar is too old for records. It also lacks CodeMirror's diff view. Set-up goes on without them."""
    grammar, version = scripts_folder() / "editor", digest(editor.LOCK, "all packages")
    if (grammar / version).exists():
        return
    try:
        editor.download_into(grammar, attempts=1)
        (grammar / version).touch()
    except (Failure, OSError) as cause:
        progress(f"  note: {cause}\n  Without its Java grammar, you must run a lesson's cells in order. The next start tries again.")


def install() -> None:
    scripts = scripts_folder()
    assemble(folder(), scripts.name)
    for earlier in set(folder().glob("static*")) - {scripts}:
        if (earlier / "editor").exists() and not (scripts / "editor").exists():
            (earlier / "editor").rename(scripts / "editor")  # saves a download
        shutil.rmtree(earlier)
    for file in loaders():
        write_atomically(file, loader())
    add_grammar()


def inputs() -> str:
    return digest(loader(), practice_script.module(), editor.LOCK, (WEB / "lab").rglob("*.*"), (WEB / "shared").rglob("*.*"), LOOK,
                  DRAFT_SCRIPT)


STEP = Step("extension", "installing the JupyterLab extension", inputs, lambda: folder().exists(), install, 1)
