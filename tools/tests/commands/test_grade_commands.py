"""The week with which docs/instructors.md begins, through the real command."""

import csv
import io
import zipfile

from course.base.paths import EXERCISES

from ..depth import slow
from .harness import CommandTest, covers
from .test_learner_commands import ANSWER

WORKSHEET = """\
Identifier,Full name,Status,Grade,Maximum grade,Last modified (submission),Last modified (grade)
Participant 11,Ada Amsel,Submitted for grading,,60,"Friday, 18 December 2026, 4:00 PM",-
Participant 12,Bruno Birke,Submitted for grading - 22 hours late,,60,"Saturday, 19 December 2026, 4:00 PM",-
Participant 13,Cleo Cedar,Submitted for grading,,60,"Friday, 18 December 2026, 4:00 PM",-
"""


class Week(CommandTest):
    def download(self):
        reading = (EXERCISES / "15-reading/15-reading.ipynb").read_text(encoding="utf-8")
        bomb = io.BytesIO()
        with zipfile.ZipFile(bomb, "w", zipfile.ZIP_DEFLATED, compresslevel=1) as upload:
            upload.writestr("inner.zip", bytes(201_000_000))
        with zipfile.ZipFile(self.folder / "download.zip", "w") as archive:
            def add(student, name, content):
                path = f"{student}_assignsubmission_file/{name}"
                archive.writestr(zipfile.ZipInfo(path, (2026, 12, 21, 9, 30, 0)), content)

            add("Ada Amsel_11", "MyCount.java", ANSWER)
            add("Ada Amsel_11", "mine.ipynb", reading.replace("*Your answer.*", "It is partial."))
            add("Bruno Birke_12", "MyCount.java", ANSWER)
            add("Cleo Cedar_13", "work.zip", bomb.getvalue())

    def grades(self):
        return [row["Grade"] for row in csv.DictReader(self.read("week 3/moodle.csv").splitlines())]

    @slow
    @covers("grade")
    def test_two_commands_grade_extend_overrule_and_return(self):
        self.download()
        self.write("worksheet.csv", WORKSHEET)
        said = self.course("grade", "download.zip", "--out", "week 3",
                           "--students", "worksheet.csv",
                           "--exercise", "00-first-cell", "--exercise", "15-reading",
                           "--due", "2026-12-18T18:00", "--time-zone", "Asia/Tokyo", code=1).stderr
        self.assertIn("work.zip: it unpacks to more than 200 MB", said)
        self.assertEqual(self.grades(), ["9"])
        self.assertIn("It is partial.", self.read("week 3/written/15-reading.html"))

        self.write("saved.csv", "student,exercise,points,comment\nAda Amsel,15-reading,4,Good.\n")
        said = self.course("grade", "week 3", "--marks", "saved.csv",
                           "--extension", "Bruno Birke=2026-12-20",
                           "--mark", "Cleo Cedar/00-first-cell=0.5",
                           "--mark", "Cleo Cedar/15-reading=0")
        self.assertIn("Bruno Birke, 00-first-cell: 0.9 → 1", said.stderr)
        self.assertEqual(self.grades(), ["50", "10", "5"])
        with zipfile.ZipFile(self.folder / "week 3/moodle-feedback.zip") as pages:
            self.assertIn(b"Good.", pages.read("Ada Amsel_11_assignsubmission_file_feedback.html"))
