"""./course maelstrom: workloads on processes and in the simulator; the library does it, see its package distsys.workbench."""

import argparse
import os
import re
import shlex
import signal
import subprocess
from collections.abc import Sequence
from pathlib import Path

from ..base.cli_parser import Parser
from ..base.failure import INTERRUPTED, WRONG_USE, Failure
from ..base.paths import COMMAND, INSTALLED, ROOT, SCRATCH, SHARED
from ..base.process import without_java_options
from ..base.say import progress
from ..base.steps import write_atomically
from ..install import jdk, library, setup
from . import executable, node

STORE = Path("store") if INSTALLED or SHARED else ROOT / "store"  # as Maelstrom, in the folder where the command is typed
HEAP = ("-Xmx2g", "-Xmn32m", "-XX:+UseSerialGC")  # many short collections: a pause of the bench is a delay of every message
PATIENCE = 20  # seconds for the bench to end its nodes, once it was told to stop
WORKLOADS = ("broadcast", "echo", "g-counter", "g-set", "kafka", "lin-kv", "pn-counter", "txn-list-append", "txn-rw-register", "unique-ids")
DEFAULT_WORKLOAD = "lin-kv"  # as in Maelstrom: src/maelstrom/core.clj, test-opt-spec
# name, value, help; the value's meaning is checked by the library
PASSED_ON = (
    ("node-count", "N", "how many nodes, called n0, n1, … (5)"),
    ("rate", "R", "requests a second, all clients together; 0: none; max: as fast as answers come (5)"),
    ("time-limit", "SECONDS", "of load (60)"), ("concurrency", "N", "clients: a number, or a multiple of the nodes such as 2n (1n)"),
    ("latency", "MS", "mean delay of a message between nodes (0, but 1 in the simulator)"),
    ("latency-dist", "NAME", "constant, uniform or exponential (constant, but exponential in the simulator without --latency)"),
    ("topology", "NAME", "of broadcast: line, grid, tree, tree2, tree3, tree4, total (grid)"),
    ("nemesis", "FAULTS", "partition, kill, pause; several with commas (none). Each strikes when the load begins, "
                          "then ends and strikes again at random times"),
    ("nemesis-interval", "SECONDS", "from one such change to the next, on average: from 0 to twice as long (10)"),
    ("availability", "SHARE", "of requests that must succeed, from 0 to 1; total: all"),
    ("consistency-models", "NAMES", "what transactions must keep to; several with commas (strict-serializable)"),
    ("key-count", "N", "keys in use at a time"),
    ("max-txn-length", "N", "operations in a transaction (4)"), ("max-writes-per-key", "N", "writes before a key is retired"),
    ("test-count", "N", "how many runs, each with the next seed (1)"), ("seed", "N", "of every draw that is ours (1)"),
)
# Maelstrom takes these and does nothing with them: its nodes are processes on this machine, and so are ours.
REMOTE = (("username", True), ("password", True), ("ssh-private-key", True), ("strict-host-key-checking", False), ("no-ssh", False))
# flag -> where to find what it is for
INSTEAD = {
    "log-net-send": "every run keeps its messages, sent and received, in store/latest/trace.json, and draws them in index.html",
    "log-net-recv": "every run keeps its messages, sent and received, in store/latest/trace.json, and draws them in index.html",
    "leave-db-running": "nodes end with the run; what they logged is in store/latest/node-logs/",
    "logging-json": "--json prints the results as JSON",
}
VERBS_INSTEAD = {
    "serve": "the page store/index.html lists all runs and needs no server",
    "demo": f"{COMMAND} maelstrom glomers runs nodes of ours",
    "doc": "docs/maelstrom.md is the manual",
    "analyze": f"{COMMAND} check store/latest/history.jsonl judges a history again",
}
# The library builds and starts these, and folders: see NodeProgram.
SOURCES = (".go", ".py", ".js", ".mjs", ".cjs", ".ts", ".mts", ".cts")
HOST = re.compile(r"n\d+")  # what --node means to Jepsen; to us it is the node's source


