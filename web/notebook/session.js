// One kernel, as the page sees it: a worker, and a queue of requests to it.
import { keep } from '../assets/offline.js';

/** distsys.tab.files.Drive.DESK */
export const DESK = '/desk';
/** Loops in cells and in the engines notice the stop button at once. A loop elsewhere never does, so its worker is ended. */
const STOP_PATIENCE = 5_000;
const ENDED = 'The cell did not stop, so the kernel was restarted. Run the cells above it again.';

export class Session {
  queue = Promise.resolve();
  listener = null;
  /** For each request that is running or waiting, the address whose revocation stops it. */
  stops = new Set();

  /** `path` is that of the notebook in the file browser. `environment` adds to the kernel's environment variables. */
  constructor(path, environment = {}) {
    this.path = path;
    this.environment = environment;
    this.start();
  }

  start() {
    /** The time of the last change of each file that the kernel has been given. */
    this.known = new Map();
    this.worker = new Worker(new URL('worker.js', import.meta.url), { type: 'module' });
    this.worker.onmessage = ({ data: { type, content } }) => type === 'used' ? keep(content) : this.listener?.(type, content);
    this.worker.onerror = event => this.fail(`The kernel could not be loaded (${event.message ?? 'are you offline?'}). Reload this page.`);
    const notebook = `${DESK}/${this.path}`, environment = { DISTSYS_DESK: DESK, JPY_SESSION_NAME: notebook, ...this.environment };
    this.failure = null;
    this.ready = this.ask('start', { folder: notebook.slice(0, notebook.lastIndexOf('/')), environment },
      (type, content) => { if (type === 'error') this.failure = content.text; });
  }

  fail(text) {
    this.listener?.('error', { text });
    this.listener?.('done');
  }

  /** Resolves when the request has been answered completely. `hear(type, content)` gets each part of the answer. */
  ask(type, content, hear) {
    return this.queue = this.queue.then(() => new Promise(resolve => {
      this.listener = (kind, part) => kind === 'done' ? resolve(this.listener = null) : hear(kind, part);
      if (this.failure) this.fail(this.failure);
      else this.worker.postMessage({ type, content });
    }));
  }

  /** `files` are pairs of a path and its bytes, or null for a file that is gone. They may be a promise; stop works meanwhile. */
  execute(source, files, hear) { return this.run('execute', source, files, hear); }

  /** A question of an output (docs/touch.md). Promises the answer, as JSON. */
  async answer(question, files = [], hear = () => {}) {
    let answer = null;
    await this.run('ask', question, files, (type, content) => {
      if (type === 'answer') answer = content.text;
      else if (type === 'error') answer = JSON.stringify({ problem: content.text });
      else hear(type, content);
    });
    return answer;
  }

  async run(what, source, files, hear) {
    const stop = URL.createObjectURL(new Blob(['go on']));
    this.stops.add(stop);
    await this.ask('run', { what, source, files: await files, stop }, hear);
    URL.revokeObjectURL(stop);
    this.stops.delete(stop);
  }

  async interrupt() {
    const [stop] = this.stops;
    if (!stop) return;
    for (const one of this.stops) URL.revokeObjectURL(one);
    await this.ready;
    setTimeout(() => {
      if (!this.stops.has(stop)) return;
      this.worker.terminate();
      this.fail(ENDED);
      this.start();
    }, STOP_PATIENCE);
  }

  close() {
    this.stops.clear();
    this.worker.terminate();
  }
}

/** The kernel takes longer to start than the notebook, so it starts as soon as the page loads this file. */
const wanted = location.pathname.includes('/notebooks/') && new URLSearchParams(location.search).get('path');
let early = wanted ? new Session(wanted) : null;

export function openSession(folder) {
  const session = early ?? new Session(wanted || `${folder}/Untitled.ipynb`);
  early = null;
  return session;
}
