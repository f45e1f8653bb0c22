// What each instruction of JVMS chapter 6 becomes, by opcode. Each function gets the translation in progress (translate.js).
// Names that begin with $ are in support.js. An int, float or double is a number, and a long is a BigInt.
import { OBJECT_METHODS, typedArray } from './arrays.js';
import { INITIALIZING, READY, allocator, arrayOf, findField, identifier, instanceTest, selector, world } from './classes.js';
import { BOXES, FINAL, OBJECT, STATIC, dotted, isWide, nameOf, s2, s4, signature, u2 } from './classfile.js';
import { callSite } from './dynamic.js';
import { switchAt } from './flow.js';
import { dropsFrames } from './lines.js';
import { multiply, shiftLeft, shiftRightUnsigned } from './longs.js';
import { staysPlain } from './methods.js';
import { intern } from './strings.js';
import { FIXED, LOCAL } from './translate.js';
import { handleAccess } from './natives/handles.js';

export const INSTRUCTIONS = new Array(256).fill(t => { throw new Error(`opcode ${t.bytes[t.pc]} is not supported`); });

/** Defines consecutive opcodes, one for each item. */
const each = (first, items, make) => [...items].forEach((item, i) => { INSTRUCTIONS[first + i] = t => make(t, item); });
const one = (opcode, make) => { INSTRUCTIONS[opcode] = make; };
const byte = (t, offset = 1) => t.bytes[t.pc + offset];
const index = t => u2(t.bytes, t.pc + 1);
const KINDS = 'IJFDA', ELEMENTS = 'IJFDABCS';

// Constants

function literal(t, value, wide = typeof value === 'bigint') {
  if (typeof value === 'object') return t.push(value === null ? 'null' : t.constant(value), false, FIXED);
  const source = Object.is(value, -0) ? '-0' : typeof value === 'bigint' ? `${value}n` : String(value);
  return t.push(source[0] === '-' ? `(${source})` : source, wide, FIXED);
}

function loadConstant(t, at, wide) {
  const value = t.pool.constant(at);
  if (value.className) t.push(`$mirror(${t.constant(t.type(value.className))})`);
  else literal(t, typeof value === 'string' ? intern(value) : value, wide);
}

one(0, () => {});
each(1, [null, -1, 0, 1, 2, 3, 4, 5, 0n, 1n, 0, 1, 2], literal);
each(14, [0, 1], (t, value) => literal(t, value, true));
one(16, t => literal(t, byte(t) << 24 >> 24));
one(17, t => literal(t, s2(t.bytes, t.pc + 1)));
one(18, t => loadConstant(t, byte(t), false));
each(19, [false, true], (t, wide) => loadConstant(t, index(t), wide));

// Local variables

function loadLocal(t, kind, slot) {
  const entry = t.push(`l${slot}`, isWide(kind), LOCAL);
  const variable = t.code.variables.find(([start, length, , , number]) => number === slot && start <= t.pc && t.pc < start + length);
  if (variable) entry.what = `"${t.pool.text(variable[2])}"`;
}

const storeLocal = (t, slot) => t.statement(`l${slot}=${t.take()}`, `l${slot}`);
const increment = (t, slot, by) => t.statement(`l${slot}=l${slot}+ ${by}|0`, `l${slot}`);

each(21, KINDS, (t, kind) => loadLocal(t, kind, byte(t)));
each(54, KINDS, t => storeLocal(t, byte(t)));
[...KINDS].forEach((kind, i) => {
  each(26 + 4 * i, [0, 1, 2, 3], (t, slot) => loadLocal(t, kind, slot));
  each(59 + 4 * i, [0, 1, 2, 3], storeLocal);
});
one(132, t => increment(t, byte(t), byte(t, 2) << 24 >> 24));
one(196, t => {
  const opcode = byte(t), slot = u2(t.bytes, t.pc + 2);
  if (opcode === 132) increment(t, slot, s2(t.bytes, t.pc + 4));
  else if (opcode < 54) loadLocal(t, KINDS[opcode - 21], slot);
  else storeLocal(t, slot);
});

// Arrays

const ELEMENT_WORDS = { I: 'int', J: 'long', F: 'float', D: 'double', A: 'object', B: 'byte/boolean', C: 'char', S: 'short' };

/** Only these can store into an array that a learner has made. Elsewhere the check would never fail. */
const checksStores = t => t.isLearners || t.owner.name.startsWith('java/');

