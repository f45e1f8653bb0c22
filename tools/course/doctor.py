"""./course doctor: looks at everything the course needs and names a remedy for what is wrong. Changes nothing."""

import json
import os
import platform
import shutil
import subprocess
import sys
from collections.abc import Callable, Iterator
from contextlib import suppress
from dataclasses import asdict, dataclass
from pathlib import Path

from .base.cli_parser import Parser
from .base.failure import NO, YES, Failure
from .base.paths import COMMAND, DESK, ELSEWHERE, ROOT, SHARED, STATE, shown
from .base.say import counted, result
from .base.steps import due, stamped
from .content.lessons import all_lessons, notebook_of
from .desk.server import FIRST_PORT, is_free
from .install import environment, jdk, kernel, library, maven

DISK_GB, MEMORY_GB = 2, 1
SETUP = f"{COMMAND} setup"


@dataclass(frozen=True)
class Finding:
    what: str
    ok: bool
    found: str
    remedy: str = ""
    pending: bool = False  # nothing is wrong: set-up has not been run yet

    def sign(self) -> str:
        return "todo" if self.pending else "ok  " if self.ok else "FAIL"


def python() -> Finding:
    return Finding("Python", sys.version_info >= (3, 15), f"{platform.python_version()} in {sys.prefix}", "install Python 3.15 or newer")


def java() -> Finding:
    try:
        found = jdk.find()
        if not found.tested:
            return Finding("JDK", True, f"{jdk.untested(found)}; {jdk.remedy_for_untested()}")
        return Finding("JDK", True, f"{found.version} in {found.home}")
    except Failure as failure:
        return Finding("JDK", False, "none that is full and new enough", str(failure))


def build_tool() -> Finding:
    try:
        command = maven.command()
    except Failure as failure:
        return Finding("Maven", False, "not looked for", str(failure))
    wrapper = command.name == "mvnw"
    return Finding("Maven", not wrapper or bool(shutil.which("curl") or shutil.which("wget")),
                   "the wrapper, which fetches its own" if wrapper else str(command), "install Maven 3.10 or newer, or curl")


def steps() -> Iterator[Finding]:
    names = {"venv": "environment", "packages": "packages", "library": "library", "kernel": "kernel"}
    for step in (*environment.steps(), library.STEP, kernel.STEP):
        if step is environment.VERIFIED:
            continue  # `jupyterlab` looks for itself
        try:
            ready = not due(step)
        except (OSError, Failure):  # an earlier step is missing
            ready = False
        state = "up to date" if ready else "will be brought up to date" if stamped(step.name) else "not set up yet"
        yield Finding(names[step.name], True, state if ready else f"{state}: {COMMAND} lab or {SETUP} does it", SETUP, not ready)


def jupyterlab() -> Finding:
    if not environment.in_place() and not stamped(environment.PACKAGES.name):
        return Finding("JupyterLab", True, "not installed yet", SETUP, pending=True)
    damage = environment.damage()
    return Finding("JupyterLab", not damage, damage or "loads", environment.remedy())


def kernel_answers() -> Finding:
    """A JVM flag or a missing font library shows only when the kernel's Java really starts."""
    if not kernel.present():
        return Finding("start", True, "no kernel to start yet", SETUP, pending=True)
    arguments = json.loads(kernel.specification_file().read_text())["argv"]
    flags = arguments[: arguments.index("-jar")]
    try:
        tried = subprocess.run([*flags, "-version"], capture_output=True, text=True)
    except OSError as problem:  # that Java is gone
        return Finding("start", False, f"{flags[0]}: {problem.strerror}", SETUP)
    first = (tried.stderr + tried.stdout).splitlines()
    return Finding("start", tried.returncode == 0, first[0] if first else "", f"rm -r {shown(STATE)} and {SETUP}")


def disk() -> Finding:
    free = shutil.disk_usage(ROOT).free / 1e9
    return Finding("disk", free >= DISK_GB, f"{free:.1f} GB free", f"free {DISK_GB} GB in {ROOT}")


def writable() -> Finding:
    if SHARED:
        return Finding("folder", True, f"{ROOT}, shared and read-only; your desk is {DESK}")
    return Finding("folder", os.access(ROOT, os.W_OK), f"{ROOT}", ELSEWHERE)


def memory() -> Finding:
    try:
        total = os.sysconf("SC_PAGE_SIZE") * os.sysconf("SC_PHYS_PAGES")
    except (ValueError, OSError):
        return Finding("memory", True, "unknown")
    usable = min([total, *memory_limits()])
    found = f"{usable / 1e9:.1f} GB" + (f", the container's share of {total / 1e9:.1f} GB" if usable < total else "")
    return Finding("memory", usable >= MEMORY_GB * 0.9e9, found, f"{MEMORY_GB} GB carries the server and one kernel")


def memory_limits(root: Path = Path("/")) -> Iterator[int]:
    """In bytes, those of this process's control group and of the groups above it, which bind it too.

    The files: https://docs.kernel.org/admin-guide/cgroup-v2.html and https://docs.kernel.org/admin-guide/cgroup-v1/memory.html
    """
    with suppress(OSError):  # not Linux
        for line in (root / "proc/self/cgroup").read_text().splitlines():
            _, controllers, group = line.split(":", 2)
            if controllers not in ("", "memory"):
                continue
            name, below = "memory.limit_in_bytes" if controllers else "memory.max", Path(group.lstrip("/"))
            for folder in (below, *below.parents):
                with suppress(OSError, ValueError):  # a container sees only its own group, at the top; "max" is no limit
                    yield int((root / "sys/fs/cgroup" / controllers / folder / name).read_text())


def port() -> Finding:
    return Finding("port", True, f"{FIRST_PORT} is free" if is_free(FIRST_PORT) else f"{FIRST_PORT} is taken: {COMMAND} lab takes the next free one")


def notebooks() -> Finding:
    missing = [lesson.stem for lesson in all_lessons() if not notebook_of(lesson).exists()]
    return Finding("lessons", not missing, counted(len(all_lessons()), "lesson") + (f", not built: {', '.join(missing)}" if missing else ""),
                   f"./course build {' '.join(missing)}")


def findings() -> Iterator[Finding]:
    checks: tuple[Callable[[], Finding], ...] = (python, java, build_tool, disk, memory, writable)
    for check in checks:
        yield check()
    yield from steps()
    yield from (jupyterlab(), kernel_answers(), port(), notebooks())


def parser() -> Parser:
    parser = Parser("doctor", "check this machine and say what to do")
    parser.add_argument("--json", action="store_true", help="print the findings as a JSON array")
    return parser


def main(arguments: list[str]) -> int:
    options = parser().parse_args(arguments)
    found = list(findings())
    if options.json:
        result(json.dumps([asdict(finding) for finding in found]))
    else:
        for finding in found:
            result(f"{finding.sign()}  {finding.what:<12} {finding.found}")
            if not finding.ok:
                result(f"      {'':<12} -> {finding.remedy}")
    return YES if all(finding.ok for finding in found) else NO
