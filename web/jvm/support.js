// What translated code calls. These are global, because engines treat globals that never change as constants.
import { checkedLength, newArray, newReferences, outOfBounds } from './arrays.js';
import { awaitStatics, demandStatics, isInstance, named } from './classes.js';
import { OBJECT, dotted } from './classfile.js';
import { caught, raise } from './errors.js';
import { longHelpers } from './longs.js';
import { withBuffer, withBytes } from './strings.js';
import { enter, exit, holds, runToEnd, tryEnter, turnIsOver } from './threads.js';
import { mirror } from './natives/classes.js';

export function cast(object, type) {
  if (object === null || isInstance(object, type)) return object;
  return raise('ClassCastException', `class ${dotted(object.$class.name)} cannot be cast to class ${dotted(type.name)}`);
}

/** Rounding to a double first could round twice, so the bits that a double cannot hold are folded into one that it can. */
export function longToFloat(value) {
  const size = value < 0n ? -value : value, kept = size < 2n ** 53n || (size & 2047n) === 0n ? size : size & ~2047n | 2048n;
  return Math.fround(Number(value < 0n ? -kept : kept));
}

export function installSupport() {
  const object = named(OBJECT);
  Object.assign(globalThis, longHelpers(), {
    $imul: Math.imul, $float: Math.fround, $signed: BigInt.asIntN, $unsigned: BigInt.asUintN, $longToFloat: longToFloat,
    $divisor: value => value ? value : raise('ArithmeticException', '/ by zero'),
    $compare: (a, b, unordered) => a < b ? -1 : a > b ? 1 : a === b ? 0 : unordered,
    $toInt: value => value >= 2147483647 ? 2147483647 : value <= -2147483648 ? -2147483648 : value | 0,
    $toLong: value => value >= 2 ** 63 ? 2n ** 63n - 1n : value <= -(2 ** 63) ? -(2n ** 63n) : value ? BigInt(Math.trunc(value)) : 0n,
    $nullPointer: message => raise('NullPointerException', message),
    $nonNull: object => object ?? raise('NullPointerException'),
    $length: checkedLength, $references: newReferences, $array: newArray, $outOfBounds: outOfBounds,
    $storeChecked(array, index, value) {
      if (index >>> 0 >= array.length) outOfBounds(array, index);
      const wanted = array.$class.component;
      const fits = value === null || wanted === object || value.$class === wanted || isInstance(value, wanted);
      array[index] = fits ? value : raise('ArrayStoreException', dotted(value.$class.name));
    },
    $awaitStatics: awaitStatics, $demandStatics: demandStatics,
    $cast: cast, $isInstance: isInstance, $mirror: mirror, $caught: caught, $withBytes: withBytes, $withBuffer: withBuffer,
    $enter: object => tryEnter(object) || runToEnd(enter(object)), $enterResumably: enter, $exit: exit, $turnIsOver: turnIsOver,
    $owned: object => holds(object) ? object : raise('IllegalMonitorStateException', 'current thread is not owner'),
  });
  // Each kind of array gets functions with a source of their own. Shared ones would see all kinds, and be optimized for none.
  for (const kind of 'IJFDABCS') {
    globalThis[`$load${kind}`] = new Function('a', 'i', `/*${kind}*/return i>>>0<a.length?a[i]:$outOfBounds(a,i)`);
    globalThis[`$store${kind}`] = new Function('a', 'i', 'v', `/*${kind}*/if(i>>>0<a.length)a[i]=v;else $outOfBounds(a,i)`);
  }
}
