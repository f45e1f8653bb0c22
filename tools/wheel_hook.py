"""Puts the built library into the wheel, so that its users need not wait for Maven.

See https://hatch.pypa.io/latest/plugins/build-hook/custom/.
"""

import os
import sys
from pathlib import Path
from typing import Any

from hatchling.builders.hooks.plugin.interface import BuildHookInterface  # type: ignore[import-not-found]  # only a build has it


class Library(BuildHookInterface):  # type: ignore[misc]  # see the import
    def initialize(self, version: str, build_data: dict[str, Any]) -> None:
        if os.name != "posix":  # pip hides what a build says, so let it succeed: the command then gives the same advice
            self.app.display_warning("The course runs on Linux, macOS and WSL; on Windows, install it inside WSL.")
            return
        sys.path.insert(0, str(Path(self.root, "tools")))
        from course.base.failure import Failure
        from course.install import wheel_library
        try:
            files = wheel_library.build()
        except Failure as failure:  # such as no JDK 25 yet: the first command will offer to download one
            self.app.display_warning(f"The package is built without the library, which its first command will build: {failure}")
            return
        for file in files:
            build_data["force_include"][str(file)] = str(file.relative_to(Path(self.root).resolve()))
