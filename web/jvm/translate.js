// Translates one method into a JavaScript function, which the browser then compiles to machine code.
//
// The operand stack exists only during translation: it holds the source of expressions that have not been evaluated yet. Before a
// statement is written, those that could be affected by it are stored in temporaries (t0, t1, …), in order. Between blocks, the stack is
// in s0, s1, …; local variables are l0, l1, …; and objects that the code refers to are c0, c1, ….
import { identifier, instanceTest, named } from './classes.js';
import { STATIC, SYNCHRONIZED, isWide, signature } from './classfile.js';
import { translated } from './errors.js';
import { Flow, next } from './flow.js';
import { INSTRUCTIONS } from './instructions.js';
import { lacksPositions, recording, records } from './lines.js';

/** What can change the value of an expression: nothing, a store into the local variable that it is, or any statement. */
export const FIXED = 0, LOCAL = 1, PENDING = 2;
const PLACE = /\x01(\d+)\x02/g;
const LOCKING = /^java\/util\/(concurrent\/ConcurrentHashMap$|Collections\$Synchronized|Hashtable$|Vector$)/;
const names = (prefix, count) => Array.from({ length: count }, (_, i) => prefix + i);

class Translation {
  constructor(method, code, resumes) {
    this.method = method;
    this.owner = method.owner;
    this.code = code;
    this.bytes = code.bytes;
    this.pool = code.pool;
    this.resumes = resumes;
    this.flow = new Flow(code);
    this.constants = new Map();
    /** Only classes that learners compile have line numbers; the packs leave them out. */
    this.places = code.lines.length ? [] : null;
    this.todo = [];
    this.stack = [];
    this.block = null;
    this.out = '';
    this.ended = false;
    this.pc = this.temporaries = this.mostTemporaries = this.deepest = 0;
  }

  type(name) { return named(name, this.owner); }

  constant(object) {
    if (!this.constants.has(object)) this.constants.set(object, `c${this.constants.size}`);
    return this.constants.get(object);
  }

  /** The line of Java that the current instruction belongs to. */
  get line() {
    let line = 0, nearest = -1;
    for (const [start, number] of this.code.lines) if (start <= this.pc && start > nearest) [nearest, line] = [start, number];
    return line;
  }

  /** Starts a new line of JavaScript, so that a stack trace can tell this instruction from others. */
  place() { return this.places ? `\x01${this.places.push(this.line) - 1}\x02` : ''; }

  get recordsLines() { return lacksPositions && this.places !== null; }

  /** What is pending belongs to the line before, so it is evaluated first. */
  recordLine() {
    const { line } = this;
    if (line === this.recordedLine) return;
    this.settle();
    this.out += `at.line=${line};`;
    this.recordedLine = line;
  }

  /** The source of a reference that must not be null. A learner is told what HotSpot would tell them (JEP 358), with this `action`. */
  notNull({ source, what }, action) {
    if (!this.places || what === '"this"') return source;
    return `(${source}??${this.place()}$nullPointer(${this.constant(`Cannot ${action()}${what ? ` because ${what} is null` : ''}`)}))`;
  }

  /**
   * JavaScript would check a reference, or initialize a class, before the operands are evaluated. Only learners' code could tell.
   */
  settleOperands() { if (this.isLearners) this.settle(); }

  /** Returns the entry. `test` is its source as a condition, `compared` the operands of a comparison, `what` its name in messages. */
  push(source, wide = false, kind = PENDING) {
    const entry = { source, wide, kind, test: null, compared: null, what: null };
    this.stack.push(entry);
    return entry;
  }

  pop() { return this.stack.pop(); }
  take() { return this.stack.pop().source; }
  takeAll(count) { return this.stack.splice(this.stack.length - count).map(entry => entry.source); }

  store(entry, variable = `t${this.temporaries++}`) {
    this.mostTemporaries = Math.max(this.mostTemporaries, this.temporaries);
    this.out += `${variable}=${entry.source};`;
    Object.assign(entry, { source: variable, kind: FIXED, test: null, compared: null });
  }

  /** Evaluates what is pending, and what reads the local variable `changed`. */
  settle(changed = null) {
    for (const entry of this.stack) if (entry.kind === PENDING || entry.source === changed) this.store(entry);
  }

  statement(source, changed = null) {
    this.settle(changed);
    this.out += `${this.place()}${source};`;
    if (this.stack.length === 0) this.temporaries = 0;
  }

