"""No lesson tells its reader what it is about to ask."""

import unittest
from unittest import mock

from course.content import copies
from course.content.copies import working_copy
from course.content.notebooks import text
from course.desk import desk


class CopiesTest(unittest.TestCase):
    def test_who_has_installed_the_course_reads_commands_that_work_there(self) -> None:
        with mock.patch.object(copies, "COMMAND", "distsys"), mock.patch.object(copies, "UPDATE", "pipx reinstall distsys"):
            lessons = {place: working_copy(desk.read(file), "course")["cells"] for place, file in desk.published().items()}
        for place, cells in lessons.items():
            prose = "\n".join(text(cell) for cell in cells if cell["cell_type"] == "markdown")
            with self.subTest(lesson=place.stem):
                self.assertNotRegex(prose, r"\./course |desk/\d|`git pull|\]\(\.\./\.\./")

    def test_a_copy_folds_only_the_answer_and_has_no_outputs(self) -> None:
        sources = [("code", 'var q = "Is a < b, "\n  + "or not?";\npredict(q, "", "yes", "no")'),
                   ("markdown", "### Measure it\n\n<!-- reveal -->"), ("code", "reveal(q, measured())"),
                   ("markdown", "It is.\n\n<!-- end of reveal -->\n\nThe rule.\n\n## Next")]
        lesson = [{"cell_type": kind, "id": f"c{at}", "metadata": {}, "source": source} for at, (kind, source) in enumerate(sources)]
        lesson[2]["outputs"] = ["The answer: yes."]
        cells = working_copy({"cells": lesson})["cells"]
        self.assertEqual([cell["id"] for cell in cells], ["c0", "c1", "c2", "c3", "c3-1"])
        self.assertEqual(text(cells[3]), "<details><summary>Answer to: Is a &lt; b, or not?</summary>\n\nIt is.\n</details>\n\nThe rule.")
        self.assertEqual([cell for cell in cells if cell["metadata"] or cell.get("outputs")], [])