class SubParser(Parser):
    """A verb of the verb: the same manners."""

    def __init__(self, **words: str) -> None:
        super().__init__("maelstrom " + words.get("prog", "").split()[-1], words.get("description") or "")

    def parse_known_args(self, args: Sequence[str] | None = None,  # type: ignore[override]
                         namespace: argparse.Namespace | None = None) -> tuple[argparse.Namespace, list[str]]:
        options, unknown = super().parse_known_args(args, namespace)
        if unknown:
            self.error(f"there is no option {unknown[0]}")
        return options, unknown


class Verbs(Parser):
    """Its help is that of all verbs."""

    def format_help(self) -> str:
        return "\n".join([super().format_help(), *(verb.format_help() for verb in self.verbs.choices.values())])


def parser() -> argparse.ArgumentParser:
    parser = Verbs("maelstrom", "run a workload on nodes and say whether they keep what they promise")
    verbs = parser.verbs = parser.add_subparsers(dest="verb", required=True, metavar="test|compare|glomers",
                                                 parser_class=lambda **words: SubParser(**words))
    test = verbs.add_parser("test", help="one workload, on processes (--bin, --node) or in the simulator (--node … --virtual)")
    compare = verbs.add_parser("compare", help="one workload, in the simulator and on processes: one table")
    glomers = verbs.add_parser("glomers", help="the challenges of fly.io/dist-sys with our solutions, on processes")
    test.epilog = ("Exit codes: 0 valid, 1 not valid, 2 cannot tell, 64 wrong use. After Ctrl-C there is no verdict. Each run gets a "
                   "folder in the store: latest leads to the newest, and index.html lists them all. A duration may be ten years at most. "
                   "Maelstrom's options for remote machines, such as --no-ssh, are accepted and have no effect.")
    glomers.epilog = ("The table shows each challenge's target, the median, lowest and highest value of the runs, and the machine's load "
                      "before them. Latencies are in real time, so other work on the machine adds to them.")
    test.add_argument("--bin", metavar="FILE", help="the program of the nodes, in any language")
    for verb in (test, compare):
        verb.add_argument("--node", "-n", action="append", default=[], metavar="SOURCE",
                          help="the node: a notebook, a .java file, a class of the library, a Go folder, or a .go, .py, .js, .mjs, "
                               ".cjs, .ts, .mts or .cts file")
        verb.add_argument("--class", dest="class_name", default="", metavar="NAME", help="which node, if the source holds several")
        verb.add_argument("-w", "--workload", metavar="NAME", help=f"{', '.join(WORKLOADS)} ({DEFAULT_WORKLOAD})")
        verb.add_argument("arguments", nargs="*", help="after --: arguments for the program, unless it is a Java node")
        for name, value, text in PASSED_ON:
            verb.add_argument(f"--{name}", metavar=value, help=text)
        verb.add_argument("--nodes", metavar="NAMES", help="the nodes by name, such as n1,n2, instead of --node-count")
        verb.add_argument("--nodes-file", metavar="FILE", help="the same, a name a line")
        for name, has_value in REMOTE:
            verb.add_argument(f"--{name}", action="store" if has_value else "store_true", help=argparse.SUPPRESS)
        for name in INSTEAD:
            verb.add_argument(f"--{name}", action="store_true", help=argparse.SUPPRESS)
    test.add_argument("--virtual", action="store_true", help="in the simulator, in virtual time")
    test.add_argument("--seeds", metavar="N", help="with --virtual: try N seeds, from --seed on, on all cores; save the first that fails, "
                                                   "and check that it repeats. The key sweep in results.json has the outcome")
    test.add_argument("--lock-step", action="store_true", help="with --bin and --virtual: the program speaks docs/lock-step.md's protocol")
    test.add_argument("--log-stderr", action="store_true", help="show what the nodes write to stderr")
    glomers.add_argument("--only", help="some of them, such as 3d,3e")
    glomers.add_argument("--repeat", metavar="N", help="runs of each; numbers are medians (3)")
    for verb in (test, compare, glomers):
        verb.add_argument("--store", default=str(STORE), metavar="FOLDER", help="where the runs are kept (store/)")
        verb.add_argument("--json", action="store_true", help="results.json on stdout")
    return parser


