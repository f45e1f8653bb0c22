"""Building, handing out and publishing an instructor's course. Cells are not run: a stand-in gives the grader's reports."""

import importlib
import io
import json
import os
import re
import sys
import tempfile
import unittest
import zipfile
import zlib
from contextlib import redirect_stderr, redirect_stdout
from pathlib import Path
from unittest.mock import patch

from nbformat.v4 import new_output

from course.base.paths import ROOT
from course.content import borrowing
from course.content.site_text import Prose
from course.site import tab

from ..solution_search import search

STAGES = [{"id": "first", "title": "First"}, {"id": "last", "title": "Last"}]
STAGE_FILE, STAGE = "lessons/stages/90-greet/first.java", 'class Greet {\n    String half = "a SECRET stage";\n}\n'
SOURCE = "lessons/8-more/90-a.java"
ANSWER = 'broadcast("the SECRET");'
LESSON = f"""// %% [markdown]
// # 90 · A
// [slides](my%20slides.pdf), [private](../../solutions/90-greet/90-greet.ipynb) <!-- <a href="exam.txt">later</a> -->
// ## Greet
// $n^2$ <img width=80 alt='a > b' src='img/Ring.PNG'>

// %%
class Greet {{
    // BEGIN SOLUTION
    {ANSWER}
    // END SOLUTION
}}

// %%
grade("90-greet", Greet.class)

// %% tags=["check"]
assert SECRET;
"""


def execute(notebook, *_, **__):
    points = int(any(ANSWER in cell.source for cell in notebook.cells))
    for cell in notebook.cells:
        if "grade(" in cell.source:
            cell.outputs = [new_output("stream", text=f"90 · greet — {points} of 1 points\nsubmission check, 400 seeds\n\nThe reason.")]


def unload():
    return {name: sys.modules.pop(name) for name in list(sys.modules) if name.partition(".")[0] == "course"}


def tool(name):
    return importlib.import_module(f"course.{name}")


