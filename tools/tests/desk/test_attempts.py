"""Merging two versions of an attempt drops no answer, in Python and in a browser alike."""

import random
import unittest
from functools import reduce

from course.desk import attempts, importing

from ..depth import needs_node
from ..site.test_tab import in_node


def in_file(state):
    return {"attempts": {"problem x": state}}


def words_in(progress):
    return {state["words"] for state in attempts.states_in(progress["attempts"]["problem x"])}


def session(seed):
    """Three copies, whose clocks differ, are edited and imported into each other.

    Returns the copies, each merge's arguments, and the texts that nobody has knowingly replaced.
    """
    draw, merges = random.Random(seed), []
    copies, wanted = [in_file({"at": "000", "words": "of the last release"})] * 3, set()
    wanted.add("of the last release")
    for step in range(1, 16):
        here, other = draw.randrange(3), draw.choice(copies)
        if draw.random() < 0.6:
            states = attempts.states_in(copies[here]["attempts"]["problem x"])
            old = [one for one in states if draw.random() < 0.7]
            seen = {writer: at for one in old for writer, at in one.get("replaces", {}).items()}
            seen |= {attempts.writer_of(one): one["at"] for one in old}
            other = in_file({"by": f"w{step}", "at": f"{step + 7 * here:03}", "replaces": seen,
                             "words": f"text {step}", "result": draw.choice(["", "right"])})
            wanted = wanted - {one["words"] for one in old} | {f"text {step}"}
        merges.append([other, copies[here]])
        copies[here] = importing.joined(other, copies[here])
    return copies, merges, wanted


class Attempts(unittest.TestCase):
    def test_exactly_the_texts_that_nobody_has_replaced_stay_in_any_order(self):
        for seed in range(200):
            copies, _, wanted = session(seed)
            for order in (copies, copies[::-1], copies + copies):
                self.assertEqual(words_in(reduce(importing.joined, order)), wanted, seed)

    @needs_node
    def test_a_browser_merges_in_the_same_way(self):
        calls = [call for seed in range(40) for call in session(seed)[1]]
        self.assertEqual(in_node("merge.js", "joined", calls),
                         [importing.joined(*call) for call in calls])

    def test_a_later_miss_leaves_a_problem_solved_with_its_answer(self):
        solved = {"at": "1", "result": "corrected", "solvedAt": "1", "given": ["4"]}
        missed = {"at": "2", "result": "missed", "given": ["5"]}
        self.assertEqual(attempts.merged(missed, solved),
                         missed | {"result": "corrected", "solvedAt": "1", "all": [missed, solved]})

    @needs_node
    def test_a_list_that_was_spoiled_by_hand_drops_no_answer(self):
        other = {"at": "2", "words": "theirs"}
        calls = [[in_file({"at": "1", "words": "mine", "all": spoiled}), in_file(other)]
                 for spoiled in ([], [3, None], "text", None)]
        both = in_node("merge.js", "joined", calls) + [importing.joined(*call) for call in calls]
        self.assertEqual([words_in(one) for one in both], [{"mine", "theirs"}] * 8)

    def test_one_writer_replaces_its_own_text(self):
        first, second = ({"by": "w", "at": at, "words": at} for at in "12")
        self.assertEqual(attempts.merged(first, second), second)
