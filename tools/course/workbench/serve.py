"""./course serve: the learner's store as a real service. The library does the work: docs/serve.md."""

import argparse
import json
import os
import re
import signal
from collections.abc import Callable
from pathlib import Path

from ..base.cli_parser import Parser
from ..base.failure import NO, WRONG_USE, Failure
from ..base.paths import COMMAND, DESK
from ..base.process import without_java_options
from ..install import jdk, library, setup

MAX_SERVERS = 8  # as in distsys.serve.wire.Ids
ADDRESS = re.compile(r"(?:[\w.-]+|\[[\w:.%]+\]):(\d{1,5})", re.ASCII)


def number(lowest: int, highest: int) -> Callable[[str], int]:
    def parse(text: str) -> int:
        if not text.isdecimal() or not lowest <= int(text) <= highest:
            raise argparse.ArgumentTypeError(f"expected a whole number from {lowest} to {highest}, not {text}")
        return int(text)
    return parse


def server(text: str) -> int:
    if not re.fullmatch(f"n?[0-{MAX_SERVERS - 1}]", text):
        raise argparse.ArgumentTypeError(f"expected a server's name, such as n0, not {text}")
    return int(text[-1])


def addresses(text: str) -> list[str]:
    peers = text.replace(",", " ").split()
    for peer in peers:
        found = ADDRESS.fullmatch(peer)
        if not found or not 0 < int(found[1]) < 65536:
            raise argparse.ArgumentTypeError(f"expected HOST:PORT, not {peer}")
    if not 2 <= len(peers) <= MAX_SERVERS or len(set(peers)) < len(peers):
        raise argparse.ArgumentTypeError(f"expected 2 to {MAX_SERVERS} different addresses, separated by commas")
    return peers


def seconds(text: str) -> float:
    if not re.fullmatch(r"\d{1,9}(\.\d+)?s?", text):
        raise argparse.ArgumentTypeError(f"expected seconds, such as 2.5, not {text}")
    return float(text.removesuffix("s"))


def parser() -> Parser:
    parser = Parser("serve", "run your Raft (lab 46) and your store (lab 60) as three servers that answer Redis clients; "
                             "for learning, not for data that matters")
    parser.epilog = ("A MyRaft in the files is used even if it passes no check. "
                     "Helper methods outside a class need distinct names.")
    parser.add_argument("files", nargs="*", metavar="FILE",
                        help="notebooks or Java files with a store, and perhaps a MyRaft; default: lab 60 on your desk")
    parser.add_argument("--class", dest="className", default="", metavar="NAME", help="the store; default: MyStore")
    parser.add_argument("--data", default=str(DESK / "service"), metavar="FOLDER",
                        help="for the data, the password and the recording; default: service/ on your desk")
    parser.add_argument("--port", type=number(1024, 65530),
                        help="for clients; three servers use six ports from there on; default: free ones")
    parser.add_argument("--slow", type=number(1, 20), metavar="N",
                        help="make all timers N times as long, because a JVM can pause for "
                             "longer than lab 46's election timeout; default: 3")
    parser.add_argument("--id", type=server, metavar="NAME",
                        help="start only this server, such as n1; without --peers, exactly as it ran before")
    parser.add_argument("--peers", type=addresses, default=[], metavar="HOST:PORT,…",
                        help="the addresses of n0, n1, … in a cluster on several machines")
    instead = parser.add_mutually_exclusive_group()
    instead.add_argument("--check", action="store_true",
                         help="list the recorded elections, and check the history; exit "
                              "code 0: linearizable, 1: not linearizable, 2: cannot tell")
    instead.add_argument("--page", metavar="FILE.html", help="write the debugger for a part of the recorded run")
    instead.add_argument("--reset", action="store_true", help="erase the data, the recording and the peers' key")
    part = parser.add_mutually_exclusive_group()
    part.add_argument("--election", type=number(1, 10**9), metavar="N", help="for --page; default: the last one")
    part.add_argument("--between", type=seconds, nargs=2, default=[], metavar=("FROM", "TO"), help="for --page, in seconds")
    return parser


def refuse_conflicts(options: argparse.Namespace) -> None:
    if (options.election or options.between) and not options.page:
        raise Failure("serve: --election and --between need --page FILE.html.", WRONG_USE)
    if options.page is not None and not options.page.lower().endswith((".html", ".htm")):
        raise Failure("serve: --page needs the name of an HTML file, such as run.html.", WRONG_USE)
    if options.peers and (options.id is None or options.id >= len(options.peers)):
        raise Failure(f"serve: say which of these peers to start, with --id n0 to n{len(options.peers) - 1}.", WRONG_USE)
    if options.id is not None and options.reset:
        raise Failure("serve: a single server must not forget its votes; leave out --id, and reset every machine.", WRONG_USE)
    if options.id is not None and not options.peers and (options.files or options.className or options.port or options.slow):
        raise Failure("serve: without --peers, --id starts a server exactly as it ran before, and takes only --data.", WRONG_USE)


def sources(named: list[str]) -> list[str]:
    for name in named:
        if Path(name).is_dir():
            raise Failure(f"serve: {name} is a folder; name the notebook or the Java files in it.", NO)
        if not Path(name).is_file():
            raise Failure(f"serve: there is no file {name}.", NO)
    found = named or [os.path.relpath(lab) for lab in sorted(DESK.glob("[0-9]*/60-lab-kv.ipynb"))[:1]]
    if not found:
        raise Failure(f"serve: lab 60 is not on your desk; open it with {COMMAND} lab 60, or name a file with a store.", NO)
    return found


def main(arguments: list[str]) -> int:
    options = parser().parse_intermixed_args(arguments)
    refuse_conflicts(options)
    replays = options.check or options.page
    if not replays and not options.reset and (options.id is None or options.peers):
        options.files = sources(options.files)
    setup.library_only()
    command = [str(jdk.find().java), "-XX:MaxRAMPercentage=50" if replays else jdk.SHORT_LIVED, "-XX:+UseSerialGC",
               "-Djava.awt.headless=true", "-Dstdout.encoding=UTF-8", "-Dstderr.encoding=UTF-8",
               "-Duser.language=en", "-Duser.country=US", "-cp", str(library.JAR),
               "distsys.serve.ServeCommand", json.dumps(vars(options) | {"desk": str(DESK)})]
    # In a shell's background, reading the keyboard must fail instead of suspending the servers (POSIX, XBD 11.1.4).
    signal.signal(signal.SIGTTIN, signal.SIG_IGN)
    os.execve(command[0], command, without_java_options())
