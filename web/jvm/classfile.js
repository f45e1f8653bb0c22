// Reads class files: The Java Virtual Machine Specification (JVMS), Java SE 25, chapter 4. Nothing is verified: javac wrote them.

export const PUBLIC = 1, PRIVATE = 2, PROTECTED = 4, STATIC = 8, FINAL = 16, SYNCHRONIZED = 32, NATIVE = 256, INTERFACE = 512;
export const ABSTRACT = 1024, SYNTHETIC = 4096;

export const u2 = (bytes, at) => bytes[at] << 8 | bytes[at + 1];
export const s2 = (bytes, at) => u2(bytes, at) << 16 >> 16;
export const s4 = (bytes, at) => u2(bytes, at) << 16 | u2(bytes, at + 2);

export const UTF8 = 1;
const INT = 3, FLOAT = 4, LONG = 5, DOUBLE = 6, CLASS = 7, STRING = 8, HANDLE = 15, METHOD_TYPE = 16, DYNAMIC = 17, CALL_SITE = 18;
/** The bytes that follow each tag in the constant pool (section 4.4). A text has a length of its own. */
export const ENTRY_SIZES = [0, 0, 0, 4, 4, 8, 8, 2, 2, 4, 4, 4, 4, 0, 0, 3, 2, 4, 4, 2, 2];
/** A long or a double takes two places in the pool (section 4.4.5). */
export const places = tag => tag === LONG || tag === DOUBLE ? 2 : 1;

/** Decodes modified UTF-8 (section 4.4.7), in which each UTF-16 unit is encoded separately. */
export function decode(bytes, at, end) {
  const units = [];
  while (at < end) {
    const first = bytes[at++];
    if (first < 0x80) units.push(first);
    else if (first < 0xE0) units.push((first & 31) << 6 | bytes[at++] & 63);
    else units.push((first & 15) << 12 | (bytes[at++] & 63) << 6 | bytes[at++] & 63);
  }
  return fromUnits(units);
}

/** Engines limit the number of arguments of a call, so long texts are made in pieces. */
export function fromUnits(units) {
  if (units.length <= 4096) return String.fromCharCode.apply(null, units);
  let text = '';
  for (let at = 0; at < units.length; at += 4096) text += String.fromCharCode.apply(null, units.slice(at, at + 4096));
  return text;
}

/** A class file. Texts and attributes are decoded when they are first needed, because most never are. */
export class ClassFile {
  constructor(bytes) {
    this.bytes = bytes;
    const count = u2(bytes, 8);
    this.offsets = new Array(count).fill(0);
    this.texts = new Array(count).fill(null);
    let at = 10;
    for (let i = 1; i < count;) {
      const tag = bytes[at++];
      this.offsets[i] = at;
      at += tag === UTF8 ? 2 + u2(bytes, at) : ENTRY_SIZES[tag];
      i += places(tag);
    }
    this.flags = u2(bytes, at);
    this.name = this.className(u2(bytes, at + 2));
    this.superName = this.className(u2(bytes, at + 4));
    this.interfaces = this.classNames(at + 6);
    this.at = at + 8 + 2 * this.interfaces.length;
    this.fields = this.members();
    this.methods = this.members();
  }

  /** Reads fields or methods. Afterwards `this.at`, like the `at` of each member, is where a table of attributes begins. */
  members() {
    const bytes = this.bytes, all = [];
    let at = this.at + 2;
    for (let left = u2(bytes, this.at); left > 0; left--) {
      all.push({ flags: u2(bytes, at), name: this.text(u2(bytes, at + 2)), type: this.text(u2(bytes, at + 4)), at: at + 6 });
      at = this.afterAttributes(at + 6);
    }
    this.at = at;
    return all;
  }

  afterAttributes(table) {
    let at = table + 2;
    for (let left = this.u2(table); left > 0; left--) at += 6 + s4(this.bytes, at + 2);
    return at;
  }

  u2(at) { return u2(this.bytes, at); }

  text(index) {
    const at = this.offsets[index];
    return index === 0 ? null : this.texts[index] ??= decode(this.bytes, at + 2, at + 2 + this.u2(at));
  }

  className(index) { return index === 0 ? null : this.text(this.u2(this.offsets[index])); }

  classNames(at) { return this.table(at, 2, entry => this.className(this.u2(entry))); }

  /** The entries of a table that begins with its length; none if `at` is 0. */
  table(at, size, read) {
    const all = [];
    for (let i = 0, count = at && this.u2(at); i < count; i++) all.push(read(at + 2 + i * size));
    return all;
  }

  nameAndType(index) {
    const at = this.offsets[index];
    return { name: this.text(this.u2(at)), type: this.text(this.u2(at + 2)) };
  }

