import base64
import struct
import unittest
import zlib

import nbformat
from nbformat import NotebookNode
from nbformat.v4 import new_code_cell, new_notebook, new_output

from course.authoring.compare import differences, keep_pictures
from course.authoring.inspection import complaints, undeserved
from course.authoring.normalise import normalise, text_of
from course.authoring.pixels import look_alike
from course.base.paths import WELCOME
from course.content.notebooks import outputs


def notebook(*data: dict[str, str], source: str = "show()"):
    return normalise(new_notebook(cells=[new_code_cell(source, outputs=[new_output("display_data", data=dict(d)) for d in data])]))


def chart(pixels: str, data: str = "data 12ab34cd", html: str = "") -> dict[str, str]:
    return {"text/plain": f"A chart: it rises. {data}", "image/png": pixels} | ({"text/html": html} if html else {})


def png(left: int = 8, edge: int = 0, width: int = 32, depth: int = 8, bar: int = 0, ground: int = 255) -> str:
    """A black bar on white, with a column of this palette entry beside it."""
    def chunk(kind: bytes, data: bytes) -> bytes:
        return struct.pack(">I", len(data)) + kind + data + struct.pack(">I", zlib.crc32(kind + data))

    row = bytes([0] * left + [1] * 6 + [edge]).ljust(width, b"\0")
    row = row if depth == 8 else bytes(16 * a + b for a, b in zip(row[::2], row[1::2], strict=True))
    return base64.b64encode(b"\x89PNG\r\n\x1a\n" + chunk(b"IHDR", struct.pack(">IIBBBBB", width, 8, depth, 3, 0, 0, 0))
                            + chunk(b"PLTE", bytes([ground] * 3 + [bar] * 3 + [128] * 3))
                            + chunk(b"IDAT", zlib.compress((b"\0" + row) * 8)) + chunk(b"IEND", b"")).decode()


class Pictures(unittest.TestCase):
    def test_other_shading_at_an_edge_keeps_the_committed_png(self) -> None:
        for depth in (4, 8):
            fresh, committed = notebook(chart(png(edge=2, depth=depth))), notebook(chart(png()))
            self.assertEqual(keep_pictures(fresh, committed), 1)
            self.assertEqual(text_of(fresh), text_of(committed))

    def test_a_png_in_which_something_has_moved_is_a_difference_although_its_data_is_the_same(self) -> None:
        for other in (png(left=10), png(left=10, depth=4), png(width=36), png(ground=250), png()[:60], "bmV3"):
            fresh, committed = notebook(chart(other)), notebook(chart(png()))
            self.assertEqual(keep_pictures(fresh, committed), 0)
            self.assertIn("image/png", str(next(differences(fresh, committed))))

    def test_a_faint_line_may_neither_move_nor_vanish(self) -> None:
        for other in (png(left=10, bar=230), png(bar=255)):
            self.assertEqual(keep_pictures(notebook(chart(other)), notebook(chart(png(bar=230)))), 0)

    def test_other_data_takes_the_fresh_png(self) -> None:
        self.assertEqual(keep_pictures(notebook(chart(png(edge=2), "data 99999999")), notebook(chart(png()))), 0)

    def test_a_drawing_inside_html_is_compared_by_its_bytes(self) -> None:
        page = '<img alt="x" src="data:image/svg+xml;base64,{}">'
        fresh, committed = notebook(chart(png(), html=page.format("bmV3"))), notebook(chart(png(), html=page.format("b2xk")))
        self.assertEqual(keep_pictures(fresh, committed), 0)
        self.assertIn("text/html", str(next(differences(fresh, committed))))

    def test_the_librarys_own_pngs_can_be_read(self) -> None:
        first = next(output.data["image/png"] for output in outputs(nbformat.read(WELCOME, 4)) if "image/png" in output.get("data", {}))
        self.assertTrue(look_alike(base64.b64decode(first), base64.b64decode(first)))


class Differences(unittest.TestCase):
    def test_the_first_differing_line_is_named(self) -> None:
        fresh, committed = notebook({"text/plain": "a\nb = 2"}), notebook({"text/plain": "a\nb = 1"})
        self.assertEqual(str(next(differences(fresh, committed))), "cell 1, output 1 text/plain: committed 'b = 1', now 'b = 2'")

    def test_equal_notebooks_have_none(self) -> None:
        self.assertEqual(list(differences(notebook(chart("eA==")), notebook(chart("eA==")))), [])


