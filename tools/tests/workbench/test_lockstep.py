"""The launchers for Python and Node, driven by the protocol of docs/lock-step.md."""

import socket
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from course.base.paths import ROOT
from ..depth import needs_node, slow

HERE = ROOT / "lib/engine/src/main/resources/distsys/run/program"
PYTHON, NODE = [sys.executable, HERE / "python/lockstep.py"], ["node", "-r", HERE / "node/lockstep.cjs"]
LONG = "@" + "é" * 70_000  # longer than a pipe's buffer, and it looks like the end of a step
ASYNC = "async def main():\n loop = asyncio.get_running_loop(); %s\n await asyncio.sleep(2); print(line, end='')\n" \
        " await asyncio.to_thread(input)\nasyncio.run(main())"
LINES = "require('readline').createInterface(process.stdin).on('line', line => %s)"


def run(name, source, seed=1):
    """Sends LONG at 10 s, and takes empty steps at 11 s and 13 s. In the output, timers are cut to whole seconds."""
    python = name.endswith(".py")
    with tempfile.TemporaryDirectory() as folder:
        file = Path(folder, name)
        file.write_text("import asyncio, datetime, os, random, secrets, select, sys, threading, time, uuid\n" * python + source)
        done = subprocess.run([*(PYTHON if python else NODE), file], capture_output=True, encoding="utf-8", timeout=60,
                              input=f"{seed} {10**10}\n{10**10} {LONG}\n{11 * 10**9} \n{13 * 10**9} \n")
    return [line[:3] if line[:1] == "@" else line for line in (done.stdout + done.stderr).replace(LONG, "LONG").splitlines()]


class Launchers(unittest.TestCase):
    def check(self, name, echoes, draws, thread):
        for source in echoes:
            self.assertEqual(["@12", "@12", " LONG", "@0"], run(name, source), source)
        first, again, other = (run(name, draws, seed) for seed in (1, 1, 2))
        self.assertEqual(first, again)
        self.assertRegex(first[0], "^1970-01-01.00:00:10")
        self.assertFalse(set(first[1].split()) & set(other[1].split()))
        self.assertRegex("\n".join(run(name, thread)), f"^!started a thread at {name}:2, .*$")

    def check_refusals(self, name, cases):
        """PORT belongs to this test, so a refusal that fails reaches nothing else."""
        for source, what in cases.items():
            kind = socket.SOCK_DGRAM if "dgram" in source.lower() else socket.SOCK_STREAM
            with self.subTest(source), socket.socket(type=kind) as own:
                own.bind(("127.0.0.1", 0))
                lines = run(name, source.replace("PORT", str(own.getsockname()[1])))
                self.assertRegex("\n".join(lines), f"^!{what} at {name}:{2 if name.endswith('.py') else 1}, .*$")

    @slow
    def test_python_refusals(self):
        self.check_refusals("node.py", {
            "import socket; socket.create_server(('127.0.0.1', 0))": "opened a socket",
            "asyncio.run(asyncio.open_connection('127.0.0.1', PORT))": "opened a socket",
            "import socket; socket.socket(type=socket.SOCK_DGRAM).sendto(b'', ('127.0.0.1', PORT))": "opened a socket",
            "import subprocess; subprocess.run('true')": "started a process",
            "os.system('true')": "started a process",
            "os.fork()": "started a process",
            "import signal; signal.alarm(1)": "set an alarm",
            "open(0)": "reopened stdin",
        })

    @slow
    @needs_node
    def test_node_refusals(self):
        self.check_refusals("node.js", {
            "require('net').createServer().listen(0, '127.0.0.1').unref()": "opened a socket",
            "require('http').get('http://127.0.0.1:PORT')": "opened a socket",
            "fetch('http://127.0.0.1:PORT')": "opened a socket",
            "require('dgram').createSocket('udp4')": "opened a socket",
            "require('child_process').execSync('true')": "started a process",
            "require('fs').readFileSync(0)": "read its input without process.stdin",
        })

    def test_python(self):
        self.check("node.py", [
            "for line in sys.stdin: time.sleep(2); print(line, end='')",
            "import io; sys.stdout = io.TextIOWrapper(sys.stdout.buffer, 'utf-8', line_buffering=True)\n"
            "line = input(); select.select([sys.stdin], [], [], 2); print(line); input()",
            ASYNC % "line = await loop.run_in_executor(None, lambda: sys.stdin.readline())",
            ASYNC % "r = asyncio.StreamReader(2**20); await loop.connect_read_pipe(lambda: asyncio.StreamReaderProtocol(r), sys.stdin)\n"
                    " line = (await r.readline()).decode()",
        ], "print(datetime.datetime.now(datetime.timezone.utc), time.time_ns(), time.monotonic()); random.seed()\n"
           "print(random.random(), random.Random().random(), uuid.uuid1(), uuid.uuid4(), secrets.token_hex(), os.getpid())",
           "threading.Timer(1, print).start()")

    @slow
    @needs_node
    def test_node(self):
        self.check("node.js", [
            LINES % "{ clearTimeout(setTimeout(console.log, 500, 'cleared')); setTimeout(console.log, 2000, line).unref() }",
            LINES % "{ const t = setTimeout(() => { console.log(line); clearTimeout(t); t.refresh() }, 2000) }",
            LINES % "setImmediate(() => setImmediate(() => AbortSignal.timeout(2000).onabort = () => console.log(line)))",
            LINES % "import('node:timers/promises').then(timers => timers.setTimeout(2000, line)).then(console.log)",
        ], "console.log(new Date(), performance.now(), process.hrtime()); const c = require('crypto');"
           "console.log(Math.random(), c.randomUUID(), c.randomInt(1e9), c.getRandomValues(new Uint32Array(2))[1], process.pid)",
           "\nnew (require('worker_threads').Worker)('', { eval: true })")
