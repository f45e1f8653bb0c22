// Java's threads on JavaScript's one. A thread runs until it blocks, or until a learner's loop in it has had its turn.
//
// A started thread runs as generators, so it can be suspended and resumed. Plain functions (the main thread, and whatever `staysPlain`
// in methods.js) cannot be suspended. When they block, the other threads run on top of their stack until they can go on. The price: a
// thread that is buried like this must wait until all above it have left plain code.
import { call, named, selector, world } from './classes.js';
import { REFUSAL, caught, raise } from './errors.js';
import { records } from './lines.js';

// JVMTI thread states, which Thread.getState decodes (jdk.internal.misc.VM.toThreadState).
const RUNNABLE = 0x5, TERMINATED = 0x2, WAITING = 0x191, TIMED_WAITING = 0x1A1;
/** How often, in milliseconds, a long computation looks at the stop button and lets timers run. */
const GLANCE = 100;
/** A thread that waits this long while it keeps a buried thread from running is probably waiting for that very thread. */
const STUCK = 3_000;
const LOOPS_PER_TURN = 16_384;

export let current = null;
const ready = [], buried = [], timed = new Set();
/** The monitors that are held, and the threads in Object.wait, by object. */
const monitors = new Map(), waiting = new WeakMap();
let loops = 0, turnBegan = performance.now(), nextGlance = 0, glancing = false, onStop = () => {};

class Thread {
  steps = null;       // its generator
  record = null;      // while it is suspended: see lines.js
  suspended = false;  // not on the JavaScript stack
  blocked = false;
  permit = false;
  parked = false;
  deadline = Infinity;
  worked = 0;         // milliseconds

  constructor(object) {
    this.object = object;
    object.$thread = this;
    object.eetop = 1n;  // Thread.isAlive reads this
  }
}

export function attachMain(object) {
  current = new Thread(object);
}

export function whenStopped(action) {
  onStop = action;
}

export function wake(thread) {
  if (!thread?.blocked) return;
  thread.blocked = false;
  timed.delete(thread);
  if (thread.suspended) ready.push(thread);
}

/** Blocks until `wake` or the deadline, which is in the time of performance.now. */
function* block(deadline) {
  const thread = current, status = thread.object.holder;
  thread.blocked = true;
  thread.deadline = deadline;
  if (deadline !== Infinity) timed.add(thread);
  status.threadStatus = deadline === Infinity ? WAITING : TIMED_WAITING;
  yield;
  status.threadStatus = RUNNABLE;
}

/** How many milliseconds the current thread has had its turn. Called whenever a turn ends. */
export function timeWorked() {
  const now = performance.now();
  current.worked += now - turnBegan;
  turnBegan = now;
  return current.worked;
}

function resume(thread) {
  timeWorked();
  buried.push(current);
  current = thread;
  thread.suspended = false;
  const outer = records.top;
  records.top = thread.record;
  try {
    thread.suspended = !thread.steps.next().done;
    if (thread.suspended && !thread.blocked) ready.push(thread);
    timeWorked();
  } finally {
    current = buried.pop();
    thread.record = records.top;
    records.top = outer;
  }
}

function wakeDue() {
  const now = performance.now();
  for (const thread of timed) if (thread.deadline <= now) wake(thread);
}

/** Gives one turn to each thread that can use it. */
export function runReady() {
  wakeDue();
  for (let turns = ready.length; turns > 0 && ready.length; turns--) resume(ready.shift());
}

export const anyReady = () => ready.length > 0;

/** Looks at the stop button if that is due, and says whether it was. */
function lookAtStop() {
  if (performance.now() < nextGlance) return false;
  nextGlance = performance.now() + GLANCE;
  if (world.host.isStopped()) onStop();
  return true;
}

/** Called often by long computations. Other threads must not see a class while it is being initialized. */
export function glance() {
  if (!lookAtStop() || glancing || world.initializing) return;
  glancing = true;
  try {
    runReady();
  } finally {
    glancing = false;
  }
}

export const turnIsOver = () => ++loops % LOOPS_PER_TURN === 0;

function idle(since) {
  if (current.deadline === Infinity && performance.now() > since + STUCK && buried.some(thread => !thread.blocked)) {
    wake(current);
    raise(REFUSAL, 'This way of waiting for another thread');
  }
  timeWorked();
  world.host.pause(Math.min(GLANCE, ...[...timed].map(thread => thread.deadline - performance.now())));
  turnBegan = performance.now();
}

/** Runs a blocking operation for plain code. */
export function runToEnd(steps) {
  for (let step = steps.next(); ; step = steps.next()) {
    if (step.done) return step.value;
    if (!current.blocked) runReady();
    for (let idleSince = null; current.blocked;) {
      if (ready.length) resume(ready.shift());
      else idle(idleSince ??= performance.now());
      if (timed.size) wakeDue();
      lookAtStop();
    }
  }
}

function* life(object) {
  try {
    yield* object[selector(named('java/lang/Thread'), 'run()V', true)]();
  } catch (thrown) {
    call(object, 'dispatchUncaughtException(Ljava/lang/Throwable;)V', caught(thrown));
  } finally {
    named('java/lang/Thread').statics[selector(named('java/lang/Thread'), 'exit()V')].call(object);
    object.holder.threadStatus = TERMINATED;
    object.eetop = 0n;
    notify(object, Infinity);
  }
}

export function start(object) {
  object.holder.threadStatus = RUNNABLE;
  ready.push(Object.assign(new Thread(object), { steps: life(object), suspended: true }));
}

export function* park(deadline) {
  const thread = current;
  if (!thread.permit && !thread.object.interrupted) {
    thread.parked = true;
    yield* block(deadline);
    thread.parked = false;
  }
  thread.permit = false;
}

export function unpark(thread) {
  if (!thread) return;
  thread.permit = true;
  if (thread.parked) wake(thread);
}

function checkInterrupt(message) {
  if (!current.object.interrupted) return;
  current.object.interrupted = 0;
  raise('InterruptedException', message);
}

export function* sleep(deadline) {
  do {
    checkInterrupt('sleep interrupted');
    yield* block(deadline);
  } while (performance.now() < deadline);
}

export const holds = object => monitors.get(object ?? raise('NullPointerException'))?.owner === current;

export function tryEnter(object, depth = 1) {
  const monitor = monitors.get(object ?? raise('NullPointerException'));
  if (!monitor) monitors.set(object, { owner: current, depth, entering: null });
  else if (monitor.owner === current) monitor.depth += depth;
  else return false;
  return true;
}

export function* enter(object, depth = 1) {
  while (!tryEnter(object, depth)) {
    (monitors.get(object).entering ??= []).push(current);
    yield* block(Infinity);
  }
}

export function exit(object, depth = 1) {
  const monitor = monitors.get(object);
  if ((monitor.depth -= depth) > 0) return;
  monitors.delete(object);
  monitor.entering?.forEach(wake);
}

/** Object.wait. The caller need not own the monitor, since most of the JDK takes none here (see `locks` in translate.js). */
export function* wait(object, deadline) {
  checkInterrupt();
  const thread = current, depth = holds(object) ? monitors.get(object).depth : 0;
  waiting.set(object, [...waiting.get(object) ?? [], thread]);
  if (depth) exit(object, depth);
  yield* block(deadline);
  waiting.set(object, waiting.get(object).filter(other => other !== thread));
  if (depth) yield* enter(object, depth);
  checkInterrupt();
}

export function notify(object, count) {
  waiting.get(object)?.splice(0, count).forEach(wake);
}
