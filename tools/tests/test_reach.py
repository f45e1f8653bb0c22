import subprocess
import tempfile
import unittest
from pathlib import Path
from unittest import mock

from course import fingerprints, jdk, reach
from course.failure import Failure

CODE = reach.read("\n".join("\t".join([*row, ""]) for row in (
    ("distsys/model/Node", "1", "distsys/model/Node", ""),
    ("distsys/algo/clock/Clock", "2", "distsys/model/Node", ""),
    ("distsys/exercise/clock/ClockExercise", "3", "distsys/algo/clock/Clock", "15-clock"),
    ("distsys/exercise/clock/ClockMutants", "4", "distsys/algo/clock/Clock", "15-clock"),
    ("distsys/exercise/clock/ClockGradersTest", "5", "distsys/model/Node", ""),
    ("distsys/exercise/IdleAnswersTest", "6", "distsys/model/Node", "15-clock"),
    ("distsys/see/ChartTest", "7", "distsys/see/Chart", ""),
)))


class Closure(unittest.TestCase):
    def test_it_follows_names(self) -> None:
        self.assertEqual(reach.closure(CODE, ["distsys/algo/clock/Clock"]), {"distsys/algo/clock/Clock", "distsys/model/Node"})

    def test_pictures_can_be_left_out(self) -> None:
        code = reach.read("distsys/Run\t1\tdistsys/see/Chart\t\t\ndistsys/see/Chart\t2\t\t\t")
        self.assertEqual(reach.closure(code, ["distsys/Run"]), set(code))
        self.assertEqual(reach.closure(code, ["distsys/Run"], pictures=False), {"distsys/Run"})

    def test_an_exercise_is_reached_by_its_id(self) -> None:
        self.assertIn("distsys/exercise/clock/ClockExercise", reach.closure(CODE, ["distsys/exercise/IdleAnswersTest"]))

    def test_what_proves_a_topic_reaches_all_its_exercises_and_mutants(self) -> None:
        self.assertLessEqual({"distsys/exercise/clock/ClockMutants", "distsys/exercise/clock/ClockExercise"},
                             reach.closure(CODE, ["distsys/exercise/clock/ClockGradersTest"]))

    def test_a_change_shows_in_what_leans_on_it_and_nowhere_else(self) -> None:
        changed = CODE | {"distsys/algo/clock/Clock": reach.Code("9", frozenset(), frozenset())}
        for start, same in (("distsys/exercise/clock/ClockGradersTest", False), ("distsys/see/ChartTest", True)):
            with self.subTest(start):
                before, after = (reach.fingerprint(code, reach.closure(code, [start])) for code in (CODE, changed))
                self.assertEqual(before == after, same)


class Methods(unittest.TestCase):
    """Compiled for real: an error in which methods count would hide a change from CI."""

    NODE = """package distsys;
        public abstract class Node {
            int field = 1;
            protected final int send() { return helper(2); }
            private static int helper(int n) { return java.util.Optional.of(n).map(m -> m + 3).get(); }
            protected final int unused() { return 4; }
            protected final int answered() { return 5; }
            protected int overridable() { return 6; }
            static int reflected() { return 7; }
            @Deprecated static int annotated() { return 8; }
            static int mentioned() { return 9; }
            public enum Nested { A }
            // more
        }
        final class Task implements Runnable { public void run() { System.out.println(10); unused(); } static void unused() {} }
        final class User extends Node { User() { send(); System.out.println("reflected"); System.out.println("see mentioned()"); } }"""

    def test_a_change_counts_unless_nothing_can_call_the_method(self) -> None:
        counts = {("= 1", "= 11"): True, ("(2)", "(12)"): True, ("+ 3", "+ 13"): True, ("n 5", "n 15"): True, ("n 6", "n 16"): True,
                  ("n 7", "n 17"): True, ("n 8", "n 18"): True, ("(10)", "(20)"): True, ("n 4", "n 14"): False, ("n 9", "n 19"): False,
                  ("public enum", "protected enum"): True,
                  ("// more", "protected final Object added() { return java.util.Map.entry(1, 2).getKey(); }"): False}
        versions = [self.NODE, *(self.NODE.replace(*change) for change in counts)]
        with tempfile.TemporaryDirectory() as folder:
            # One compiler run for all versions: each is a package, which is then renamed in the class files.
            sources = [Path(folder, f"v{i:06}", "Node.java") for i in range(len(versions))]
            for source, text in zip(sources, versions, strict=True):
                source.parent.mkdir()
                source.write_text(text.replace("distsys", source.parent.name))
            subprocess.run([jdk.find().java.with_name("javac"), *sources], check=True, capture_output=True)
            for source in sources:
                (source.parent / "distsys").mkdir()
                for file in source.parent.glob("*.class"):
                    (source.parent / "distsys" / file.name).write_bytes(file.read_bytes().replace(source.parent.name.encode(), b"distsys"))
            before, *after = (reach.classes(source.parent) for source in sources)
        for change, code in zip(counts, after, strict=True):
            with self.subTest(change):
                old, new = (reach.fingerprint(one, one, used=reach.called(one, one, "int n = answered();")) for one in (before, code))
                self.assertEqual(old != new, counts[change])
                self.assertNotEqual(reach.fingerprint(before, before), reach.fingerprint(code, code))


class Fingerprints(unittest.TestCase):
    PROOF = fingerprints.Proof("0" * 16, "f" * 16, frozenset({"distsys/Lab", "distsys/model/Node", "distsys/model/NodeId"}))

    def setUp(self) -> None:
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        patch = mock.patch.object(fingerprints, "FOLDER", Path(folder.name))
        patch.start()
        self.addCleanup(patch.stop)

    def test_what_is_saved_is_loaded(self) -> None:
        self.assertIsNone(fingerprints.load("lesson-15"))
        fingerprints.save("lesson-15", self.PROOF)
        self.assertEqual(fingerprints.load("lesson-15"), self.PROOF)

    def test_a_failure_is_no_proof(self) -> None:
        fingerprints.save("lesson-15", self.PROOF)
        fingerprints.forget("lesson-15")
        self.assertIsNone(fingerprints.load("lesson-15"))

    def test_what_a_merge_has_spoilt_is_refused_by_name(self) -> None:
        fingerprints.save("lesson-15", self.PROOF)
        file = fingerprints.file("lesson-15")
        for spoilt in (f"<<<<<<< HEAD\n{file.read_text()}", file.read_text().replace("whole 0", "whole "), ""):
            file.write_text(spoilt)
            with self.subTest(spoilt), self.assertRaisesRegex(Failure, "lesson-15.txt is no fingerprint.*delete it"):
                fingerprints.load("lesson-15")

    def test_a_name_counts_only_in_a_package_that_is_imported(self) -> None:
        names = ["distsys/algo/clock/Lock", "distsys/algo/swim/Lock", "distsys/see/Chart", "distsys/run/Settings"]
        text = "import distsys.algo.clock.*;\nLock lock; Chart chart; Settings settings;"
        self.assertEqual(fingerprints.named(text, names), {"distsys/algo/clock/Lock", "distsys/see/Chart"})

    def test_every_one_has_its_turn(self) -> None:
        names = [f"lesson-{i}" for i in range(20)]
        seen = set()
        for commit in range(fingerprints.SHARE):
            with mock.patch("subprocess.run", return_value=mock.Mock(stdout=f"{commit:040x}\n")):
                seen |= fingerprints.turn(names)
        self.assertEqual(seen, set(names))
