"""The line that tells someone who finds a built lesson on a code-hosting site how to run it. The desk and the site leave it out."""

NOTE = ("\n\n*Only reading? This copy shows saved results, answers included, and its pictures are stills. To get the buttons, "
        "sliders and puzzles that the text mentions, [start the course](../../README.md#install-it).*")


def added(opening: str) -> str:
    """`opening` is a lesson's first cell. The line goes below its title."""
    title, gap, rest = opening.partition("\n\n")
    return title + NOTE + gap + rest if title.startswith("# ") else opening


def removed(source: str) -> str:
    return source.replace(NOTE, "")
