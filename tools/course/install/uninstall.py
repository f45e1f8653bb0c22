"""./course uninstall: undoes set-up. The desk, runs in store/ and gradebooks are the user's, and stay."""

import argparse
import shutil
from pathlib import Path

from ..base.cli_parser import Parser
from ..base.failure import YES, Failure
from ..base.paths import ASSEMBLED, COMMAND, DESK, INSTALLED, MODULES, OURS, ROOT, STATE
from ..base.say import result
from ..base.servers import FORMGRADER_NOTES, noted_servers
from . import artifact, environment, extension, jupyter_settings, kernel, user_kernel, wheel_library

HELP = """\
Third-party jars stay in ~/.m2, because other projects may use them.
In a course of your own, only that course's .course/ is removed.

After setup --in-place, the kernel, the JupyterLab extension and the course's
Jupyter settings are also taken out of that Python. Its packages and other
settings stay. A setting that set-up replaced, such as your own
extension_manager, does not come back."""


def ours() -> list[Path]:
    """What set-up has made. The installed command has also unpacked the course, and noted the names: tools/installed/unpacking.py."""
    if not OURS:
        return [STATE]  # other courses share the rest
    unpacked = (STATE / "package").read_text(encoding="utf-8").splitlines()[1:] if INSTALLED else []
    return [artifact.folder(), artifact.folder(artifact.ENGINE_NAME), ASSEMBLED, *(module / "target" for module in MODULES),
            *(ROOT / name for name in unpacked), *([wheel_library.cache()] if INSTALLED else []), STATE]


def in_image() -> list[Path]:
    """What setup --in-place has put into a Python that is not ours."""
    return [kernel.homes(), kernel.specification_file().parent, extension.folder(), *extension.loaders()] if environment.in_place() else []


def remove(places: list[Path]) -> int:
    """Returns how many bytes are free now."""
    freed = 0
    for place in places:
        freed += sum(file.lstat().st_size for file in (place, *place.rglob("*")) if file.is_file() and not file.is_symlink())
        if place.is_dir() and not place.is_symlink():
            shutil.rmtree(place)
        else:
            place.unlink(missing_ok=True)
    return freed


def parser() -> Parser:
    parser = Parser("uninstall", "remove everything that set-up has installed, including what\n"
                                 f"programs built with {COMMAND} node need; "
                                 "your desk, runs and gradebooks stay")
    parser.epilog = HELP
    parser.formatter_class = argparse.RawDescriptionHelpFormatter
    return parser


def main(arguments: list[str]) -> int:
    parser().parse_args(arguments)
    if any(address.answers() for address, _ in (*noted_servers(), *noted_servers(FORMGRADER_NOTES))):
        raise Failure("uninstall: JupyterLab is still running; end it with Ctrl-C in its terminal, and run this again.")
    registered = user_kernel.registered()
    places = [*in_image(), *([registered.parent] if registered else []), *ours()]
    if holder := next((place for place in places if DESK.exists() and DESK.is_relative_to(place)), None):
        raise Failure(f"uninstall: your desk is inside {holder}, which would be removed; move it elsewhere, and run this again.")
    if environment.in_place():
        jupyter_settings.remove(kernel.NAME)
    freed = remove(places)
    if INSTALLED and not any(ROOT.iterdir()):
        ROOT.rmdir()
    result(f"Removed {freed / 1e6:.0f} MB. " + ("pipx uninstall distsys removes the command itself." if INSTALLED and OURS
                                                  else f"{COMMAND} setup installs everything again."))
    return YES
