"""The autograder's zip, unpacked and run as Gradescope does it. Its setup.sh installs system packages, so it is only parsed."""

import json
import subprocess
import zipfile
from typing import Any

from course.install import jdk
from course.teaching import gradescope

from ..depth import slow
from .harness import CommandTest, covers
from .test_learner_commands import ANSWER


class Autograder(CommandTest):
    def setUp(self) -> None:
        super().setUp()
        self.zip = self.folder / "autograder.zip"

    def results(self) -> Any:
        with zipfile.ZipFile(self.zip) as archive:
            archive.extractall(self.folder / "source")
            self.assertEqual(archive.getinfo("run_autograder").external_attr >> 16 & 0o777, 0o755)
        subprocess.run(["bash", "-n", "source/setup.sh"], cwd=self.folder, check=True)
        subprocess.run(["bash", "source/run_autograder"], cwd=self.folder, check=True, capture_output=True)
        return json.loads((self.folder / "results/results.json").read_bytes())

    @slow
    @covers("gradescope")
    def test_a_right_answer_beside_an_empty_file_gets_its_points(self) -> None:
        done = self.course("gradescope", "00-first-cell", "--cohort", "it's $secret", "--out", self.zip)
        self.assertIn("worth 1 point, and choose at least 2 GB and a timeout of 40 minutes", done.stdout)
        (self.folder / "jdk").symlink_to(jdk.find().home)
        (self.folder / "submission").mkdir()
        (self.folder / "submission/MyCount.java").write_text(ANSWER)
        (self.folder / "submission/draft.ipynb").touch()
        results = self.results()
        self.assertEqual(results["score"], 1)
        self.assertIn("draft.ipynb: The file is empty.", results["output"])

    def test_a_grader_that_does_not_start_gives_no_score(self) -> None:
        (self.folder / "distsys.jar").touch()
        gradescope.write(self.zip, self.folder / "distsys.jar", [])
        results = self.results()
        self.assertNotIn("score", results)
        self.assertIn("The grader could not run", results["output"])