class Publishing(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        """The tools find their folders when they are imported, so this class imports its own copy of them."""
        cls.top = Path(cls.enterClassContext(tempfile.TemporaryDirectory())).resolve() / "course"
        cls.enterClassContext(patch.dict(os.environ, DISTSYS_FOLDER=str(cls.top), DISTSYS_DESK=""))
        cls.addClassCleanup(sys.modules.update, unload())
        cls.addClassCleanup(unload)
        tool("authoring.execute").execute = execute
        tool("install.kernel").installed_jar = lambda: None
        tool("install.library").exercises = lambda _: {"90-greet": {"title": "Greet", "points": 1, "stages": STAGES}}
        tool("authoring.assignments").ensure = lambda _: None
        tool("authoring.assignments").must = cls.nbgrader

    @staticmethod
    def nbgrader(command, *_, folder, environment):
        assert command[0] == tool("install.nbgrader").COMMAND, "older macOS has no env -C"
        for file in folder.glob("solutions/*/*.ipynb"):
            notebook = json.loads(file.read_bytes())
            for cell in notebook["cells"]:
                cell["source"] = tool("content.lessons").without_solutions("".join(cell["source"]))
            tool("desk.desk").write(folder / "exercises" / file.parent.name / file.name, notebook)

    def setUp(self):
        self.addCleanup(self.top.rename, self.top.with_name(self.id()))
        self.write({"course.toml": 'title = "T"\nlanguage = "de" # SECRET', "README.md": "\ufeff# Mine\n[a](docs/a.zip) [b](docs/b.md)",
                    "docs/a.zip": b"\xff\0", "docs/b.md": "Rules", SOURCE: LESSON, "lessons/8-more/img/Ring.PNG": b"\x89\0",
                    "lessons/8-more/my slides.pdf": b"\xfe\0", "checks/A.java": "", STAGE_FILE: STAGE})
        self.write(dict.fromkeys(["lessons/8-more/exam.txt", "docs/exam.md", ".git/HEAD", "submissions-graded/gradebook.csv",
                                  "checks/notes.txt", "notebooks/8-more/notes.txt", "exercises/marks.csv"], "SECRET"))
        self.assertIn("0 failed", self.command("build"))

    def write(self, files):
        for name, content in files.items():
            (self.top / name).parent.mkdir(parents=True, exist_ok=True)
            (self.top / name).write_bytes(content if isinstance(content, bytes) else content.encode())

    def command(self, verb, *arguments):
        with redirect_stdout(io.StringIO()) as said, redirect_stderr(said):
            try:
                tool(tool("cli").VERBS[verb][0]).main(list(map(str, arguments)))
            except tool("base.failure").Failure as failure:
                print(failure)
        return said.getvalue()

    def handout(self):
        return self.command("handout", self.top / "out")

    def files(self, folder):
        return {file.relative_to(self.top / folder).as_posix(): file.read_bytes()
                for file in (self.top / folder).rglob("*") if file.is_file()}

    def test_the_handout_has_exactly_what_students_may_have(self):
        self.handout()
        self.assertEqual(set(self.files("out")), {
            ".course-handout", ".gitignore", "README.md", "course.toml", "checks/A.java", "docs/a.zip", "docs/b.md", "docs/glossary.md",
            "exercises/90-greet/90-greet.ipynb", "exercises/90-greet/img/Ring.PNG", "notebooks/README.md", "notebooks/8-more/90-a.ipynb",
            "notebooks/8-more/img/Ring.PNG", "notebooks/8-more/my slides.pdf"})
        self.assertNotIn(b"SECRET", b"".join(self.files("out").values()))
        self.write({"README.md": "# No links"})
        self.handout()
        self.assertNotIn("docs/b.md", self.files("out"))
        self.write({"out/desk/mine.txt": "mine"})
        self.assertIn("mine.txt was not written by this command", self.handout())

    def test_the_site_has_the_attachments_and_no_secret(self):
        self.write(dict.fromkeys(["docs/exercises.md", "docs/README.md"], "SECRET, but named like a page of our manual"))
        site = {place.as_posix(): content for place, content in tool("site.site").pages(None)}
        self.assertNotIn(b"SECRET", b"".join(site.values()))
        self.assertEqual([site[name] for name in ("docs/a.zip", "notebooks/8-more/img/Ring.PNG", "notebooks/8-more/my slides.pdf")],
                         [b"\xff\0", b"\x89\0", b"\xfe\0"])
        self.assertRegex(site["about.html"], rb'(?s)<html lang="de">.*<h1 id="mine">')
        self.assertEqual(tool("site.tab").attached(), ["8-more/img/Ring.PNG", "8-more/my slides.pdf"])
        self.assertNotIn(tab.MATHJAX, tool("site.tab").disabled_extensions())
        self.assertEqual(list(tool("site.tab").first_lessons()), [])

    def test_the_build_keeps_worked_solutions_and_stages_up_to_date(self):
        answer = {"answer.java": f"class Greet {{\n    {ANSWER}\n}}\n".encode()}
        self.assertEqual(self.files("solutions/90-greet/feedback"), answer | {"stage-first.java": STAGE.encode()})
        self.assertEqual(tool("content.contents").lessons()[0].stages, {"90-greet": STAGES})
        (self.top / STAGE_FILE).rename((self.top / STAGE_FILE).with_stem("last"))
        self.assertIn("stage-first.java", self.command("build", "--check"))
        self.command("build")
        self.assertEqual(self.files("solutions/90-greet/feedback"), dict.fromkeys(["answer.java", "stage-last.java"], STAGE.encode()))

    def test_a_site_has_worked_solutions_only_while_the_flag_is_given(self):
        solutions, site = tool("content.worked").built(self.top / "solutions/90-greet"), self.top / "site"
        with patch.multiple(tool("site.site"), ensure=lambda _: None, write=lambda *_: 1):
            self.assertIn("with solutions to 1 exercise", self.command("site", site, "--with-solutions"))
            self.assertEqual([file.name for file in search([site], solutions)], ["answer.java", "stage-first.java"])
            self.command("site", site)
            self.assertEqual(self.files("site/run"), {"solutions/index.json": b"[]"})
            for file in solutions:
                file.unlink()
            self.assertIn("no worked solution for 90-greet", self.command("site", site, "--with-solutions"))

    def test_a_search_that_sees_into_jars_and_packs_finds_no_solution_in_a_handout(self):
        solutions = tool("content.worked").built(self.top / "solutions/90-greet")
        self.handout()
        self.assertEqual(search([self.top / "out"], solutions), [])
        self.write({"out/pack.bin": zlib.compress(STAGE.encode()), "out/cells.json": json.dumps(LESSON.splitlines(keepends=True)),
                    "out/page.html": tool("content.site_text").listing(STAGE, "java"),
                    "out/run.json": json.dumps({"recording": tool("content.recordings").packed(STAGE)})})
        with zipfile.ZipFile(self.top / "out/a.jar", "w", zipfile.ZIP_DEFLATED) as jar:
            jar.writestr("a", STAGE)
        self.assertEqual([file.name for file in search([self.top / "out"], solutions)],
                         ["a.jar", "cells.json", "pack.bin", "page.html", "run.json"])

    def test_a_copy_of_a_stage_stops_it_unless_it_is_meant_to_be_public(self):
        self.write({"docs/b.md": STAGE})
        self.assertIn("docs/b.md, which contains a reference answer of 90-greet", self.handout())
        self.assertEqual(self.files("out"), {})
        self.write({"course.toml": 'title = "T"\npublic_answers = ["docs/b.md"]'})
        self.addCleanup(tool("content.syllabus").current.cache_clear)
        tool("content.syllabus").current.cache_clear()
        self.handout()
        self.assertIn("docs/b.md", self.files("out"))

    def test_copies_of_answers_and_stale_builds_are_caught(self):
        self.write({"checks/A.java": ANSWER})
        self.assertIn("checks/A.java, which contains a reference answer", self.handout())
        self.write({"checks/A.java": ""})
        with zipfile.ZipFile(self.top / "docs/a.zip", "w", zipfile.ZIP_DEFLATED) as archive:
            archive.writestr("copy.java", LESSON)
        self.assertIn("docs/a.zip would go to students", self.handout())
        with self.assertRaisesRegex(Exception, "docs/a.zip would go to students"):
            list(tool("site.site").pages(None))
        self.write({SOURCE: LESSON.replace("my%20slides.pdf", "90-a.java")})
        self.assertIn("would publish a lesson's source", self.command("build"))
        self.assertIn("has changed since it was built", self.handout())

    def test_an_answer_without_markers_is_neither_built_nor_handed_out(self):
        before = self.files("notebooks")
        self.write({SOURCE: re.sub(r"// \w+ SOLUTION", "", LESSON)})
        self.assertIn("class Greet with its answer between", self.command("build"))
        self.assertEqual(self.files("notebooks"), before)
        self.assertIn("class Greet with its answer between", self.handout())

    def test_the_course_cannot_be_its_own_handout(self):
        for folder in (self.top, self.top / ".."):
            self.assertIn("contains the course itself", self.command("handout", folder))

    def test_the_desk_gets_new_attachments_unless_the_learner_has_changed_them(self):
        desk = tool("desk.desk")
        desk.update(desk.News())
        self.write({"desk/8-more/my slides.pdf": "notes", "notebooks/8-more/my slides.pdf": "2", "notebooks/8-more/img/Ring.PNG": "2"})
        desk.update(desk.News())
        self.assertEqual([self.files("desk/8-more")[name] for name in ("my slides.pdf", "img/Ring.PNG")], [b"notes", b"2"])
        self.assertLessEqual({"b.md", "cluster.md"}, set(self.files("desk/course/docs")))

    def test_mistakes_fail_the_build_and_lose_no_assignment(self):
        before = self.files("solutions")
        for right, wrong, options, said in ((ANSWER, "", [], "90-greet gets 0 of 1 points: The reason"),
                                            (ANSWER, "", ["--solutions"], "90-greet gets 0 of 1"),
                                            (".class)", ".class);", ["--keep-going"], "cell 3: .* without a semicolon"),
                                            ("Ring.PNG", "gone.png", [], "gone.png does not exist")):
            self.write({SOURCE: LESSON.replace(right, wrong)})
            self.assertRegex(self.command("build", *options), f"(?s){said}.*1 failed")
            self.assertEqual(self.files("solutions"), before)

    def test_a_renamed_lesson_loses_its_old_notebook_and_an_unusable_name_is_refused(self):
        self.write({"notebooks/8-more/99-mine.ipynb": json.dumps({"cells": [{"cell_type": "raw", "id": "a1", "source": ""}]})})
        (self.top / SOURCE).rename(self.top / "lessons/8-more/90-b.java")
        self.assertIn("removed notebooks/8-more/90-a.ipynb", self.command("build"))
        self.assertEqual({file.stem for file in self.top.glob("notebooks/*/*.ipynb")}, {"90-b", "99-mine"})
        for name in ("lessons/week-1/95-a.java", "lessons/8-more/95 a.java", "lessons/95-a.java"):
            self.write({name: ""})
            self.assertIn(f"rename {name}", self.command("build"))
            (self.top / name).unlink()

    def test_the_id_of_one_of_our_exercises_is_refused(self):
        self.command("new-lesson", "57-caches")
        self.assertIn("the library already has an exercise 57-lease", self.command("new-exercise", "57-lease"))
        self.write({"checks/A.java": '@Asks(title = "a (b)", id = "57-lease")'})
        with self.assertRaisesRegex(Exception, "checks/A.java has the id 57-lease"):
            tool("install.own_checks").add(self.top / "ours.jar", self.top / "library/own.jar")


class Formulas(unittest.TestCase):
    def test_markdown_leaves_tex_alone(self):
        html = Prose().html("$a*b*c$\n\n$$ \\mathrm{R}_{i} \\cap \\mathrm{W}_{j} \\neq \\{\\} \\text{<b>} $$")
        self.assertEqual([html.count(tag) for tag in ("<math", "<msub>", 'display="block"', "<em>", "<b>")], [2, 2, 1, 0, 0])

    def test_a_broken_formula_stays_text_with_a_warning(self):
        with redirect_stderr(io.StringIO()) as said:
            self.assertIn(r"<code>\nope&lt;a</code>", Prose().html(r"$\nope<a$"))
        self.assertIn(r"the formula \nope<a", said.getvalue())

    def test_dollar_amounts_stay_text(self):
        amounts = "Say $200. It holds $150, then −$50."
        self.assertIn(amounts, Prose().html(amounts))
        borrowed = json.loads(borrowing.adapted(json.dumps({"cells": [{"cell_type": "markdown", "source": amounts}]}), set()))
        self.assertIn(amounts.replace("$", "<span>$</span>"), Prose().html(borrowed["cells"][0]["source"][0]))
        self.assertIn(tab.MATHJAX, tab.disabled_extensions(), "our lessons have no formula")


class Workflow(unittest.TestCase):
    def test_it_replaces_every_placeholder_for_the_repository(self):
        pattern = re.search(r'sed -i -E "s\|(.*?)\|', (ROOT / ".github/workflows/site.yml").read_text(encoding="utf-8"))[1]
        self.assertNotIn("repository>", re.sub(pattern, "", (ROOT / "README.md").read_text(encoding="utf-8")))
