// Runs in `jsc`, JavaScriptCore's shell: starts the site's kernel without a browser, runs the cells
// of a JSON file, and prints their messages as JSON. The shell lacks the web's APIs.
/* global readFile */

const escaped = (byte) => `%${byte.toString(16).padStart(2, '0')}`;
globalThis.TextDecoder = class {
  decode(bytes) { return decodeURIComponent(Array.from(bytes, escaped).join('')); }
};
globalThis.TextEncoder = class {
  encode(ascii) { return Uint8Array.from(ascii, (letter) => letter.charCodeAt(0)); }
};
// JJava tells results apart by random ids.
globalThis.crypto = { getRandomValues: (bytes) => bytes.set(bytes.map(() => 256 * Math.random())) };

const [folder, cellsFile] = globalThis.arguments;
const { startKernel } = await import(`${folder}/jvm/machine.js`);
const { inflate } = await import(`${folder}/jvm/pako.js`);

let heard = [];
const kernel = startKernel({
  download: (name) => inflate(readFile(`${folder}/packs/${name}`, 'binary')),
  send: (type, content) => type !== 'saved' && heard.push([type, content]),
  isStopped: () => false,
  hasSolution: () => false,
  pause() {},
}, { folder: '/desk', environment: { DISTSYS_DESK: '', DISTSYS_PROGRESS: 'off' } });

print(JSON.stringify(JSON.parse(readFile(cellsFile)).map((source) => {
  heard = [];
  kernel.execute(source);
  return heard;
})));
