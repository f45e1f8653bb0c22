"""The tools behind ./course. Each package imports only those above it in this list, which tests/test_layout.py enforces.

    base       paths, messages, processes and steps
    content    what a course consists of: lessons, notebooks, routes and worked solutions
    install    the JDK, the Python packages, the library and the kernel
    desk       a learner's copies of the lessons, and their progress
    authoring  building notebooks and assignments from lessons
    teaching   handing out and grading
    workbench  nodes and histories at the terminal
    site       the website, and the course in a browser tab
    checks     our own tests, linters and benchmarks

The modules beside this file may use any package. `base.verbs` lists the verbs, each with its module, which `cli`
and the site's page of commands import by name.
"""
