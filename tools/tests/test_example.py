"""examples/own-protocol, built as docs/own-protocol.md says: outside the checkout, with only the engine and Jackson."""

import base64
import re
import shutil
import subprocess
import tempfile
import unittest
import zipfile
import zlib
from pathlib import Path

from course import artifact, jdk, library, maven
from course.paths import ROOT

from .depth import slow

# The ways to write a test that a second class loader would break.
VOTER_TEST = """
import distsys.Lab;
import distsys.Run;
import distsys.model.Node;
import distsys.model.NodeId;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Supplier;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class VoterTest {
    static class Voter extends Node<String> {
        String heard = "";

        @Override protected void start() {
            broadcast("yes");
        }

        @Override protected void receive(NodeId from, String vote) {
            heard = vote + "!";
        }
    }

    Supplier<Voter> voter;

    @BeforeEach void choose() {
        voter = Voter::new;
    }

    @Nested class Pages {
        @ParameterizedTest @ValueSource(ints = {2, 3}) void ofARun(int size) throws Exception {
            Files.writeString(Path.of("target", size + ".html"), Lab.cluster(size, voter).run().debug().page());
        }

        @Test void ofACounterexample() {
            var exploration = Lab.explore(2, voter).always("silence", state -> state.node(0).heard.isEmpty());
            Assertions.assertThrows(Run.NodeFailure.class, () -> exploration.orThrow(Path.of("target")));
        }
    }
}
"""


def recording(page: Path) -> str:
    """The JSON of a page's debugger: sources, lines and values."""
    [packed] = re.findall(r"dsc1:([\w+/=-]+)", page.read_text(encoding="utf-8"))
    return zlib.decompress(base64.b64decode(packed)).decode()


class Example(unittest.TestCase):

    @slow
    def test_passes_on_junit_5_and_saves_the_page_of_its_planted_bug(self):
        project = Path(self.enterContext(tempfile.TemporaryDirectory()), "project")
        shutil.copytree(ROOT / "examples/own-protocol", project, ignore=shutil.ignore_patterns("target"))
        (project / "src/test/java/VoterTest.java").write_text(VOTER_TEST, encoding="utf-8")
        artifact.install_one(artifact.ENGINE_NAME, library.ENGINE_JAR, [library.ENGINE])
        done = subprocess.run([maven.command(), "-B", "-ntp", "-Djunit.version=5.13.4", "-f", project / "pom.xml", "test"],
                              env=maven.environment() | {"JAVA_TOOL_OPTIONS": jdk.SHORT_LIVED}, capture_output=True, text=True)
        self.assertIn("Tests run: 6, Failures: 0, Errors: 0", done.stdout)
        [page] = (project / "target/failures").iterdir()
        self.assertRegex(page.name, r"seed-\d+\.html")
        for shown in ("disk().sync();", "// the bug"):
            self.assertIn(shown, recording(page))
        for name in ("2.html", "3.html", "counterexample.html"):
            self.assertIn("yes!", recording(project / "target" / name), "only a recorded line computes this value")

    def test_the_engine_brings_only_jackson_and_nothing_of_the_course(self):
        self.assertEqual(artifact.description(artifact.ENGINE_NAME).count("<dependency>"), 3)
        with zipfile.ZipFile(library.ENGINE_JAR) as jar:
            self.assertEqual([name for name in jar.namelist() if name.startswith(("distsys/algo", "distsys/exercise"))], [])