each(46, ELEMENTS, (t, kind) => {
  t.settleOperands();
  const at = t.take(), array = t.pop();
  t.push(`${t.place()}$load${kind}(${t.notNull(array, () => `load from ${ELEMENT_WORDS[kind]} array`)},${at})`, isWide(kind));
});
each(79, ELEMENTS, (t, kind) => {
  t.settleOperands();
  const rest = t.takeAll(2), array = t.pop(), helper = kind === 'A' && checksStores(t) ? '$storeChecked' : `$store${kind}`;
  t.statement(`${t.place()}${helper}(${t.notNull(array, () => `store to ${ELEMENT_WORDS[kind]} array`)},${rest})`);
});
one(188, t => {
  const Typed = typedArray('ZCFDBSIJ'[byte(t) - 4]);
  t.push(`new ${Typed.name}(${t.place()}$length(${t.take()},${Typed.BYTES_PER_ELEMENT}))`);
});
one(189, t => t.push(`${t.place()}$references(${t.constant(arrayOf(t.type(t.pool.className(index(t)))))},${t.take()})`));
one(197, t => t.push(`${t.place()}$array(${t.constant(t.type(t.pool.className(index(t))))},${t.takeAll(byte(t, 3))})`));
one(190, t => t.push(`${t.notNull(t.pop(), () => 'read the array length')}.length`));

// The stack. Its instructions count words, and a long or a double is two.

function popWords(t, words) {
  const entries = [];
  for (; words > 0; words -= entries[0].wide ? 2 : 1) entries.unshift(t.pop());
  return entries;
}

/** s0, s1, … are overwritten from the bottom up, so none may be left in a place above its own. */
function prepareToReorder(t) {
  t.settle();
  for (const entry of t.stack) if (entry.source[0] === 's') t.store(entry);
}

each(87, [1, 2], (t, words) => popWords(t, words).forEach(entry => { if (entry.kind > LOCAL) t.statement(entry.source); }));
each(89, [[1, 0], [1, 1], [1, 2], [2, 0], [2, 1], [2, 2]], (t, [words, below]) => {
  if (below) prepareToReorder(t);
  else t.settle();
  const top = popWords(t, words), under = popWords(t, below);
  t.stack.push(...top, ...under, ...top.map(entry => ({ ...entry })));
});
one(95, t => {
  prepareToReorder(t);
  t.stack.push(t.pop(), t.pop());
});

// Arithmetic

const isNonZero = source => /^[1-9]\d*n?$/.test(source);
const distance = source => /^\d+$/.test(source) ? `${source & 63}n` : `BigInt(${source}&63)`;
const binary = (t, wide, make) => t.push(make(...t.takeAll(2)), wide);
const divisor = (t, source) => isNonZero(source) ? source : `${t.place()}$divisor(${source})`;

[...'+-*/%'].forEach((operator, i) => each(96 + 4 * i, 'IJFD', (t, kind) => binary(t, isWide(kind), (a, b) => {
  const exact = `${a}${operator}${i >= 3 && 'IJ'.includes(kind) ? divisor(t, b) : b}`;
  if (kind === 'I') return operator === '*' ? `$imul(${a},${b})` : `(${exact}|0)`;
  if (kind === 'J' && operator === '*') return multiply(a, b);
  return kind === 'J' ? `$signed(64,${exact})` : kind === 'F' ? `$float(${exact})` : `(${exact})`;
})));
each(116, [a => `(-${a}|0)`, a => `$signed(64,-${a})`, a => `(-${a})`, a => `(-${a})`], (t, make) => {
  const { source, wide } = t.pop();
  t.push(make(source), wide);
});
each(120, [
  (a, b) => `(${a}<<${b})`, (a, b) => shiftLeft(a, distance(b)), (a, b) => `(${a}>>${b})`, (a, b) => `(${a}>>${distance(b)})`,
  (a, b) => `(${a}>>>${b}|0)`, (a, b) => shiftRightUnsigned(a, distance(b)),
  ...[...'&&||^^'].map(operator => (a, b) => `(${a}${operator}${b})`),
], (t, make) => binary(t, t.stack.at(-2).wide, make));
each(133, [
  ['J', 'BigInt(#)'], ['F', '$float(#)'], ['D', '#'], ['I', '(Number($signed(32,#))|0)'], ['F', '$longToFloat(#)'], ['D', 'Number(#)'],
  ['I', '$toInt(#)'], ['J', '$toLong(#)'], ['D', '#'], ['I', '$toInt(#)'], ['J', '$toLong(#)'], ['F', '$float(#)'],
  ['I', '(#<<24>>24)'], ['I', '(#&65535)'], ['I', '(#<<16>>16)'],
].map(([kind, form]) => [isWide(kind), ...form.split('#')]), (t, [wide, before, after]) => t.push(before + t.take() + after, wide));

// Comparisons and jumps

