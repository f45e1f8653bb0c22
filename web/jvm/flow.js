// Turns the jumps of a method into JavaScript's structured statements: a jump forward leaves a labeled block, and a jump backward
// continues a labeled loop. That works unless a jump enters a loop in its middle, which javac's never do; for other compilers' code
// there is a slower form, a switch in a loop.
import { s2, s4 } from './classfile.js';

const TABLESWITCH = 170, LOOKUPSWITCH = 171, WIDE = 196, IINC = 132, GOTO_W = 200;
const LENGTHS = new Uint8Array(256).fill(1);
for (const [length, ...ranges] of [
  [2, [16], [18], [21, 25], [54, 58], [169], [188]],
  [3, [17], [19, 20], [132], [153, 168], [178, 184], [187], [189], [192, 193], [198, 199]],
  [4, [197]], [5, [185, 186], [200, 201]],
]) for (const [first, last = first] of ranges) LENGTHS.fill(length, first, last + 1);

/** The cases of a tableswitch or lookupswitch as [value, target], its default target, and where it ends. */
export function switchAt(bytes, pc) {
  const at = pc + 4 & ~3, cases = [], table = bytes[pc] === TABLESWITCH, low = s4(bytes, at + 4);
  const count = table ? s4(bytes, at + 8) - low + 1 : low, size = table ? 4 : 8;
  for (let i = 0; i < count; i++) cases.push([table ? low + i : s4(bytes, at + 8 + 8 * i), pc + s4(bytes, at + 12 + size * i)]);
  return { cases, otherwise: pc + s4(bytes, at), end: at + (table ? 12 : 8) + size * count };
}

export function next(bytes, pc) {
  const opcode = bytes[pc];
  if (opcode === TABLESWITCH || opcode === LOOKUPSWITCH) return switchAt(bytes, pc).end;
  return pc + (opcode === WIDE ? bytes[pc + 1] === IINC ? 6 : 4 : LENGTHS[opcode]);
}

/** All jumps as [from, to]. */
function jumps(bytes) {
  const all = [];
  for (let pc = 0; pc < bytes.length; pc = next(bytes, pc)) {
    const opcode = bytes[pc];
    if (opcode < 153) continue;
    if (opcode <= 167 || opcode === 198 || opcode === 199) {
      all.push([pc, pc + s2(bytes, pc + 1)]);
    } else if (opcode === GOTO_W) {
      all.push([pc, pc + s4(bytes, pc + 1)]);
    } else if (opcode === TABLESWITCH || opcode === LOOKUPSWITCH) {
      const { cases, otherwise } = switchAt(bytes, pc);
      all.push([pc, otherwise], ...cases.map(([, target]) => [pc, target]));
    }
  }
  return all;
}

/** A method's blocks. Each is entered at its start only, and the same exception handlers cover all of it. */
export class Flow {
  constructor({ bytes, handlers }) {
    const edges = jumps(bytes), starts = new Set([0]);
    for (const [, target] of edges) starts.add(target);
    for (const { start, end, target } of handlers) starts.add(start).add(end).add(target);
    starts.delete(bytes.length);
    this.blocks = [...starts].sort((a, b) => a - b).map((start, i, all) => ({
      start, end: all[i + 1] ?? bytes.length, stack: null, source: '',
      // javac lets the handler of a `finally` cover its own first instructions, which cannot throw here.
      handlers: handlers.filter(one => one.start <= start && start < one.end && !(one.start <= one.target && one.target <= start)),
    }));
    this.at = new Map(this.blocks.map(block => [block.start, block]));
    this.loops = new Map();     // first instruction → end
    this.earliest = new Map();  // target of jumps forward → start of the first block that jumps there
    let index = 0;
    for (const [from, target] of edges) {
      while (this.blocks[index].end <= from) index++;
      this.note(this.blocks[index], target);
    }
    for (const block of this.blocks) for (const { target } of block.handlers) this.note(block, target);
    this.spans = this.nest();
  }

  note(block, target) {
    if (target <= block.start) this.loops.set(target, Math.max(block.end, this.loops.get(target) ?? 0));
    else this.earliest.set(target, Math.min(block.start, this.earliest.get(target) ?? Infinity));
  }

  /** Widens loops at their end and blocks at their start until they nest. Returns them inner first, or null if that is impossible. */
  nest() {
    const loops = [...this.loops].map(([start, end]) => ({ start, end, isLoop: true })).sort((a, b) => b.start - a.start);
    loops.forEach((loop, i) => {
      for (let j = i - 1; j >= 0 && loops[j].start < loop.end; j--) loop.end = Math.max(loop.end, loops[j].end);
    });
    const blocks = [...this.earliest].map(([end, start]) => ({ start, end, isLoop: false }));
    if (blocks.some(block => loops.some(loop => block.start < loop.start && loop.start < block.end && block.end < loop.end))) return null;
    const spans = [...loops, ...blocks].sort((a, b) => a.end - b.end);
    spans.forEach((span, i) => {
      for (let j = i - 1; !span.isLoop && j >= 0 && spans[j].end > span.start; j--) span.start = Math.min(span.start, spans[j].start);
    });
    return spans;
  }

  /** The statement that goes from a block to `target`. */
  jump(block, target) {
    if (!this.spans) return `{pc=${target};continue D}`;
    return target <= block.start ? `continue L${target};` : `break B${target};`;
  }

  /** The method's body, once each block has its source. */
  source() {
    if (!this.spans) return `let pc=0;D:for(;;)switch(pc){${this.blocks.map(block => `case ${block.start}:${block.source}`).join('')}}`;
    const before = new Map(), after = new Map();
    for (const { start, end, isLoop } of this.spans) {
      before.set(start, (isLoop ? `L${start}:for(;;){` : `B${end}:{`) + (before.get(start) ?? ''));
      after.set(end, (after.get(end) ?? '') + (isLoop ? 'break}' : '}'));
    }
    return this.blocks.map(block => (before.get(block.start) ?? '') + block.source + (after.get(block.end) ?? '')).join('');
  }
}
