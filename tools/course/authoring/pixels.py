"""Tells whether two PNG files show the same picture. Another JDK or system may shade the edges of letters a little differently.

It reads only what see.canvas.Png writes, a palette and rows without filters, so that learners need not install an image library.
The format: https://www.w3.org/TR/png-3/, sections 5.3 (chunks), 7.2 (rows) and 11.2.
"""

import struct
import zlib

TOLERANCE = 128  # of 255, in each of red, green and blue
PALETTE = 3  # the colour type

Pixels = list[list[bytes]]  # rows of colours


def look_alike(one: bytes, other: bytes) -> bool:
    """Whether they differ only in pixels that lie on an edge in both, and there only moderately. False for any other kind of PNG."""
    try:
        a, b = pixels(one), pixels(other)
        unequal = ((x, y) for y, rows in enumerate(zip(a, b, strict=True)) if rows[0] != rows[1]
                   for x, (p, q) in enumerate(zip(*rows, strict=True)) if p != q)
        return all(is_edge(a, x, y) and is_edge(b, x, y) and all(abs(p - q) <= TOLERANCE for p, q in zip(a[y][x], b[y][x], strict=True))
                   for x, y in unequal)
    except (ValueError, LookupError, struct.error, zlib.error):  # zip raises the first if their sizes differ
        return False


def is_edge(picture: Pixels, x: int, y: int) -> bool:
    return any(near != picture[y][x] for row in picture[max(y - 1, 0):y + 2] for near in row[max(x - 1, 0):x + 2])


def pixels(png: bytes) -> Pixels:
    chunks: dict[bytes, bytes] = {}
    at = 8
    while at < len(png):
        length, kind = struct.unpack_from(">I4s", png, at)
        chunks[kind] = chunks.get(kind, b"") + png[at + 8:at + 8 + length]
        at += length + 12
    width, height, depth, colours, _, _, interlaced = struct.unpack(">IIBBBBB", chunks[b"IHDR"])
    data, stride = zlib.decompress(chunks[b"IDAT"]), 1 + (width * depth + 7) // 8
    if colours != PALETTE or depth not in (4, 8) or interlaced or any(data[::stride]) or len(data) != stride * height:
        raise ValueError("not one of ours")
    rows = [data[start + 1:start + stride] for start in range(0, len(data), stride)]
    if depth == 4:
        rows = [bytes(half for pair in row for half in divmod(pair, 16))[:width] for row in rows]
    palette = [chunks[b"PLTE"][start:start + 3] for start in range(0, len(chunks[b"PLTE"]), 3)]
    return [[palette[index] for index in row] for row in rows]
