"""Gives every program that we start a locale in which Java can read any file name."""

import locale
import os
from functools import cache

FALLBACKS = ("C.UTF-8", "en_US.UTF-8")  # older versions of macOS have only the second


def is_utf8(name: str) -> bool:
    """Whether this locale is installed and uses UTF-8; the empty name stands for the environment's."""
    before = locale.setlocale(locale.LC_ALL)
    try:
        locale.setlocale(locale.LC_ALL, name)
        return locale.nl_langinfo(locale.CODESET) == "UTF-8"
    except locale.Error:
        return False
    finally:
        locale.setlocale(locale.LC_ALL, before)


@cache  # the probe changes the locale of all threads for a moment
def fallback() -> str:
    return next(filter(is_utf8, FALLBACKS), FALLBACKS[0])


def ensure_utf8() -> None:
    """Java calls setlocale(LC_ALL, ""), which fails as a whole if the locale of any one category is missing, and then decodes file names
    as ASCII (java_props_md.c in OpenJDK). Python's own encoding does not show this, because Python sets only LC_CTYPE.
    """
    if not is_utf8(""):
        os.environ["LC_ALL"] = fallback()
