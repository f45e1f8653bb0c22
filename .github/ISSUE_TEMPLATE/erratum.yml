# https://docs.github.com/en/communities/using-templates-to-encourage-useful-issues-and-pull-requests/syntax-for-issue-forms
name: Erratum in a lesson
description: A lesson says something that is false or hard to follow.
body:
  - type: input
    id: place
    attributes:
      label: Lesson and section
      placeholder: 44, section 3
    validations:
      required: true
  - type: textarea
    id: passage
    attributes:
      label: What does it say?
      description: Quote the sentence, or describe the picture.
    validations:
      required: true
  - type: textarea
    id: correction
    attributes:
      label: What should it say?
      description: For a fact, please name a source, such as a paper and its section.
