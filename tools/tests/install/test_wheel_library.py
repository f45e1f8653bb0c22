"""pipx builds the wheel in two clones, and only the first runs Maven."""

import json
import os
import tempfile
import unittest
from pathlib import Path
from unittest import mock

from course.base.steps import write_atomically
from course.install import artifact, library, wheel_library


class TwoClones(unittest.TestCase):
    def setUp(self):
        self.enterContext(mock.patch.dict(os.environ, XDG_CACHE_HOME=self.enterContext(tempfile.TemporaryDirectory())))
        self.builds = 0

    def maven(self):
        self.builds += 1
        for file in (library.BUILT, library.ENGINE_JAR, library.CLASSROOM_JAR, library.WILD_JAR, library.SOURCES):
            write_atomically(file, json.dumps(library.source_digests()))

    def wheel(self, source):
        root = Path(self.enterContext(tempfile.TemporaryDirectory())).resolve()
        places = {name: root / getattr(library, name).relative_to(library.ROOT)
                  for name in ("BUILT", "ENGINE_JAR", "JARS", "CLASSROOM_JAR", "WILD_JAR", "SOURCES")}
        with (mock.patch.multiple(library, build=self.maven, source_digests=lambda: {"A.java": source}, **places),
              mock.patch.multiple(artifact, COORDINATES=root / "lib/target/coordinates.json", dependencies=list),
              mock.patch.object(wheel_library, "ROOT", root)):
            return {file.name: file.read_text() for file in wheel_library.build()}

    def test_the_second_takes_the_jars_and_leaves_nothing_behind(self):
        self.assertEqual(self.wheel("same"), self.wheel("same"))
        self.assertEqual((self.builds, wheel_library.cache().exists()), (1, False))

    def test_jars_of_other_sources_are_not_taken(self):
        self.wheel("old")
        self.assertIn("new", self.wheel("new")["distsys.jar"])
