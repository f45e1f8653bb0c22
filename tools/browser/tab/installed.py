"""Runs cells in the installed kernel, for comparison with the tab: a JSON list of sources comes in, a list of their outputs goes out."""

import json
import os
import sys
import tempfile
from pathlib import Path

from nbformat.v4 import new_code_cell, new_notebook

from course.authoring.execute import execute
from course.install import jdk

if __name__ == "__main__":
    os.environ["DISTSYS_SHORTCUTS"] = "off"  # the tab takes the same shortcuts, so compare it with an unchanged JShell
    notebook = new_notebook(cells=[new_code_cell(source, metadata={"tags": ["raises-exception"]}) for source in json.load(sys.stdin)])
    with tempfile.TemporaryDirectory() as folder:
        execute(notebook, Path(folder), jvm_options=jdk.batch_options())
    json.dump([cell.outputs for cell in notebook.cells], sys.stdout)
