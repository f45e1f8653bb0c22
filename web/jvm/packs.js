// The class files and resources, downloaded in packs when they are first needed. distsys.tab.pack.PackFile describes the format.
import { ENTRY_SIZES, UTF8, packageOf, places, u2 } from './classfile.js';
import { inflate } from './pako.js';

const POOL = 10;  // where the constant pool of a class file begins
const utf8 = new TextDecoder();

class Reader {
  at = 0;

  constructor(bytes) { this.bytes = bytes; }
  get more() { return this.at < this.bytes.length; }

  number() {
    for (let value = 0, shift = 0; ; shift += 7) {
      const byte = this.bytes[this.at++];
      value |= (byte & 0x7F) << shift;
      if (byte < 0x80) return value;
    }
  }

  take(length = this.number()) { return this.bytes.subarray(this.at, this.at += length); }
}

class Pack {
  starts = [];
  lengths = [];
  files = new Map();

  constructor(bytes) {
    const whole = new Reader(bytes), [texts, table, bodies] = [0, 1, 2].map(() => new Reader(whole.take()));
    this.texts = texts.bytes;
    for (; texts.more; texts.at += this.lengths.at(-1)) {
      this.lengths.push(texts.number());
      this.starts.push(texts.at);
    }
    while (table.more) this.files.set(utf8.decode(table.take()), { textsBefore: table.number(), body: bodies.take(table.number()) });
  }

  read(name) {
    const { textsBefore, body } = this.files.get(name);
    return name.endsWith('.class') ? this.classFile(body, textsBefore) : body;
  }

  classFile(body, nextText) {
    const from = new Reader(body), { texts } = this;
    let out = new Uint8Array(4 * body.length), at = 0;
    const write = (source, start, length) => {
      if (at + length > out.length) out = grown(out, at + length);
      for (let i = 0; i < length; i++) out[at++] = source[start + i];
    };
    const pass = length => write(body, (from.at += length) - length, length);
    pass(POOL);
    for (let entry = 1, count = u2(body, POOL - 2); entry < count;) {
      const tag = body[from.at];
      pass(1 + ENTRY_SIZES[tag]);
      entry += places(tag);
      if (tag !== UTF8) continue;
      const number = from.number(), text = number ? number - 1 : nextText++, length = this.lengths[text];
      write([length >> 8, length], 0, 2);
      write(texts, this.starts[text], length);
    }
    const file = new Uint8Array(at + body.length - from.at);
    file.set(out.subarray(0, at));
    file.set(body.subarray(from.at), at);
    return file;
  }
}

function grown(bytes, least) {
  const larger = new Uint8Array(2 * least);
  larger.set(bytes);
  return larger;
}

export class Packs {
  opened = new Map();
  folders = new Map();

  /** `download(name)` returns the bytes of a file in the folder of the packs. It must not return before it has them. */
  constructor(download) {
    this.download = download;
    this.index = JSON.parse(utf8.decode(inflate(download('index.bin'))));
    this.replacements = this.index.replacements;
    this.jdk = new Set(this.index.jdk);
  }

  isOfJdk(folder) { return this.jdk.has(folder); }

  /** The number of the pack for each file directly in the folder. */
  list(folder) {
    let files = this.folders.get(folder);
    if (!files) {
      const packs = Object.entries(Object.hasOwn(this.index.folders, folder) ? this.index.folders[folder] : {});
      this.folders.set(folder, files = new Map(packs.flatMap(([pack, names]) => names.split('/').map(name => [name, pack]))));
    }
    return files;
  }

  packOf(name) { return this.list(packageOf(name)).get(name.slice(name.lastIndexOf('/') + 1)); }
  has(name) { return this.packOf(name) !== undefined; }

  /** The content of a file, or null. */
  read(name) {
    const number = this.packOf(name);
    if (number === undefined) return null;
    if (!this.opened.has(number)) this.opened.set(number, new Pack(inflate(this.download(this.index.packs[number]))));
    return this.opened.get(number).read(name);
  }
}
