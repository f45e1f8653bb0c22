"""The verbs of ./course. Each module is named relative to the package `course`."""

from .paths import COMMAND, INSTALLED, OURS

# verb -> (module, what it does, whether it runs inside the private environment)
VERBS = {
    "setup": ("setup", "prepare this folder: Python environment, library, kernel", False),
    "lab": ("desk.lab", "open the notebooks in JupyterLab (sets up first)", True),
    "register": (
        "desk.register",
        "use the notebooks in VS Code or another Jupyter front end: docs/front-ends.md",
        True),
    "progress": ("progress",
                 "show what you have done, and what comes next: docs/progress.md", False),
    "review": ("desk.review",
               "list today's questions about earlier lessons: docs/progress.md", False),
    "import": ("desk.importing",
               "add the zip of your work in a browser to your desk: docs/tab.md", True),
    "run": ("authoring.run",
            "execute notebooks without a browser and say what failed, where", True),
    "build": ("authoring.build",
              "make notebooks/ from lessons/ (--check: compare with the committed ones)", True),
    "site": ("site.site",
             "write a website on which the lessons can be read and run: docs/site.md", True),
    "handout": (
        "teaching.handout",
        "write a copy of your course for students, without answers: docs/own-course.md",
        True),
    "sheet": ("teaching.sheet",
              "write a unit's problem sheet to print, and its key: docs/problems.md", False),
    "exam": ("teaching.exam",
             "write a midterm or a final to print, and its key: docs/exams.md", False),
    "interview": (
        "teaching.interview",
        "write questions about each student's own lab, and their key: docs/exams.md",
        False),
    "test": ("checks.test", "run the tests (--all: what CI runs): docs/checks.md", True),
    "lint": ("checks.lint",
             "check new files for likely mistakes (a part of test): docs/checks.md", True),
    "check": (
        "workbench.check",
        "judge histories by a consistency model: EDN, JSON lines, etcd and key-value logs",
        False),
    "answer": (
        "desk.answer",
        "write an exercise as a project for IntelliJ IDEA or VS Code: docs/editor.md",
        False),
    "grade": (
        "teaching.grade",
        "check an answer in a file; or grade a folder of submissions: gradebook, pages",
        False),
    "gradescope": ("teaching.gradescope",
                   "write an autograder for Gradescope: docs/other-graders.md", False),
    "similar": ("teaching.similar",
                "show which answers of a class resemble each other: docs/similar.md", False),
    "maelstrom": ("workbench.maelstrom",
                  "run a workload on nodes, in any language or in the simulator", False),
    "node": ("workbench.node",
             "compile a node into a program that talks Maelstrom's protocol", False),
    "serve": (
        "workbench.serve",
        "run your Raft and your store as a real service for Redis clients: docs/serve.md",
        False),
    "nbgrader": ("teaching.nbgrader",
                 "nbgrader's own commands, for instructors: docs/other-graders.md", True),
    "bench": ("checks.bench", "run a benchmark", True),
    "gallery": ("checks.gallery",
                "show how the wrong answers of a topic look to a learner: docs/failures.md", True),
    "new-course": (
        "authoring.new_course",
        "start a course of your own, with some of our lessons: docs/own-course.md",
        False),
    "new-lesson": ("authoring.new_lesson", f"start a lesson: {COMMAND} new-lesson 16b-mine", False),
    "new-exercise": (
        "authoring.new_exercise",
        f"start a graded exercise: {COMMAND} new-exercise 16b-greeting --topic greeting",
        False),
    "doctor": ("doctor", "check this machine and say what to do", False),
    "uninstall": ("install.uninstall",
                  "remove all that set-up has installed; your work stays", False),
    "jshell": ("workbench.jshell", "a plain JShell with the course's library", True),
}
# They test our course and its library, and need what the installed package leaves out.
CONTRIBUTORS = ("test", "lint", "bench", "gallery")
# As the help lists them. `grade` checks one answer or a whole class, so it is there twice.
AUDIENCES = {
    "To take the course": ("lab", "progress", "review", "answer", "grade", "import"),
    "To test and run your own nodes": ("maelstrom", "check", "node", "serve", "jshell", "run"),
    "To teach a class": ("grade", "similar", "sheet", "exam", "interview", "handout", "gradescope",
                         "nbgrader"),
    "To write lessons": ("new-course", "new-lesson", "new-exercise", "build", "site"),
    "To work on the course itself": CONTRIBUTORS,
    "To look after the installation": ("setup", "register", "doctor", "uninstall"),
}
# They write into a course's folder, and the installed one is replaced at each update.
AUTHORS = {"build", "site", "handout", "nbgrader", "new-lesson", "new-exercise"}
if INSTALLED or not OURS:
    VERBS = {verb: known for verb, known in VERBS.items() if verb not in CONTRIBUTORS}
