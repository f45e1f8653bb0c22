"""What depends on what in the library's compiled code, so that a change is followed to the tests and lessons it can reach."""

import re
import subprocess
from collections.abc import Iterable
from dataclasses import dataclass, field
from functools import cache
from pathlib import Path

from . import jdk
from .failure import Failure
from .paths import LIBRARY, TOOLS
from .process import without_java_options
from .steps import digest

LISTER = TOOLS / "Classes.java"
MAIN, TESTS = LIBRARY / "target" / "classes", LIBRARY / "target" / "test-classes"
TOPIC = re.compile(r"distsys/(?:algo|exercise)/(\w+)/")
PICTURES = "distsys/see/"
CALL = re.compile(r"\w+(?=\s*\()|(?<=::)\w+")


@dataclass(frozen=True)
class Method:
    """The methods of one name in a class, if only a call by that name can reach them."""

    digest: str
    calls: frozenset[str]  # names of the methods that they may call


@dataclass(frozen=True)
class Code:
    """A top-level class with all that is nested in it."""

    digest: str  # of what it does, apart from `methods`; comments do not count
    names: frozenset[str]  # the library's classes that it names
    exercises: frozenset[str]  # ids of exercises in its texts
    calls: frozenset[str] = frozenset()  # names of the methods that it may call, apart from what `methods` call
    methods: dict[str, Method] = field(default_factory=dict)


def read(lines: str) -> dict[str, Code]:
    """What tools/Classes.java has printed."""
    found: dict[str, Code] = {}
    methods: dict[str, Method] = {}
    for line in lines.splitlines():
        name, *rest = line.split("\t")
        if name:
            code, names, exercises, calls = rest
            methods = {}
            found[name] = Code(code, frozenset(names.split()), frozenset(exercises.split()), frozenset(calls.split()), methods)
        else:
            method, code, calls = rest
            methods[method] = Method(code, frozenset(calls.split()))
    return found


@cache
def classes(*folders: Path) -> dict[str, Code]:
    """Every class that was compiled into these folders, by name: distsys/run/Settings."""
    if len(folders) > 1:
        return {name: code for folder in folders for name, code in classes(folder).items()}
    listed = subprocess.run([jdk.find().java, "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", LISTER, *folders],
                            capture_output=True, text=True, env=without_java_options())
    if listed.returncode:
        raise Failure(f"the compiled classes cannot be read: {(listed.stderr.strip() or 'no reason given').splitlines()[0]}")
    return read(listed.stdout)


def topic(name: str) -> str:
    """The word of its package, for a class of algo or exercise; else nothing."""
    found = TOPIC.match(name)
    return found[1] if found else ""


def exercises(code: dict[str, Code]) -> dict[str, str]:
    """Each exercise's id, and its class: the one of its topic that says the id and is called after it."""
    return {identity: name for name, one in sorted(code.items()) if name.startswith("distsys/exercise/") and name.endswith("Exercise")
            for identity in one.exercises}


def closure(code: dict[str, Code], start: Iterable[str], pictures: bool = True) -> set[str]:
    """All that these classes lean on, themselves included.

    An exercise is asked for by its id, and what proves the exercises of a topic finds them by scanning: no class names them.
    Without `pictures`, the code that draws is left out.
    """
    known = exercises(code)
    beside: dict[str, set[str]] = {}
    for name in code:
        if name.startswith("distsys/exercise/") and topic(name):
            beside.setdefault(topic(name), set()).add(name)
    todo, reached = list(start), set()
    while todo:
        name = todo.pop()
        if name in reached or name not in code or not pictures and name.startswith(PICTURES):
            continue
        reached.add(name)
        todo += code[name].names
        todo += [known[identity] for identity in code[name].exercises if identity in known]
        if name.endswith("GradersTest") and topic(name):
            todo += beside[topic(name)]
        if name == "distsys/exercise/EveryExerciseTest":
            todo += set().union(*beside.values())
    return reached


def called(code: dict[str, Code], names: Iterable[str], source: str) -> set[str]:
    """Those `methods` of these classes that may be called, directly or not, by the classes or by source code compiled against them."""
    present = [code[name] for name in names if name in code]
    named: dict[str, list[tuple[str, Method]]] = {}
    for one in present:
        for key, method in one.methods.items():
            for name in (key, key.partition("#")[2]):  # a call in a text does not say which class it is on
                named.setdefault(name, []).append((key, method))
    found: set[str] = set()
    todo = list(set(CALL.findall(source)).union(*(one.calls for one in present)))
    while todo:
        for key, method in named.pop(todo.pop(), ()):
            found.add(key)
            todo += method.calls
    return found


def fingerprint(code: dict[str, Code], names: Iterable[str], *more: str | Path | Iterable[Path], used: set[str] | None = None) -> str:
    """One digest over these classes, missing ones too, and over what else counts. With `used`, only those of their `methods` count."""
    def line(name: str) -> str:
        if name not in code:
            return f"{name} missing"
        methods = (method.digest for key, method in code[name].methods.items() if used is None or key in used)
        return " ".join([name, code[name].digest, *methods])

    return digest("\n".join(map(line, sorted(names))), *more)
