"""./course import, with a desk of its own. At full depth, site/archive.spec.mjs imports and grades a zip from a browser."""

import json
import os
import subprocess
import sys
import tempfile
import unittest
import zipfile
from pathlib import Path

from course.base.paths import TOOLS

LESSON = "1-the-problem/15-time-and-clocks.ipynb"
IMPORT = """import sys
from course.base import failure
from course.desk import desk, importing, moving_in
lessons = {place: file for place, file in desk.published().items() if place.name.startswith("15-")}
desk.published = lambda: lessons  # the other lessons would only take time to copy
importing.MOST_BYTES = 2_000_000
moving_in.move_in = lambda news: None  # it would reset notebooks/ in this checkout
try:
    importing.main(sys.argv[1:])
except failure.Failure as refusal:
    sys.exit(str(refusal))"""


class ImportTest(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.desk, self.zip = self.folder / "desk", self.folder / "my work.zip"
        self.pack({"notes.txt": "mine", "progress.json": '{"version": 1, "exercises": {"a": {"points": 7}, "b": {"points": 1}}}'})
        self.assertEqual(self.run_import().stderr, "")

    def pack(self, files, how=zipfile.ZIP_DEFLATED):
        with zipfile.ZipFile(self.zip, "w", how, compresslevel=1) as archive:
            for path, content in files.items():
                archive.writestr(path, content)

    def run_import(self):
        return subprocess.run([sys.executable, "-X", "utf8", "-c", IMPORT, self.zip], cwd=TOOLS, capture_output=True, text=True,
                              env=os.environ | {"DISTSYS_DESK": str(self.desk)})

    def state(self):
        return {file: file.read_bytes() for file in self.desk.rglob("*") if file.is_file()}

    def test_work_on_both_sides_is_kept_and_a_second_import_changes_nothing(self):
        lesson = json.loads((self.desk / LESSON).read_text(encoding="utf-8"))
        cells = lesson["cells"]
        (self.desk / LESSON).write_text(json.dumps(lesson | {"cells": [cells[0] | {"source": "on the desk"}, *cells[1:]]}))
        older = [cell | {"id": f"old{index}"} for index, cell in enumerate(cells[:-1])]
        in_tab = [older[0] | {"source": "in the tab"}, *older[1:-1], older[-1] | {"source": "my answer"}]
        self.pack({f"my-work/{LESSON}": json.dumps(lesson | {"cells": in_tab, "metadata": {"distsys": {"base": older}}}),
                   "my-work/notes.txt": "theirs", "__MACOSX/my-work/._notes.txt": "",
                   "my-work/progress.json": '{"version": 1, "exercises": {"a": {"points": 3}, "b": {"points": 9}}}'})
        self.assertIn("both versions of 1 cell", self.run_import().stdout)
        sources = [cell["source"] for cell in json.loads((self.desk / LESSON).read_text(encoding="utf-8"))["cells"]]
        self.assertTrue(sources[0].endswith("on the desk"))
        self.assertEqual(sources[1:], ["in the tab", *(cell["source"] for cell in cells[1:-2]), "my answer", cells[-1]["source"]])
        self.assertEqual([(self.desk / name).read_text() for name in ("notes.txt", "notes (imported).txt")], ["mine", "theirs"])
        self.assertEqual(json.loads((self.desk / "progress.json").read_text())["exercises"], {"a": {"points": 7}, "b": {"points": 9}})
        before = self.state()
        self.assertEqual(self.run_import().stderr, "")
        self.assertTrue(self.state() == before)

    def test_a_second_import_does_not_undo_a_later_fix(self):
        lesson = json.loads((self.desk / LESSON).read_text(encoding="utf-8"))
        cells = lesson["cells"]
        in_tab = [cells[0] | {"source": "wrong"}, *cells[1:]]
        self.pack({LESSON: json.dumps(lesson | {"cells": in_tab, "metadata": {"distsys": {"base": cells}}})})
        self.run_import()
        (self.desk / LESSON).write_text((self.desk / LESSON).read_text(encoding="utf-8").replace('"wrong"', '"fixed"'), encoding="utf-8")
        self.assertIn("the later version on your desk still counts", self.run_import().stdout)
        older, newer, *_ = json.loads((self.desk / LESSON).read_text(encoding="utf-8"))["cells"]
        self.assertEqual((older["source"][-5:], newer["source"]), ("wrong", "fixed"))

    def test_another_desk_brings_its_own_bases(self):
        lesson = json.loads((self.desk / LESSON).read_text(encoding="utf-8"))
        older = [cell | {"id": f"c{index:03d}"} for index, cell in enumerate(lesson["cells"][:1] + lesson["cells"][2:])]
        self.pack({f"desk/.given/{LESSON}": json.dumps(lesson | {"cells": older}),
                   f"desk/{LESSON}": json.dumps(lesson | {"cells": [*older[:-1], older[-1] | {"source": "my answer"}]})})
        self.assertIn("1 file added", self.run_import().stdout)
        self.assertEqual(json.loads((self.desk / LESSON).read_text(encoding="utf-8"))["cells"],
                         [*lesson["cells"][:-1], lesson["cells"][-1] | {"source": "my answer"}])

    def test_a_malformed_lesson_is_kept_as_a_file_and_a_leading_dot_slash_hides_nothing(self):
        malformed = {"cells": [{"cell_type": "code", "id": [1]}], "metadata": {"distsys": {"base": [{"cell_type": "code", "id": "a"}]}}}
        self.pack({f"./{LESSON}": json.dumps(malformed)})
        self.assertIn("15-time-and-clocks (imported).ipynb", self.run_import().stdout)

    def test_a_services_secrets_stay_out(self):
        self.pack({"desk/progress.json": '{"version": 1}', "desk/service/distsys-service": "", "desk/service/peers.key": "secret",
                   "desk/my-service/notes.txt": "a design"})
        self.assertIn("A service's folder was left out", self.run_import().stdout)
        self.assertEqual([(self.desk / name).exists() for name in ("service", "my-service/notes.txt")], [False, True])

    def test_no_folder_takes_the_place_of_progress_that_is_yet_to_come(self):
        (self.desk / "progress.json").unlink()
        self.pack({"progress.json/a": "", "new.txt": ""})
        self.assert_refused("needs a folder")

    def assert_refused(self, why):
        before = self.state()
        self.assertRegex(self.run_import().stderr, rf"\Aimport: .*my work.zip {why}.*, so nothing was imported\.\n\Z")
        self.assertTrue(self.state() == before)

    def test_a_bad_zip_is_refused_in_one_sentence_and_changes_nothing(self):
        for path in ("../out.txt", "/out.txt", "a\\..\\..\\out.txt", "course/out.txt"):  # the last is the desk's link to the course
            self.pack({"new.txt": "", path: ""})
            self.assert_refused("holds a path that leads outside")
        for files, why in (({"new.txt": "", "big": bytes(2_000_001)}, "holds more than 2 MB"), ({}, "is empty"),
                           ({"new.txt": "", "progress.json": '{"version": 2}'}, "holds a progress.json"),
                           ({"new.txt": "", "a" * 300: ""}, "holds a name that is too long"),
                           ({"new.txt": "", "notes.txt/a": ""}, "needs a folder")):
            self.pack(files)
            self.assert_refused(why)
        self.pack({"new.txt": "", "last.txt": "my answer"}, zipfile.ZIP_STORED)
        whole = self.zip.read_bytes()
        for damaged in (whole[:-30], whole.replace(b"my answer", b"my ansver")):
            self.zip.write_bytes(damaged)
            self.assert_refused("is damaged")
