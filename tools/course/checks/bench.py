"""./course bench: the library's benchmarks (distsys.bench.Main among its tests) and the kernel's start-up times."""

import argparse
import json
import statistics
import subprocess
import time

from ..base.cli_parser import Parser
from ..base.failure import WRONG_USE, YES, Failure
from ..base.paths import LIBRARY, ROOT
from ..base.process import without_java_options
from ..base.say import progress, result
from ..base.steps import ensure
from ..install import jdk, kernel
from . import browser, compiled_tests

REPETITIONS = 5


def parser() -> Parser:
    parser = Parser("bench", "run a benchmark; options after its name are passed on")
    parser.add_argument("name", help="kernel (start-up, first chart and stop button), trace (a page with 10,000 events), or one of the library's: sim, explore, check, raft, raft-faults SEEDS, gossip, serve, porcupine (needs Go)")
    parser.add_argument("options", nargs=argparse.REMAINDER,
                        help="passed on; --json prints an array of {bench, workload, metric, value, unit, threads}")
    return parser


def of_the_library(name: str, rest: list[str]) -> int:
    ensure([compiled_tests.STEP])
    class_path = compiled_tests.class_path(LIBRARY)
    # JMH 1.37 still uses what newer JDKs warn of; the warnings would stand among the rows.
    return subprocess.run([jdk.find().java, "--sun-misc-unsafe-memory-access=allow", f"-Ddistsys.kernel.flags={' '.join(kernel.FLAGS)}",
                           "-cp", class_path, "distsys.bench.Main", name, *rest],
                          cwd={"serve": LIBRARY, "porcupine": ROOT}.get(name), env=without_java_options()).returncode


def of_the_kernel() -> list[dict[str, object]]:
    """Medians over fresh kernels: until it answers, until its first cell and its first chart are done, and until a loop has stopped."""
    from jupyter_client.manager import KernelManager
    cells = {"first-cell": "1 + 1", "first-chart": kernel.CHART_CELL}
    seconds: dict[str, list[float]] = {metric: [] for metric in ("ready", *cells, "stop")}
    for repetition in range(1, REPETITIONS + 1):
        progress(f"kernel {repetition} of {REPETITIONS} …")
        manager = KernelManager(kernel_name=kernel.NAME)
        start = time.monotonic()
        manager.start_kernel(stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        client = manager.client()
        client.start_channels()
        try:
            client.kernel_info(reply=True, timeout=60)
            seconds["ready"].append(time.monotonic() - start)
            for metric, code in cells.items():
                start = time.monotonic()
                client.execute(code, reply=True, timeout=60)
                seconds[metric].append(time.monotonic() - start)
            loop = client.execute('{ System.out.println("running"); while (true) ; }')
            while (message := client.get_iopub_msg(timeout=60))["msg_type"] != "stream" or message["parent_header"].get("msg_id") != loop:
                pass
            start = time.monotonic()
            manager.interrupt_kernel()
            client.get_shell_msg(timeout=60)
            seconds["stop"].append(time.monotonic() - start)
        finally:
            client.stop_channels()
            manager.shutdown_kernel(now=True)
    return [{"bench": "kernel", "workload": "start", "metric": metric, "value": round(statistics.median(values), 2),
             "unit": "s", "threads": 1} for metric, values in seconds.items()]


def main(arguments: list[str]) -> int:
    parsed = parser().parse_args(arguments)
    if parsed.name not in ("kernel", "trace"):
        return of_the_library(parsed.name, parsed.options)
    if unknown := [option for option in parsed.options if option != "--json"]:
        raise Failure(f"bench {parsed.name}: unknown option {unknown[0]}; it knows --json.", WRONG_USE)
    if parsed.name == "trace":
        rows, width, note = browser.measure(), 32, ""
    else:
        rows, width, note = of_the_kernel(), 0, f"   median of {REPETITIONS}"
    if parsed.options:
        result(json.dumps(rows))
    else:
        for row in rows:
            name = f"{row['workload']:<{width}} " if width else ""
            result(f"{name}{row['metric']:<22} {row['value']:>6} {row['unit']}{note}")
    return YES
