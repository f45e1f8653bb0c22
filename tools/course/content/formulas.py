"""TeX between dollar signs becomes MathML when the site is written, so a page needs no script or font for it."""

from collections.abc import Sequence
from html import escape

from markdown_it import MarkdownIt
from markdown_it.token import Token
from mdit_py_plugins.dollarmath import dollarmath_plugin

from ..base.say import progress

KINDS = ("math_inline", "math_inline_double", "math_block")  # of tokens


def mathml(tex: str, display: bool) -> str:
    """A formula that cannot be converted is shown as it was written, with a warning."""
    from math_core import LatexError, LatexToMathML  # only courses with formulas load it
    try:
        return str(LatexToMathML(fancy_error=False, allow_unreliable_rendering=True).convert_with_local_state(tex, displaystyle=display))
    except LatexError as problem:
        progress(f"  warning: the formula {' '.join(tex.split())} is shown as plain text: {problem}")
        return f"<code>{escape(tex)}</code>"


def rendered(renderer: object, tokens: Sequence[Token], at: int, *_: object) -> str:
    display = tokens[at].type != "math_inline"
    html = mathml(tokens[at].content.strip(), display)
    return f'<span class="formula" tabindex="0">{html}</span>' if display else html


def plugin(markdown: MarkdownIt) -> None:
    """Pandoc's rule keeps "$150 or $200" text: https://pandoc.org/MANUAL.html#extension-tex_math_dollars"""
    dollarmath_plugin(markdown, allow_labels=False, allow_space=False, allow_digits=False, allow_blank_lines=False, double_inline=True)
    for kind in KINDS:
        markdown.add_render_rule(kind, rendered)
