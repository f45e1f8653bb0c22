# Runs .ci/run on each pull request and on main, and at full depth each night or when started by hand: docs/checks.md.
# The nightly run also tests with plain Maven, and on macOS.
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
    # At full depth, each part gets a job, since together they could exceed a runner's time limit.
    strategy:
      fail-fast: false
      matrix:
        part: >-
          ${{ fromJSON((github.event_name == 'pull_request' || github.event_name == 'push') && '["all"]'
          || '["lint", "library", "tools", "assignments", "lessons", "grading", "wild", "browser", "solutions", "release"]') }}
    name: ${{ matrix.part == 'all' && 'test' || matrix.part }}
    runs-on: ubuntu-latest
    # 360 is the most that a hosted runner allows.
    timeout-minutes: ${{ matrix.part == 'all' && 90 || 360 }}
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-python@v6
        with:
          python-version: "3.15"
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: "25"
          cache: maven
      - uses: actions/setup-node@v6
        with:
          node-version: "26"
      # At night, GoNodesTest compares runs on two versions of Go. The version set up last comes first on the PATH.
      - if: matrix.part != 'all'
        uses: actions/setup-go@v6
        with:
          go-version: "1.26"
          cache: false
      - if: matrix.part != 'all'
        run: echo "DISTSYS_OTHER_GO=$(command -v go)" >> "$GITHUB_ENV"
      - uses: actions/setup-go@v6
        with:
          go-version: "1.27"
          cache: false
      # Ubuntu restricts them since 24.04: https://github.com/actions/runner-images/issues/10443
      - name: Allow user namespaces, and require the test of the grader's isolation
        run: |
          sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
          echo "DISTSYS_REQUIRE_ISOLATION=1" >> "$GITHUB_ENV"
      - if: matrix.part == 'all'
        run: bash .ci/run
      # For KnownHistoriesTest. The files belong to Porcupine (MIT licence), so they are pinned by commit instead of copied here.
      - if: matrix.part != 'all'
        name: Download the recorded histories
        env:
          PORCUPINE: https://raw.githubusercontent.com/anishathalye/porcupine
        # curl expands the ranges and lists itself: https://curl.se/docs/manpage.html#GLOBBING
        run: |
          curl --fail --fail-early --silent --show-error --retry 3 --create-dirs \
            "$PORCUPINE/8d27cecb3ba33d2f366eb4eb0b7882c79ebd8845/test_data/jepsen/etcd_[000-049].log" \
            --output "$RUNNER_TEMP/histories/etcd/etcd_#1.log" \
            "$PORCUPINE/4830e49e285e6f8b42d2686766dee4ad58949b64/test_data/kv/{c01,c10}-{ok,bad}.txt" \
            --output "$RUNNER_TEMP/histories/kv/#1-#2.txt"
          echo "DISTSYS_HISTORIES=$RUNNER_TEMP/histories" >> "$GITHUB_ENV"
      - if: matrix.part == 'release'
        run: git fetch --depth=1 origin "$(cat tools/last-release.txt)"
      - if: matrix.part != 'all'
        run: bash .ci/run --fresh --part ${{ matrix.part }}
      - if: always()
        uses: actions/upload-artifact@v7
        with:
          name: times-${{ matrix.part }}
          path: .course/log/times.txt
          include-hidden-files: true
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: logs-${{ matrix.part }}
          path: |
            .course/log
            .course/screens
          # Otherwise it leaves out everything below a folder whose name begins with a dot:
          # https://github.com/actions/upload-artifact#uploading-hidden-files
          include-hidden-files: true

  maven:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-latest
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-python@v6
        with:
          python-version: "3.15"
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: "25"
          cache: maven
      - name: Allow user namespaces, and require the test of the grader's isolation
        run: |
          sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
          echo "DISTSYS_REQUIRE_ISOLATION=1" >> "$GITHUB_ENV"
      - run: ./mvnw --batch-mode --no-transfer-progress verify

  macos:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: macos-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-python@v6
        with:
          python-version: "3.15"
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: "25"
          cache: maven
      - run: ./course test
      - if: always()
        uses: actions/upload-artifact@v7
        with:
          name: times-macos
          path: .course/log/times.txt
          include-hidden-files: true
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: logs-macos
          path: .course/log
          include-hidden-files: true
