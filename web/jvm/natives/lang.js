// Object, System, Throwable and references.
import { arrayWith, cloneArray, copy, newArray, newReferences } from '../arrays.js';
import { allocator, arrayOf, construct, isInstance, isSubtype, named, staticsOf } from '../classes.js';
import { dotted } from '../classfile.js';
import { frames, raise } from '../errors.js';
import { withLines } from '../lines.js';
import { string, stringOrNull } from '../strings.js';
import { mirror } from './classes.js';
import { implement, nothing } from './registry.js';

/** The explorer sizes its tables by this. Browsers do not say how much a tab may have; desktop ones allow at least 2 GB. */
const MEMORY = 2n ** 30n;

let lastHash = 0x2545F491, lastNanos = 0;

/** Marsaglia's xorshift, cut to the 30 bits that engines store without boxing. */
function newHash() {
  lastHash ^= lastHash << 13;
  lastHash ^= lastHash >>> 17;
  lastHash ^= lastHash << 5;
  return lastHash & 0x3FFFFFFF || 1;
}

const arrayHashes = new WeakMap();  // a new property would give the array a new shape, and slow down all code that sees it

function identityHash(object) {
  if (object.$hash !== undefined) return object.$hash ||= newHash();
  if (!arrayHashes.has(object)) arrayHashes.set(object, newHash());
  return arrayHashes.get(object);
}

implement('java/lang/Object', {
  getClass() { return mirror(this.$class); },
  hashCode() { return identityHash(this); },
  clone() {
    if (this.$class.component) return cloneArray(this);
    if (!isInstance(this, named('java/lang/Cloneable'))) raise('CloneNotSupportedException', dotted(this.$class.name));
    return Object.assign(new (allocator(this.$class))(), this, { $hash: 0 });
  },
});

const setStream = name => stream => { staticsOf('java/lang/System')[name] = stream; };

implement('java/lang/System', {
  arraycopy: copy,
  identityHashCode: object => object === null ? 0 : identityHash(object),
  currentTimeMillis: () => BigInt(Date.now()),
  // Browsers make their clocks coarse on purpose. Programs that use the time as a stamp expect it to differ from call to call.
  nanoTime: () => BigInt(lastNanos = Math.max(lastNanos + 1, Math.round(performance.now() * 1e6))),
  setIn0: setStream('in'), setOut0: setStream('out'), setErr0: setStream('err'),
  loadLibrary: nothing,
});
implement('java/lang/Runtime', {
  availableProcessors: () => 1, maxMemory: () => MEMORY, totalMemory: () => MEMORY, freeMemory: () => MEMORY, gc: nothing,
  addShutdownHook: nothing, removeShutdownHook: () => 1,
});
implement('jdk/internal/misc/VM', {
  initialize: nothing, initializeOSEnvironment: nothing,
  latestUserDefinedLoader0: () => frames(new Error()).find(({ method }) => method.owner.loader)?.method.owner.loader ?? null,
  getNanoTimeAdjustment: seconds => BigInt(Date.now()) * 1_000_000n - seconds * 1_000_000_000n,
});
implement('jdk/internal/misc/CDS', { getCDSConfigStatus: () => 0, initializeFromArchive: nothing, getRandomSeedForDumping: () => 0n });
implement('jdk/internal/misc/PreviewFeatures', { isPreviewEnabled: () => 0 });
implement('java/lang/Terminator', { setup: nothing });

// The JDK creates these by reflection, and relies on HotSpot to make that fast.
implement('java/util/Arrays', {
  'copyOf([Ljava/lang/Object;I)': (array, length) => copyOf(array, length, array.$class),
  'copyOf([Ljava/lang/Object;ILjava/lang/Class;)': (array, length, type) => copyOf(array, length, type.$of),
});

function copyOf(array, length, type) {
  const result = newReferences(type, length);
  copy(array, 0, result, 0, Math.min(length, array.length));
  return result;
}

implement('java/util/Objects', { 'requireNonNull(Ljava/lang/Object;)': object => object ?? raise('NullPointerException') });

// Stack traces

function element({ method: { owner, name }, line }) {
  const file = owner.file.attribute('SourceFile');
  return construct('java/lang/StackTraceElement', '(Ljava/lang/String;Ljava/lang/String;Ljava/lang/String;I)V',
    string(dotted(owner.name)), string(name), stringOrNull(file ? owner.file.text(owner.file.u2(file)) : null), line);
}

implement('java/lang/Throwable', {
  'fillInStackTrace(I)'() {
    this.backtrace = withLines(new Error());
    return this;
  },
});
implement('java/lang/StackTraceElement', {
  'of(Ljava/lang/Object;I)'(error) {
    const throwable = named('java/lang/Throwable'), all = frames(error);
    const makesIt = ({ method }) => ['<init>', 'fillInStackTrace'].includes(method.name) && isSubtype(method.owner, throwable);
    while (all.length && makesIt(all[0])) all.shift();
    return arrayWith('java/lang/StackTraceElement', all.map(element));
  },
});
implement('java/lang/NullPointerException', { getExtendedNPEMessage: () => null });

// Weak and soft references are never cleared, so nothing needs a thread that handles them.
const reference = {
  refersTo0(object) { return +(this.referent === object); },
  clear0() { this.referent = null; },
};
implement('java/lang/ref/Reference', { ...reference, reachabilityFence: nothing });
implement('java/lang/ref/Reference$1', { startThreads: nothing });
implement('java/lang/ref/PhantomReference', reference);

implement('java/lang/reflect/Array', {
  getLength: array => array.$class.component ? array.length : raise('IllegalArgumentException', 'Argument is not an array'),
  newArray: (component, length) => newArray(arrayOf(component.$of), length),
  multiNewArray: (component, lengths) => newArray(lengths.reduce(arrayOf, component.$of), ...lengths),
});
