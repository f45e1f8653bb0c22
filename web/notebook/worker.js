// The worker in which the JVM runs. It answers each request from requests.js with any number of messages, and then with "done".
import { startKernel } from './jvm/machine.js';
import { inflate } from './jvm/pako.js';
import { overview } from './progress.js';
import settings from './settings.js';

const PACKS = new URL('packs/', import.meta.url);
const UNREACHABLE = 'Part of the course could not be downloaded. Check your connection, then reload this page.';
/** In milliseconds. A look at the stop button is a synchronous request, so the longer a cell has run, the less often it looks. */
const LONGEST_STOP_DELAY = 400;

let runBegan = 0, nextStopCheck = 0;
let kernel, stopAddress = null, unreachable = false;
const fetched = new Map();
/** A sandbox cannot download anything, so it is given its packs, by name. */
let given = null;
/** The paths of the site's worked solutions, once they have been needed. */
let solutions = null;

/** A class is needed in the middle of running Java code, which cannot wait for a promise. Workers may still use synchronous requests. */
function request(address) {
  try {
    const http = new XMLHttpRequest();
    http.open('GET', address, false);
    http.responseType = 'arraybuffer';
    http.send();
    return http.status === 200 ? new Uint8Array(http.response) : null;
  } catch {
    return null;
  }
}

/** WebAssembly hands out shared memory even where the page may not share it, and only with shared memory can a worker sleep. */
function sleeper() {
  try {
    const cell = new Int32Array(new WebAssembly.Memory({ initial: 1, maximum: 1, shared: true }).buffer);
    Atomics.wait(cell, 0, 0, 0);
    return milliseconds => Atomics.wait(cell, 0, 0, milliseconds);
  } catch {
    return () => {};  // the scheduler then keeps looking at the clock
  }
}

/** The text of a file that tools/course/content/worked.py has published; null if it cannot be downloaded. */
function solution(file) {
  const bytes = given ? null : request(new URL(`../solutions/${file}`, PACKS).href);
  return bytes && new TextDecoder().decode(bytes);
}

const host = {
  download(name) {
    const address = new URL(name, PACKS).href, known = fetched.get(name), bytes = known ?? (given ? given.get(name) : request(address));
    unreachable ||= !bytes;
    postMessage(bytes ? { type: 'used', content: [address] } : { type: 'lacks', content: name });
    if (!bytes) throw new Error(UNREACHABLE);
    return known ?? inflate(bytes);
  },
  send: (type, content) => postMessage({ type, content: type === 'error' && unreachable ? { text: UNREACHABLE } : content }),
  // A busy worker receives no messages, and sharing memory with it needs HTTP headers that static hosts do not send. So the page
  // gives each request a blob URL, and revokes it to say "stop".
  isStopped() {
    const now = performance.now();
    if (!stopAddress || now < nextStopCheck) return false;
    nextStopCheck = now + Math.min(LONGEST_STOP_DELAY, now - runBegan);
    if (request(stopAddress)) return false;
    stopAddress = null;
    return true;
  },
  pause: sleeper(),
  overview: progress => JSON.stringify(overview(JSON.parse(progress), settings.lessons, settings.routes)),
  hasSolution(file) {
    solutions ??= JSON.parse(solution('index.json'));
    return Boolean(solutions?.includes(file));
  },
  solution,
};

/** Before the JVM asks, the browser can do the inflating, which is several times as fast. If this fails, `download` tries again. */
async function prefetch(name) {
  try {
    // An old index would name packs that are gone.
    const { body } = given ? new Response(given.get(name)) : await fetch(new URL(name, PACKS), { cache: 'no-cache' });
    fetched.set(name, new Uint8Array(await new Response(body.pipeThrough(new DecompressionStream('deflate'))).arrayBuffer()));
  } catch {
    // see above
  }
}

const REQUESTS = {
  async start({ packs = null, ...place }) {
    given = packs;
    const [first, second, third] = settings.packs;
    await Promise.all(['index.bin', first].map(prefetch));
    const forFirstCell = prefetch(second);  // it arrives while the kernel starts
    kernel = startKernel(host, place);
    await forFirstCell;
    kernel.warmUp();
    postMessage({ type: 'used', content: [`packs/${third}`, ...settings.scripts].map(name => new URL(name, import.meta.url).href) });
  },
  /** `what` is "execute" for a cell, and "ask" for a question of an output. */
  run({ what, source, files, stop }) {
    stopAddress = given ? null : stop;  // a sandbox is stopped by removing its frame
    unreachable = false;
    runBegan = nextStopCheck = performance.now();
    for (const [path, content] of files) kernel.receive(path, content);
    kernel[what](source);
    stopAddress = null;
  },
  drop: ({ name }) => kernel.drop(name),
  complete: ({ source, cursor }) => kernel.complete(source, cursor),
  inspect: ({ source, cursor, whole }) => kernel.inspect(source, cursor, whole),
};

onmessage = async ({ data: { type, content } }) => {
  try {
    await REQUESTS[type](content);
  } catch (problem) {
    console.error(problem);
    host.send('error', { text: `The kernel in this tab failed; reload the page, and please report this:\n${problem.message}` });
  }
  postMessage({ type: 'done' });
};
