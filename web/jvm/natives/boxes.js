// Conversions between primitives and objects, for reflection and variable handles.
import { isInstance, staticMethod } from '../classes.js';
import { BOXES, isPrimitive, unboxedType } from '../classfile.js';
import { raise } from '../errors.js';
import { longToFloat } from '../support.js';

/** The widening conversions: The Java Language Specification, section 5.1.2. */
const WIDER = { Z: 'Z', B: 'BSIJFD', S: 'SIJFD', C: 'CIJFD', I: 'IJFD', J: 'JFD', F: 'FD', D: 'D' };

const boxers = {};

export function box(type, value) {
  if (!isPrimitive(type)) return value;
  return type === 'V' ? null : (boxers[type] ??= staticMethod(BOXES[type][0], `valueOf(${type})L${BOXES[type][0]};`))(value);
}

export function widen(value, from, to) {
  if (from === to) return value;
  if (!WIDER[from]?.includes(to)) raise('IllegalArgumentException', 'argument type mismatch');
  if (to === 'F') return from === 'J' ? longToFloat(value) : Math.fround(value);
  return to === 'J' ? BigInt(value) : Number(value);
}

export const unbox = (object, to) => widen(object?.value, object && unboxedType(object.$class.name), to);

/** An argument of a reflective call, as a value of `type`. */
export function accept(object, type) {
  if (type.primitive) return unbox(object, type.primitive);
  return object === null || isInstance(object, type) ? object : raise('IllegalArgumentException', 'argument type mismatch');
}
