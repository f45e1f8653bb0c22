"""Starts ./course in a temporary folder, and notes which commands have succeeded."""

import functools
import json
import os
import signal
import socket
import subprocess
import tempfile
import unittest
import urllib.request
from contextlib import contextmanager
from pathlib import Path

from course.base.paths import ROOT


def covers(*commands):
    """Marks the test of these verbs or subcommands, such as "maelstrom test". It fails unless it has run each one successfully."""
    def decorate(test):
        @functools.wraps(test)
        def checked(self):
            test(self)
            for command in commands:
                self.assertTrue(any(line.startswith(f"{command} ") for line in self.succeeded), f"this test did not run {command}")

        checked.covers = commands
        return checked

    return decorate


class Served:
    """A Jupyter server, from the JSON that its command has printed."""

    def __init__(self, line):
        self.address = json.loads(line)

    def text(self, path, body=None, method=None):
        request = urllib.request.Request(f"http://127.0.0.1:{self.address['port']}{path}", body and json.dumps(body).encode(),
                                         {"Authorization": f"token {self.address['token']}"}, method=method)
        with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request) as response:
            return response.read().decode()

    def json(self, *request):
        return json.loads(self.text(*request))


class CommandTest(unittest.TestCase):
    program = ROOT / "course"

    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory())).resolve()
        self.succeeded = []
        self.variables = {name: value for name, value in os.environ.items() if name != "COURSE_INSIDE"}
        self.variables["DISTSYS_DESK"] = str(self.folder / "desk")

    def write(self, name, content):
        """Anything but text is written as JSON."""
        file = self.folder / name
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(content if isinstance(content, str) else json.dumps(content), encoding="utf-8")
        return file

    def read(self, name):
        return (self.folder / name).read_text(encoding="utf-8")

    def course(self, *words, code=0, typed=""):
        """Requires this exit code, and returns the finished process."""
        done = subprocess.run([self.program, *words], cwd=self.folder, env=self.variables, input=typed, capture_output=True,
                              encoding="utf-8")
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        if code == 0 and not {"--help", "-h"} & set(words):
            self.note(words)
        return done

    def json(self, *words):
        return json.loads(self.course(*words, "--json").stdout)

    def note(self, words):
        self.succeeded.append(" ".join(map(str, words)) + " ")

    @contextmanager
    def serving(self, *words):
        """Runs a command that starts a Jupyter server, and ends it with Ctrl-C."""
        with socket.create_server(("127.0.0.1", 0)) as probe:
            port = probe.getsockname()[1]
        command = [self.program, *words, "--no-browser", "--json", "--port", str(port)]
        with subprocess.Popen(command, cwd=self.folder, env=self.variables, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE) as child:
            try:
                yield Served(child.stdout.readline())
            finally:
                child.send_signal(signal.SIGINT)
        self.assertEqual(child.returncode, 0)
        self.note(words)