def main(arguments: list[str]) -> int:
    if arguments and arguments[0] in VERBS_INSTEAD:
        raise Failure(f"maelstrom: there is no {arguments[0]}; {VERBS_INSTEAD[arguments[0]]}.", WRONG_USE)
    options = parser().parse_args(arguments)
    if options.verb != "glomers":
        name_nodes(options)
        chosen, options.workload = options.workload, options.workload or DEFAULT_WORKLOAD
        check(options, separated="--" in arguments)
        if chosen is None:
            progress(f"  note: the workload is {DEFAULT_WORKLOAD}, as in Maelstrom; choose another with -w, for example -w echo")
        for name, instead in INSTEAD.items():
            if getattr(options, name.replace("-", "_")):
                progress(f"  note: --{name} does nothing here; {instead}")
    store = Path(options.store).expanduser()
    if not os.access(next(place for place in (store, *store.absolute().parents) if os.path.exists(place)), os.W_OK):
        raise Failure(f"maelstrom: {store.absolute()} cannot be written; name a folder of your own with --store.", WRONG_USE)
    setup.library_only()
    words, command, class_path = [options.verb, "--store", str(store)], [], [str(library.JAR)]
    if options.json:
        words += ["--json", "yes"]
    if options.verb == "glomers":
        words += [word for name in ("only", "repeat") if getattr(options, name) for word in (f"--{name}", getattr(options, name))]
        needed = subprocess.run([jdk.find().java, "-cp", library.JAR, "distsys.workbench.Main", "glomers-nodes", *words[1:]],
                                stdout=subprocess.PIPE, text=True, env=without_java_options())
        if needed.returncode:
            return needed.returncode
        words += ["--nodes", str(solutions(needed.stdout.split()))]
    else:
        command = program(options, words, class_path)
        words += ["--workload", options.workload, "--typed", typed(options)]
        for name in ("nodes", "seeds", *(name for name, _, _ in PASSED_ON)):
            value = getattr(options, name.replace("-", "_"), None)
            if value is not None:
                words += [f"--{name}", value]
        for flag in ("virtual", "log_stderr", "lock_step"):
            if getattr(options, flag, False):
                words += [f"--{flag.replace('_', '-')}", "yes"]
    class_path += [str(jar) for jar in sorted(library.JARS.glob("*.jar"))]
    return run([str(jdk.find().java), *HEAP, "-Djava.awt.headless=true", "-Dfile.encoding=UTF-8", "-Dstdout.encoding=UTF-8", "-Dstderr.encoding=UTF-8",
                "-cp", os.pathsep.join(class_path), "distsys.workbench.Main", *words, "--", *command])


def typed(options: argparse.Namespace) -> str:
    """The command for one such run, quoted for a shell. The library adds --virtual, the seed and the program's arguments."""
    words = [COMMAND, "maelstrom", "test", "-w", options.workload]
    given = {**vars(options), "class": options.class_name, "store": options.store != str(STORE) and options.store}
    for name in ("node", "bin", "lock-step", "class", "nodes", *(name for name, _, _ in PASSED_ON), "store"):
        value = given.get(name.replace("-", "_"))
        if value and name not in ("seed", "test-count"):
            words += [f"--{name}"] if value is True else [f"--{name}", value]
    return shlex.join(words)


def is_foreign(source: str) -> bool:
    """Whether --node names a program that is not in Java. A path that does not exist counts, so that it is not taken for a class."""
    return not source.endswith((".java", ".ipynb")) and (source.endswith(SOURCES) or os.sep in source or Path(source).is_dir())


def name_nodes(options: argparse.Namespace) -> None:
    """Gathers the nodes' names as Jepsen does, from --nodes-file, --nodes and each --node; what else --node names is their source."""
    names = []
    if options.nodes_file:
        try:
            names += Path(options.nodes_file).expanduser().read_text(encoding="utf-8-sig").split()
        except (OSError, UnicodeDecodeError) as problem:
            raise Failure(f"maelstrom {options.verb}: {options.nodes_file} cannot be read ({problem}).", WRONG_USE) from None
    names += [name.strip() for name in (options.nodes or "").split(",") if name.strip()]
    if len(names) == 1 and names[0].isdecimal():
        raise Failure(f"maelstrom {options.verb}: --nodes takes names, such as n1,n2; for {names[0]} nodes say "
                      f"--node-count {names[0]}.", WRONG_USE)
    names += [name for name in options.node if HOST.fullmatch(name)]
    sources = [source for source in options.node if not HOST.fullmatch(source)]
    if len(sources) > 1:
        raise Failure(f"maelstrom {options.verb}: all nodes run one program, so --node names one, not {' and '.join(sources)}.", WRONG_USE)
    options.node = sources[0] if sources else None
    options.nodes = ",".join(names) or None


