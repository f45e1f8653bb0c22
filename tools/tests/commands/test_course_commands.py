"""An instructor's course, from its first command to its last. Commands that change a course's folder are safe to try in one."""
# slow: it builds a lesson and starts two servers

import json
import shutil
import sysconfig
import venv
import zipfile

from course.install import kernel, nbgrader, packages

from .harness import CommandTest, covers

LESSON = "1-the-problem/15-time-and-clocks.ipynb"
HUB_SETTINGS = {"ServerApp": {"base_url": "/"}, "LabApp": {"expose_app_in_browser": True}}
SERVER_SETTINGS = "image/etc/jupyter/jupyter_server_config.json"
WRITTEN = "15-reading"


class OwnCourse(CommandTest):
    @covers("new-course", "new-lesson", "new-exercise", "build", "handout", "import", "lab", "uninstall",
            *(f"nbgrader {name}" for name in ("release_assignment", "collect", "autograde", "formgrade", "export",
                                              "generate_feedback", "release_feedback")))
    def test_a_term(self):
        """One test, because each step needs the earlier ones."""
        self.course("new-course", ".", "--lessons", "15")
        self.borrow_packages()
        self.write_a_lesson()
        self.hand_out()
        self.learn()
        self.collect()
        self.mark()
        self.return_feedback()
        self.uninstall()

    def borrow_packages(self):
        """As after setup --in-place, with a Python that sees the packages of ours, so nothing is downloaded."""
        image = self.folder / "image"
        venv.create(image, symlinks=True)
        (next(image.glob("lib/*/site-packages")) / "ours.pth").write_text(sysconfig.get_path("purelib"))
        shared = kernel.jjava().parents[2]
        for name in ("kernels/java", "lab/static"):
            (image / "share/jupyter" / name).parent.mkdir(parents=True)
            (image / "share/jupyter" / name).symlink_to(shared / name)
        self.write(SERVER_SETTINGS, HUB_SETTINGS)
        self.write(".course/prefix", str(image))
        (self.folder / ".course/nbgrader").mkdir()  # not a link itself: installing it again would clear the real one
        for entry in nbgrader.HOME.iterdir():
            (self.folder / ".course/nbgrader" / entry.name).symlink_to(entry)
        self.write(".course/stamps/nbgrader", packages.inputs(str(self.folder), nbgrader.REQUIREMENTS))
        (self.folder / "exchange").mkdir()
        self.write("nbgrader_config.py", self.read("nbgrader_config.py") + 'c.Exchange.root = str(Path("exchange").resolve())\n')

    def write_a_lesson(self):
        self.course("new-lesson", "90-leases")
        self.course("new-exercise", "90-greet")
        self.assertRegex(self.course("build", "90").stdout, r"^1 lesson, \d+ outputs made, 1 borrowed, \d+ assignments, 0 failed")
        self.assertIn("Not attempted yet", self.read("notebooks/8-more/90-leases.ipynb"))
        self.assertRegex(self.course("build", "90", "--vary").stdout, r"\n0 of [1-9]\d* changed cells ended in an error")

    def hand_out(self):
        self.course("handout", "handout")
        self.assertIn("YOUR CODE HERE", self.read("handout/exercises/90-greet/90-greet.ipynb"))
        self.assertFalse((self.folder / "handout/solutions").exists())

    def learn(self):
        with zipfile.ZipFile(self.folder / "work.zip", "w") as archive:
            archive.writestr("notes.txt", "from the tab")
            archive.writestr("progress.json", '{"version": 1}')
        self.course("import", "work.zip")
        with self.serving("lab") as lab:
            self.assertIn(f"/lab/tree/{LESSON}?", lab.address["url"])
            self.assertEqual(lab.json("/api/contents/notes.txt")["content"], "from the tab")
            self.assertLessEqual({"distsys", "python3"}, set(lab.json("/api/kernelspecs")["kernelspecs"]))
            self.assertIn("still running", self.course("uninstall", code=1).stderr)

    def collect(self):
        """Ann submits through the exchange: see copy_files in nbgrader/exchange/default/submit.py."""
        self.course("nbgrader", "release_assignment", WRITTEN)
        released = self.folder / "exchange/distsys/outbound" / WRITTEN
        time = "2026-01-01 10:00:00.000000 UTC"
        submitted = shutil.copytree(released, self.folder / f"exchange/distsys/inbound/ann+{WRITTEN}+{time}+x")
        answer = submitted / f"{WRITTEN}.ipynb"
        answer.write_text(answer.read_text().replace("*Your answer.*", "The order is partial."))
        self.write(submitted / "timestamp.txt", time)
        self.write(submitted / "submission_secret.txt", "secret")
        self.course("nbgrader", "collect", WRITTEN)
        self.course("nbgrader", "autograde", WRITTEN, "--create")

    def mark(self):
        self.course("nbgrader", "export")
        self.assertRegex(self.read("grading/grades.csv"), rf"{WRITTEN},.*,ann,.*,,0\.0,,5\.0")
        with self.serving("nbgrader", "formgrade") as formgrader:
            self.assertIn("still running", self.course("uninstall", code=1).stderr)
            self.assertIn("Manual Grading", formgrader.text("/formgrader/gradebook"))
            [notebook] = formgrader.json(f"/formgrader/api/submitted_notebooks/{WRITTEN}/{WRITTEN}")
            [grade] = formgrader.json(f"/formgrader/api/grades?submission_id={notebook['id']}")
            formgrader.json(f"/formgrader/api/grade/{grade['id']}", {"manual_score": 4}, "PUT")
        self.course("nbgrader", "export")
        self.assertRegex(self.read("grading/grades.csv"), rf"{WRITTEN},.*,ann,.*,4\.0,5\.0")

    def return_feedback(self):
        self.course("nbgrader", "generate_feedback", WRITTEN)
        self.write(f"grading/feedback/bob/{WRITTEN}/{WRITTEN}.html", "Bob's page")
        self.assertIn("without an exchange", self.course("nbgrader", "release_feedback", WRITTEN, "--Exchange.root=none", code=1).stderr)
        refusal = self.course("nbgrader", "release_feedback", WRITTEN, code=1).stderr
        self.assertNotIn("Traceback", refusal)
        [advice] = [word for word in refusal.split() if word.startswith("--")]
        self.course("nbgrader", "release_feedback", WRITTEN, advice)
        self.assertEqual(len(list(self.folder.glob("exchange/distsys/feedback/*.html"))), 1)

    def uninstall(self):
        self.assertIn("extension_manager", self.read(SERVER_SETTINGS))
        self.course("uninstall")
        left = [file for folder in ("etc", "share") for file in (self.folder / "image" / folder).rglob("*") if file.is_file()]
        self.assertEqual(left, [self.folder / SERVER_SETTINGS])
        self.assertEqual(json.loads(self.read(SERVER_SETTINGS)), HUB_SETTINGS)
        self.assertFalse((self.folder / ".course").exists())
        self.assertEqual(self.read("desk/notes.txt"), "from the tab")
