// Reads and changes the cells of an open notebook. `shared` is an ISharedNotebook of @jupyter/ydoc.
import { says, text } from './cell-text.js';

const ids = new WeakMap();
/** By notebook and a cell's id, the steps of this tab's undo history that added or moved it. */
const steps = new WeakMap();
/** By each cell that `keepingText` has added, what it said then. */
const rescued = new WeakMap();

/** A step is recorded right after its change: https://docs.yjs.dev/api/undo-manager */
function watch(shared) {
  if (steps.has(shared)) return;
  const byId = steps.set(shared, new Map()).get(shared);
  let added = [];
  shared.changed.connect((_, { cellsChange }) => {
    if (!cellsChange) return;
    added = cellsChange.flatMap(({ insert }) => insert ?? []);
    queueMicrotask(() => { added = []; });
  });
  const note = ({ stackItem }) =>
    added.forEach(({ id }) => byId.set(id, new Set(byId.get(id)).add(stackItem)));
  for (const type of ['stack-item-added', 'stack-item-updated']) shared.undoManager.on(type, note);
  for (const name of ['undo', 'redo']) {
    const step = shared[name].bind(shared);
    shared[name] = () => keepingText(shared, step);
  }
}

/**
 * Moving, splitting or merging cells replaces them with copies (`moveCells` in src/ynotebook.ts of
 * @jupyter/ydoc), so taking that step back would drop whatever has been typed in the copies since.
 */
function keepingText(shared, step) {
  const before = shared.cells.map(cell =>
    ({ cell, id: cell.id, cell_type: cell.cell_type, source: cell.getSource() }));
  step();
  const present = new Set(shared.cells), removed = before.filter(({ cell }) => !present.has(cell));
  const kept = new Map(before.map(({ cell, source }) => [cell, source]));
  const changed = shared.cells.filter(cell => kept.get(cell) !== cell.getSource());
  // A step that only takes cells away is the learner's way to delete them.
  if (!changed.length) return;
  const idsIn = cells => cells.map(({ id }) => id).sort().join();
  if (idsIn(removed) === idsIn(changed)) {
    for (const cell of changed) {
      const [{ source }] = removed.splice(removed.findIndex(({ id }) => id === cell.id), 1);
      quietly(shared, () => showSource(cell, source));
    }
    return;
  }
  const lost = removed.filter(({ source }) => !isWithin(shared.cells, source));
  const below = shared.cells.indexOf(changed.at(-1)) + 1;
  for (const [at, { cell_type, source }] of lost.entries()) {
    quietly(shared, () => shared.insertCell(below + at, { cell_type, source }));
    rescued.set(shared.getCell(below + at), source);
  }
  // The opposite step brings their text back.
  for (const copy of shared.cells.filter(cell => rescued.get(cell) === cell.getSource())) {
    if (!isWithin(shared.cells.filter(cell => cell !== copy), copy.getSource())) continue;
    quietly(shared, () => shared.deleteCell(shared.cells.indexOf(copy)));
  }
}

const squeezed = source => source.replace(/\s+/g, '');
const isWithin = (cells, source) =>
  squeezed(cells.map(cell => cell.getSource()).join('')).includes(squeezed(source));

/** Taking such a step back would remove the cell, and another tab's text with it. */
function forgetStepsOf(cell, shared) {
  for (const step of steps.get(shared).get(cell.id) ?? []) {
    for (const stack of [shared.undoManager.undoStack, shared.undoManager.redoStack]) {
      if (stack.includes(step)) stack.splice(stack.indexOf(step), 1);
    }
  }
}

/** Cut, undo and paste leave two cells with one id. The newer gets another, here and when saved. */
function idsOf(shared) {
  watch(shared);
  const taken = new Set(shared.cells.map(cell => ids.get(cell)));
  return shared.cells.map(cell => {
    for (let number = 0; !ids.has(cell); number++) {
      const id = number ? `${cell.id.slice(0, 50)}-own-${number}` : cell.id;
      if (!taken.has(id)) taken.add(ids.set(cell, id).get(cell));
    }
    return ids.get(cell);
  });
}

/** Only each cell's id, type and source, which is quick enough for every keystroke. */
export const textsIn = shared => idsOf(shared).map((id, index) => {
  const cell = shared.getCell(index);
  return { id, cell_type: cell.cell_type, source: cell.getSource() };
});

/** The whole notebook of an INotebookModel. */
export function notebookOf(model) {
  const notebook = model.toJSON();
  const cells = idsOf(model.sharedModel).map((id, index) => ({ ...notebook.cells[index], id }));
  return { ...notebook, cells };
}

/**
 * Undo must take back only what was done in this tab: `transact` in src/ydocument.ts of
 * @jupyter/ydoc. Each change needs its own transaction, since `cells` follows only after that.
 */
export const quietly = (shared, change) => shared.transact(change, false);

/** Replaces only the part that differs, in whole characters, so that the cursor keeps its place. */
function showSource(cell, source) {
  const [old, now] = [[...cell.getSource()], [...source]], most = Math.min(old.length, now.length);
  let start = 0, end = 0;
  while (start < most && old[start] === now[start]) start++;
  while (start + end < most && old.at(-1 - end) === now.at(-1 - end)) end++;
  const offsetOf = count => old.slice(0, count).join('').length;
  const inserted = now.slice(start, now.length - end).join('');
  cell.updateSource(offsetOf(start), offsetOf(old.length - end), inserted);
}

/** A move makes a new object, whose editor has neither the focus nor the cursor. */
function move(shared, from, to) {
  const id = idsOf(shared)[from];
  quietly(shared, () => shared.moveCell(from, to));
  ids.set(shared.getCell(to), id);
}

function focusedIn(shared) {
  const index = document.activeElement?.closest('.jp-Cell')?.dataset.windowedListIndex;
  return shared.cells[index];
}

/** Touches only the cells that differ. The one that has the focus stays, and others pass it. */
export function showCells(shared, cells) {
  const wanted = new Map(cells.map(cell => [cell.id, cell])), focused = focusedIn(shared);
  for (const [index, id] of [...idsOf(shared).entries()].reverse()) {
    if (wanted.get(id)?.cell_type === shared.getCell(index).cell_type) continue;
    quietly(shared, () => shared.deleteCell(index));
  }
  for (const [index, cell] of cells.entries()) {
    const at = ids.get(shared.getCell(index)) === cell.id ? index : idsOf(shared).indexOf(cell.id);
    if (at < 0) quietly(shared, () => shared.insertCell(index, cell));
    else if (shared.getCell(at) !== focused && at !== index) move(shared, at, index);
    else for (let passed = index; passed < at; passed++) move(shared, index, at);
    const own = shared.getCell(index);
    ids.set(own, cell.id);
    if (says(own) === says(cell)) continue;
    forgetStepsOf(own, shared);
    quietly(shared, () => showSource(own, text(cell)));
    own.setOutputs?.(cell.outputs ?? []);
  }
}
