"""./course setup: runs the steps of install/setup.py. For a container image, it also fills the desk."""

import argparse
import json

from .base.cli_parser import Parser
from .base.failure import INTERRUPTED, YES
from .base.paths import COMMAND
from .base.say import progress, result
from .base.steps import ensure
from .desk import desk
from .desk.answer import fetch_test_runner
from .install import artifact, environment, first_start, jdk, kernel, temurin
from .install.setup import everything


def parser() -> Parser:
    parser = Parser("setup", "prepare this folder: Python environment, library, kernel")
    parser.add_argument("--in-place", action="store_true",
                        help="use the Python that runs this instead of a private environment (container images)")
    parser.add_argument("--fetch-jdk", action="store_true",
                        help=f"first fetch a JDK {jdk.NEEDED} (Eclipse Temurin) into the course's own folder, and use it")
    parser.add_argument("--maven", action="store_true",
                        help="also put the library into Maven's local repository, for projects of your own: docs/editor.md")
    parser.add_argument("--json", action="store_true", help="print what was set up as JSON")
    parser.add_argument(first_start.FLAG, action="store_true", help=argparse.SUPPRESS)
    return parser


def beside_lab() -> int:
    try:
        everything(with_cache=False)
    except KeyboardInterrupt:
        return INTERRUPTED  # ./course lab has stopped it, and says why
    progress("Java is ready.")
    return YES


def main(arguments: list[str]) -> int:
    options = parser().parse_args(arguments)
    if options.beside_lab:
        return beside_lab()
    if options.in_place:
        environment.use_current_python()
    if options.fetch_jdk:
        temurin.fetch()
    environment.recheck()
    everything()
    if options.maven:
        ensure([artifact.STEP])
    if options.in_place:  # a container's own server opens the desk, not ./course lab
        desk.update(desk.News())
        kernel.update_environment()
    if options.in_place and options.maven:  # an image must work without a network
        fetch_test_runner()
    found = {"java": str(jdk.find().home), "java-version": jdk.find().version, "python": str(environment.python()),
             "kernel": str(kernel.specification_file())}
    result(json.dumps(found) if options.json else f"ready: {COMMAND} lab opens the first notebook")
    return YES