const OPERATORS = ['===', '!==', '<', '>=', '>', '<='];
const OPPOSITE = { '<': '>=', '>=': '<', '>': '<=', '<=': '>' };

/** `unordered` is the result if an operand is NaN. */
each(148, [0, -1, 1, -1, 1], (t, unordered) => {
  const [a, b] = t.takeAll(2);
  t.push(`$compare(${a},${b},${unordered})`).compared = { a, b, unordered };
});

function branch(t, condition) {
  t.handOver();
  t.out += `if(${condition})${t.jump(t.pc + s2(t.bytes, t.pc + 1))}`;
}

function goTo(t, offset) {
  t.handOver();
  t.out += t.jump(t.pc + offset);
  t.ended = true;
}

each(153, OPERATORS, (t, operator) => {
  const { source, test, compared } = t.pop();
  if (compared) {
    const { a, b, unordered } = compared, holdsForNaN = OPPOSITE[operator] && unordered === (operator[0] === '<' ? -1 : 1);
    branch(t, holdsForNaN ? `!(${a}${OPPOSITE[operator]}${b})` : a + operator + b);
  } else {
    branch(t, test && !OPPOSITE[operator] ? (operator === '===' ? '!' : '') + test : `${source}${operator}0`);
  }
});
each(159, [...OPERATORS, '===', '!=='], (t, operator) => branch(t, t.takeAll(2).join(operator)));
each(198, ['===', '!=='], (t, operator) => branch(t, `${t.take()}${operator}null`));
one(167, t => goTo(t, s2(t.bytes, t.pc + 1)));
one(200, t => goTo(t, s4(t.bytes, t.pc + 1)));
each(170, 'tl', t => {
  const value = t.take(), { cases, otherwise } = switchAt(t.bytes, t.pc), special = cases.filter(([, target]) => target !== otherwise);
  t.handOver();
  t.out += `switch(${value}){${special.map(([key, target]) => `case ${key}:${t.jump(target)}`).join('')}default:${t.jump(otherwise)}}`;
  t.ended = true;
});
each(172, KINDS, t => t.leave(dropsFrames ? `return(u=${t.take()},u)` : `return(${t.take()})`));
one(177, t => t.leave('return'));
one(191, t => t.leave(`throw($nonNull(${t.take()}))`));

// Fields

/** Fields that exist only once a string has been converted into the JDK's form (strings.js). */
function converter({ owner, name }, reads) {
  if (owner.name === 'java/lang/String') return reads && (name === 'value' || name === 'coder') ? '$withBytes' : '';
  return owner.name === 'java/lang/AbstractStringBuilder' ? '$withBuffer' : '';
}

function instanceField(t, { owner, name }, reads) {
  const object = t.pop(), field = findField(t.type(owner), name), convert = converter(field, reads);
  const source = t.notNull(object, () => `${reads ? 'read' : 'assign'} field "${name}"`);
  return [`${convert ? `${convert}(${source})` : source}.${field.property}`, object];
}

/** The source of the object that holds a class's static members. A learner's class may be half initialized by a thread that blocks. */
function staticsFor(t, type) {
  const statics = t.constant(type.statics);
  if (!type.loader || type.state === READY) return statics;
  return `(${t.constant(world)}.initializing===0?${statics}:${t.resumes ? 'yield*$awaitStatics' : '$demandStatics'}(${t.constant(type)}))`;
}

one(178, t => {
  const { owner, name, type } = t.pool.member(index(t)), holder = t.type(owner), field = holder.state === READY && findField(holder, name);
  // System.out is final, and yet it changes.
  const isConstant = field && field.flags & FINAL && field.owner.state === READY && owner !== 'java/lang/System';
  if (isConstant) literal(t, field.owner.statics[field.property], isWide(type));
  else t.push(`${staticsFor(t, holder)}.${identifier(name)}`, isWide(type)).what = t.places && `"${dotted(owner)}.${name}"`;
});
one(179, t => {
  const { owner, name } = t.pool.member(index(t));
  const holder = t.type(owner);
  if (holder.state !== READY) t.settleOperands();
  t.statement(`${staticsFor(t, holder)}.${identifier(name)}=${t.take()}`);
});
one(180, t => {
  const member = t.pool.member(index(t)), [source, { what }] = instanceField(t, member, true);
  t.push(source, isWide(member.type)).what = t.places && `${what?.[0] === '"' ? `${what.slice(0, -1)}.` : '"'}${member.name}"`;
});
one(181, t => {
  t.settleOperands();
  const value = t.take();
  t.statement(`${instanceField(t, t.pool.member(index(t)), false)[0]}=${value}`);
});

// Calls

