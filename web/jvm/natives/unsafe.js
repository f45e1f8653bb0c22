// jdk.internal.misc.Unsafe, on the heap only. The offset of a field is the number of its property; that of an element counts bytes.
import { typedArray } from '../arrays.js';
import { allocator, findField, initialize, staticsOf } from '../classes.js';
import { BOXES } from '../classfile.js';
import { textOf } from '../strings.js';
import { memberOf } from './reflection.js';
import { implement, nothing } from './registry.js';

const UNSAFE = 'jdk/internal/misc/Unsafe', BASE = 16, REFERENCE_SIZE = 4;
const properties = [];
const scratch = new DataView(new ArrayBuffer(8));
const VIEWS = { Z: 'Uint8', B: 'Int8', C: 'Uint16', S: 'Int16', I: 'Int32', J: 'BigInt64', F: 'Float32', D: 'Float64' };

export const isBigEndian = order => textOf(order.name) === 'BIG_ENDIAN';
const bytesOf = array => array.BYTES_PER_ELEMENT === 1 ? array : new Int8Array(array.buffer);

export function readBytes(type, bytes, at, bigEndian) {
  for (let i = typedArray(type).BYTES_PER_ELEMENT - 1; i >= 0; i--) scratch.setInt8(i, bytes[at + i]);
  return scratch[`get${VIEWS[type]}`](0, !bigEndian);
}

export function writeBytes(type, bytes, at, value, bigEndian) {
  scratch[`set${VIEWS[type]}`](0, value, !bigEndian);
  for (let i = typedArray(type).BYTES_PER_ELEMENT - 1; i >= 0; i--) bytes[at + i] = scratch.getInt8(i);
}

function get(type, object, offset, bigEndian = 0) {
  if (Array.isArray(object)) return object[(Number(offset) - BASE) / REFERENCE_SIZE];
  return ArrayBuffer.isView(object) ? readBytes(type, bytesOf(object), Number(offset) - BASE, bigEndian) : object[properties[offset]];
}

function put(type, object, offset, value, bigEndian = 0) {
  if (Array.isArray(object)) object[(Number(offset) - BASE) / REFERENCE_SIZE] = value;
  else if (ArrayBuffer.isView(object)) writeBytes(type, bytesOf(object), Number(offset) - BASE, value, bigEndian);
  else object[properties[offset]] = value;
}

function exchange(type, object, offset, expected, value) {
  const old = get(type, object, offset);
  if (old === expected) put(type, object, offset, value);
  return old;
}

for (const [type, word] of [['L', 'reference'], ...Object.entries(BOXES).map(([primitive, [, name]]) => [primitive, name])]) {
  const name = word[0].toUpperCase() + word.slice(1), place = 'Ljava/lang/Object;J', value = type === 'L' ? 'Ljava/lang/Object;' : type;
  const getter = get.bind(null, type), setter = put.bind(null, type);
  implement(UNSAFE, {
    [`get${name}(${place})`]: getter, [`get${name}Volatile`]: getter,
    [`put${name}(${place}${value})`]: setter, [`put${name}Volatile`]: setter,
    [`compareAndExchange${name}`]: exchange.bind(null, type),
    [`compareAndSet${name}`]: (object, offset, expected, next) => +(exchange(type, object, offset, expected, next) === expected),
    ...'CSIJ'.includes(type) && { [`get${name}Unaligned`]: getter, [`put${name}Unaligned`]: setter },
  });
}

function offsetOf({ property }) {
  const known = properties.indexOf(property);
  return BigInt(known < 0 ? properties.push(property) - 1 : known);
}

const range = (array, offset, count) => bytesOf(array).subarray(Number(offset) - BASE, Number(offset + count) - BASE);

implement(UNSAFE, {
  arrayBaseOffset0: () => BASE,
  arrayIndexScale0: type => typedArray(type.$of.component.primitive)?.BYTES_PER_ELEMENT ?? REFERENCE_SIZE,
  objectFieldOffset0: field => offsetOf(memberOf(field)),
  objectFieldOffset1: (type, name) => offsetOf(findField(type.$of, textOf(name))),
  staticFieldOffset0: field => offsetOf(memberOf(field)),
  staticFieldBase0: field => initialize(memberOf(field).owner).statics,
  allocateInstance: type => new (allocator(initialize(type.$of)))(),
  ensureClassInitialized0(type) { initialize(type.$of); },
  shouldBeInitialized0: () => 0,
  copyMemory0(from, start, to, at, count) { range(to, at, count).set(range(from, start, count)); },
  copySwapMemory0(from, start, to, at, count, size) {
    const bytes = range(from, start, count).slice();
    for (let i = 0; i < bytes.length; i += Number(size)) bytes.subarray(i, i + Number(size)).reverse();
    range(to, at, count).set(bytes);
  },
  setMemory0(array, at, count, value) { range(array, at, count).fill(value); },
  throwException(thrown) { throw thrown; },
  fullFence: nothing, loadFence: nothing, storeFence: nothing, storeStoreFence: nothing,
});
implement(`${UNSAFE}Constants`, {
  '<clinit>'() { Object.assign(staticsOf(`${UNSAFE}Constants`), { ADDRESS_SIZE0: 8, PAGE_SIZE: 4096, UNALIGNED_ACCESS: 1 }); },
});

// These are frequent, and arithmetic on offsets would be arithmetic on BigInts.
implement('java/util/concurrent/ConcurrentHashMap', {
  tabAt: (table, i) => table[i],
  setTabAt(table, i, node) { table[i] = node; },
  casTabAt(table, i, expected, node) {
    if (table[i] !== expected) return 0;
    table[i] = node;
    return 1;
  },
});
implement('jdk/internal/util/ArraysSupport', {
  /** The index of the first element that differs, or -1 for "none, and none remain to be compared". */
  vectorizedMismatch(a, aOffset, b, bOffset, length, log2Size) {
    const from = Number(aOffset) - BASE, to = Number(bOffset) - BASE;
    // Floating-point numbers are compared by their bits, and a buffer's bytes may stand for larger elements.
    if (a.BYTES_PER_ELEMENT !== 1 << log2Size || a.$class !== b.$class || a instanceof Float64Array || a instanceof Float32Array) {
      const [x, y] = [bytesOf(a), bytesOf(b)];
      for (let i = 0; i < length << log2Size; i++) if (x[from + i] !== y[to + i]) return i >> log2Size;
      return -1;
    }
    for (let i = 0, j = from >> log2Size, k = to >> log2Size; i < length; i++) if (a[j + i] !== b[k + i]) return i;
    return -1;
  },
});
