// Arrays of primitives are typed arrays. Arrays of references are JavaScript arrays with a `$class`.
import { arrayOf, isInstance, isSubtype, loaded, named, primitives, resolve, selector } from './classes.js';
import { OBJECT, dotted } from './classfile.js';
import { raise } from './errors.js';
import { compiled, resumable } from './methods.js';

const TYPED = {
  Z: Uint8Array, B: Int8Array, C: Uint16Array, S: Int16Array, I: Int32Array, J: BigInt64Array, F: Float32Array, D: Float64Array,
};
/** Beyond this, V8 stores an array as a hash table, or ends the whole tab when it runs out of memory. */
const MOST_REFERENCES = 32 * 1024 * 1024, MOST_BYTES = 2 ** 30;

/** The methods that arrays have too. Every call of one of them uses Object's selector, whichever class it names. */
export const OBJECT_METHODS = new Set(['hashCode()I', 'equals(Ljava/lang/Object;)Z', 'toString()Ljava/lang/String;',
  'getClass()Ljava/lang/Class;', 'clone()Ljava/lang/Object;', 'notify()V', 'notifyAll()V', 'wait()V', 'wait(J)V']);

export function prepareArrays() {
  const object = loaded(OBJECT);
  for (const [descriptor, Typed] of Object.entries(TYPED)) Typed.prototype.$class = arrayOf(primitives[descriptor]);
  for (const { prototype } of [Array, ...Object.values(TYPED)]) {
    for (const key of OBJECT_METHODS) {
      for (const form of [compiled, resumable]) {
        const value = function (...args) { return form(resolve(object, key)).apply(this, args); };
        Object.defineProperty(prototype, selector(object, key, form === resumable), { value });
      }
    }
  }
}

function refuse(length) {
  if (length < 0) raise('NegativeArraySizeException', String(length));
  raise('OutOfMemoryError', 'Java heap space');
}

/** `type` is the class of the array, not of its elements. */
export function newReferences(type, length) {
  if (length >>> 0 > MOST_REFERENCES) refuse(length);
  const array = new Array(length);
  for (let i = 0; i < length; i++) array[i] = null;
  array.$class = type;
  return array;
}

export const checkedLength = (length, bytesEach) => length < 0 || length * bytesEach > MOST_BYTES ? refuse(length) : length;
export const typedArray = descriptor => TYPED[descriptor];

export function newArray(type, length, ...inner) {
  for (const size of inner) if (size < 0) refuse(size);
  const Typed = TYPED[type.component.primitive];
  if (Typed) return new Typed(checkedLength(length, Typed.BYTES_PER_ELEMENT));
  const array = newReferences(type, length);
  if (inner.length) for (let i = 0; i < length; i++) array[i] = newArray(type.component, ...inner);
  return array;
}

/** A Java array with these elements, of the class with this name. */
export function arrayWith(name, elements) {
  const array = newReferences(arrayOf(named(name)), elements.length);
  elements.forEach((element, i) => { array[i] = element; });
  return array;
}

export const unsigned = (bytes, from = 0, length = bytes.length) => new Uint8Array(bytes.buffer, bytes.byteOffset + from, length);
export const signed = bytes => new Int8Array(bytes);

export const outOfBounds = (array, index) =>
  raise('ArrayIndexOutOfBoundsException', `Index ${index} out of bounds for length ${array.length}`);

/** Copies up to the first element that does not fit. The messages are HotSpot's. */
function copyChecking(from, start, to, at, length) {
  const given = from.$class.component, wanted = to.$class.component;
  for (let i = 0; i < length; i++) {
    const element = from[start + i];
    if (element !== null && element.$class !== wanted && !isInstance(element, wanted)) {
      const [source, target] = [given, wanted].map(type => dotted(type.name));
      raise('ArrayStoreException', !isSubtype(wanted, given) ? `arraycopy: type mismatch: can not copy ${source}[] into ${target}[]`
        : `arraycopy: element type mismatch: can not cast one of the elements of ${source}[] `
          + `to the type of the destination array, ${target}`);
    }
    to[at + i] = element;
  }
}

/** System.arraycopy */
export function copy(from, start, to, at, length) {
  if ((start | at | length) < 0 || start + length > from.length || at + length > to.length) {
    raise('ArrayIndexOutOfBoundsException',
      `arraycopy: ${length} elements from index ${start} of ${from.length} to index ${at} of ${to.length}`);
  }
  if (Array.isArray(from) && Array.isArray(to)) {
    if (from.$class !== to.$class && !isSubtype(from.$class, to.$class)) copyChecking(from, start, to, at, length);
    else if (from === to && start < at) for (let i = length - 1; i >= 0; i--) to[at + i] = from[start + i];
    else for (let i = 0; i < length; i++) to[at + i] = from[start + i];
  } else if (from.$class !== to.$class || !from.$class.component) {
    raise('ArrayStoreException', 'arraycopy: type mismatch');
  } else if (from === to) {
    to.copyWithin(at, start, start + length);
  } else if (length === from.length) {
    to.set(from, at);
  } else if (from.byteLength <= 64 || length <= 16) {  // a view of a small array would move it out of V8's heap, which is slow
    for (let i = 0; i < length; i++) to[at + i] = from[start + i];
  } else {
    to.set(from.subarray(start, start + length), at);
  }
}

export function cloneArray(array) {
  if (!Array.isArray(array)) return array.slice();
  const clone = newReferences(array.$class, array.length);
  for (let i = 0; i < array.length; i++) clone[i] = array[i];
  return clone;
}
