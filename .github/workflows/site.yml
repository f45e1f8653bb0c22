# Publishes the site (docs/site.md) on GitHub Pages. It runs only when the owner of this copy starts it: Actions, "site", "Run workflow".
# The two jobs and their permissions: https://docs.github.com/en/pages/getting-started-with-github-pages/using-custom-workflows-with-github-pages
name: site
on: workflow_dispatch

permissions:
  contents: read

concurrency: pages

jobs:
  build:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-python@v6
        with:
          python-version: "3.11"
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: "25"
      # Binder's address on the front page. The variable: https://docs.github.com/en/actions/reference/workflows-and-actions/variables
      - run: sed -i "s|/gh/OWNER/REPOSITORY/|/gh/$GITHUB_REPOSITORY/|" README.md
      - run: ./course site target/site
      - uses: actions/upload-pages-artifact@v5
        with:
          path: target/site

  deploy:
    needs: build
    runs-on: ubuntu-latest
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v5
    outputs:
      address: ${{ steps.deployment.outputs.page_url }}

  # Points the link in the README's first line at this copy's site. A protected branch may refuse the commit; the site is up all the same.
  link:
    needs: deploy
    runs-on: ubuntu-latest
    continue-on-error: true
    permissions:
      contents: write
    env:
      SITE: ${{ needs.deploy.outputs.address }}
    steps:
      - uses: actions/checkout@v6
      # The bot's name and address: https://github.com/actions/checkout#push-a-commit-using-the-built-in-token
      - run: |
          sed -i "1s|](.*)|](${SITE%/}/run/notebooks/index.html?path=0-start-here/00-start-here.ipynb)|" README.md
          git diff --quiet && exit
          git -c user.name="github-actions[bot]" -c user.email="41898282+github-actions[bot]@users.noreply.github.com" \
            commit -am "Link the README to this copy's site"
          git push
