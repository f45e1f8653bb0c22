"""How ./course test reads Playwright's report."""

import json
import tempfile
import unittest
from pathlib import Path

from course.base.jobs import Result
from course.checks import playwright_report


def spec(title, status, *messages):
    results = [{"errors": [{"message": message} for message in messages]}]
    return {"file": "a.spec.mjs", "line": 3, "title": title, "tests": [{"status": status, "results": results}]}


class Reading(unittest.TestCase):
    def read(self, suites, errors=()):
        file = Path(self.enterContext(tempfile.TemporaryDirectory()), "report.json")
        file.write_text(json.dumps({"suites": suites, "errors": errors}))
        return playwright_report.read(file)

    def test_a_failure_in_a_nested_suite_is_one_plain_line(self):
        inner = {"specs": [spec("saves", "unexpected", "Error: \x1b[2mlost\x1b[22m\n\nCall log", "a later error")]}
        self.assertEqual(self.read([{"specs": [spec("opens", "expected")], "suites": [inner]}]),
                         Result(1, ["a.spec.mjs:3 saves: Error: lost"], []))

    def test_a_failure_names_its_assertion(self):
        failed = spec("saves", "unexpected", "Error: lost")
        failed["tests"][0]["results"][0]["errors"][0]["location"] = {"file": "/x/comm.mjs", "line": 83, "column": 24}
        self.assertEqual(self.read([{"specs": [failed]}]).failures, ["a.spec.mjs:3 saves: Error: lost at comm.mjs:83"])

    def test_a_run_that_is_cut_off_fails(self):
        self.assertEqual(self.read([{"specs": [spec("saves", "skipped")]}], [{"message": "Timed out"}]),
                         Result(0, ["Timed out"], ["a.spec.mjs:3 saves: it did not run to its end"]))
