"""./course check: is a recorded history one that a model allows? The library answers, see its package distsys.judge.histories."""

import argparse
import json
import subprocess

from ..base import locales
from ..base.cli_parser import Parser
from ..base.process import without_java_options
from ..install import kernel, setup


def parser() -> argparse.ArgumentParser:
    parser = Parser("check", "say of recorded histories whether a consistency model allows them: one JSON line a file on stdout, "
                             "{file, verdict, anomalies, why}; exit code 0 all pass, 1 one fails, 2 not known, 64 a file is not a history")
    parser.add_argument("files", nargs="+", metavar="FILE",
            help="a history: EDN (Jepsen, Elle), JSON, Jepsen's history.txt or log, key-value log")
    parser.add_argument("--model", required=True,
                        help="linearizable, sequential, causal, …; serializable, snapshot-isolation, …; "
                             "or the workload whose run it is: broadcast, …")
    parser.add_argument("--data", default="", help="register, cas-register, kv, queue, stack, set, counter, …; without it recognised by the functions called")
    parser.add_argument("--format", default="", help="edn, json, etcd or kv; without it recognised by how the file begins")
    parser.add_argument("--json", action="store_true", help="nothing on stderr but what is wrong with a file")
    parser.epilog = ("Limits: linearizable and the models of transactions judge 100,000 operations in seconds. They may give up when "
                     "some fifty calls are open at once, counting those that timed out, either with cas or with rw-register "
                     "transactions that do not take effect in the order in which they complete. A linearizable history passes "
                     "sequential, causal and pram at once. Of others, causal and pram can judge about 3,000 operations, and "
                     "sequential searches 2,000,000 states or 200 MB. Beyond that the verdict is unknown, on every machine.")
    return parser


def main(arguments: list[str]) -> int:
    options = vars(parser().parse_args(arguments))
    files = options.pop("files")
    setup.library_only()
    command = [*kernel.program("distsys.judge.histories.CheckFiles"), json.dumps(options), *files]
    # UTF-8 is for the names of files.
    return subprocess.run(command, env=without_java_options() | {"LC_ALL": locales.fallback()}).returncode
