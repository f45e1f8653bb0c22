"""Installs the kernel `distsys`: our own specification, so that no launcher JVM and no environment variable is needed.

The jars go to a folder named by the digest of their contents; kernel.json, written last, points there. The folder of a kernel
that still runs stays: it also opens its jars by name. An AOT cache, trained in a short session, halves the start-up time; the
kernel works without it, so a learner need not wait for the training.
"""

import contextlib
import json
import shutil
import subprocess
from pathlib import Path

from ..base import locales
from ..base.failure import Failure
from ..base.paths import TOOLS, shown
from ..base.process import logged, without_java_options
from ..base.say import progress
from ..base.steps import Step, digest, due, forget, write_atomically
from . import environment, jdk, jupyter_settings, library, user_kernel

NAME = "distsys"
DISPLAY_NAME = "Java 25 (distsys)"
PLACEHOLDER = "not-built-yet.jar"
CACHE_FILE = "kernel.aot"
TRAINING = TOOLS / "training.java"
FLAGS = (
    "-XX:+UseSerialGC",  # least memory; cells are single-threaded anyway
    "-XX:MaxRAMPercentage=40",  # a share, so that 1 GB on Binder and a laptop both do well
    *jdk.LESS_INLINING,
    "-Xss4m",  # learners' recursions
    "-ea:distsys...", "-ea:REPL...",  # invariants are checked in notebooks, in the library and in cells
    "-Djava.awt.headless=true",
    "--sun-misc-unsafe-memory-access=allow",  # or Tablesaw's first use prints four warnings: https://openjdk.org/jeps/498
    # equal output everywhere, whatever the user's locale and time zone
    "-Dfile.encoding=UTF-8", "-Dstdout.encoding=UTF-8", "-Dstderr.encoding=UTF-8",
    "-Duser.language=en", "-Duser.country=US", "-Duser.timezone=UTC",
)
# The first: exceptions call variables by name. The second: lambdas can be sent to another JVM, as a sweep on Spark does.
COMPILER_OPTIONS = ("-g", "-XDforceSerializable")
ENVIRONMENT = {"LC_ALL": locales.fallback(), "TZ": "UTC", "JJAVA_COMPILER_OPTS": " ".join(COMPILER_OPTIONS)}
NICE = ("nice",) if shutil.which("nice") else ()  # the training may run beside the learner's first cells
CHART_CELL = 'chart("first").x("x").y("y").line("line", new double[] {1, 2, 3}, new double[] {1, 4, 9})'


def homes() -> Path:
    return environment.prefix() / "share" / "distsys"


def specification_file() -> Path:
    return environment.prefix() / "share" / "jupyter" / "kernels" / NAME / "kernel.json"


def jjava() -> Path:
    return environment.prefix() / "share" / "jupyter" / "kernels" / "java" / "jjava.jar"


def inputs() -> str:
    """All that shapes a start-up cache: the jars, the JDK build and the flags."""
    java = jdk.find()
    return digest(str(homes()), str(java.home), java.home / "release", " ".join(FLAGS), TRAINING, Path(__file__),
                  "\n".join(f"{jar.name} {jar.stat().st_size}" for jar in sorted(library.JARS.glob("*.jar"))),
                  library.JAR, library.WILD_JAR, Path(jupyter_settings.__file__), str(jjava().stat().st_size))


def save(specification: dict[str, object]) -> None:
    for file in filter(None, (specification_file(), user_kernel.registered())):
        write_atomically(file, json.dumps(specification, indent=1) + "\n")


def write_specification(java: Path, jar: Path, flags: tuple[str, ...]) -> None:
    specification: dict[str, object] = {
        "argv": [str(java), *flags, "-jar", str(jar), "{connection_file}"],
        "display_name": DISPLAY_NAME,
        "language": "java",
        "interrupt_mode": "message",  # JJava does not understand signals
        "env": ENVIRONMENT | environment.for_kernels(),
        "metadata": {"debugger": False},
    }
    save(specification)


def update_environment() -> None:
    """Gives the installed kernel today's variables; they are no reason to install it and train its cache again."""
    specification = json.loads(specification_file().read_text(encoding="utf-8")) | {"env": ENVIRONMENT | environment.for_kernels()}
    save(specification)


def copy_jars(home: Path) -> Path:
    """The kernel's own jars, so that a rebuild of lib/ does not pull them from under a running kernel."""
    draft = home.with_suffix(".draft")
    shutil.rmtree(draft, ignore_errors=True)
    (draft / "lib").mkdir(parents=True)
    for jar in library.JARS.glob("*.jar"):
        shutil.copy2(jar, draft / "lib")
    shutil.copy2(jjava(), draft / "lib" / "jjava.jar")
    shutil.copy2(library.JAR, draft)
    shutil.rmtree(home, ignore_errors=True)
    draft.rename(home)
    return home / library.JAR.name


