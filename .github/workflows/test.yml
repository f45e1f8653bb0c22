# Runs .ci/run on each pull request and on main, and at full depth each night or when started by hand: docs/checks.md.
# The events: https://docs.github.com/en/actions/reference/workflows-and-actions/events-that-trigger-workflows
name: test
on:
  pull_request:
  push:
    branches: [main]
  schedule:
    - cron: "17 3 * * *" # not on the hour, when scheduled runs are most often delayed
  workflow_dispatch:

permissions:
  contents: read

# A new push to a pull request cancels the run for the one before.
concurrency:
  group: test-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  test:
    runs-on: ubuntu-latest
    # 360 is the most that a hosted runner allows.
    timeout-minutes: ${{ (github.event_name == 'pull_request' || github.event_name == 'push') && 90 || 360 }}
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-python@v6
        with:
          python-version: "3.11"
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: "25"
          cache: maven
      - uses: actions/setup-node@v6
        with:
          node-version: "20"
      - if: github.event_name == 'pull_request' || github.event_name == 'push'
        run: bash .ci/run
      - if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
        run: bash .ci/run --fresh
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: logs
          path: |
            .course/log
            .course/screens
          # Otherwise it leaves out everything below a folder whose name begins with a dot:
          # https://github.com/actions/upload-artifact#uploading-hidden-files
          include-hidden-files: true
