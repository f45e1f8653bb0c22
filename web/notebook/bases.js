// A copy of a lesson carries its base, the cells that it was made from, in its metadata. An update is a three-way merge with them.
import settings from './settings.js';
import { key, same, update } from './update.js';

export const isLesson = path => settings.lessons.some(lesson => lesson.notebook === path);

export function baseOf(notebook) {
  const base = notebook.metadata?.distsys?.base;
  return Array.isArray(base) ? base : null;
}

/** The lesson's path tells a copy whose lesson has been renamed from a backup that the learner has made. */
export function withBase(notebook, base, path) {
  const ours = base && isLesson(path) && { distsys: { lesson: path, base } };
  return { ...notebook, nbformat: 4, nbformat_minor: 5, metadata: { ...notebook.metadata, ...ours } };
}

const download = (folder, path) => fetch(new URL(`${folder}/${path}`, import.meta.url))
  .then(response => response.ok ? response.json() : null).catch(() => null);

/** The lesson as the site has it now; null if this is no lesson, or if it cannot be downloaded. */
export const lessonAt = async path => isLesson(path) ? download('files', path) : null;

/**
 * A copy without a base was saved by release c43c48be, or comes from a desk. Its base is then the version with which it shares the
 * most cells. A wrong guess loses nothing, because a merge drops only cells that say what the base says.
 */
export async function findBase(path, notebook, lesson) {
  if (baseOf(notebook) || !lesson) return baseOf(notebook);
  const own = new Map(notebook.cells.map(cell => [cell.id, key(cell)])), texts = new Set(own.values());
  const share = cells => cells.filter(cell => own.get(cell.id) === key(cell)).length + cells.filter(cell => texts.has(key(cell))).length;
  if (share(lesson.cells) === 2 * lesson.cells.length) return lesson.cells;
  const first = await download('first', path);
  return first && share(first.cells) > share(lesson.cells) ? first.cells : lesson.cells;
}

/** The `cells` of a copy that was made from `base`, brought to the version `target`. Either may be null, for unknown. */
export const brought = (cells, base, target) => base && target && !same(base, target) ? update(base, cells, target) : { cells, both: 0 };
