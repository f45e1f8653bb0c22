import tempfile
import unittest
from pathlib import Path
from unittest import mock

from course import fingerprints, library_tests, reach
from course.failure import Failure

CLOCK, CHART = "distsys/exercise/clock/ClockGradersTest", "distsys/see/ChartTest"


class Remembering(unittest.TestCase):
    def setUp(self) -> None:
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        proof = fingerprints.Proof("a" * 16, "b" * 16)
        for patch in (mock.patch.object(library_tests, "PASSED", Path(folder.name, "passed.json")),
                      mock.patch.object(fingerprints, "FOLDER", Path(folder.name)),
                      mock.patch.object(fingerprints, "of_topic", return_value=proof),
                      mock.patch.object(library_tests, "test_classes", return_value=[CLOCK, CHART]),
                      mock.patch.object(library_tests, "lean", side_effect=lambda name: f"digest of {name}")):
            patch.start()
            self.addCleanup(patch.stop)

    def test_rewriting_runs_only_what_writes_files_and_says_so(self) -> None:
        scenarios = "distsys/algo/clock/ScenariosTest"
        with (mock.patch.object(library_tests, "test_classes", return_value=[CLOCK, scenarios, CHART]),
              mock.patch.object(library_tests, "CHOSEN", Path(library_tests.PASSED.parent, "tests.txt")),
              mock.patch.object(library_tests, "REPORTS", library_tests.PASSED.parent),
              mock.patch.object(library_tests.maven, "run") as maven):
            library_tests.run(library_tests.plan_rewrite("clock"))
            self.assertEqual(f"{CLOCK}.java\n{scenarios}.java\n", library_tests.CHOSEN.read_text())
        self.assertIn("-Ddistsys.rewrite=true", maven.call_args.args[0])

    def test_a_class_is_found_by_its_simple_name(self) -> None:
        self.assertEqual(library_tests.plan_classes(["ChartTest"]).classes, [CHART])
        with self.assertRaisesRegex(Failure, "no test class CartTest; did you mean ChartTest"):
            library_tests.plan_classes(["CartTest"])

    def test_what_fails_is_forgotten_though_nothing_has_changed(self) -> None:
        plan = library_tests.Plan([CLOCK, CHART], 0, {"clock"})
        library_tests.remember(plan, set())
        self.assertTrue(library_tests.has_passed(CLOCK) and library_tests.has_passed(CHART))
        self.assertIsNotNone(fingerprints.load("topic-clock"))
        library_tests.remember(plan, {f"{CLOCK}$Nested"})
        self.assertFalse(library_tests.has_passed(CLOCK))
        self.assertTrue(library_tests.has_passed(CHART))
        self.assertIsNone(fingerprints.load("topic-clock"))

    def test_ci_runs_a_long_test_when_it_is_due_or_its_turn_has_come(self) -> None:
        code = reach.read(f"{CLOCK}\t1\t\t\t\n{CHART}\t2\t{library_tests.IN_ROTATION}\t\t")
        with mock.patch.object(reach, "classes", return_value=code), mock.patch.object(fingerprints, "turn", return_value=set()) as turn:
            self.assertIn(CHART, library_tests.plan(everything=True).classes)
            library_tests.remember(library_tests.Plan([CHART]), set())
            self.assertNotIn(CHART, library_tests.plan(everything=True).classes)
            turn.side_effect = set
            self.assertIn(CHART, library_tests.plan(everything=True).classes)

    def test_a_topic_whose_reference_answer_fails_is_tested_again(self) -> None:
        library_tests.remember(library_tests.Plan([CLOCK, CHART], 0, {"clock"}), set())
        library_tests.forget("clock")
        self.assertEqual((False, True), (library_tests.has_passed(CLOCK), library_tests.has_passed(CHART)))
        self.assertIsNone(fingerprints.load("topic-clock"))
