"""A JDK is fetched: from a server here that speaks as Adoptium's API does. Skipped where pooch is not installed."""

import contextlib
import hashlib
import io
import json
import os
import tarfile
import tempfile
import unittest
from http.server import BaseHTTPRequestHandler, HTTPServer
from importlib.util import find_spec
from pathlib import Path
from threading import Thread
from unittest import mock
from urllib.parse import parse_qs, urlsplit

from course.install import jdk, temurin


def archive(folder: str, version: str = "25.0.3") -> bytes:
    """As Temurin's are built: one folder, and in it, on macOS, Contents/Home."""
    packed = io.BytesIO()
    with tarfile.open(fileobj=packed, mode="w:gz") as tar:
        for name, text in (("release", f'JAVA_VERSION="{version}"\n'), ("bin/java", "#!/bin/sh\n"), ("bin/javac", "")):
            entry = tarfile.TarInfo(f"{folder}/{name}")
            entry.size, entry.mode = len(text), 0o755
            tar.addfile(entry, io.BytesIO(text.encode()))
    return packed.getvalue()


class Adoptium(BaseHTTPRequestHandler):
    """GET /v3/assets/latest/25/hotspot describes the archive that the server holds; any other path is the archive."""

    def do_GET(self) -> None:
        asked = urlsplit(self.path)
        found = self.server.found
        if asked.path == "/v3/assets/latest/25/hotspot":
            self.server.asked = {name: values[0] for name, values in parse_qs(asked.query).items()}
            found = json.dumps(self.server.assets).encode()
        self.send_response(200)
        self.send_header("Content-Length", str(len(found)))
        self.end_headers()
        self.wfile.write(found)

    def log_message(self, format: str, *args: object) -> None:
        pass


@unittest.skipUnless(find_spec("pooch"), "pooch is not installed")
class Fetch(unittest.TestCase):
    def setUp(self) -> None:
        self.home = Path(self.enterContext(tempfile.TemporaryDirectory())) / "jdk"
        self.enterContext(mock.patch.object(jdk, "OWN", self.home))
        self.enterContext(contextlib.redirect_stderr(io.StringIO()))
        self.server = HTTPServer(("127.0.0.1", 0), Adoptium)
        self.addCleanup(self.server.server_close)
        Thread(target=self.server.serve_forever, kwargs={"poll_interval": 0.01}, daemon=True).start()  # shutdown waits for a poll
        self.addCleanup(self.server.shutdown)
        self.api = f"http://127.0.0.1:{self.server.server_port}"
        self.enterContext(mock.patch.dict(os.environ, {temurin.MIRROR: self.api + "/", "NO_PROXY": "127.0.0.1"}))

    def offer(self, found: bytes, **changes: object) -> None:
        checksum = hashlib.sha256(found).hexdigest()
        package = {"name": "OpenJDK25U-jdk.tar.gz", "link": f"{self.api}/archive", "size": len(found), "checksum": checksum}
        self.server.found, self.server.assets = found, [{"binary": {"package": package | changes}}]

    def fetch(self) -> tuple[int, str]:
        with contextlib.redirect_stdout(io.StringIO()) as said:
            code = temurin.main()
        return code, said.getvalue()

    def assert_refused(self, *words: str) -> None:
        code, said = self.fetch()
        self.assertEqual((code, len(said.splitlines())), (1, 1), said)
        for word in words:
            self.assertIn(word, said)
        self.assertEqual(list(self.home.parent.iterdir()), [])

    def test_it_is_found_afterwards(self) -> None:
        for folder in ("jdk-25.0.3+9", "jdk-25.0.3+9/Contents/Home"):
            with self.subTest(folder):
                self.offer(archive(folder))
                self.assertEqual(self.fetch(), (0, ""))
                self.assertEqual(jdk.find(), jdk.Jdk(self.home, "25.0.3", True))
                self.assertEqual(os.listdir(self.home.parent), ["jdk"])

    def test_the_archive_for_this_machine_is_asked_for(self) -> None:
        self.offer(archive("jdk"))
        for system, machine, os_name, architecture in (
                ("linux", "x86_64", "linux", "x64"), ("linux", "aarch64", "linux", "aarch64"), ("darwin", "arm64", "mac", "aarch64")):
            with self.subTest(machine=machine), mock.patch("sys.platform", system), mock.patch("platform.machine", return_value=machine):
                self.fetch()
                self.assertEqual((self.server.asked["os"], self.server.asked["architecture"]), (os_name, architecture))

    def test_another_checksum_installs_nothing(self) -> None:
        self.offer(archive("jdk"), checksum="0" * 64)
        self.assert_refused("damaged", "nothing was installed", "--fetch-jdk")

    def test_no_checksum_no_download(self) -> None:
        self.offer(archive("jdk"), checksum=None)
        self.assert_refused("no checksum")

    def test_none_for_this_machine(self) -> None:
        self.server.found, self.server.assets = b"", []
        self.assert_refused("Adoptium has no JDK 25")

    def test_an_archive_without_a_jdk(self) -> None:
        self.offer(archive("jdk", version="none"))
        self.assert_refused("holds no JDK")

    def test_no_network(self) -> None:
        self.server.shutdown()
        self.server.server_close()
        self.assert_refused(f"{self.api} ([Errno", "Connection refused); is the network there")


class Offer(unittest.TestCase):
    """Only a person is asked."""

    def offered(self, answer: str, terminal: bool = True) -> tuple[bool, bool]:
        person, screen = io.StringIO(answer), io.StringIO()
        person.isatty = screen.isatty = lambda: terminal
        with mock.patch("sys.stdin", person), mock.patch("sys.stderr", screen), mock.patch.object(temurin, "fetch") as fetch:
            return temurin.offered("a JDK is needed"), fetch.called

    def test_yes_no_and_a_script(self) -> None:
        for answer, expected in (("\n", True), ("y\n", True), ("n\n", False), ("", False)):
            with self.subTest(answer=answer):
                self.assertEqual(self.offered(answer), (expected, expected))
        self.assertEqual(self.offered("y\n", terminal=False), (False, False))


if __name__ == "__main__":
    unittest.main()
