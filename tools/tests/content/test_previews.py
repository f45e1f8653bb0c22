"""What JupyterLab shows of a lesson before its cells have run."""

import json
import unittest

from course.content import contents
from course.content.copies import pieces_of
from course.content.guesses import guesses, printed
from course.content.predictions import ANSWER_STARTS, answer_span
from course.content.previews import previews, role


def code(source):
    return {"id": source, "cell_type": "code", "source": source, "metadata": {}, "outputs": [{"text": "result"}]}


class Previews(unittest.TestCase):
    def test_a_guess_and_a_check_have_none_and_an_answer_is_marked(self):
        prose = {"cell_type": "markdown", "source": "Let's see.", "metadata": {}}
        cells = [code("before()"), code('predict(q, "", "a", "b")'), prose, code("experiment()"), prose, code("reveal(q, a)"),
                 code("after()"), code('grade("00-x", X.class)')]
        self.assertEqual([one["source"] for one in previews(cells) if one["outputs"] and not one["isAnswer"]], ["before()", "after()"])
        self.assertEqual([one["source"] for one in previews(cells) if one["isAnswer"]], ["experiment()", "reveal(q, a)"])

    def test_a_level_that_tests_a_guess_has_one(self):
        self.assertTrue(list(previews([code('predict(q, "", "a", "b")'), code("// Level: Try it")]))[1]["outputs"])

    def test_every_answer_awaits_a_guess_that_can_be_judged_and_no_exercise_shows_a_failure(self):
        for file in contents.notebooks():
            cells = json.loads(file.read_bytes())["cells"]
            shown, asked = list(previews(cells)), guesses(cells)
            self.assertEqual(len(asked), contents.lesson(file).predictions, file.name)
            self.assertTrue(all(guess.revealed > guess.asked for guess in asked), file.name)
            self.assertTrue(all(one["awaits"] for one in shown if one["isAnswer"]), file.name)
            by_id = {one["id"]: one for one in shown}
            self.assertTrue(all(guess.key in by_id[cells[guess.revealed]["id"]]["withholds"] for guess in asked), file.name)
            for cell in cells:
                if role(cell) == "check" and cell["outputs"]:
                    self.assertIn("Not attempted yet", printed(cell), file.name)

    def test_every_mark_before_an_answer_hides_something(self):
        for file in contents.notebooks():
            pieces = [piece for cell in json.loads(file.read_bytes())["cells"] for piece in pieces_of(cell)]
            for at, piece in enumerate(pieces):
                if piece["source"].rstrip().endswith(ANSWER_STARTS):
                    self.assertTrue(answer_span(pieces, at + 1), f"{file.name}: {piece['source'][-80:]}")

    def test_an_incident_has_only_its_diagram_and_none_states_an_answer(self):
        for file in contents.notebooks():
            shown = [one for one in previews(json.loads(file.read_bytes())["cells"]) if one["outputs"] and not one["isAnswer"]]
            outputs = [output for one in shown for output in one["outputs"]]
            self.assertTrue(outputs, file.name)
            if "incident" in file.parent.name:
                self.assertEqual([one["source"] for one in shown if not one["source"].endswith(".architecture()")], [],
                                 "an outage depends on the learner")
            self.assertFalse(any("The answer: " in "".join(output.get("text") or output.get("data", {}).get("text/plain", ""))
                                 for output in outputs), file.name)
