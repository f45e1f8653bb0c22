// Writes and reads a learner's work: in storage, on a lesson's page and in the notebook.
// Firefox runs this too, so it uses only what Playwright and Puppeteer have in common: see ../firefox.mjs.
import { expect } from '../fixtures.mjs';
import { lessonAt, pageOf, test as base } from './changing-site.mjs';

export const LESSON = '1-the-problem/15-time-and-clocks.ipynb', OTHER_LESSON = '5-consistency/51-baseball.ipynb';
export const ANSWER = `class LamportClock implements LogicalClock {
    long time;  // my answer
    public long tick() { return ++time; }
    public long receive(long stamp) { return time = Math.max(time, stamp) + 1; }
}`;
export const isExercise = (cell) => /^class LamportClock /m.test(cell.source);
export const sourcesOf = (cells) => cells.map((cell) => cell.source);
const exercise = () => `[data-cell=${lessonAt(LESSON).cells.find(isExercise).id}]`;

/** The lesson's title, setup, exercise and check. A notebook opens much faster without the rest. */
export function shortLesson() {
  const { cells } = lessonAt(LESSON), at = cells.findIndex(isExercise);
  return [cells[0], cells.find((cell) => cell.cell_type === 'code'), cells[at], cells[at + 1]];
}

export const test = base.extend({
  server: async ({ server }, use) => {
    server.shortenPage(pageOf(LESSON));
    await use(server);
  },

  /** Opens a path of the site in a new tab, after an optional init script. */
  openTab: ({ profile, server }, use) => use(async (path, initScript) => {
    const tab = await profile.newPage();
    if (initScript) await tab.addInitScript(initScript);
    await tab.goto(server.url + path);
    return tab;
  }),

  openNotebook: ({ openTab }, use) => use(async (path, initScript) => {
    const tab = await openTab(`run/notebooks/index.html?path=${path}`, initScript);
    await expectNotebook(tab);
    return tab;
  }),
});

/** By default, Playwright soon polls only once a second. */
export const poll = (read, message) => expect.poll(read, { message, intervals: [100] });

export const records = (tab) => tab.evaluate(async () => {
  const { answer, transaction } = await import('/copy/run/storage.js');
  return JSON.stringify(await transaction('readonly', (store) => answer(store.getAll())));
}).then(JSON.parse);
const savedFile = async (tab, path) => (await records(tab)).find((record) => record.path === path)?.content;
export const savedProgress = async (tab) => JSON.parse(await savedFile(tab, 'progress.json') ?? '{}');
export const savedSources = async (tab, path = LESSON) => sourcesOf((await savedFile(tab, path))?.cells ?? []);
export const containing = (...texts) => expect.arrayContaining(texts.map((text) => expect.stringContaining(text)));
export const expectSaved = (tab, text, path) => poll(() => savedSources(tab, path), 'the saved cells').toEqual(containing(text));

/** Stores a copy of a lesson as the first release did: without the base that it was made from. */
export const storeCopy = (tab, path, cells) => tab.evaluate(async ([place, json]) => {
  const { put, transaction } = await import('/copy/run/storage.js');
  await transaction('readwrite', async (store) => put(store, place, 'json', JSON.parse(json)));
}, [path, JSON.stringify({ ...lessonAt(path), cells })]);

export const notices = (tab) => tab.evaluate(() => [...document.querySelectorAll('.distsys-notice span')].map((line) => line.textContent));
export const expectNotice = (tab, text) => poll(() => notices(tab), 'the notices').toEqual(containing(text));

/** The tab may still be navigating to the notebook, which makes `evaluate` fail. */
export const expectNotebook = (tab) => poll(() => tab.evaluate(async () => {
  const context = window.jupyterapp?.shell.currentWidget?.context;
  if (!context?.isReady) return context ? `loading: ${document.querySelector('.jp-Dialog')?.innerText}` : 'starting';
  await (await import('/copy/run/saving.js')).opened(context);
  return document.querySelector('.jp-Cell .cm-content') ? 'open' : 'without an editor';
}).catch(String), 'the notebook').toBe('open');

export const shownSources = (tab) => tab
  .evaluate(() => window.jupyterapp.shell.currentWidget.model.toJSON().cells.map((cell) => cell.source));
export const expectShown = (tab, ...texts) => poll(() => shownSources(tab), 'the notebook’s cells').toEqual(containing(...texts));

/** On the lesson's page: opens the exercise's editor, replaces its code if `code` is given, and returns its code. */
export async function exerciseCode(tab, code) {
  await tab.bringToFront();
  await poll(() => tab.evaluate((selector) => {
    const cell = document.querySelector(`[data-kernel] ${selector}`);
    for (let fold = cell?.closest('details'); fold; fold = fold.parentElement.closest('details')) fold.open = true;
    cell?.querySelector('pre.code')?.click();
    return Boolean(cell?.querySelector('.cm-editor'));
  }, exercise()), 'the exercise has an editor').toBe(true);
  return tab.evaluate(async ([selector, insert]) => {
    const { EditorView } = await import('/copy/run/editor/codemirror-view.js');
    const view = EditorView.findFromDOM(document.querySelector(`${selector} .cm-editor`));
    if (insert) view.dispatch({ changes: { from: 0, to: view.state.doc.length, insert } });
    return view.state.doc.toString();
  }, [exercise(), code]);
}

/** The bytes of the download that `start` causes when it runs in the tab. */
export async function downloaded(tab, start) {
  await tab.evaluate(() => {
    window.download = null;
    HTMLAnchorElement.prototype.click = function () { window.download = this.href; };
  });
  await tab.evaluate(start);
  await poll(() => tab.evaluate(() => window.download), 'the download').not.toBeNull();
  return Buffer.from(await tab.evaluate(async () => {
    const bytes = new Uint8Array(await (await fetch(window.download)).arrayBuffer());
    return btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''));
  }), 'base64');
}

/** Returns what the learner is told. */
export async function importZip(tab, bytes) {
  await tab.evaluate(async (base64) => {
    const file = new File([Uint8Array.from(atob(base64), (character) => character.charCodeAt(0))], 'my-work.zip');
    await (await import('/copy/run/archive.js')).importFile(file);
  }, bytes.toString('base64'));
  return (await notices(tab)).at(-1);
}
