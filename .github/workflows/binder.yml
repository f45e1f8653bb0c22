# Builds the image that Binder would build, and runs lesson 00 in it.
name: binder
on:
  schedule:
    - cron: "41 4 * * 1"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  image:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-python@v6
        with:
          python-version: "3.15"
      # Not pinned, because Binder follows the latest version too.
      - run: pip install jupyter-repo2docker
      # https://repo2docker.readthedocs.io/en/latest/cli/
      - run: repo2docker --no-run --user-name jovyan --user-id 1000 --image-name distsys .
      - run: docker run --rm distsys python -m pip check
      # Binder allows 2 GB.
      - run: >-
          docker run --rm --memory 2g distsys
          ./course run notebooks/0-start-here/00-start-here.ipynb