class Live(unittest.TestCase):
    def test_what_a_live_cell_said_is_left_out(self) -> None:
        cell = new_code_cell("live()", outputs=[new_output("stream", text="took 7 ms")], metadata={"tags": ["live"]})
        self.assertEqual(normalise(new_notebook(cells=[cell])).cells[0].outputs, [])
        self.assertEqual(normalise(new_notebook(cells=[cell])).cells[0].metadata.tags, ["live"])


class Inspection(unittest.TestCase):
    def complaint(self, cell) -> str:
        return " ".join(complaints(normalise(new_notebook(cells=[cell]))))

    def test_a_huge_output_is_refused(self) -> None:
        self.assertIn("cell 1: an output of 300 KB", self.complaint(new_code_cell("x", outputs=[new_output("stream", text="x" * 300_000)])))

    def test_an_error_is_refused_unless_it_is_meant(self) -> None:
        error = new_output("error", ename="CompilationException", evalue="x", traceback=[])
        self.assertIn("CompilationException", self.complaint(new_code_cell("x", outputs=[error])))
        self.assertEqual(self.complaint(new_code_cell("x", outputs=[error], metadata={"tags": ["raises-exception"]})), "")

    def test_the_address_of_an_object_is_refused(self) -> None:
        for text in ("java.io.PrintStream@1b2c3d4e", "took 3 of REPL.$JShell$12$Box@7f", "[distsys.Run$Node@a1]"):
            with self.subTest(text):
                self.assertIn("another one at each build", self.complaint(new_code_cell("x", outputs=[new_output("stream", text=text)])))
        for text in ("write to Ann.Lee@cafe.example", "n1@5", "distsys.Run at 3 ms", "v1.2@abc"):
            with self.subTest(text):
                self.assertEqual(self.complaint(new_code_cell("x", outputs=[new_output("stream", text=text)])), "")

    def test_a_note_on_a_reference_answer_is_refused_unless_the_lesson_shows_it(self) -> None:
        def told(*texts: str) -> NotebookNode:
            return new_notebook(cells=[new_code_cell("x", outputs=[new_output("stream", name="stderr", text=text)]) for text in texts])

        solved = told("note: crawl starts a thread\n", "10 of 10\nnote: add iterates a Map.of\n")
        self.assertEqual(undeserved(solved, told("note: crawl starts a thread\n")), ["learners who answer as we do are told: note: add iterates a Map.of"])

    def complaint_about(self, text: str) -> str:
        return self.complaint(new_code_cell("x", outputs=[new_output("display_data", data={"text/plain": text})]))

    def test_a_title_must_be_a_finding(self) -> None:
        for title in ("3 nodes, 8 messages, 2 lost", "Found after 4 steps: torn", "“safe” fails after 1 step",
                      "eventually “done” fails: it loops"):
            with self.subTest(title):
                self.assertIn("titled by the machine", self.complaint_about(f"space-time diagram: {title}. seed 1"))
        self.assertIn("n1 is leader from 282 ms", self.complaint_about("story of a run: n1 is leader from 282 ms, n0 from 669 ms. seed 1"))
        self.assertEqual(self.complaint_about("space-time diagram: Ann pays twice. seed 1. 3 nodes, 8 messages."), "")

    def test_a_paper_in_our_colours_is_refused(self) -> None:
        for name, refused in (("paper", True), ("formula, k = 3", True), ("1 / n", True), ("reads, paper", True),
                              ("as in the paper", False)):
            with self.subTest(name):
                data = {"text/plain": "chart", "text/html": f'<figure data-coloured="[&quot;ours&quot;,&quot;{name}&quot;]">'}
                said = self.complaint(new_code_cell("x", outputs=[new_output("display_data", data=data)]))
                self.assertEqual(refused, "as if we had measured it" in said)

    def test_a_picture_needs_words(self) -> None:
        for data in ({"image/png": "eA=="}, {"image/png": "eA==", "text/plain": " "}, {"text/html": "<img src=x alt=''>", "text/plain": "x"}):
            with self.subTest(data):
                self.assertIn("without alternative text", self.complaint(new_code_cell("x", outputs=[new_output("display_data", data=data)])))
        worded = chart("eA==", html='<img alt="it rises" src="x">')
        self.assertEqual(self.complaint(new_code_cell("x", outputs=[new_output("display_data", data=worded)])), "")
