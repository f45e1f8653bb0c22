// The parts into which the planner divides a notebook. Of a cell that the learner has written or
// changed, the types and methods are declared when they are needed. The rest is left to them.
import { cellsOf, originalsOf } from './planning.js';

const known = new WeakMap();

/**
 * Each cell has a last part, which stands for all of it when it runs. If that `isManual`, it has
 * statements of the learner's, and comes after a part with the cell's `declarations`, if any.
 * `built` are the lesson's code cells.
 */
export function partsOf(notebook, built, { divided, parse }) {
  const cells = cellsOf(notebook), originals = originalsOf(cells, built);
  return cells.flatMap((cell) => {
    if (!known.has(cell)) known.set(cell, { first: {}, last: {} });
    const { first, last } = known.get(cell), { widget } = cell, original = originals.get(cell);
    const isAdded = !original && !built.some(({ id }) => id === widget.model.id);
    const { code, statements } = original ? {} : divided(cell.source);
    const isDivided = Boolean(code && statements), source = isDivided ? statements : cell.source;
    Object.assign(first, { widget, source: code, parsed: isDivided && parse(code), isQuiet: true });
    Object.assign(last, cell, {
      source, parsed: parse(source), isAdded, isOwn: !original, isManual: Boolean(statements),
      declarations: isDivided ? first : null,
      // The learner has not asked to see the answer to a prediction.
      isQuiet: Boolean(original?.isAnswer) && !widget.model.outputs.length,
    });
    return isDivided ? [Object.assign(first, { isOwn: true }), last] : [last];
  });
}