  /** The result of a call, or a statement if it has none. */
  result(source, type) {
    return type === 'V' ? this.statement(source) : this.push(source, isWide(type));
  }

  leave(source) {
    this.statement(source);
    this.ended = true;
  }

  /** Moves the stack to where other blocks expect it. */
  handOver() {
    this.stack.forEach((entry, i) => { if (entry.source !== `s${i}`) this.store(entry, `s${i}`); });
  }

  reach(target, stack = this.stack) {
    const block = this.flow.at.get(target);
    if (block.stack) return;
    block.stack = stack.map(entry => entry.wide);
    this.deepest = Math.max(this.deepest, stack.length);
    this.todo.push(block);
  }

  /** The statement that jumps there. Call `handOver` first. */
  jump(target, stack = this.stack) {
    this.reach(target, stack);
    const jump = this.flow.jump(this.block, target);
    // A learner's thread may spin until another one sets a flag.
    return this.resumes && this.isLearners && target <= this.block.start ? `{if($turnIsOver())yield;${jump}}` : jump;
  }

  translateBlock(block) {
    Object.assign(this, { block, out: '', ended: false, temporaries: 0, stack: [], recordedLine: null });
    block.stack.forEach((wide, i) => this.push(`s${i}`, wide, FIXED));
    for (this.pc = block.start; this.pc < block.end && !this.ended; this.pc = next(this.bytes, this.pc)) {
      if (this.recordsLines) this.recordLine();
      INSTRUCTIONS[this.bytes[this.pc]](this);
    }
    if (!this.ended) {
      this.handOver();
      this.reach(block.end);
    }
    const handlers = block.handlers.map(({ type, target }) =>
      (type ? `if(s0.${instanceTest(this.type(type))})` : '') + this.jump(target, [{ wide: false }]));
    // At the very end of the stack there is no room to make a StackOverflowError, but a `finally` must still run.
    const convert = this.isLearners ? 'try{s0=$caught(e)}catch{s0=$overflow}' : 's0=$caught(e);';
    block.source = handlers.length ? `try{${this.out}}catch(e){${convert}${handlers.join('')}throw s0}` : this.out;
  }

  get isLearners() { return this.owner.loader !== null; }

  /** A monitor matters only if its owner can lose its turn: in learners' code, and in collections that call it under a lock. */
  get locks() { return this.isLearners || LOCKING.test(this.owner.name); }

  enter(object) { return this.resumes ? `yield*$enterResumably(${object})` : `$enter(${object})`; }

  body() {
    this.reach(0);
    while (this.todo.length) this.translateBlock(this.todo.pop());
    if (!(this.locks && this.method.flags & SYNCHRONIZED)) return this.flow.source();
    const monitor = this.method.flags & STATIC ? `$mirror(${this.constant(this.owner)})` : 'this';
    return `${this.enter(monitor)};try{${this.flow.source()}}finally{$exit(${monitor})}`;
  }

  finish() {
    const isStatic = this.method.flags & STATIC, parameters = [], lines = this.places && [-1];
    let slot = isStatic ? 0 : 1, body = this.body();
    for (const type of signature(this.method.type).parameters) {
      parameters.push(`l${slot}`);
      slot += isWide(type) ? 2 : 1;
    }
    if (this.recordsLines) body = recording(body, this.constant(this.method), this.constant(records));
    if (lines) body = body.replace(PLACE, (_, index) => { lines.push(this.places[index]); return '\n'; });
    const variables = [isStatic ? 'u' : 'l0=this,u', ...names('l', this.code.locals).slice(slot), ...names('s', this.deepest),
      ...names('t', this.mostTemporaries)];
    const readable = identifier(`${this.owner.name.slice(this.owner.name.lastIndexOf('/') + 1)}_${this.method.name}`);  // for profilers
    const name = `J${translated.push({ method: this.method, lines }) - 1}_${readable}`;
    // The parentheses tell engines to compile the function at once, instead of parsing it twice.
    const source = `"use strict";(function(${[...this.constants.values()]}){`
      + `return(function${this.resumes ? '*' : ''} ${name}(${parameters}){var ${variables};${body}})})`;
    return (0, eval)(source)(...this.constants.keys());
  }
}

/** `code` is what ClassFile.code returns. With `resumes`, the result is a generator function. */
export const translate = (method, code, resumes) => new Translation(method, code, resumes).finish();
