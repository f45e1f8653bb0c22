import re
import unittest

from course.authoring import new_exercise


class Templates(unittest.TestCase):
    MARKS = {"@ID@": "16-marker", "@NUMBER@": "16", "@TITLE@": "marker", "@CLASS@": "Marker",
             "@TOPIC@": "snapshot", "@TOPICCLASS@": "Snapshot", "@RULES@": new_exercise.RULES}

    def test_nothing_is_left_to_fill_in(self) -> None:
        for template in new_exercise.TEMPLATES.iterdir():
            with self.subTest(template.name):
                self.assertEqual(re.findall(r"@[A-Z]+@", new_exercise.filled(template.name, self.MARKS)), [])

    def test_a_name_becomes_a_class(self) -> None:
        self.assertEqual(new_exercise.camel("vector-clock"), "VectorClock")
