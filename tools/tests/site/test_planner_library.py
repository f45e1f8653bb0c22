"""What web/shared/library.js assumes about the library is true of its public API, as compiled."""

import re
import subprocess
import unittest
import zipfile
from functools import cache
from typing import NamedTuple

from course.base.paths import WEB
from course.install import jdk, library
from course.site import public_api

# The methods that neither change their object nor hand out a part of it that can be changed. No signature shows that, so read the code.
READ_ONLY = {
    "Cluster": """
        always bandwidth client crash crashesInside distance distances drift duplication events fault faults fifo
        keeping latency live liveInProcesses loss machine names partition probe randomFaults randomSplits replay run
        searchFaults seed seeds shrink skew split strict until uplink with withClients withSplits withoutFields""",
    "Copyable": "clearCaches new validate with",
    "Exploration": """
        always alwaysPossibly budget client clock cluster commands crashes crashesBetween crashing cuts debug depth
        duplicates duplicating eventually failure fifo finding generated hasError hasViolation holds html ignoring
        isExhaustive losses monitor names necessity noOps orThrow orders play profile raising replay restarts
        run sample settling sometimes spaceTime states symmetric text threads timeouts timersInOrder touch trace valence
        verdict view with within""",
    "Options": """
        batching buddy capacity checkQuorum conflictHints decimal exchange finalDeath gossip gossipNodes
        gossipToTheDead health heartbeat helpers lambda longest longestElectionTimeout members noOp numbers period
        preVote reads reconnect roundRobin servers shortestElectionTimeout singleServerChanges snapshotEvery suspicion
        timeout together withBatching withBuddy withCapacity withCheckQuorum withConfirmations withConflictHints
        withDecimal withElectionTimeout withExchange withFinalDeath withGossip withGossipToTheDead withHealth
        withHeartbeat withHelpers withLambda withLogs withMembers withNoOp withNumbers withPeriod withPreVote withReads
        withReconnect withRoundRobin withServers withSingleServerChanges withSnapshotEvery withSuspicion withTimeout
        withTogether""",
    "Overlay": """
        complete degree edges grid hops line links messages name neighbours places size star topology
        tree worstHops""",
    "Run": """
        asCell beliefs busy causality crashing crashingAfter crashingBefore debug delaying delivered digest duplicating
        events failed failure faults history html isolating listing logBook logs losing lost orThrow pausing population
        queues save seed sent spaceTime spans story text throughput timeline touch trace view why with""",
    "Shown": "html png svg text",
    "Sweep": "count findFirst first firsts histogram includingFailures map onSpark orThrow repeatable setting shortest size table "
             "timeUntil values",
}
# The methods and constructors that take an array, and leave it as it is. Only the kernel calls Requests.complete.
KEEP_THEIR_ARRAYS = {"Chart": "band bars formula histogram line paper paperPoints points steps tally", "Outcome.Series": "new",
                     "HandlerTable": "satisfies", "Immutable": "fixedPrefix", "Requests": "complete",
                     "StrongComponents": "new", "Topologies": "add"}
KEEP_THEIR_ARRAYS |= {
    "ByzantineFigures": "tryEveryLie", "ClockFigures": "wrongOrderChart",
    "DynamoFigures.Measured": "new", "ElectionFigures": "linePerRange median",
    "EpidemicFigures": "steps", "EventualConsistencyFigures": "costChart",
    "FailureModeFigures": "compareNetworks percentOver whenCertain", "FallacyFigures": "each",
    "FileSystemsReviewFigures": "cost", "FlpFigures": "valences",
    "GfsFigures": "both secondsAtRisk", "HashRingFigures": "max",
    "LoadBalancingFigures.Chooser": "choose", "OverloadFigures": "contention",
    "QueueFigures": "besideThePaper loadChart pagesOf percentile threePercentiles",
    "QueueFigures.Measured": "new", "RealRaftFigures": "readTimes waitFor",
    "ShardingLabFigures": "scaling", "FenceGroups": "new",
    "PlacementGroups": "loseAndCommit survivesAnyCity",
    "SpannerFigures": "waitChart", "SwimFigures": "detectionChart spreadChart",
    "YoungBloodsFigures": "mean percentileOf",
}
# javap's lines, once the packages are left out. A constructor has no result.
TYPE = re.compile(r"public (?:\w+ )*?(?:class|interface) (?P<name>[\w.]+)(?P<supertypes>.*) \{")
METHOD = re.compile(r"  (?:(?:public|protected|static|final|abstract|default|synchronized) )+(?:<.*?> )?"
                    r"(?:(?P<result>[^(]+) )?(?P<name>[\w.]+)\((?P<parameters>.*)\).*;")


