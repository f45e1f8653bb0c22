"""What ./course run makes of files that other programs wrote."""

import json
import subprocess
import tempfile
import unittest
from pathlib import Path

from course.authoring.run import NotANotebook, read
from course.base.paths import ROOT

CELL = {"cell_type": "code", "metadata": {}, "source": "1 + 1", "outputs": [], "execution_count": None}


class NotebooksOfOthers(unittest.TestCase):
    def file(self, content: object) -> Path:
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        file = Path(folder.name, "theirs.ipynb")
        file.write_text(content if isinstance(content, str) else json.dumps(content), encoding="utf-8")
        return file

    def test_null_stands_for_nothing(self) -> None:
        for name in ("outputs", "source", "metadata"):
            with self.subTest(name):
                notebook = read(self.file({"nbformat": 4, "nbformat_minor": 4, "metadata": {}, "cells": [CELL | {name: None}]}))
                self.assertEqual(len(notebook.cells), 1)

    def test_what_is_no_notebook_is_told_in_a_line(self) -> None:
        for content in ([], 7, {"cells": None}, {"nbformat": 4, "cells": [None]}, "{", "",
                        {"nbformat": 4, "nbformat_minor": 4, "metadata": {}, "cells": [{"source": "1"}]},
                        {"nbformat": 4, "nbformat_minor": 4, "metadata": {}, "cells": [CELL | {"source": 3}]},
                        {"nbformat": 5, "nbformat_minor": 0, "metadata": {}, "cells": [CELL]}):
            with self.subTest(content), self.assertRaises(NotANotebook) as told:
                read(self.file(content))
            self.assertNotIn("\n", str(told.exception))

    def test_the_command_executes_a_notebook(self) -> None:
        file = self.file({"nbformat": 4, "nbformat_minor": 4, "metadata": {}, "cells": [CELL]})
        done = subprocess.run([ROOT / "course", "run", file], capture_output=True, text=True)
        self.assertEqual((done.returncode, done.stdout), (0, "1 passed, 0 failed\n"), done.stderr)
