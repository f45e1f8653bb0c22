"""./course site: what is published, where its links lead, and what happens to the folder. tools/browser/site/ reads it in a browser."""

import json
import os
import re
import tempfile
import unittest
from html import unescape
from pathlib import Path
from urllib.parse import unquote, urlsplit

from course.base.failure import Failure
from course.content import contents
from course.content.site_text import Prose
from course.site import site, site_front, site_javadoc, tab
from course.site.site_cells import cells
from course.site.site_pages import Site, place_of

from ..depth import slow


@slow
class WholeSite(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        front = {"html": "", "lesson": site_front.LESSON, "cells": [], "hello": "", "crashes": [], "recordings": []}
        cls.files = dict(site.pages(front))
        cls.pages = {place: content.decode() for place, content in cls.files.items() if place.suffix == ".html"}

    def test_every_link_leads_to_a_page_and_to_a_heading_that_exist(self):
        anchors = {place: set(re.findall(r' id="([^"]+)"', html)) for place, html in self.pages.items()}
        files = {*self.files, Path("run/tree/index.html")}  # JupyterLite's build adds its file browser
        files |= {site_javadoc.PLACE / page for page in site_javadoc.sources().values()}  # javadoc writes these
        broken = set()
        for place, html in self.pages.items():
            for address in set(re.findall(r'<(?:a href|img src)="(?!\w+:|/)([^"]*)"', html)):
                _, _, path, _, anchor = map(unquote, urlsplit(unescape(address)))
                target = Path(os.path.normpath(place.parent / path)) if path else place
                if target not in files or anchor and anchor not in anchors[target]:
                    broken.add(f"{place}: {address}")
        self.assertEqual(broken, set())

    def test_every_prediction_is_a_question_whose_result_is_folded(self):
        for lesson in contents.lessons():
            with self.subTest(lesson.name):
                html = self.pages[Path("notebooks", lesson.notebook).with_suffix(".html")]
                self.assertNotIn("Put your guess between the quotes and run this cell again", html)
                self.assertGreaterEqual(html.count('class="guess"'), lesson.predictions)

    def test_every_written_question_has_a_box_for_the_notebooks_cell(self):
        for path, content in tab.notebooks():
            wanted = [cell["id"] for cell in json.loads(content)["cells"] if "answer:" in "".join(cell["metadata"].get("tags", []))]
            html = self.pages[Path("notebooks", path).with_suffix(".html")]
            self.assertEqual(re.findall(r'<textarea data-cell="([^"]+)"', html), wanted, path)

    def test_links_to_exercises_lead_into_their_lessons_and_so_do_the_assignments_addresses(self):
        index = self.pages[Path("notebooks/index.html")]
        self.assertNotIn('href="../exercises/', index)
        for lesson in contents.lessons():
            for exercise in lesson.exercises:
                address = f'{lesson.notebook.removesuffix("ipynb")}html#exercise-{exercise}"'
                self.assertIn(address, index)
                self.assertIn(f'location.replace("../../notebooks/{address}', self.pages[Path("exercises", exercise, f"{exercise}.html")])

    def test_a_reworded_question_is_kept_under_its_first_words(self):
        html = self.pages[Path("notebooks/0-start-here/01-crash-setup-and-cap.html")]
        self.assertIn('data-key="Which rule sells the seat once and turns nobody away while the cable is cut?"', html)

    def test_the_front_page_runs_the_classes_of_its_lesson(self):
        self.assertEqual(re.findall(r"^(?:abstract )?class (\w+)", "\n".join(site_front.lesson_cells()), re.M), ["ServerBase", "Server"])

    def test_the_picture_for_link_previews_is_published(self):
        self.assertIn(Path("docs/cluster-view.png"), self.files)

    def test_every_page_and_picture_of_the_manual_is_published(self):
        wanted = {place_of(Path("docs", file.name)) for file in (site.COURSE / "docs").glob("[!.]*")}
        self.assertEqual(wanted - set(self.files), set())

    def test_no_reference_answer_is_published(self):
        self.assertEqual([place for place in self.files if place.parts[0] in ("solutions", "lessons")], [])
        self.assertEqual([place for place, html in self.pages.items() if place.parts[0] != "docs" and "BEGIN SOLUTION" in html], [])


class Pages(unittest.TestCase):
    def setUp(self):
        self.root = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def page(self, markdown, **others):
        for name, text in {"docs/a.md": markdown, **others}.items():
            (self.root / name).parent.mkdir(parents=True, exist_ok=True)
            (self.root / name).write_text(text, encoding="utf-8")
        return Site(self.root).page(Path("docs/a.md"))

    def test_a_link_to_what_is_private_becomes_words(self):
        page = self.page("[ours](../solutions/x.ipynb), [mine](../desk/y.md), [public](b%20c.md#top)",
                         **{"solutions/x.ipynb": "", "desk/y.md": "", "docs/b c.md": ""})
        self.assertIn('ours, mine, <a href="b%20c.html#top">public</a>', page.content.decode())
        self.assertEqual(page.links, {Path("docs/b c.md")})

    def test_a_broken_link_is_named(self):
        with self.assertRaisesRegex(Failure, r"docs/a.md has a link to gone.md, which does not exist"):
            self.page("[it](gone.md)")

    def test_equal_headings_get_anchors_of_their_own(self):
        prose = Prose()
        prose.html("## 1 · Why `run()`?\n## Words")
        prose.html("## Words")
        self.assertEqual([heading.anchor for heading in prose.headings], ["1--why-run", "words", "words-1"])

    def test_what_a_cell_prints_stays_text(self):
        outputs = [{"output_type": "stream", "text": ["<script>1</script>"]},
                   {"output_type": "error", "traceback": ["\x1b[1;31m<b>failed"]},
                   {"output_type": "execute_result", "data": {"text/plain": "List<Integer>"}}]
        html = "".join(cells([{"cell_type": "code", "metadata": {}, "source": "a < b", "outputs": outputs}], Prose()))
        for shown in ("&lt;script&gt;1", ">&lt;b&gt;failed", "List&lt;Integer&gt;"):
            self.assertIn(shown, html)

    def test_an_instruction_for_the_notebook_gives_way_to_one_for_the_page(self):
        source = "Run it<!-- in a notebook --> with\n■<!-- on the page: : click **Run** -->. Then read on."
        self.assertIn("Run it: click <strong>Run</strong>. Then", "".join(cells([{"cell_type": "markdown", "source": source}], Prose())))

    def test_with_an_address_there_are_previews_a_sitemap_and_a_404_page_that_works_anywhere(self):
        url = site.checked("https://example.org/my&course")
        self.assertIn(b"<loc>https://example.org/my&amp;course/docs/b%20c.html</loc>", site.sitemap(url, [Path("docs/b c.html")]))
        html = Site(self.root, url).filled("404.html", Path("docs/a.html"), 'A "title"', "").decode()
        self.assertIn('og:title" content="A &#34;title&#34;"', html)
        self.assertIn('og:image" content="https://example.org/my&amp;course/docs/cluster-view.png"', html)
        with self.assertRaisesRegex(Failure, "needs an address such as"):
            site.checked("example.org")

    def test_a_collapsed_cell_is_folded_under_its_first_line_but_its_output_is_not(self):
        cell = {"cell_type": "code", "id": "c1", "metadata": {"jupyter": {"source_hidden": True}},
                "outputs": [{"output_type": "stream", "text": "a picture"}], "source": "// Spoiler <1>\nassert true;"}
        html = "".join(cells([cell], Prose(), "notebook?path=x"))
        self.assertIn("<summary>Spoiler &lt;1&gt;</summary>", html)
        self.assertIn("a picture", html.partition("</details>")[2])

    def test_a_recorded_cell_shows_only_its_output(self):
        cell = {"cell_type": "code", "id": "c1", "metadata": {"tags": ["recorded"]}, "source": 'recorded("blob")',
                "outputs": [{"output_type": "stream", "text": "a picture"}]}
        html = "".join(cells([cell], Prose(), "notebook?path=x"))
        self.assertEqual(re.findall("a picture|blob|Run|data-cell", html), ["a picture"])

    def test_a_link_may_name_a_heading_as_jupyter_does(self):
        notebook = json.dumps({"cells": [{"cell_type": "markdown", "source": '## 2 · Why RPC?\n<a id="Mine"></a>'}]})
        html = self.page("[a](b.ipynb#2-·-Why-RPC?) [b](b.ipynb#Mine)", **{"docs/b.ipynb": notebook}).content.decode()
        self.assertEqual(re.findall(r'"b.html#(.*?)"', html), ["2--why-rpc", "Mine"])

    def test_a_distant_answer_is_folded_alone_under_its_question(self):
        asked = [{"output_type": "execute_result",
                  "data": {"text/plain": "Who?\n  Ann  ·  Bob\nPut your guess between the quotes and run this cell again."}}]
        for before, shown in (('var q = "Who?";', False), ("class Racer {}", True)):
            source = before + '\npredict(q, "", "Ann", "Bob")'
            lesson = [{"cell_type": "code", "metadata": {}, "source": source, "outputs": asked},
                      {"cell_type": "markdown", "source": "A hint.\n\n## Next\n\nNo hint."},
                      {"cell_type": "code", "metadata": {}, "source": 'reveal(q, "Bob")', "outputs": []},
                      {"cell_type": "markdown", "source": "The reason."}]
            html = "".join(cells(lesson, Prose()))
            folds = re.findall(r'data-answers="cell-0"><summary>(.*?)</details>', html, re.S)
            self.assertEqual([re.findall(r"Answer to: Who|reveal|hint|reason", fold) for fold in folds], [["Answer to: Who", "reveal"]])
            self.assertEqual("predict" in html, shown)

    def test_a_fold_takes_in_the_experiment_and_the_marked_prose_but_nothing_else(self):
        asked = {"output_type": "execute_result",
                 "data": {"text/plain": "Who?\n  Ann  ·  Bob\nPut your guess between the quotes and run this cell again."}}
        end = "X3\n\n<!-- end of reveal -->\n\nX4"
        for sources, folded in ((["X1()", "reveal(q)", "X2()", "X3"], ["X1"]), (["X0", "X1()", "reveal(q)", "X2()", end], ["X2", "X3"]),
                                (["X0\n\n<!-- reveal -->", "X1()", "reveal(q)", "X3"], ["X1"]), (["X1()", "X2", "reveal(q)"], [])):
            lesson = [{"cell_type": "code" if "(" in source else "markdown", "metadata": {}, "source": source,
                       "outputs": [asked] * ("predict" in source)} for source in ["predict(q)", *sources]]
            [fold] = re.findall(r'<details class="result".*?</details>', "".join(cells(lesson, Prose())), re.S)
            self.assertEqual(re.findall(r"X\d", fold), folded)

    def test_lessons_lead_to_each_other_in_order(self):
        for name in ("95-log", "95b-service", "96-lab"):
            file = self.root / "notebooks" / "4-consensus" / f"{name}.ipynb"
            file.parent.mkdir(parents=True, exist_ok=True)
            file.write_text(json.dumps({"cells": [{"cell_type": "markdown", "source": f"# {name}"}]}))
        html = Site(self.root).page(Path("notebooks/4-consensus/95b-service.ipynb")).content.decode()
        self.assertEqual(re.findall(r'rel="(prev|next)" href="([^"]+)"', html), [("prev", "95-log.html"), ("next", "96-lab.html")])
        self.assertIn("./course lab 95b<", html)


class IncidentPages(unittest.TestCase):
    def test_the_room_comes_first_and_no_cell_is_lost(self):
        file = Path("notebooks/7-incident-room/84-cannot-connect.ipynb")
        html = Site(site.COURSE).page(file).content.decode()
        self.assertEqual(re.findall(r'data-role="(\w+)"', html), ["room", "diagram", "repair", "check", "debriefing", "replay"])
        self.assertLess(html.index('data-role="room"'), html.index("<table"))
        self.assertLess(html.index("Clients find a database"), html.index('class="setup"'), "the briefing is beside the pager")
        self.assertEqual(html.count("<div"), html.count("</div>"))


class Folder(unittest.TestCase):
    def setUp(self):
        self.top = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.folder = self.top / "site"

    def publish(self, *names):
        with tempfile.TemporaryDirectory() as draft:
            for name in names:
                Path(draft, name).write_text("page")
            site.replace(site.written_before(self.folder), Path(draft), self.folder)

    def test_a_second_run_removes_old_pages_and_keeps_the_owners_files(self):
        self.publish("index.html", "old.html")
        (self.folder / "CNAME").write_text("mine")
        self.publish("index.html")
        self.assertEqual(sorted(file.name for file in self.folder.iterdir()), [site.WRITTEN, "CNAME", "index.html"])

    def test_a_folder_with_other_files_is_refused(self):
        self.folder.mkdir()
        (self.folder / "index.html").write_text("mine")
        with self.assertRaisesRegex(Failure, "contains other files"):
            self.publish("index.html")
        self.assertEqual((self.folder / "index.html").read_text(), "mine")

    def test_a_new_page_does_not_overwrite_the_owners_file(self):
        self.publish("index.html")
        (self.folder / "new.html").write_text("mine")
        with self.assertRaisesRegex(Failure, "new.html was not written by this command"):
            self.publish("index.html", "new.html")
        self.assertEqual([(self.folder / name).read_text() for name in ("index.html", "new.html")], ["page", "mine"])

    def test_nothing_outside_the_folder_is_removed(self):
        self.publish("index.html")
        (self.top / "notes.txt").write_text("mine")
        (self.folder / site.WRITTEN).write_text(f"index.html\n../notes.txt\n{self.top / 'notes.txt'}\n")
        self.publish("index.html")
        self.assertTrue((self.top / "notes.txt").exists())
