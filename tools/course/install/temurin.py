"""Fetches a JDK into the course's own folder, where the machine has none that will do: Eclipse Temurin, from Adoptium's API.

What is downloaded is unpacked only if its SHA-256 is the one that the API says. The download is left to pooch, which the private Python
environment has; so that part of this module runs there, as a program.
"""

import os
import platform
import shutil
import subprocess
import sys
import sysconfig
from contextlib import suppress
from pathlib import Path
from typing import Any

from ..base.failure import NO, YES, Failure
from ..base.paths import COMMAND, STATE, TOOLS, shown
from ..base.say import clear, progress, transient
from ..base.steps import ensure, exclusively, stamp, stamped
from . import environment, jdk

API = "https://api.adoptium.net"
MIRROR = "DISTSYS_ADOPTIUM"  # names another server that speaks as the API does
# as Python calls them -> as the API does; it knows others by Python's name
ARCHITECTURES = {"x86_64": "x64", "amd64": "x64", "arm64": "aarch64"}
SECONDS = 30  # of silence, then the network is given up
CHUNK = 1 << 20


def at_terminal() -> bool:
    return sys.stdin.isatty() and sys.stderr.isatty()


def offered(why: str) -> bool:
    """Whether the JDK is there now, because a person at the terminal said yes to having it fetched."""
    if not at_terminal():
        return False
    progress(f"{why}.")
    print(f"Shall I fetch Temurin {jdk.NEEDED} into {shown(jdk.OWN)}, for the course alone? [Y/n] ", end="", file=sys.stderr, flush=True)
    if sys.stdin.readline().lower() not in ("\n", "y\n", "yes\n"):  # Ctrl-D ends the line with nothing
        return False
    fetch()
    return True


def offer_tested() -> None:
    """If the machine has only a newer JDK, says so once and offers ours. Whatever the answer, the command goes on."""
    found = jdk.find()
    told = "jdk-offered" if at_terminal() else "jdk-noted"  # a note in a script's log must not use up the offer
    if found.tested or os.environ.get("DISTSYS_JAVA_HOME") or found.version in (stamped(told), stamped("jdk-offered")):
        return
    try:
        if not at_terminal():
            progress(f"note: {jdk.untested(found)}; {jdk.remedy_for_untested()}.")
        elif not offered(jdk.untested(found)):
            progress(f"Using JDK {found.version}. If you change your mind, {jdk.remedy_for_untested()}.")
    except Failure as failure:
        progress(f"note: {failure}\nUsing JDK {found.version} for now; {jdk.remedy_for_untested()}.")
    with suppress(OSError):  # on a hub, the course's folder may be read-only
        stamp(told, found.version)


def fetch() -> None:
    """Puts the newest release where jdk.find() looks first."""
    with exclusively():
        ensure(environment.steps())
        done = subprocess.run([environment.python(), "-X", "utf8", "-m", __name__], cwd=TOOLS, stdout=subprocess.PIPE, text=True)
    if done.returncode != YES:
        raise Failure(done.stdout.strip() or "the JDK could not be fetched; install one instead.")


def query() -> dict[str, str]:
    """Of GET /v3/assets/latest/{feature_version}/{jvm_impl} (AssetsResource.kt of github.com/adoptium/api.adoptium.net)."""
    machine = platform.machine().lower()
    musl = "musl" in str(sysconfig.get_config_var("HOST_GNU_TYPE"))
    system = "mac" if sys.platform == "darwin" else "alpine-linux" if musl else "linux"
    return {"os": system, "architecture": ARCHITECTURES.get(machine, machine), "image_type": "jdk", "vendor": "eclipse"}


class Progress:
    """What pooch tells of a download, in its terms."""

    total = done = 0

    def update(self, size: int) -> None:
        self.done += size
        transient(f"  {min(self.done, self.total) >> 20} of {self.total >> 20} MB")

    def reset(self) -> None:
        self.done = 0

    def close(self) -> None:
        clear()


def newest(api: str) -> dict[str, Any]:
    """The API's description of the archive: its name, link, size and checksum."""
    import requests
    asked = query()
    answer = requests.get(f"{api}/v3/assets/latest/{jdk.NEEDED}/hotspot", params=asked, timeout=SECONDS)
    answer.raise_for_status()
    found = answer.json()
    if not found:
        raise Failure(f"Adoptium has no JDK {jdk.NEEDED} for {asked['os']} on {asked['architecture']}; install one from elsewhere.")
    package: dict[str, Any] = found[0]["binary"]["package"]
    if not package.get("checksum"):  # the API may leave it out
        raise Failure(f"Adoptium names no checksum for {package['name']}, so it was not fetched; install a JDK {jdk.NEEDED} yourself.")
    return package


def install(api: str, home: Path) -> None:
    """Downloads, compares, unpacks; only a whole JDK gets to `home`."""
    import pooch
    package = newest(api)
    progress(f"fetching {package['name']} ({package['size'] >> 20} MB) …")
    draft = home.with_name("jdk.draft")
    shutil.rmtree(draft, ignore_errors=True)
    pooch.get_logger().setLevel("ERROR")
    try:
        files = pooch.retrieve(package["link"], f"sha256:{package['checksum']}", fname="archive.tar.gz", path=draft,
                               downloader=pooch.HTTPDownloader(progressbar=Progress(), chunk_size=CHUNK, timeout=SECONDS),
                               processor=pooch.Untar())
        # on macOS the JDK is a folder inside the archive's
        unpacked = next((Path(file).parent for file in files if Path(file).name == "release" and jdk.read(Path(file).parent)), None)
        if unpacked is None:
            raise Failure(f"{package['name']} holds no JDK; install one yourself.")
        with suppress(FileNotFoundError):
            home.rename(draft / "replaced")  # in one move: a half-deleted JDK would still be found
        unpacked.rename(home)
    finally:
        shutil.rmtree(draft, ignore_errors=True)


def origin(problem: BaseException) -> str:
    """What went wrong at first: libraries wrap a refused connection in four other mistakes."""
    while problem.__context__:
        problem = problem.__context__
    return str(problem).splitlines()[0] if str(problem) else type(problem).__name__


def main() -> int:
    """Says on stdout why it failed."""
    api = os.environ.get(MIRROR, API).rstrip("/")
    try:
        install(api, jdk.OWN)
        return YES
    except Failure as failure:
        print(failure)
    except ValueError as problem:  # pooch's word for another checksum; requests' for an answer that is no JSON
        print(f"what {api} sent is damaged, so nothing was installed ({str(problem).splitlines()[0]}); "
              f"run {COMMAND} setup --fetch-jdk again.")
    except OSError as problem:  # requests' exceptions are some of them
        print(f"the JDK could not be fetched from {api} ({origin(problem)}); is the network there, and room in {STATE}?")
    return NO


if __name__ == "__main__":
    sys.exit(main())
