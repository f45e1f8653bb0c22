"""Finds the Jupyter servers that were started in this course's folder."""

import json
import os
import urllib.error
import urllib.request
import webbrowser
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from urllib.parse import quote

from .paths import STATE
from .say import result

ANSWER_SECONDS = 5
FORMGRADER_NOTES = STATE / "jupyter" / "formgrader"


def ping(url: str) -> None:
    """Raises an OSError unless our server answers.

    A proxy cannot reach it and must not see its token, so none is used:
    https://docs.python.org/3/library/urllib.request.html#urllib.request.ProxyHandler
    """
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    opener.open(url, timeout=ANSWER_SECONDS).close()


@dataclass(frozen=True)
class Address:
    """Where a server of this folder is, and its token."""

    port: int
    token: str

    def of(self, page: str) -> str:
        return f"http://127.0.0.1:{self.port}{quote(page)}?token={quote(self.token)}"

    def answers(self) -> bool:
        try:
            ping(self.of("/api/status"))
            return True
        except (urllib.error.URLError, OSError):
            return False

    def show(self, page: str, as_json: bool, browser: bool) -> None:
        url = self.of(page)
        result(json.dumps({"url": url, "port": self.port, "token": self.token}) if as_json else url)
        if browser:
            webbrowser.open(url)


def noted_servers(folder: Path | None = None) -> Iterator[tuple[Address, Path]]:
    """Each server with the folder that it shows, from the files that `jupyter server list` reads.

    A server that was killed leaves its file behind, so ask whether it answers.
    """
    for note in sorted((folder or Path(os.environ["JUPYTER_RUNTIME_DIR"])).glob("jpserver-*.json")):
        try:
            about = json.loads(note.read_text(encoding="utf-8"))
            found = Address(about["port"], about["token"]), Path(about["root_dir"])
        except (OSError, ValueError, KeyError):
            continue
        yield found