def check(options: argparse.Namespace, separated: bool) -> None:
    """Wrong use is told before anything is built. `separated` says whether the command line has a `--`."""
    binary = getattr(options, "bin", None)
    if (binary is None) == (options.node is None):
        either = " or --bin, one of them" if options.verb == "test" else ""
        raise Failure(f"maelstrom {options.verb}: name the nodes' program with --node{either}.", WRONG_USE)
    if options.workload not in WORKLOADS:
        raise Failure(f"maelstrom {options.verb}: there is no workload {options.workload!r}; there is {', '.join(WORKLOADS)}.", WRONG_USE)
    if binary is None and options.arguments and not (separated and is_foreign(options.node)):
        advice = "Arguments for the node must follow --." if is_foreign(options.node) else "A Java node takes no arguments."
        raise Failure(f"maelstrom {options.verb}: what is {options.arguments[0]}? {advice}", WRONG_USE)
    if options.class_name and options.node and is_foreign(options.node):
        raise Failure(f"maelstrom {options.verb}: --class is only for Java nodes.", WRONG_USE)
    if options.verb == "test":
        check_virtual(options)
    if binary is not None and (wrong := executable.why_not(Path(binary).expanduser())):
        raise Failure(f"maelstrom test: {wrong}.", WRONG_USE)


def check_virtual(options: argparse.Namespace) -> None:
    if options.bin is not None and options.virtual and not options.lock_step:
        raise Failure("maelstrom test: an ordinary program cannot be simulated; name its Go, Python or JavaScript source with --node, "
                      "or add --lock-step if it speaks the protocol in docs/lock-step.md.", WRONG_USE)
    if options.lock_step and (options.bin is None or not options.virtual):
        raise Failure("maelstrom test: --lock-step needs --bin and --virtual.", WRONG_USE)
    if options.seeds is not None and not options.virtual:
        raise Failure("maelstrom test: --seeds needs --virtual; for several runs in real time, use --test-count.", WRONG_USE)
    if options.seeds is not None and options.test_count is not None:
        raise Failure("maelstrom test: use either --seeds or --test-count.", WRONG_USE)


def program(options: argparse.Namespace, words: list[str], class_path: list[str]) -> list[str]:
    """What to start for each node, or only the arguments if the library builds it. A compiled class is put on the class path too."""
    words += ["--typed-arguments", f" -- {shlex.join(options.arguments)}" if options.arguments else ""]
    if getattr(options, "bin", None) is not None:
        return [str(Path(options.bin).expanduser().absolute()), *options.arguments]
    if is_foreign(options.node):
        words += ["--source", os.path.expanduser(options.node)]
        return list(options.arguments)
    built = node.build(options.node, options.class_name)
    words += ["--class", built.main]
    class_path.insert(0, str(built.home / "node.jar"))
    return [str(built.program)]


def solutions(names: list[str]) -> Path:
    """A folder with a program for each of these nodes of ours, named by its class."""
    folder = SCRATCH / "glomers"
    folder.mkdir(parents=True, exist_ok=True)
    for name in names:
        built = node.build(f"distsys.algo.glomers.{name}")
        write_atomically(folder / name, built.program.read_text())
        (folder / name).chmod(0o755)
    return folder


def run(command: list[str]) -> int:
    """The bench ends its nodes itself when it is told to stop; it is given the time."""
    child = subprocess.Popen(command, env=without_java_options())
    try:
        return child.wait()
    except KeyboardInterrupt:
        child.send_signal(signal.SIGTERM)
        try:
            child.wait(PATIENCE)
        except subprocess.TimeoutExpired:
            child.kill()
            child.wait()
        return INTERRUPTED  # not raised again: the general message would promise that finished work is kept
