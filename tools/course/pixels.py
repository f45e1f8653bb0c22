"""Tells whether two PNG files show the same picture. Another JDK or system may shade the edges of letters a little differently.

It reads only what distsys.see.Png writes, a palette and rows without filters, which takes fewer lines than an image library would add
megabytes to every learner's set-up. The format: https://www.w3.org/TR/png-3/, sections 5.3 (chunks), 7.2 (rows) and 11.2.
"""

import struct
import zlib

BLOCK = 4  # pixels each way; a PNG has two for each pixel on the screen
TOLERANCE = 64  # of 255, in a block's mean: a black edge may move by one pixel, but not by two
PALETTE = 3  # the colour type


def look_alike(one: bytes, other: bytes) -> bool:
    """False also if either is another kind of PNG, or damaged."""
    try:
        (size, sums), (other_size, other_sums) = block_sums(one), block_sums(other)
    except (ValueError, KeyError, struct.error, zlib.error):
        return False
    return size == other_size and all(abs(a - b) <= TOLERANCE * BLOCK * BLOCK for a, b in zip(sums, other_sums, strict=True))


def block_sums(png: bytes) -> tuple[tuple[int, int], list[int]]:
    """The width and height, and the sum of each block in red, then green, then blue."""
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
    sums: list[int] = []
    for channel in range(3):
        values = chunks[b"PLTE"][channel::3].ljust(256, b"\0")
        for top in range(0, height, BLOCK):
            columns = list(map(sum, zip(*(row.translate(values) for row in rows[top:top + BLOCK]), strict=True)))
            sums += (sum(columns[left:left + BLOCK]) for left in range(0, width, BLOCK))
    return (width, height), sums
