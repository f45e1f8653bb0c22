"""./course lab: which server is this folder's own."""

import json
import os
import tempfile
import unittest
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path
from threading import Thread
from unittest import mock

from course.base.paths import ROOT
from course.desk import lab, server

TOKEN = "abc"


class Jupyter(BaseHTTPRequestHandler):
    """Answers as a Jupyter server does, to who knows its token."""

    def do_GET(self) -> None:
        self.send_response(200 if self.path in ("/login", f"/api/status?token={TOKEN}") else 403)
        self.end_headers()

    def log_message(self, format: str, *args: object) -> None:
        pass


class Running(unittest.TestCase):
    def setUp(self) -> None:
        self.server = HTTPServer(("127.0.0.1", 0), Jupyter)
        self.addCleanup(self.server.server_close)
        Thread(target=self.server.serve_forever, kwargs={"poll_interval": 0.01}, daemon=True).start()  # shutdown waits for a poll
        self.addCleanup(self.server.shutdown)
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.runtime = Path(folder.name)
        variables = mock.patch.dict(os.environ, JUPYTER_RUNTIME_DIR=folder.name)
        variables.start()
        self.addCleanup(variables.stop)

    def note(self, name: str, **changes: object) -> None:
        server = {"port": self.server.server_port, "token": TOKEN, "root_dir": str(ROOT)} | changes
        (self.runtime / f"jpserver-{name}.json").write_text(json.dumps(server))

    def test_there_is_none(self) -> None:
        self.assertIsNone(lab.running(None))

    def test_one_that_answers_is_found(self) -> None:
        self.note("1")
        self.assertEqual(lab.running(None), lab.Address(self.server.server_port, TOKEN))
        self.assertEqual(lab.running(self.server.server_port), lab.Address(self.server.server_port, TOKEN))

    def test_a_proxy_gets_no_request_and_so_no_token(self) -> None:
        requests = []

        class Proxy(Jupyter):
            def do_GET(self) -> None:
                requests.append(self.path)
                self.send_error(503)

        proxy = self.enterContext(HTTPServer(("127.0.0.1", 0), Proxy))
        Thread(target=proxy.serve_forever, kwargs={"poll_interval": 0.01}, daemon=True).start()
        self.addCleanup(proxy.shutdown)
        self.note("1")
        with (mock.patch.dict(os.environ, http_proxy=f"http://127.0.0.1:{proxy.server_port}", no_proxy=""),
              mock.patch("urllib.request._opener", None)):  # urlopen remembers the proxies of its first call
            self.assertIsNotNone(lab.running(None))
            server.Server(mock.Mock(poll=mock.Mock(side_effect=[None, 1])), self.server.server_port, Path("log")).wait_until_it_answers()
        self.assertEqual(requests, [])

    def test_another_port_is_another_server(self) -> None:
        self.note("1")
        self.assertIsNone(lab.running(self.server.server_port - 1))

    def test_one_that_was_killed_or_serves_another_folder_is_not_meant(self) -> None:
        self.note("1", token="its port has a new owner")
        self.note("2", root_dir="/elsewhere")
        (self.runtime / "jpserver-3.json").write_text("{")
        self.assertIsNone(lab.running(None))


class Codespaces(unittest.TestCase):
    def origins(self, **variables: str) -> list[str]:
        with (tempfile.TemporaryDirectory() as folder, mock.patch.dict(os.environ, variables),
              mock.patch.object(server, "LOGS", Path(folder)), mock.patch.object(server, "stop"),
              mock.patch.object(server.subprocess, "Popen") as start,
              server.started(server.Address(8890, TOKEN), "/lab", python=Path("python"), top=ROOT, variables={}, log_name="lab")):
            return [word for word in start.call_args.args[0] if "allow_origin" in word]

    def test_only_the_forwarded_address_may_talk_to_a_kernel(self) -> None:
        names = {"CODESPACE_NAME": "ann-x7", "GITHUB_CODESPACES_PORT_FORWARDING_DOMAIN": "app.github.dev"}
        self.assertEqual(self.origins(CODESPACES="true", **names), ["--ServerApp.allow_origin=https://ann-x7-8890.app.github.dev"])
        self.assertEqual(self.origins(CODESPACES="", **names), [])


if __name__ == "__main__":
    unittest.main()
