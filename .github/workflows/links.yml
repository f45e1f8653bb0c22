# Checks that the readings, and all else that a lesson links to, can still be reached.
name: links
on:
  schedule:
    - cron: "23 5 * * 1"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  readings:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v6
      # Publishers answer a robot with 403 or 429, which does not mean that the paper is gone.
      # In plain text, lychee takes the bracket after an address that ends with one for a part of it.
      # https://github.com/lycheeverse/lychee-action#arguments
      - uses: lycheeverse/lychee-action@v2
        with:
          args: >-
            --no-progress --scheme https --scheme http --exclude-all-private
            --accept 200..=299,403,429 --exclude '\)\)'
            'lessons/*/*.java' lib/course/src/main/resources/distsys/room/readings.txt
