"""The README stays short, and links to sections that have left it or the manual still work."""

import json
import re
import tempfile
import unittest
from pathlib import Path
from unittest import mock

from course.authoring import index
from course.base.paths import ROOT
from course.content.site_text import Prose, addresses
from course.site import site_front
from course.site.site_pages import ANCHOR, Site

MOST_WORDS = 1_200
# Every anchor that the README has had is in KEPT or in MOVED.
KEPT = {"distributed-systems-live", "limits-and-speed", "a-first-look", "install-it",
        "the-main-route", "the-docs", "licence"}
# By page: each anchor, and the address of the link that follows it.
MOVED = {
    "README.md": {
        "the-crash-course": "notebooks/README.md#the-crash-course",
        "a-semester": "notebooks/README.md#the-full-semester",
        "systems-in-production": "docs/routes.md#systems-in-production",
        "the-incident-room": "docs/routes.md#the-incident-room",
        "the-folders": "CONTRIBUTING.md",
        "change-something": "CONTRIBUTING.md",
        "for-learners": "docs/README.md#for-learners",
        "for-instructors": "docs/README.md#for-instructors",
        "for-users-of-the-library": "docs/README.md#for-users-of-the-library",
        "for-contributors": "CONTRIBUTING.md",
    },
    "docs/library.md": {
        "where-a-new-thing-goes": "recipes.md#where-a-new-thing-goes",
        "a-new-fault": "recipes.md#a-new-fault",
        "a-new-picture": "recipes.md#a-new-picture",
        "an-exercise-whole": "exercises.md#the-parts-of-an-exercise",
    },
    "docs/lessons.md": {"stages": "exercises.md#stages"},
}


def text(file: str | Path) -> str:
    return (ROOT / file).read_text(encoding="utf-8")


class Readme(unittest.TestCase):
    def test_it_is_short_enough_to_be_read_to_the_end(self) -> None:
        self.assertLessEqual(len(text("README.md").split()), MOST_WORDS)

    def test_its_units_are_those_of_the_main_route(self) -> None:
        rows = re.findall(r"^\| \[(.+)]\(\S+#unit-\S+\) \| (.+) \|$", text("README.md"), re.M)
        self.assertEqual(rows, [(unit.title, unit.question) for unit in Site(ROOT).routes[0].units])

    def test_the_build_fills_in_an_instructors_route_markers(self) -> None:
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        readme = folder / "README.md"
        readme.write_text("Mine\n<!-- route crash -->\n<!-- end of route -->\n", encoding="utf-8")
        with mock.patch.multiple(index, README=readme, FILE=folder / "index.md", OURS=False):
            self.assertEqual(index.build(check=False), "")
        self.assertRegex(text(readme), r"(?s)^Mine\n.*\(notebooks/0-start-here/00-start-here")

    def test_the_manuals_index_lists_every_page(self) -> None:
        listed = {address for _, address in addresses(text("docs/README.md"))}
        self.assertEqual({page.name for page in ROOT.glob("docs/*.md")} - listed, {"README.md"})


class OldAnchors(unittest.TestCase):
    def test_a_moved_section_leaves_a_link_to_its_new_place(self) -> None:
        for page, moved in MOVED.items():
            html = Prose().html(text(page))
            for anchor, address in moved.items():
                with self.subTest(f"{page}#{anchor}"):
                    following = re.findall(f'id="{anchor}".*?<a href="(.*?)"', html)
                    self.assertEqual(following, [address])
                    file, _, section = address.partition("#")
                    there = ANCHOR.findall(Prose().html(text(Path(page).parent / file)))
                    self.assertIn(section, ["", *there])

    def test_the_site_has_the_readmes_anchors_and_its_front_page_forwards_them(self) -> None:
        site, wanted = Site(ROOT), {*KEPT, *MOVED["README.md"]}
        about = site.page(Path("README.md")).content.decode()
        self.assertEqual(wanted - set(ANCHOR.findall(about)), set())
        cluster = dict.fromkeys(("html", "cells", "hello", "crashes", "recordings"), "")
        front = next(site.own_pages(cluster | {"lesson": site_front.LESSON})).content.decode()
        [forwarded] = re.findall(r"if \((\[.*?])\.indexOf\(location\.hash", front)
        self.assertEqual(wanted - set(json.loads(forwarded)), set())
