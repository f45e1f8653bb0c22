"""What ./course run makes of files that other programs wrote."""

import json
import tempfile
import unittest
from pathlib import Path

from course.authoring.run import NotANotebook, read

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
