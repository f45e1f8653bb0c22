"""What `sheet`, `exam` and `interview` share: a secret seed, and papers with their keys."""

import argparse
import json
import secrets
import subprocess
from itertools import count
from pathlib import Path
from typing import Any

from ..base.failure import WRONG_USE, Failure
from ..base.paths import HANDOUT_LIST
from ..base.process import without_java_options
from ..base.say import result
from ..install import jdk, library, setup
from . import private
from .classroom import WRITTEN_QUESTIONS

UNITS = ("the problem", "file systems and MapReduce", "gossip", "consensus",
         "consistency and availability")
UNITS_HELP = ", ".join(f"{number}: {title}" for number, title in enumerate(UNITS, 1))
SEEDS = 10**18  # fits into Java's long
PUBLISHED = (HANDOUT_LIST, ".course-site")  # these files mark a folder that students get


def add_seed(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("--seed", type=int, help="the same seed gives the same papers and keys, "
                                                 "so keep it secret; default: a random one")


def seed_of(verb: str, given: int | None) -> int:
    if given is not None and not 0 <= given < SEEDS:
        raise Failure(f"{verb}: a seed is a whole number of at most 18 digits, and not negative.",
                      WRONG_USE)
    return secrets.randbelow(SEEDS) if given is None else given


def private_folder(verb: str, name: str) -> Path:
    """Raises a Failure if a key must not be written there."""
    folder = Path(name)
    for around in (folder.resolve(), *folder.resolve().parents):
        if around.is_file():
            raise Failure(f"{verb}: {around} is a file; name a folder.", WRONG_USE)
        if any((around / mark).exists() for mark in PUBLISHED):
            raise Failure(f"{verb}: students get {around}, so the key must not go there; "
                          "choose another folder.", WRONG_USE)
    return folder


def generated(verb: str, main_class: str, request: dict[str, Any]) -> Any:
    """The JSON that one of the library's programs prints. Its messages go to the terminal."""
    setup.library_only()
    # Some locales would format numbers with other digits, even inside an SVG.
    done = subprocess.run([jdk.find().java, jdk.SHORT_LIVED, "-Dstdout.encoding=UTF-8",
                           "-Duser.language=en", "-Duser.country=US", "-cp", library.JAR,
                           WRITTEN_QUESTIONS, main_class, json.dumps(request)],
                          stdout=subprocess.PIPE, encoding="utf-8", env=without_java_options())
    if done.returncode == WRONG_USE:
        raise SystemExit(WRONG_USE)  # it has said why
    if done.returncode:
        raise Failure(f"{verb}: the papers could not be generated; the reason is above.")
    return json.loads(done.stdout)


def free_stem(folder: Path, stem: str, texts: dict[str, str]) -> str:
    """A paper may have been handed out already, so its key is never overwritten with another."""
    def is_free(name: str) -> bool:
        files = {folder / f"{name}{ending}.html": text for ending, text in texts.items()}
        return all(not file.exists() or file.is_file() and file.read_bytes() == text.encode()
                   for file, text in files.items())

    return next(filter(is_free, (stem + f"-{number}" * (number > 1) for number in count(1))))


def write(folder: Path, stem: str, papers: dict[str, str], keys: dict[str, str], seed: int) -> None:
    """`papers` and `keys` map the ending of a file's name to its text."""
    texts = keys | papers  # no paper is ever there without its key
    stem = free_stem(folder, stem, texts)
    files = {ending: folder / f"{stem}{ending}.html" for ending in texts}
    private.write(folder, {files[ending].name: text for ending, text in texts.items()})
    result(f"for students: {', '.join(str(files[ending]) for ending in papers)}\n"
           f"for you only: {', '.join(str(files[ending]) for ending in keys)} (seed {seed})\n"
           "Open them in a browser to print them, or to save them as PDFs.")
