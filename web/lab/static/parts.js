// The parts into which the planner divides a notebook. Of a cell that the learner has written or
// changed, the types and methods are declared when they are needed. The rest is left to them.
import { cellsOf, originalsOf } from './planning.js';

const known = new WeakMap(), copies = new WeakMap();

export const isOwnCode = (part) => part.isOwn && !part.isManual;
export const hasCode = (part) =>
  part.isOwn && part.parsed.snippets.some(({ declares }) => declares.length);
export const usesOf = ({ parsed }) => parsed.snippets.flatMap(({ uses }) => uses);

/** A learner cannot see that they have moved one of the lesson's cells above a hidden one. */
const isPassed = (helper, part) => Boolean(helper.original?.role) && helper.rank < part.rank;

/** JShell lets code use a helper that stands below it, so a copy of that helper comes first. */
function withHelpersFirst(parts) {
  const all = [], declared = new Set();
  function add(part) {
    for (const name of part.parsed.names) declared.add(name);
    const helpers = parts.filter((one) => part.isOwn ? isOwnCode(one) : isPassed(one, part));
    for (const name of usesOf(part)) {
      if (declared.has(name)) continue;
      for (const helper of helpers.filter((one) => one.parsed.names.includes(name))) {
        if (!copies.has(helper)) copies.set(helper, {});
        const copy = Object.assign(copies.get(helper), helper, { isQuiet: true, isAdded: false });
        if (!all.includes(copy)) add(copy);
      }
    }
    all.push(part);
  }
  parts.forEach(add);
  return all;
}

/**
 * Each cell has a last part, which stands for all of it when it runs. If that `isManual`, it has
 * statements of the learner's, and comes after a part with the cell's `declarations`, if any.
 * `built` are the lesson's code cells.
 */
export function partsOf(notebook, built, { divided, parse }) {
  const cells = cellsOf(notebook), originals = originalsOf(cells, built);
  return withHelpersFirst(cells.flatMap((cell) => {
    if (!known.has(cell)) known.set(cell, { first: {}, last: {} });
    const { first, last } = known.get(cell), { widget } = cell, original = originals.get(cell);
    const isAdded = !original && !built.some(({ id }) => id === widget.model.id);
    const { code, statements } = original ? {} : divided(cell.source);
    const isDivided = Boolean(code && statements), source = isDivided ? statements : cell.source;
    Object.assign(first, { widget, source: code, parsed: isDivided && parse(code), isQuiet: true });
    Object.assign(last, cell, {
      source, parsed: parse(source), isAdded, isOwn: !original, isManual: Boolean(statements),
      declarations: isDivided ? first : null, original, rank: built.indexOf(original),
      // The learner has not asked to see the answer to a prediction.
      isQuiet: Boolean(original?.isAnswer) && !widget.model.outputs.length,
    });
    if (!isDivided) return [last];
    return [Object.assign(first, { isOwn: true, ownVariables: last.parsed.names }), last];
  }));
}
