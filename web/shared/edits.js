// A notebook's unsaved edits, in a form that still fits after the saved notebook has changed.
// An update renumbers a lesson's cells, so an edit knows its cell by its texts too.
import { says, setAside, text, writtenAside } from './cell-text.js';

const textAbove = (cells, at) => {
  const above = cells.slice(0, at).findLast(cell => writtenAside(cell) === null);
  return above ? text(above) : null;
};

/**
 * `versions` are the lists of cells that the saved notebook may hold: the last one that it is known
 * to have held, and those that were sent since. Each edit has its cell's `id`, the texts that it
 * `was`, and unless it has been deleted, its `cell_type`, its `source`, the text `above` it, and
 * the id `after` which it comes. If cells have moved, a first edit has only their new `order`.
 */
export function editsSince(versions, cells) {
  const byId = versions.map(all => new Map(all.map(cell => [cell.id, cell])));
  const textsOf = id => [...new Set(byId.filter(old => old.has(id)).map(old => text(old.get(id))))];
  const present = new Set(cells.map(({ id }) => id));
  const changed = cells.flatMap((cell, at) => {
    const { id, cell_type } = cell;
    if (byId.every(old => says(old.get(id)) === says(cell))) return [];
    const place = { above: textAbove(cells, at), after: cells[at - 1]?.id };
    return [{ id, was: textsOf(id), cell_type, source: text(cell), ...place }];
  });
  const deleted = [...new Set(versions.flat().map(({ id }) => id))].filter(id => !present.has(id));
  const hasMoved = byId.some(old => [...old.keys()].filter(id => present.has(id)).join()
    !== [...present].filter(id => old.has(id)).join());
  const moves = hasMoved ? [{ order: cells.map(({ id }) => ({ id, was: textsOf(id) })) }] : [];
  return [...moves, ...deleted.map(id => ({ id, was: textsOf(id) })), ...changed];
}

function newCell(cells, id, { cell_type, source }) {
  let free = id;
  for (let number = 1; cells.some(cell => cell.id === free); number++) {
    free = `${id.slice(0, 50)}-also-${number}`;
  }
  const unrun = cell_type === 'code' && { outputs: [], execution_count: null };
  return { id: free, cell_type, source, metadata: {}, ...unrun };
}

/** The position of the cell that an edit was made in; -1 if there is none. */
function placeOf({ id, was, source, above }, cells) {
  if (!was.length) return cells.findIndex(cell => cell.id === id && text(cell) === source);
  const isKnown = at => [source, ...was].includes(text(cells[at]));
  const hasId = at => cells[at].id === id, isBelow = at => textAbove(cells, at) === above;
  const hasLandmark = above === null || cells.some(cell => text(cell) === above);
  const isOnlyOne = at => cells.filter(cell => text(cell) === text(cells[at])).length === 1;
  // The cells for written answers all say the same at first, so the text alone is not enough.
  const tests = [
    at => isKnown(at) && isBelow(at) && hasId(at),
    at => isKnown(at) && isBelow(at), at => isKnown(at) && hasId(at) && !hasLandmark,
    at => hasId(at) && isBelow(at), at => was.includes(text(cells[at])) && isOnlyOne(at),
    at => hasId(at) && (!hasLandmark || isKnown(at)),
  ];
  const places = [...cells.keys()];
  return tests.map(test => places.find(test)).find(at => at !== undefined) ?? -1;
}

/** The cells that `order` names swap places among themselves, and all others stay. */
function reordered(cells, order) {
  const rankOf = cell => order.findIndex(({ id, was }) => id === cell.id && was.includes(text(cell)));
  const moving = cells.filter(cell => rankOf(cell) >= 0).sort((a, b) => rankOf(a) - rankOf(b));
  return cells.map(cell => rankOf(cell) >= 0 ? moving.shift() : cell);
}

/**
 * Returns the `cells` with these edits. Where `both` sides have changed a cell, the saved version
 * goes above the edited one, with a note. Deleting loses against editing.
 */
export function withEdits(saved, edits) {
  const cells = reordered(saved, edits[0]?.order ?? []);
  let both = 0;
  for (const edit of edits.filter(({ order }) => !order)) {
    const { id, was, source, above } = edit;
    if (source === undefined) {
      const at = cells.findIndex(cell => cell.id === id && was.includes(text(cell)));
      if (at >= 0) cells.splice(at, 1);
      continue;
    }
    const at = placeOf(edit, cells), old = cells[at];
    if (!old) {
      const fitting = cells.filter(cell => text(cell) === above);
      const landmark = fitting.find(cell => cell.id === edit.after) ?? fitting[0];
      const place = above === null || landmark ? cells.indexOf(landmark) + 1 : cells.length;
      cells.splice(place, 0, newCell(cells, id, edit));
    } else if (says(old) !== says(edit)) {
      cells[at] = { ...newCell([], old.id, edit), metadata: old.metadata };
      if ([source, ...was].includes(text(old))) continue;
      cells.splice(at, 0, newCell(cells, old.id, setAside(old, text(old))));
      both++;
    }
  }
  return { cells, both };
}
