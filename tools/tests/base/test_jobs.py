"""The queue of ./course test."""

import random
import subprocess
import tempfile
import threading
import unittest
from pathlib import Path
from unittest import mock

from course.base import deadline, host, jobs, process
from course.base.failure import Failure
from course.base.jobs import Job, Result

WORKERS = 2
PATIENCE = 120  # seconds; only a broken test waits so long


def run(*chosen, stop=lambda: None, seconds=PATIENCE):
    return {done.job.name: done.result for done in jobs.run(chosen, stop, WORKERS, seconds)}


class Queue(unittest.TestCase):
    def test_a_free_core_takes_the_next_job_while_a_long_one_runs(self):
        last = threading.Event()
        results = run(Job("a", "long", lambda: Result(int(last.wait(PATIENCE)))), Job("b", "short", Result), Job("c", "last", last.set))
        self.assertEqual(results["long"].passed, 1)

    def test_any_jobs_run_once_each_after_their_prerequisites_and_never_beside_one_that_holds_the_same(self):
        for seed in range(50):
            with self.subTest(seed):
                self.check(random.Random(seed))

    def check(self, draws):
        made, running, ended, lock = [], [], [], threading.Lock()

        def work(number):
            job = made[number]
            with lock:
                self.assertLessEqual(set(job.after), set(ended))
                self.assertFalse(job.holds and job.holds in [other.holds for other in running])
                running.append(job)
                self.assertLessEqual(len(running), WORKERS)
            sum(range(20_000))
            with lock:
                running.remove(job)
                ended.append(job)

        for number in range(12):
            made.append(Job("part", str(number), lambda number=number: work(number), draws.sample(made, min(number, draws.randrange(3))),
                            draws.choice(["", "", "Maven", "JupyterLab"])))
        chosen = draws.sample(made, 8)
        run(*chosen)
        self.assertEqual(len(ended), len(set(ended)))
        self.assertLessEqual(set(chosen), set(ended))

    def test_a_failure_stops_only_what_depends_on_it(self):
        def fail():
            raise Failure("no network")
        install = Job("a", "install", fail)
        site = Job("a", "site", self.fail, [install])
        results = run(Job("a", "script", self.fail, [site]), Job("b", "other", lambda: Result(3)))
        self.assertEqual(results["install"].failures, ["no network"])
        self.assertIn("install", results["site"].skipped[0])
        self.assertIn("site", results["script"].skipped[0])
        self.assertEqual(results["other"].passed, 3)

    def test_a_bug_in_a_job_ends_the_others(self):
        stopped = threading.Event()
        with self.assertRaises(ZeroDivisionError):
            run(Job("a", "long", lambda: Result(int(stopped.wait(PATIENCE)))), Job("a", "bug", lambda: 1 / 0), stop=stopped.set)
        self.assertTrue(stopped.is_set())

    def test_a_script_that_hangs_fails_and_the_others_still_run(self):
        hanging = Job("a", "hanging", lambda: process.logged(["tail", "-f", "/dev/null"], "test-hanging"))
        unlogged = Job("a", "unlogged", lambda: subprocess.run(["tail", "-f", "/dev/null"], timeout=deadline.remaining()))
        results = run(hanging, unlogged, Job("b", "other", lambda: Result(3)), seconds=0.1)
        self.assertEqual(results["unlogged"].failures, ["it was stopped after 0.1 s"])
        self.assertRegex(results["hanging"].failures[0], "stopped after 0.1 s.*test-hanging.log")
        self.assertEqual(results["other"].passed, 3)


class Workers(unittest.TestCase):
    def test_all_cores_are_used_as_far_as_the_memory_allows(self):
        for cores, gibibytes, workers in ((16, 64, 16), (16, 16, 5), (2, 24, 2), (4, 2, 1)):
            with mock.patch.multiple(host, cores=mock.Mock(return_value=cores), memory=mock.Mock(return_value=gibibytes * 2**30)):
                self.assertEqual(host.workers(), workers)

    def test_a_container_has_only_its_share(self):
        folder = self.enterContext(mock.patch.object(host, "CGROUP", Path(self.enterContext(tempfile.TemporaryDirectory()))))
        whole = host.cores(), host.memory()
        for cpu, memory, expected in (("max 100000", "max", whole), ("50000 100000", "4096", (1, 4096))):
            (folder / "cpu.max").write_text(f"{cpu}\n")
            (folder / "memory.max").write_text(f"{memory}\n")
            self.assertEqual((host.cores(), host.memory()), expected)
