// The learner's progress.json (docs/progress.md), which the pages share with the notebook.
import { Facts } from './facts.js';
import { joined, merge } from './merge.js';
import { notice, withdraw } from './notice.js';
import { overview, withMoves } from './progress.js';
import settings from './settings.js';
import { PROGRESS, answer, bytesOf, put, transaction } from './storage.js';
import { withTicks } from './ticks.js';

const NOT_SAVED = 'Your guesses and points are not saved yet, because the browser’s storage is full or blocked.';
const NOT_UNDERSTOOD = 'This is not saved yet, because progress.json is damaged or of a later version. Run any cell to learn more.';

async function textIn(store) {
  const record = await answer(store.get(PROGRESS));
  return record ? new TextDecoder().decode(bytesOf(record)) : null;
}

/** Null if it is damaged or of a later version. The kernel tells the learner about that, so here it is left alone. */
function understood(text) {
  try {
    const progress = JSON.parse(text ?? '{"version": 1}');
    return progress.version === 1 ? withMoves(withTicks(progress), settings.lessons) : null;
  } catch {
    return null;
  }
}

const lacksTicks = text => Boolean(text && understood(text)) && !Object.hasOwn(JSON.parse(text), 'ticks');
const ticked = text => lacksTicks(text) ? JSON.stringify(understood(text), null, 2) : text;

/** An older file gets its ticks before a kernel can note more, which would pass for earlier work. */
async function savedText() {
  const text = await transaction('readonly', textIn).catch(() => null);
  if (lacksTicks(text)) await rewrite(ticked).catch(() => {});
  return ticked(text);
}

export const facts = new Facts(`${new URL('./', import.meta.url).pathname} progress`, {
  read: async () => understood(await savedText()) ?? {},
  add: some => rewrite(text => {
    if (!understood(text)) throw new SyntaxError(NOT_UNDERSTOOD);
    return JSON.stringify(joined(some, understood(text)), null, 2);
  }),
});
facts.keeper.addEventListener('change', ({ target: { problem } }) => !problem ? withdraw('progress')
  : notice('progress', problem instanceof SyntaxError ? NOT_UNDERSTOOD : NOT_SAVED));

/** Promises the file's text, with what is not saved yet; null if there is none. */
export async function progressText() {
  await facts.ready;
  const unsaved = facts.unsaved(), text = await savedText();
  return unsaved && understood(text) ? JSON.stringify(joined(unsaved, understood(text)), null, 2) : text;
}
export const progress = () => facts.read();
/** What `./course progress --json` prints, for the route with this id if one is given. */
export async function standing(route) {
  const all = await progress();
  const { where, ...rest } = overview(route ? { ...all, route } : all, settings.lessons, settings.routes);
  return { ...rest, where: where && { ...where, at: String(all.lessons[where.lesson].at ?? all.lessons[where.lesson].typedAt) } };
}

/** `change(text)` returns the new text. The lock is that of files.js. */
function rewrite(change) {
  const write = () => transaction('readwrite', async store => {
    const before = await textIn(store), after = change(before);
    if (after !== before) put(store, PROGRESS, 'text', after);
  });
  return navigator.locks ? navigator.locks.request(PROGRESS, write) : write();
}

/** Adds an object in the file's format to it. */
export const record = some => facts.add(some);
export const hear = event => facts.hear(event);

/** Saves a file that the kernel has written. It was given the progress `base`, which another tab may have changed since. */
export async function keepKernels(name, text, base) {
  if (name !== PROGRESS) return transaction('readwrite', async store => put(store, name, 'text', text)).catch(() => {});
  await rewrite(theirs => {
    const [mine, saved] = [text, theirs].map(understood);
    if (!mine || !saved) return text;
    // The kernel notes each cell as the learner's place, and the last cell is also what finishes a lesson without exercises.
    for (const { name: lesson, last } of settings.lessons.filter(one => one.exercises.length === one.optional_exercises.length)) {
      const cell = saved.lessons?.[lesson]?.cell;
      if (cell && last.startsWith(cell) && mine.lessons?.[lesson]) mine.lessons[lesson].cell = cell;
    }
    return JSON.stringify(merge(understood(base) ?? {}, mine, saved), null, 2);
  }).catch(() => understood(text) && record(understood(text)));
  return dispatchEvent(new Event('distsys-progress'));
}
