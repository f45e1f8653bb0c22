"""The site publishes the reference that the manual points to."""

import re
import tempfile
import unittest
from pathlib import Path

from course import cli
from course.base.failure import Failure
from course.base.paths import ROOT
from course.content.site_text import Prose, addresses
from course.site import site_javadoc
from course.site.site_pages import ANCHOR, Site

MOST_WORDS = 45_000
MANUAL = sorted(ROOT.glob("docs/*.md"))
CLUSTER = "../lib/engine/src/main/java/distsys/Cluster.java"


def text(file):
    return (ROOT / file).read_text(encoding="utf-8")


class Manual(unittest.TestCase):
    def test_it_is_short_enough_to_be_read_to_the_end(self):
        pages = (page for page in MANUAL if page.name != "glossary.md")
        self.assertLessEqual(sum(len(text(page).split()) for page in pages), MOST_WORDS)

    def test_its_links_to_sections_and_to_javadoc_lead_somewhere(self):
        anchors = {page.name: ANCHOR.findall(Prose().html(text(page))) for page in MANUAL}
        for page in MANUAL:
            for _, address in addresses(text(page)):
                file, _, fragment = address.partition("#")
                with self.subTest(f"{page.name}: {address}"):
                    if fragment == site_javadoc.FRAGMENT:
                        self.assertIn((page.parent / file).resolve(), site_javadoc.sources())
                    elif fragment and (file or page.name) in anchors:
                        self.assertIn(fragment, anchors[file or page.name])


class Reference(unittest.TestCase):
    site = Site(ROOT)

    def link(self, site, address):
        found = set()
        html = site.linked(f'<a href="{address}">x</a>', Path("docs/cluster.md"), found)
        return re.findall('href="(.*?)"', html)[0], found

    def test_a_link_to_javadoc_leaves_the_source_unpublished(self):
        self.assertEqual(self.link(self.site, f"{CLUSTER}#javadoc"),
                         ("../api/distsys/Cluster.html", set()))

    def test_an_internal_class_has_no_javadoc(self):
        with self.assertRaisesRegex(Failure, "NodesOfType.java, which is not part of the public API"):
            self.link(self.site, CLUSTER.replace("Cluster", "running/NodesOfType") + "#javadoc")

    def test_an_instructors_site_shows_the_source_instead(self):
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        site = Site(ROOT, lender=ROOT)
        site.root = folder
        self.assertEqual(self.link(site, f"{CLUSTER}#javadoc")[0],
                         "../lib/engine/src/main/java/distsys/Cluster.java.html")

    def test_each_commands_help_is_on_one_page(self):
        page = self.site.page(Path("docs/reference.md")).content.decode()
        self.assertEqual(set(cli.VERBS) - set(ANCHOR.findall(page)), {"nbgrader"})
        self.assertIn("--time-limit SECONDS", page)  # of a subcommand
