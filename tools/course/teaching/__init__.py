"""An instructor's commands: handing out a course, grading a class and comparing its answers. See docs/instructors.md."""