class Method(NamedTuple):
    owner: str
    name: str
    result: str
    parameters: str


@cache
def listed(constant: str, name: str) -> bool:
    """Whether one of the patterns in library.js matches a name."""
    [pattern] = re.findall(rf"const {constant} =\s+/(.+)/;", (WEB / "shared" / "library.js").read_text(encoding="utf-8"))
    return bool(re.search(pattern, name))


def is_shared(type_name: str) -> bool:
    return listed("VALUE", type_name) or listed("RESULT", type_name)


@cache
def api() -> list[tuple[re.Match[str], list[str]]]:
    """The header of each public type, with its public and protected members."""
    tops = {place.with_suffix("").as_posix() for place in public_api.files().values()}
    jars, classes = (library.JAR, library.WILD_JAR), []
    for jar in jars:
        with zipfile.ZipFile(jar) as archive:
            names = (name.removesuffix(".class") for name in archive.namelist() if name.endswith(".class"))
            classes += [name for name in names if name.partition("$")[0] in tops]
    printed = subprocess.run([jdk.find().java.with_name("javap"), f"-J{jdk.SHORT_LIVED}", "-protected", "-cp", ":".join(map(str, jars)),
                              *classes], capture_output=True, text=True, check=True).stdout
    blocks = re.sub(r"\b(?:[a-z]\w*\.)+(?=[A-Z])", "", printed).replace("$", ".").split("\n}\n")
    return [(header, block.splitlines()) for block in blocks if (header := TYPE.search(block))]


def methods() -> list[Method]:
    """Without those that every object has, and those that start a program."""
    return [Method(header["name"], found["name"] if found["result"] else "new", found["result"] or "", found["parameters"])
            for header, lines in api() for line in lines
            if (found := METHOD.fullmatch(line)) and found["name"] not in ("equals", "hashCode", "toString", "main")]


class Library(unittest.TestCase):
    def test_every_method_of_a_shared_type_is_known_to_change_it_or_not(self):
        shared = [header for header, _ in api() if is_shared(header["name"])]
        owners = {header["name"] for header in shared}
        owners |= {name for header in shared for name in re.findall(r"\w+", re.sub(r"<.*?>+", "", header["supertypes"]))}
        present = {(method.owner, method.name) for method in methods() if method.owner in owners}
        changing = {(owner, name) for owner, name in present if listed("RESULT", owner) and listed("CHANGES_RESULT", name)}
        read_only = {(owner, name) for owner, names in READ_ONLY.items() for name in names.split()}
        self.assertEqual(present - changing, read_only,
                         "if a new method changes its object, or hands out a part that can be changed, add it to CHANGES_RESULT in "
                         "web/shared/library.js, and move its type to RESULT; otherwise add it to READ_ONLY here")

    def test_a_chain_of_calls_gives_no_more_than_the_planner_thinks(self):
        for method in (method for method in methods() if is_shared(method.owner)):
            result = method.result.partition("<")[0]
            if listed("MAKES_RESULT", method.name):
                self.assertTrue(is_shared(result), method)
            # The list of a run's faults is immutable.
            elif listed("KEEPS_KIND", method.name) and (method.owner, method.name) != ("Run", "faults"):
                self.assertIn(result, (method.owner, "long"), method)

    def test_every_method_that_takes_an_array_is_known_to_write_to_it_or_not(self):
        takers = {(method.owner, method.name) for method in methods()
                  if re.search(r"\b(boolean|int|long|double|String|Object|[A-Z])\[]", method.parameters)}
        self.assertEqual({(owner, name) for owner, name in takers if not listed("WRITES_ARRAY", name)},
                         {(owner, name) for owner, names in KEEP_THEIR_ARRAYS.items() for name in names.split()},
                         "if a new method writes to its array, add it to WRITES_ARRAY in web/shared/library.js; "
                         "otherwise add it to KEEP_THEIR_ARRAYS here")