def train() -> None:
    """Records a session with tools/training.java, makes the AOT cache from it, and lets kernels start with that from now on."""
    java, jar = jdk.find().java, installed_jar()
    recording, cache = jar.with_name("kernel.aotconf"), jar.with_name(CACHE_FILE)
    write_specification(java, jar, FLAGS)
    for unfinished in (recording, cache):
        unfinished.unlink(missing_ok=True)
    trained, log = logged([*NICE, environment.python(), TOOLS / "train.py", TRAINING, "-XX:AOTMode=record",
                           f"-XX:AOTConfiguration={recording}"], "training", environment=without_java_options())
    for line in log.read_text(errors="replace").splitlines():
        if line.startswith(TRAINING.name):
            progress(f"  note: {line}; the start-up cache knows less than it could")
    made = trained == 0 and recording.exists() and logged(
        [*NICE, java, *FLAGS, "-XX:AOTMode=create", f"-XX:AOTConfiguration={recording}", f"-XX:AOTCache={cache}", "-cp", jar],
        "training", environment=without_java_options() | ENVIRONMENT, append=True)[0] == 0
    recording.unlink(missing_ok=True)
    if trained != 0:
        raise Failure(f"the kernel does not start or answer; the reason is at the end of {shown(log)}")
    if made and cache.exists():
        write_specification(java, jar, (*FLAGS, f"-XX:AOTCache={cache}"))
    else:
        progress(f"  note: no start-up cache (see {shown(log)}); the kernel starts a little slower")


def commands() -> str:
    """The command lines of all processes that can be seen; empty where the system does not tell."""
    files = list(Path("/proc").glob("[0-9]*/cmdline"))  # minimal Linux images have no `ps`
    if files:
        lines = []
        for file in files:
            with contextlib.suppress(OSError):  # ended meanwhile
                lines.append(file.read_bytes().replace(b"\0", b" ").decode(errors="replace"))
        return "\n".join(lines)
    with contextlib.suppress(OSError):
        return subprocess.run(["ps", "-Ao", "args="], capture_output=True, text=True, check=False).stdout
    return ""


def remove_unused(home: Path) -> None:
    """Removes what earlier versions left, but nothing from under a kernel that runs."""
    running = commands()
    for old in homes().iterdir():
        if old != home and str(old) not in running:
            with contextlib.suppress(OSError):
                shutil.rmtree(old)


def install() -> None:
    java = jdk.find().java
    home = homes() / inputs()
    jar = copy_jars(home)
    jupyter_settings.add(NAME)
    forget(CACHE.name)
    write_specification(java, jar, FLAGS)
    remove_unused(home)


def name_in_advance() -> None:
    """Without a kernel of this name, JupyterLab would ask for another. lab_server.py starts none until its jar exists."""
    jupyter_settings.add(NAME)
    if not present():  # another terminal may have installed it meanwhile
        write_specification(jdk.find().java, homes() / PLACEHOLDER, FLAGS)


def installed_jar() -> Path:
    """The jar that the installed kernel launches; an OSError or ValueError if there is none."""
    arguments = json.loads(specification_file().read_text())["argv"]
    return Path(arguments[arguments.index("-jar") + 1])


def program(main_class: str, *options: str) -> list[str]:
    """The command for one of the library's programs. It runs as a cell does, and uses the kernel's start-up cache if that is current."""
    jar, cache = library.JAR, []
    if present() and jjava().exists() and not due(CACHE) and (trained := installed_jar().with_name(CACHE_FILE)).exists():
        # A JVM that cannot use the cache, as with another amount of memory, would say so among the program's output.
        jar, cache = installed_jar(), [f"-XX:AOTCache={trained}", "-Xlog:disable"]
    return [str(jdk.find().java), *FLAGS, *cache, *options, f"-Ddistsys.main={main_class}", "-jar", str(jar)]


def is_pending() -> bool:
    """Whether set-up has named the kernel, but not yet installed it."""
    try:
        return installed_jar().name == PLACEHOLDER
    except (OSError, ValueError):
        return False


def present() -> bool:
    try:
        return installed_jar().exists()
    except (OSError, ValueError):
        return False


NAMED = Step("settings", "configuring JupyterLab", lambda: NAME, lambda: specification_file().exists(), name_in_advance)
STEP = Step("kernel", "installing the library into the kernel", inputs, present, install, 1)
CACHE = Step("cache", "training the kernel's start-up cache", inputs, present, train, 30)
