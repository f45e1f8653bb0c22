// java.util.zip on pako, a port of the zlib that the JDK uses. Saved runs (`#dst1:`) are compressed with it.
import { unsigned } from '../arrays.js';
import { raise } from '../errors.js';
import { Deflate, Inflate, constants } from '../pako.js';
import { implement } from './registry.js';

/** By their "addresses". pako pushes output, and Java pulls it, so each has a queue in between. */
const streams = new Map();
let addresses = 0n;

function open(make, address = ++addresses) {
  const stream = { make, zlib: make(), queue: [] };
  stream.zlib.onData = chunk => stream.queue.push(chunk.slice());
  streams.set(address, stream);
  return address;
}

/** The result of the native methods: the bytes read, the bytes written, and whether the end is reached (Inflater.c, Deflater.c). */
function drain({ zlib, queue }, read, output, at, room) {
  let written = 0;
  while (queue.length && written < room) {
    const chunk = queue.shift(), count = Math.min(chunk.length, room - written);
    output.set(chunk.subarray(0, count), at + written);
    written += count;
    if (count < chunk.length) queue.unshift(chunk.subarray(count));
  }
  return BigInt(read) | BigInt(written) << 31n | BigInt(zlib.ended && queue.length === 0) << 62n;
}

const shared = {
  'reset(J)'(address) { open(streams.get(address).make, address); },
  'end(J)'(address) { streams.delete(address); },
};

implement('java/util/zip/Deflater', {
  ...shared,
  init: (level, strategy, raw) => open(() => new Deflate({ level, strategy, raw: Boolean(raw) })),
  deflateBytesBytes(address, input, from, length, output, at, room, flush) {
    const stream = streams.get(address);
    if (!stream.zlib.ended && (length || flush === constants.Z_FINISH || !stream.queue.length)) {
      stream.zlib.push(unsigned(input, from, length), flush);
    }
    return drain(stream, length, output, at, room);
  },
});

implement('java/util/zip/Inflater', {
  ...shared,
  init: raw => open(() => new Inflate({ raw: Boolean(raw), windowBits: 15 })),
  inflateBytesBytes(address, input, from, length, output, at, room) {
    const stream = streams.get(address), { zlib, queue } = stream;
    // A little at a time: the library stops reading an input that expands beyond its limit.
    let read = 0;
    while (!zlib.ended && !queue.length && read < length) {
      const count = Math.min(length - read, 1024);
      zlib.push(unsigned(input, from + read, count));
      if (zlib.err) raise('java/util/zip/DataFormatException', zlib.msg);
      read += count - (zlib.ended ? zlib.strm.avail_in : 0);
    }
    return drain(stream, read, output, at, room);
  },
});

const CRC_TABLE = Int32Array.from({ length: 256 }, (_, byte) => {
  for (let bit = 0; bit < 8; bit++) byte = byte & 1 ? 0xEDB88320 ^ byte >>> 1 : byte >>> 1;  // RFC 1952, section 8
  return byte;
});
const crc = (sum, byte) => ~(CRC_TABLE[(~sum ^ byte) & 255] ^ ~sum >>> 8);

implement('java/util/zip/CRC32', {
  'update(II)': crc,
  updateBytes0: (sum, bytes, from, length) => unsigned(bytes, from, length).reduce(crc, sum),
});

function adler(sum, byte) {  // RFC 1950, section 8.2
  const low = ((sum & 0xFFFF) + (byte & 255)) % 65521;
  return ((sum >>> 16) + low) % 65521 << 16 | low;
}

implement('java/util/zip/Adler32', {
  'update(II)': adler,
  updateBytes: (sum, bytes, from, length) => unsigned(bytes, from, length).reduce(adler, sum),
});
implement('java/util/zip/ZipUtils', { loadLibrary() {} });
