// java.lang.Thread and what blocks one. A virtual thread is a thread like any other, as in a JVM without continuations.
import { arrayWith } from '../arrays.js';
import { current, glance, holds, notify, park, sleep, start, unpark, wait, wake } from '../threads.js';
import { around, implement, nothing } from './registry.js';

const after = nanos => performance.now() + Number(nanos) / 1e6;
let lastId = 10n, scopedValues = null;

implement('java/lang/Thread', {
  currentThread: () => current.object, currentCarrierThread: () => current.object,
  start0() { start(this); },
  *yield0() { yield; },
  *onSpinWait() { yield; },
  *sleepNanos0(nanos) { yield* sleep(after(nanos)); },
  interrupt0() { wake(this.$thread); },
  // Every engine and every loop in a cell asks this regularly (Steps.poll).
  isInterrupted() {
    glance();
    return this.interrupted;
  },
  holdsLock: object => +holds(object),
  getStackTrace0: () => null,
  getThreads: () => arrayWith('java/lang/Thread', [current.object]),
  setPriority0: nothing, setNativeName: nothing, clearInterruptEvent: nothing, ensureMaterializedForStackWalk: nothing,
  findScopedValueBindings: () => null,
  scopedValueCache: () => scopedValues?.thread === current ? scopedValues.cache : null,
  setScopedValueCache(cache) { scopedValues = { thread: current, cache }; },
});
// Otherwise a pool would work through its whole queue before the thread that filled it could see a result, or be stopped.
implement('java/util/concurrent/ThreadPoolExecutor', { *beforeExecute() { yield; } });
implement('java/lang/Thread$ThreadIdentifiers', { '<clinit>': nothing, next: () => ++lastId });
implement('jdk/internal/vm/ContinuationSupport', { isSupported0: () => 0 });

implement('java/lang/Object', {
  *wait0(millis) { yield* wait(this, millis ? after(millis * 1_000_000n) : Infinity); },
  notify() { notify(this, 1); },
  notifyAll() { notify(this, Infinity); },
});
implement('jdk/internal/misc/Unsafe', {
  *park(absolute, time) { yield* park(absolute ? performance.now() + Number(time) - Date.now() : time ? after(time) : Infinity); },
  unpark(thread) { unpark(thread?.$thread); },
});

// Each step of a learner's code reads a ThreadLocal, so the last value is kept at hand.
const forgetting = around(original => function (...args) {
  this.$thread = null;
  return original.apply(this, args);
});

implement('java/lang/ThreadLocal', {
  'get()': around(original => function () {
    if (this.$thread !== current) {
      this.$value = original.call(this);
      this.$thread = current;
    }
    return this.$value;
  }),
  'set(Ljava/lang/Object;)': forgetting, 'remove()': forgetting,
});
