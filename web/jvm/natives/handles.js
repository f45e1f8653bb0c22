// Variable handles, which java.util.concurrent and the explorer use. With one thread at a time, every access mode is a plain access.
// Method handles are not supported.
import { outOfBounds } from '../arrays.js';
import { allocator, findField, initialize, named } from '../classes.js';
import { STATIC, dotted, isPrimitive, signature } from '../classfile.js';
import { raise } from '../errors.js';
import { textOf } from '../strings.js';
import { box, unbox, widen } from './boxes.js';
import { caller, defineFrom, mirror } from './classes.js';
import { isOpen, memberOf } from './reflection.js';
import { implement, nothing } from './registry.js';
import { isBigEndian, readBytes, writeBytes } from './unsafe.js';

const INVOKE = 'java/lang/invoke/', LOOKUP = `${INVOKE}MethodHandles$Lookup`;
const blank = name => new (allocator(named(name)))();
const add = (a, b) => typeof a === 'bigint' ? BigInt.asIntN(64, a + b) : a + b | 0;
const UPDATES = { Set: (a, b) => b, Add: add, BitwiseOr: (a, b) => a | b, BitwiseAnd: (a, b) => a & b, BitwiseXor: (a, b) => a ^ b };

function convert(value, from, to) {
  if (isPrimitive(from)) return isPrimitive(to) ? widen(value, from, to) : box(from, value);
  return isPrimitive(to) ? unbox(value, to) : value;
}

/** The function that a call of an access mode becomes; null for VarHandle's ordinary methods. */
export function handleAccess({ name, type }) {
  const mode = /^(?:getAnd(Set|Add|Bitwise\w+)|(get)|(set)|(?:weakC|c)ompareAnd(Set|Exchange))$/
    .exec(name.replace(/(Volatile|Acquire|Release|Opaque|Plain)$/, ''));
  if (!mode) return null;
  const [, update, gets, sets, compares] = mode, { parameters, result } = signature(type);
  const place = parameters.length - (gets ? 0 : compares ? 2 : 1);  // after the coordinates
  return ({ $access: access }, ...args) => {
    const value = i => convert(args[place + i], parameters[place + i], access.type);
    if (sets) return access.set(args[0], args[1], value(0));
    const old = access.get(args[0], args[1]), matches = compares && old === value(0);
    if (matches) access.set(args[0], args[1], value(1));
    if (update) access.set(args[0], args[1], UPDATES[update](old, value(0)));
    return result === 'V' ? undefined : compares === 'Set' ? +matches : convert(old, access.type, result);
  };
}

const handle = (type, get, set) => Object.defineProperty(blank(`${INVOKE}VarHandle`), '$access', { value: { type, get, set } });

function fieldHandle({ owner, flags, property, type }) {
  const holder = object => flags & STATIC ? initialize(owner).statics : object;
  return handle(type, object => holder(object)[property], (object, _, value) => { holder(object)[property] = value; });
}

const findHandle = (owner, name) => fieldHandle(findField(owner.$of, textOf(name)) ?? raise('NoSuchFieldException', textOf(name)));
const lookup = type => Object.assign(blank(LOOKUP), { lookupClass: mirror(type) });
const checked = (array, index, count = 1) => index >= 0 && index + count <= array.length ? index : outOfBounds(array, index);

implement(`${INVOKE}MethodHandles`, {
  '<clinit>': nothing,
  'lookup()': () => lookup(caller(0)),
  publicLookup: () => lookup(named('java/lang/Object')),
  privateLookupIn: type => isOpen(type.$of) ? lookup(type.$of) : raise('IllegalAccessException', `${dotted(type.$of.name)} is not open`),
  arrayElementVarHandle: type => handle(type.$of.component.descriptor,
    (array, index) => array[checked(array, index)], (array, index, value) => { array[checked(array, index)] = value; }),
  byteArrayViewVarHandle(view, order) {
    const type = view.$of.component.primitive, size = { S: 2, C: 2, I: 4, F: 4, J: 8, D: 8 }[type], big = isBigEndian(order);
    return handle(type, (bytes, at) => readBytes(type, bytes, checked(bytes, at, size), big),
      (bytes, at, value) => writeBytes(type, bytes, checked(bytes, at, size), value, big));
  },
});
implement(LOOKUP, {
  '<clinit>': nothing,
  findVarHandle: findHandle, findStaticVarHandle: findHandle,
  unreflectVarHandle: field => fieldHandle(memberOf(field)),
  ensureInitialized: type => mirror(initialize(type.$of)),
  defineClass(bytes) { return defineFrom(this.lookupClass.classLoader, bytes, 0, bytes.length, null); },
});
implement(`${INVOKE}VarHandle`, {
  '<clinit>': nothing, fullFence: nothing, acquireFence: nothing, releaseFence: nothing, loadLoadFence: nothing, storeStoreFence: nothing,
  withInvokeExactBehavior() { return this; },
});
