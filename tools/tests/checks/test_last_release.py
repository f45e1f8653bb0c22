"""The jobs that run the last release's programs, and their list of expected failures."""

import unittest
from unittest import mock

from course.base.jobs import Result
from course.base.paths import ROOT
from course.checks import last_release, test
from course.checks.last_release import EXPECTED_FAILURES, judged

COMMIT = last_release.COMMIT_FILE.read_text(encoding="utf-8").strip()
PROGRAMS = {str(program) for program in last_release.programs(COMMIT)}


class LastRelease(unittest.TestCase):
    def test_only_the_full_depth_runs_it(self) -> None:
        self.assertIn("release", {job.part for job in test.of_everything(True, True)})
        self.assertNotIn("release", {job.part for job in test.of_everything(True, False)})

    def test_a_missing_commit_is_a_visible_skip(self) -> None:
        with mock.patch.object(last_release, "git", return_value=None):
            [job] = last_release.jobs()
        reason = f"git lacks the last release; run git fetch origin {COMMIT}"
        self.assertEqual(job.work(), Result(skipped=[reason]))

    def test_a_program_must_fail_if_and_only_if_it_is_listed(self) -> None:
        self.assertEqual(judged(None, None), Result(passed=1))
        self.assertEqual(judged("cell 3", None), Result(failures=["cell 3"]))
        self.assertFalse(judged("cell 3", "it is gone").failures)
        self.assertIn("it passes", judged(None, "it is gone").failures[0])

    def test_the_changelog_names_the_release_and_the_reason_for_each_failure(self) -> None:
        changelog = " ".join((ROOT / "CHANGELOG.md").read_text(encoding="utf-8").split())
        quotes = [COMMIT[:8], *EXPECTED_FAILURES.values()]
        self.assertEqual([quote for quote in quotes if quote not in changelog], [])

    @unittest.skipUnless(PROGRAMS, "git lacks the last release")
    def test_each_expected_failure_is_a_released_program(self) -> None:
        self.assertEqual(EXPECTED_FAILURES.keys() - PROGRAMS, set())