/** A method as HotSpot names it in the message of a NullPointerException (JEP 358). */
function inWords({ owner, name, type }) {
  const words = one => one[0] === '[' ? `${words(one.slice(1))}[]`
    : BOXES[one]?.[1] ?? dotted(nameOf(one)).replace(/^java\.lang\.(?=(String|Object)$)/, '');
  return `"${words(owner[0] === '[' ? owner : `L${owner};`)}.${name}(${signature(type).parameters.map(words).join(', ')})"`;
}

function invocation(t, make) {
  const member = t.pool.member(index(t)), { parameters, result } = signature(member.type);
  if (parameters.length) t.settleOperands();
  const args = t.takeAll(parameters.length);
  const resumes = t.resumes && !(staysPlain(member.owner) && member.owner.startsWith('java/'));
  const source = make(member, member.name + member.type, args, resumes);
  const entry = source && t.result(source.resumes ? `(yield*${source.text})` : source.text, result);
  if (entry && t.places) entry.what = `the return value of ${inWords(member)}`;
}

/** The function itself if it is there already, which engines can inline; otherwise the property that will hold it. */
function withoutDispatch(t, owner, key, resumes, isStatic = false) {
  const method = owner.state === READY || owner.state === INITIALIZING ? owner.methods.get(key) : null;
  const known = method && (owner.state === READY || !(method.flags & STATIC)) && (resumes ? method.resumable : method.plain);
  if (known) return t.place() + t.constant(known);
  return `${isStatic ? staticsFor(t, owner) : t.constant(owner.statics)}${t.place()}.${selector(owner, key, resumes)}`;
}

const invokeVirtual = t => invocation(t, (member, key, args, resumes) => {
  const receiver = t.pop(), access = member.owner === 'java/lang/invoke/VarHandle' && handleAccess(member);
  if (access) return { text: `${t.constant(access)}(${[receiver.source, ...args]})`, resumes: false };
  if (t.isLearners && /^(wait\(J?I?|notify(All)?\()\)V$/.test(key)) receiver.source = `${t.place()}$owned(${receiver.source})`;
  const name = selector(t.type(OBJECT_METHODS.has(key) ? OBJECT : member.owner), key, resumes);
  return { text: `${t.notNull(receiver, () => `invoke ${inWords(member)}`)}${t.place()}.${name}(${args})`, resumes };
});

one(182, invokeVirtual);
one(185, invokeVirtual);
one(183, t => invocation(t, ({ owner, name }, key, args, resumes) => {
  const receiver = t.take();
  if (name === '<init>' && (owner === OBJECT || owner === 'java/lang/Record')) return null;
  return { text: `${withoutDispatch(t, t.type(owner), key, resumes)}.call(${[receiver, ...args]})`, resumes };
}));
one(184, t => invocation(t, ({ owner }, key, args, resumes) =>
  ({ text: `${withoutDispatch(t, t.type(owner), key, resumes, true)}(${args})`, resumes })));
one(186, t => {
  const site = t.pool.dynamic(index(t)), { parameters, result } = signature(site.type);
  t.result(`${t.constant(callSite(t.owner, site))}${t.place()}.target(${t.takeAll(parameters.length)})`, result);
});

// Objects

/** Arrays lack the property that `instanceTest` names, so a type that they can have needs the general test. */
const fitsArrays = type => type.component || [OBJECT, 'java/lang/Cloneable', 'java/io/Serializable'].includes(type.name);
/** javac's own casts never fail, and a first cell waits for tens of thousands of them to be translated. */
const TRUSTED = /^(com\/sun\/tools|jdk\/internal|jdk\/jshell)\//;

one(187, t => {
  const type = t.type(t.pool.className(index(t)));
  t.push(type.state === READY ? `new ${t.constant(allocator(type))}()` : `new ${staticsFor(t, type)}.$new()`);
});
one(192, t => {
  if (TRUSTED.test(t.owner.name)) return;
  const type = t.type(t.pool.className(index(t))), { source, what } = t.pop(), checked = `${t.place()}$cast(`;
  t.push(fitsArrays(type) ? `${checked}${source},${t.constant(type)})`
    : `((u=${source})===null||u.${instanceTest(type)}?u:${checked}u,${t.constant(type)}))`).what = what;
});
one(193, t => {
  const type = t.type(t.pool.className(index(t)));
  const test = fitsArrays(type) ? `$isInstance(${t.take()},${t.constant(type)})` : `${t.take()}?.${instanceTest(type)}`;
  t.push(`(${test}?1:0)`).test = test;
});
one(194, t => t.statement(t.locks ? t.enter(t.take()) : t.take()));
one(195, t => t.statement(t.locks ? `$exit(${t.take()})` : t.take()));
