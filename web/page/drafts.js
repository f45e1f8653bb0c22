// What is written on a lesson's page is saved in the learner's copy of the notebook, so it is merged and downloaded with it.
import { setAside, text, writtenAside } from './cell-text.js';
import { order } from './combine.js';
import { Copy } from './copy.js';

/** In the id of a version that the learner has knowingly replaced, as with a worked solution. */
const KEPT = '-kept-';

export class Drafts {
  /** `onCells(cells)` is told the saved cells, at first and after each save in any tab. */
  constructor(path, lesson, onCells) {
    this.lesson = lesson;
    this.cells = lesson.cells;
    this.onCells = onCells;
    this.copy = new Copy({
      path,
      read: () => ({ ...lesson, cells: this.cells }),
      cells: () => this.cells,
      show: cells => {
        this.cells = cells;
        onCells(cells);
      },
      onSaved() {},
    }, lesson);
    this.ready = this.copy.ready;
    this.keeper = this.copy.keeper;
  }

  write(id, source) {
    // In the notebook, the learner may have deleted the cell, or changed its type.
    const type = this.lesson.cells.find(cell => cell.id === id).cell_type;
    const unrun = type === 'code' && { outputs: [], execution_count: null };
    const own = this.cells.map(cell => cell.id === id && cell.cell_type !== type ? { ...cell, id: `${id}-text` } : cell);
    const present = new Set([id, ...own.map(cell => cell.id)]);
    this.cells = order(own, this.lesson.cells.filter(cell => present.has(cell.id)))
      .map(cell => cell.id === id ? { ...cell, source, ...unrun } : cell);
    this.copy.changed();
  }

  /** The versions that are set aside: each one's `id`, `source`, `isProse` and `isKept`, and the `owner`, the id of the cell below it. */
  get otherVersions() {
    return this.cells.flatMap((cell, at) => {
      const source = writtenAside(cell);
      if (source === null) return [];
      // An update renumbers the lesson's cells, so only the position tells. It may also put its own version in between.
      const owner = this.cells.slice(at + 1).find(one => writtenAside(one) === null && !one.metadata?.distsys?.offer);
      if (owner?.cell_type !== cell.cell_type) return [];
      return [{ id: cell.id, source, owner: owner.id, isProse: cell.cell_type === 'markdown', isKept: cell.id.includes(KEPT) }];
    });
  }

  /** Puts one of `otherVersions` to use, and sets the present one aside. */
  switchTo({ id, source, owner }) {
    const present = text(this.cells.find(cell => cell.id === owner));
    this.cells = this.cells.map(cell => cell.id === id ? setAside(cell, present) : cell);
    this.write(owner, source);
    this.onCells(this.cells);
  }

  /** Adds a cell's present code to `otherVersions`, unless it is there already. */
  keepVersion(id) {
    const present = this.cells.find(cell => cell.id === id);
    if (this.otherVersions.some(one => one.owner === id && one.source === text(present))) return;
    const copyOf = cell => setAside({ ...cell, id: `${id}${KEPT}${Date.now()}` }, text(cell));
    this.cells = this.cells.flatMap(cell => cell.id === id ? [copyOf(cell), cell] : [cell]);
    this.copy.changed();
    this.onCells(this.cells);
  }

  discard({ id }) {
    this.cells = this.cells.filter(cell => cell.id !== id);
    this.copy.changed();
    this.onCells(this.cells);
  }

  save() { return this.copy.save(); }
}
