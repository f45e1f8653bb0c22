# https://docs.github.com/en/communities/using-templates-to-encourage-useful-issues-and-pull-requests/syntax-for-issue-forms
name: Bug report
description: A command, a cell, a picture or a verdict is wrong.
body:
  - type: markdown
    attributes:
      value: >-
        Please post no graded answers and no students' data.
        If a submission can escape the grader, follow SECURITY.md instead.
  - type: textarea
    id: steps
    attributes:
      label: What did you do?
      description: The command or the cell. With the same seed, we get the same run as you.
    validations:
      required: true
  - type: textarea
    id: result
    attributes:
      label: What happened, and what did you expect?
    validations:
      required: true
  - type: textarea
    id: machine
    attributes:
      label: Where?
      description: >-
        The output of ./course --version and ./course doctor.
        On the website, the page's address and your browser.
      render: text
    validations:
      required: true
