// Numbers. Logarithms, powers and the like are not JavaScript's, which differ between browsers: the JDK has them in Java (FdLibm).
import { construct } from '../classes.js';
import { implement } from './registry.js';

const doubles = new Float64Array(1), longs = new BigInt64Array(doubles.buffer);
const floats = new Float32Array(doubles.buffer), ints = new Int32Array(doubles.buffer);
const through = (from, to, at = 0) => value => {
  from[0] = value;
  return to[at];
};
const withWord = at => (value, word) => {
  doubles[0] = value;
  ints[at] = word;
  return doubles[0];
};

implement('java/lang/Double', { doubleToRawLongBits: through(doubles, longs), longBitsToDouble: through(longs, doubles) });
implement('java/lang/Float', { floatToRawIntBits: through(floats, ints), intBitsToFloat: through(ints, floats) });
implement('java/lang/FdLibm', {
  '__LO(D)': through(doubles, ints, 0), '__HI(D)': through(doubles, ints, 1), '__LO(DI)': withWord(0), '__HI(DI)': withWord(1),
});
// IEEE 754 leaves no choice in these.
for (const name of ['java/lang/Math', 'java/lang/StrictMath']) {
  implement(name, { sqrt: Math.sqrt, floor: Math.floor, ceil: Math.ceil, 'abs(D)': Math.abs });
}
implement('java/lang/Math', {
  multiplyHigh: (a, b) => a * b >> 64n,
  unsignedMultiplyHigh: (a, b) => BigInt.asIntN(64, BigInt.asUintN(64, a) * BigInt.asUintN(64, b) >> 64n),
});
implement('java/lang/Integer', { numberOfLeadingZeros: Math.clz32 });

// BigDecimal's static initializer squares numbers with tens of thousands of digits, and Jackson's first use waits for it.
implement('java/math/BigInteger', {
  'square(ZZI)'() {
    const size = BigInt(`0x0${Array.from(this.mag, word => (word >>> 0).toString(16).padStart(8, '0')).join('')}`);
    const digits = (size * size).toString(16), words = digits.padStart(8 * Math.ceil(digits.length / 8), '0').match(/.{8}/g);
    return construct('java/math/BigInteger', '([II)V', Int32Array.from(size ? words : [], word => parseInt(word, 16)), 1);
  },
});
