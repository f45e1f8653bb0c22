// The source of the operations on longs whose exact result needs more than 64 bits. V8 compiles BigInt.asIntN(64, …) to one machine
// instruction. SpiderMonkey computes the exact result first, and is three times as fast with a call into WebAssembly.

const isSpiderMonkey = 'InternalError' in globalThis;
/** Their opcodes: https://webassembly.github.io/spec/core/binary/instructions.html#numeric-instructions */
const OPERATIONS = { $multiply: 0x7E, $shiftLeft: 0x86, $shiftRight: 0x88 };

/** A module with one function (i64, i64) → i64 for each: https://webassembly.github.io/spec/core/binary/modules.html */
function module() {
  const sized = bytes => [bytes.length, ...bytes], section = (id, items) => [id, ...sized([items.length, ...items.flat()])];
  const all = Object.entries(OPERATIONS), I64 = 0x7E, LOCAL = 0x20, END = 0x0B;
  return new WebAssembly.Module(Uint8Array.from([
    0, 0x61, 0x73, 0x6D, 1, 0, 0, 0, ...section(1, [[0x60, 2, I64, I64, 1, I64]]), ...section(3, all.map(() => [0])),
    ...section(7, all.map(([name], i) => [...sized(new TextEncoder().encode(name)), 0, i])),
    ...section(10, all.map(([, opcode]) => sized([0, LOCAL, 0, LOCAL, 1, opcode, END]))),
  ]));
}

/** The globals that this source needs, besides $signed and $unsigned. */
export const longHelpers = () => isSpiderMonkey ? new WebAssembly.Instance(module()).exports : {};

export const multiply = (a, b) => isSpiderMonkey ? `$multiply(${a},${b})` : `$signed(64,${a}*${b})`;
export const shiftLeft = (a, b) => isSpiderMonkey ? `$shiftLeft(${a},${b})` : `$signed(64,${a}<<${b})`;
export const shiftRightUnsigned = (a, b) => isSpiderMonkey ? `$shiftRight(${a},${b})` : `$signed(64,$unsigned(64,${a})>>${b})`;
