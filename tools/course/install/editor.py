"""Downloads CodeMirror, the editor on a lesson's page, and its grammar. They are ES modules, so neither Node nor a bundler is needed."""

import base64
import hashlib
import io
import json
import os
import re
import shutil
import ssl
import tarfile
import urllib.request
from concurrent.futures import ThreadPoolExecutor
from http.client import HTTPException
from pathlib import Path
from urllib.error import URLError

from ..base.failure import Failure
from ..base.paths import STATE, WEB
from ..base.steps import Step, digest
from . import environment

LOCK = WEB / "editor" / "package-lock.json"
BUILT = STATE / "tab" / "editor"
REGISTRY = "https://registry.npmjs.org"
# What the planner in web/shared/ needs even if no editor is opened: the Java grammar, and the packages that it imports.
PARSER = ("@lezer/java", "@lezer/lr", "@lezer/common", "@lezer/highlight")
SECONDS, ATTEMPTS = 30, 3
BARE_IMPORT = re.compile(r"""^((?:import|export) [^'"\n]*from )['"]([^.'"][^'"]*)['"]""", re.M)


def file_of(package: str) -> str:
    return package.removeprefix("@").replace("/", "-")


def fetched(address: str) -> bytes:
    """Python from python.org has no certificates on macOS until its user installs them (Mac/BuildScript/resources/ReadMe.rtf in CPython).

    Then certifi's are used, as by pip. They are found by path, because the first set-up does not run in the private environment.
    """
    def read(context: ssl.SSLContext | None = None) -> bytes:
        with urllib.request.urlopen(address, timeout=SECONDS, context=context) as response:
            return bytes(response.read())

    try:
        return read()
    except URLError as problem:
        bundle = next(environment.prefix().glob("lib/python*/*-packages/certifi/cacert.pem"), None)
        if not bundle or not isinstance(problem.reason, ssl.SSLCertVerificationError):
            raise
        return read(context=ssl.create_default_context(cafile=bundle))


def download(address: str, attempts: int) -> bytes:
    try:
        return fetched(address)
    except (OSError, HTTPException) as problem:
        if attempts > 1:
            return download(address, attempts - 1)
        is_untrusted = isinstance(getattr(problem, "reason", None), ssl.SSLCertVerificationError)
        remedy = "set SSL_CERT_FILE to a file with your network's certificates" if is_untrusted else "check your network connection"
        raise Failure(f"the editor could not be downloaded from {address} ({problem}); {remedy}.") from None


def add(folder: Path, package: str, version: str, integrity: str, attempts: int) -> None:
    """The address is `dist.tarball` in https://github.com/npm/registry/blob/main/docs/responses/package-metadata.md"""
    registry = os.environ.get("npm_config_registry") or os.environ.get("NPM_CONFIG_REGISTRY") or REGISTRY
    packed = download(f"{registry.rstrip('/')}/{package}/-/{package.rpartition('/')[2]}-{version}.tgz", attempts)
    if f"sha512-{base64.b64encode(hashlib.sha512(packed).digest()).decode()}" != integrity:
        raise Failure(f"the download of {package} is not the file that {LOCK.name} names; run this again.")
    with tarfile.open(fileobj=io.BytesIO(packed)) as archive:
        files = {member.name.removeprefix("package/"): content.read() for member in archive if (content := archive.extractfile(member))}
    about = json.loads(files["package.json"])
    module = files[about["exports"].get(".", about["exports"])["import"].removeprefix("./")].decode()
    (folder / f"{file_of(package)}.js").write_text(BARE_IMPORT.sub(lambda found: f"{found[1]}'./{file_of(found[2])}.js'", module),
                                                  encoding="utf-8")
    (folder / f"{file_of(package)}.LICENSE.txt").write_bytes(files.get("LICENSE", about["license"].encode()))


def download_into(folder: Path, attempts: int = ATTEMPTS) -> None:
    """https://docs.npmjs.com/cli/configuring-npm/package-lock-json#packages"""
    shutil.rmtree(folder, ignore_errors=True)
    folder.mkdir(parents=True)
    places = json.loads(LOCK.read_text(encoding="utf-8"))["packages"]
    locked = {place.removeprefix("node_modules/"): about for place, about in places.items() if place}
    with ThreadPoolExecutor(4) as pool:
        list(pool.map(lambda name: add(folder, name, locked[name]["version"], locked[name]["integrity"], attempts), locked))


STEP = Step("site-editor", "downloading CodeMirror", lambda: digest(LOCK), BUILT.exists, lambda: download_into(BUILT))
