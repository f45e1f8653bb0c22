"""The website. `site` writes the pages (docs/site.md), and `tab` the part in which cells run (docs/tab.md)."""
