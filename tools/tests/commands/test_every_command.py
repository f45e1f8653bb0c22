"""No verb or subcommand goes without a test that runs it."""

import argparse
import importlib
import unittest
from pathlib import Path
from unittest import mock

from course import cli
from course.checks import browser, test

from .harness import CommandTest, covers

# A site takes minutes to write, so CI does it once, with the real command, and tools/browser/site/ tests the result.
COVERED_BY_JOBS = {"site": "write the site"}


def module_of(verb):
    return importlib.import_module(f"course.{cli.VERBS[verb][0]}")


def subcommands(verb):
    module = module_of(verb)
    groups = [action for action in getattr(module.parser(), "_actions", ()) if isinstance(action, argparse._SubParsersAction)]
    return [*getattr(module, "SUBCOMMANDS", ()), *(name for group in groups for name in group.choices)]


def covered():
    modules = [importlib.import_module(f".{file.stem}", __package__) for file in Path(__file__).parent.glob("test_*.py")]
    cases = [case for module in modules for suite in unittest.defaultTestLoader.loadTestsFromModule(module) for case in suite]
    return {command for case in cases for command in getattr(getattr(case, case.id().rpartition(".")[2]), "covers", ())}


class EveryCommand(CommandTest):
    def test_each_has_a_test(self):
        commands = {f"{verb} {name}".strip() for verb in cli.VERBS for name in subcommands(verb) or [""]}
        self.assertEqual(commands - covered() - set(COVERED_BY_JOBS), set(), "add a test with @covers to tools/tests/commands/")

    def test_ci_runs_those_tests(self):
        with mock.patch.object(browser.shutil, "which", str):
            jobs = {job.name for job in test.jobs.with_prerequisites(test.of_everything(True, False))}
        self.assertLessEqual({*COVERED_BY_JOBS.values(), *(file.name for file in Path(__file__).parent.glob("test_*.py"))}, jobs)

    def test_asking_for_help_does_not_count(self):
        with self.assertRaisesRegex(AssertionError, "did not run doctor"):
            covers("doctor")(lambda case: case.course("doctor", "--help"))(self)
