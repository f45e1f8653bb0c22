"""Nodes and histories at the terminal."""
# slow: they start nodes as processes, in real time

import json
import subprocess

from .harness import CommandTest, covers

ECHOER = "distsys.algo.glomers.Echoer"  # all these tests share its one build
STORE = ("--store", "store")  # otherwise it is the checkout's
ECHO = (*STORE, "-w", "echo", "--node-count", "1", "--time-limit", "1", "--rate", "20")
HISTORY = """{:type :invoke, :f :write, :value 1, :process 0}
{:type :ok, :f :write, :value 1, :process 0}
{:type :invoke, :f :read, :value nil, :process 1}
{:type :ok, :f :read, :value %d, :process 1}
"""


class Workbench(CommandTest):
    @covers("check")
    def test_check_tells_a_right_history_from_a_wrong_one(self):
        for value, code, verdict in ((1, 0, "pass"), (2, 1, "fail")):
            self.write("history.edn", HISTORY % value)
            done = self.course("check", "history.edn", "--model", "linearizable", code=code)
            self.assertEqual(json.loads(done.stdout)["verdict"], verdict)

    @covers("node", "maelstrom test")
    def test_a_built_node_answers_and_passes_its_workload(self):
        self.course("node", ECHOER, "-o", "./mynode")
        init = {"src": "c1", "dest": "n0", "body": {"type": "init", "msg_id": 1, "node_id": "n0", "node_ids": ["n0"]}}
        answered = subprocess.run([self.folder / "mynode"], input=json.dumps(init) + "\n", capture_output=True, text=True)
        self.assertEqual(json.loads(answered.stdout)["body"]["type"], "init_ok")
        self.assertIn("✓ valid", self.course("maelstrom", "test", *ECHO, "--bin", "./mynode").stdout)
        self.assertTrue(list(self.folder.glob("store/echo/*/results.json")))

    @covers("maelstrom compare")
    def test_compare_shows_both_engines(self):
        self.assertRegex(self.course("maelstrom", "compare", *ECHO, "--node", ECHOER).stdout, r"✓ valid +✓ valid")

    @covers("maelstrom glomers")
    def test_glomers_runs_the_chosen_challenge(self):
        rows = self.json("maelstrom", "glomers", *STORE, "--only", "1", "--repeat", "1")
        self.assertEqual([(row["node"], row["met"]) for row in rows], [("Echoer", True)])
        self.assertIn("no challenge 9", self.course("maelstrom", "glomers", "--only", "9", code=64).stderr)