  /** A reference to a field or a method. */
  member(index) {
    const at = this.offsets[index], { name, type } = this.nameAndType(this.u2(at + 2));
    return { owner: this.className(this.u2(at)), name, type };
  }

  /** A dynamic call site or constant, with its bootstrap method (section 4.7.23). */
  dynamic(index) {
    let at = this.attribute('BootstrapMethods') + 2;
    for (let skipped = this.u2(this.offsets[index]); skipped > 0; skipped--) at += 4 + 2 * this.u2(at + 2);
    const args = this.table(at + 2, 2, entry => this.constant(this.u2(entry)));
    return { ...this.nameAndType(this.u2(this.offsets[index] + 2)), bootstrap: this.constant(this.u2(at)), args };
  }

  /** All dynamic call sites. */
  callSites() { return this.offsets.flatMap((at, index) => at && this.bytes[at - 1] === CALL_SITE ? [this.dynamic(index)] : []); }

  /** A number, a BigInt, a string, or an object that describes the constant. */
  constant(index) {
    const at = this.offsets[index], view = () => new DataView(this.bytes.buffer, this.bytes.byteOffset + at);
    switch (this.bytes[at - 1]) {
      case INT: return s4(this.bytes, at);
      case FLOAT: return view().getFloat32(0);
      case LONG: return view().getBigInt64(0);
      case DOUBLE: return view().getFloat64(0);
      case STRING: return this.text(this.u2(at));
      case CLASS: return { className: this.className(index) };
      case METHOD_TYPE: return { type: this.text(this.u2(at)) };
      case HANDLE: return { kind: this.bytes[at], ...this.member(this.u2(at + 1)) };
      case DYNAMIC: return this.dynamic(index);
      default: throw new Error(`constant ${index} of ${this.name} cannot be loaded`);
    }
  }

  /** Where the content of an attribute begins, or 0. By default it is an attribute of the class. */
  attribute(name, table = this.at) {
    for (let left = table && this.u2(table), at = table + 2; left > 0; left--, at += 6 + s4(this.bytes, at + 2)) {
      if (this.text(this.u2(at)) === name) return at + 6;
    }
    return 0;
  }

  /** The Code attribute of a method (section 4.7.3), or null. */
  code(method) {
    const at = this.attribute('Code', method.at);
    if (!at) return null;
    const end = at + 8 + s4(this.bytes, at + 4);
    const numbers = (entry, count) => Array.from({ length: count }, (_, i) => this.u2(entry + 2 * i));
    const handlers = this.table(end, 8, entry => {
      const [start, stop, target, type] = numbers(entry, 4);
      return { start, end: stop, target, type: this.className(type) };
    });
    const attributes = end + 2 + 8 * handlers.length;
    return {
      pool: this, bytes: this.bytes.subarray(at + 8, end), locals: this.u2(at + 2), handlers,
      lines: this.table(this.attribute('LineNumberTable', attributes), 4, entry => numbers(entry, 2)),
      variables: this.table(this.attribute('LocalVariableTable', attributes), 10, entry => numbers(entry, 5)),
    };
  }
}

const signatures = new Map();

/** Splits a method descriptor (section 4.3.3) into the descriptors of its parameters and of its result. */
export function signature(type) {
  let known = signatures.get(type);
  if (!known) {
    const end = type.indexOf(')');
    known = { parameters: type.slice(1, end).match(/\[*(?:L[^;]+;|.)/g) ?? [], result: type.slice(end + 1) };
    signatures.set(type, known);
  }
  return known;
}

export const isWide = type => type === 'J' || type === 'D';
export const isPrimitive = type => type.length === 1;
/** `Ljava/lang/String;` becomes `java/lang/String`; the name of an array class is its descriptor. */
export const nameOf = type => type[0] === 'L' ? type.slice(1, -1) : type;
export const dotted = name => name.replaceAll('/', '.');
export const packageOf = name => name.slice(0, Math.max(0, name.lastIndexOf('/')));

export const OBJECT = 'java/lang/Object';
/** The wrapper class and the keyword of each primitive type. */
export const BOXES = {
  Z: ['java/lang/Boolean', 'boolean'], B: ['java/lang/Byte', 'byte'], C: ['java/lang/Character', 'char'], S: ['java/lang/Short', 'short'],
  I: ['java/lang/Integer', 'int'], J: ['java/lang/Long', 'long'], F: ['java/lang/Float', 'float'], D: ['java/lang/Double', 'double'],
};
export const unboxedType = className => Object.keys(BOXES).find(primitive => BOXES[primitive][0] === className);
