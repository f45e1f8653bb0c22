// A String has two forms, each made from the other when it is first needed: a JavaScript string in `$text`, which the most frequent
// methods use (natives/text.js), and the JDK's array of bytes, which all other code uses. A StringBuilder starts in the first form and
// changes to the second for good when the JDK's code touches one of its fields.
import { allocator, named } from './classes.js';
import { fromUnits } from './classfile.js';

const LATIN1 = 0, UTF16 = 1;
const interned = new Map();
let JavaString;

export function prepareStrings() {
  JavaString = allocator(named('java/lang/String'));
}

export function string(text) {
  const object = new JavaString();
  object.$text = text;
  return object;
}

export const stringOrNull = text => text === null || text === undefined ? null : string(text);

export function intern(text, object = null) {
  let known = interned.get(text);
  if (!known) interned.set(text, known = object ?? string(text));
  return known;
}

export function decodeBytes(bytes, coder, length) {
  const units = new Array(length);
  if (coder === LATIN1) for (let i = 0; i < length; i++) units[i] = bytes[i] & 255;
  else for (let i = 0; i < length; i++) units[i] = bytes[2 * i] & 255 | (bytes[2 * i + 1] & 255) << 8;
  return fromUnits(units);
}

export const textOf = object =>
  object.$text ?? (object.$text = decodeBytes(object.value, object.coder, object.value.length >> object.coder));

/** Little-endian, as natives/unsafe.js tells the JDK. */
function encode(object, text, spare) {
  const coder = object.coder = /[^\0-\xff]/.test(text) ? UTF16 : LATIN1, bytes = object.value = new Int8Array(text.length + spare << coder);
  for (let i = 0; i < text.length; i++) {
    const unit = text.charCodeAt(i);
    bytes[i << coder] = unit;
    if (coder === UTF16) bytes[2 * i + 1] = unit >> 8;
  }
}

export function withBytes(object) {
  if (object.value === null) encode(object, object.$text, 0);
  return object;
}

export function withBuffer(builder) {
  if (builder.$text !== null) {
    encode(builder, builder.$text, 16);
    builder.count = builder.$text.length;
    builder.$text = null;
  }
  return builder;
}
