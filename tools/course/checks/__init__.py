"""The course's own tests, linters and benchmarks. See docs/checks.md."""
