// Gives each test a server of its own for the built site. The test can replace files, or take the server down.
// By default, Java is a stub, no cell runs ahead, and "Going further" is open: see the options of
// `test`. A copy of the site with worked solutions is at ../with-solutions/.
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { extname, join } from 'node:path';
import { expect, test as base } from '../firefox.mjs';
import { siteFolder } from '../settings.mjs';
import { savingData } from '../touching.mjs';

const TYPES = { '.html': 'text/html', '.js': 'text/javascript', '.css': 'text/css', '.json': 'application/json', '.svg': 'image/svg+xml' };
const ONE_DAY_MS = 86_400_000;
/** A page that loads nothing, for calling the site's modules. */
export const BLANK = 'blank.html';

export const original = (path) => readFileSync(join(siteFolder, path));
export const lessonAt = (path) => JSON.parse(original(`run/files/${path}`));
export const pageOf = (path) => `notebooks/${path.replace(/ipynb$/, 'html')}`;

/** Replaces web/notebook/worker.js. It lists its cells in `ran`, displays a cell that is HTML, and gives any exercise one point. */
function stubKernel() {
  function award(exercise) {
    const content = new TextEncoder().encode(JSON.stringify({ version: 1, exercises: { [exercise]: { points: 1, of: 1 } } }));
    postMessage({ type: 'saved', content: { path: '/desk/progress.json', content } });
  }
  self.ran = [];
  self.onmessage = ({ data: { content: { what, source } } }) => {
    const question = what === 'ask' ? JSON.parse(source) : {};
    if (question.do === 'check') {
      const result = { passed: true, solved: true, label: 'Solved', headline: 'The stub accepts anything.', stages: [], rows: [] };
      award(question.exercise);
      postMessage({ type: 'answer', content: { text: JSON.stringify(result) } });
    } else if (what === 'ask') {
      postMessage({ type: 'error', content: { text: 'The stub kernel has no runs.' } });
    }
    if (what === 'execute') {
      self.ran.push(source);
      if (source.startsWith('<')) postMessage({ type: 'display', content: { 'text/html': source } });
      const exercise = /^grade\("([\w-]+)"/.exec(source)?.[1];
      if (exercise) award(exercise);
    }
    postMessage({ type: 'done' });
  };
}

/** So that a test can use any cell, on either side of "Going further". */
const openFurther = () => addEventListener('DOMContentLoaded', () => document.querySelector('.further')?.setAttribute('open', ''));

class ChangingSite {
  #published = new Map([[BLANK, '<!doctype html><link rel="icon" href="data:,">']]);
  /** Paths in the site. */
  requested = new Set();
  missing = [];
  isDown = false;

  publish(path, content) { this.#published.set(path, content); }

  publishLesson(path, cells) { this.publish(`run/files/${path}`, JSON.stringify({ ...lessonAt(path), cells })); }

  /** Leaves "Going further" and the pictures' scripts out of a lesson's page, for tests that use neither. */
  shortenPage(path) {
    const html = original(path).toString(), further = /<details class="further">.*(?=<\/article>)/s;
    expect(further.test(html), `${path} has "Going further"`).toBe(true);
    this.publish(path, html.replace(further, '').replace(/<script type="text\/plain">.*?<\/script>/gs, ''));
  }

  /** Gives a script's constant another value, so that a test need not wait out a real delay or reach a real limit. */
  setConstant(path, name, value) {
    const script = original(path).toString(), definition = new RegExp(`\\b${name} = [^,;]+`);
    expect(script, `${path} defines ${name}`).toMatch(definition);
    this.publish(path, script.replace(definition, `${name} = ${JSON.stringify(value)}`));
  }

  respond(request, response) {
    if (this.isDown) return request.destroy();
    const { pathname } = new URL(request.url, this.url), top = new URL(this.url).pathname;
    const path = pathname.slice(top.length).replace(/(?<=^|\/)$/, 'index.html');
    try {
      if (!pathname.startsWith(top)) throw new Error('outside the site');
      const content = this.#published.get(path) ?? original(path);
      this.requested.add(path);
      return response.writeHead(200, { 'Content-Type': TYPES[extname(path)] ?? 'application/octet-stream' }).end(content);
    } catch {
      this.missing.push(pathname);
      return response.writeHead(404).end();
    }
  }
}

export const test = base.extend({
  /** Options, for `test.use`. */
  realJava: [false, { option: true }],
  runsAhead: [false, { option: true }],
  opensFurther: [true, { option: true }],

  context: async ({ context, runsAhead, opensFurther }, use) => {
    if (opensFurther) await context.addInitScript(openFurther);
    if (!runsAhead) await context.addInitScript(savingData);
    await use(context);
  },

  /** Serves below a path, as GitHub Pages does. Its `url` ends in a slash. */
  server: async ({ realJava }, use) => {
    const site = new ChangingSite(), http = createServer((...exchange) => site.respond(...exchange)).listen(0, '127.0.0.1');
    await once(http, 'listening');
    site.url = `http://127.0.0.1:${http.address().port}/copy/`;
    // Otherwise the service worker would start in the middle of a test, at a point that depends on the host's speed.
    site.setConstant('assets/offline.js', 'DELAY', ONE_DAY_MS);
    if (!realJava) for (const path of ['run/worker.js', 'run/worker-linked.js']) site.publish(path, `(${stubKernel})();`);
    await use(site);
    http.close().closeAllConnections();
  },

  baseURL: ({ server }, use) => use(server.url),
});
