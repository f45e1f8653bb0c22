"""Has Maven fetch the releases of MicroRaft that CI runs. Unlike the downloads in lib/wild, Maven uses the mirrors in its settings."""

import os
from collections.abc import Sequence
from pathlib import Path

from ..base.failure import Failure
from ..base.jobs import Job
from ..install import maven

VERSIONS = ("0.5", "0.7")
NEEDED_BY = ("distsys.wild.ReleaseTest", "distsys.wild.MicroRaftTest")


def fetch() -> None:
    repository = Path.home() / ".m2" / "repository"  # where Store.java looks for them, and verifies their checksums
    try:
        for version in VERSIONS:
            if not (repository / "io/microraft/microraft" / version / f"microraft-{version}.jar").exists():
                maven.run(["--non-recursive", f"-Dmaven.repo.local={repository}", "dependency:get", "-Dtransitive=false",
                           f"-Dartifact=io.microraft:microraft:{version}"], "wild-jars", f"MicroRaft {version} could not be fetched")
    except Failure:
        if os.environ.get("CI"):  # elsewhere, the tests report that they were skipped
            raise


def job(after: Sequence[Job]) -> Job:
    """It waits for the build, so that two Mavens never download the same plugin at once."""
    return Job("wild", "fetching MicroRaft", fetch, after)
