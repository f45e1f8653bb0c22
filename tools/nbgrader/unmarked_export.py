"""nbgrader's export, with empty cells where it would give 0 for an answer that is not marked.

See https://nbgrader.readthedocs.io/en/stable/plugins/export-plugin.html.
"""

from pathlib import Path
from typing import Any

from nbgrader.plugins import CsvExportPlugin  # type: ignore[import-not-found]  # in its own venv


class Export(CsvExportPlugin):  # type: ignore[misc]  # see the import
    def export(self, gradebook: Any) -> None:
        super().export(gradebook)
        unmarked = {(assignment.name, one.student.id) for assignment in gradebook.assignments
                    for one in assignment.submissions if one.needs_manual_grade}
        file = Path(self.to or "grades.csv")
        # It quotes nothing, so a name may add cells: the ids are first, and the scores last.
        rows = [line.split(",") for line in file.read_text().splitlines()]
        for row in rows:
            if (row[0], row[3]) in unmarked:
                row[-4] = row[-2] = ""  # raw_score and score
        file.write_text("".join(",".join(row) + "\n" for row in rows))
