// The learner's progress.json (docs/progress.md), which the pages share with the notebook.
import { joined, merge } from './merge.js';
import { notice, withdraw } from './notice.js';
import { overview } from './progress.js';
import settings from './settings.js';
import { PROGRESS, answer, bytesOf, put, transaction } from './storage.js';

/** The text that could not be saved. It is added to the next one that can. */
let unsaved = null;

async function textIn(store) {
  const record = await answer(store.get(PROGRESS)), text = record ? new TextDecoder().decode(bytesOf(record)) : null;
  return unsaved && understood(text) ? JSON.stringify(joined(understood(text), JSON.parse(unsaved)), null, 2) : text;
}

/** Null if it is damaged or of a later version. The kernel tells the learner about that, so here it is left alone. */
function understood(text) {
  try {
    const progress = JSON.parse(text ?? '{"version": 1}');
    return progress.version === 1 ? progress : null;
  } catch {
    return null;
  }
}

/** Promises the file's text; null if there is none. */
export const progressText = () => transaction('readonly', textIn).catch(() => unsaved);
export const progress = async () => understood(await progressText()) ?? {};
/** What `./course progress --json` prints, for the route with this id if one is given. */
export async function standing(route) {
  const all = await progress();
  const { where, ...rest } = overview(route ? { ...all, route } : all, settings.lessons, settings.routes);
  return { ...rest, where: where && { ...where, at: String(all.lessons[where.lesson].at) } };
}

/** The changes that wait for the current write to end; null if there are none. */
let waiting = null, writing = Promise.resolve();

/** `change(text)` returns the new text. Typing outruns the storage, and a reload drops a backlog, so waiting changes share a write. */
function rewrite(change) {
  if (!waiting) {
    const changes = waiting = [];
    const writeAll = () => {
      waiting = null;
      return rewriteNow(text => changes.reduce((sofar, next) => next(sofar), text));
    };
    writing = writing.then(writeAll, writeAll);
  }
  waiting.push(change);
  return writing;
}

/** The lock is that of files.js. */
async function rewriteNow(change) {
  const write = () => transaction('readwrite', async store => {
    const before = await textIn(store), after = change(before);
    if (after !== before || unsaved) put(store, PROGRESS, 'text', after);
  });
  try {
    await (navigator.locks ? navigator.locks.request(PROGRESS, write) : write());
    if (unsaved) withdraw('progress');
    unsaved = null;
  } catch {
    unsaved = change(await progressText());
    notice('progress', 'Your guesses and points are not being saved, because the browser’s storage is full or blocked.');
  }
  dispatchEvent(new Event('distsys-progress'));
}

/** Merges `facts`, an object in the file's format, into it. `isNew(progress)` says whether they are still wanted. */
export const record = (facts, isNew = () => true) => rewrite(text => {
  const all = understood(text);
  if (!all) notice('progress', 'This was not saved, because progress.json is damaged or of a later version. Run any cell to learn more.');
  return all && isNew(all) ? JSON.stringify(merge(undefined, facts, all), null, 2) : text;
});

const HEARERS = {
  'distsys-answered': ({ id, day, isRight }) => record({ review: { [id]: { [day]: isRight } } }),
  'distsys-level-solved': id => record({ levels: { [id]: { solved: true } } }),
  'distsys-record': record,
  'distsys-attempt-wanted': async restore => restore(await progress()),
};

/** A listener for the events of problems, levels and the review. */
export const hear = ({ type, detail }) => HEARERS[type](detail);

/** Saves a file that the kernel has written. It was given the progress `base`, which another tab may have changed since. */
export function keepKernels(name, text, base) {
  if (name !== PROGRESS) return transaction('readwrite', async store => put(store, name, 'text', text)).catch(() => {});
  return rewrite(theirs => {
    const [mine, saved] = [text, theirs].map(understood);
    if (!mine || !saved) return text;
    // The kernel notes each cell as the learner's place, and the last cell is also what finishes a lesson without exercises.
    for (const { name: lesson, last } of settings.lessons.filter(one => !one.exercises.length)) {
      const cell = saved.lessons?.[lesson]?.cell;
      if (cell && last.startsWith(cell) && mine.lessons?.[lesson]) mine.lessons[lesson].cell = cell;
    }
    return JSON.stringify(merge(understood(base) ?? {}, mine, saved), null, 2);
  });
}
