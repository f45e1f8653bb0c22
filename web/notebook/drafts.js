// Code that is written on a lesson's page is saved in the learner's copy of the notebook, so it is merged and downloaded with it.
import { order } from './combine.js';
import { Copy } from './copy.js';
import { text } from './update.js';

export class Drafts {
  /** `onSource(id, source)` is told the saved source of each cell, at first and after each save in any tab. */
  constructor(path, lesson, onSource) {
    this.lesson = lesson;
    this.cells = lesson.cells;
    this.copy = new Copy({
      path,
      read: () => ({ ...lesson, cells: this.cells }),
      show: cells => {
        this.cells = cells;
        for (const cell of cells) onSource(cell.id, text(cell));
      },
      onSaved() {},
    }, lesson);
    this.ready = this.copy.ready;
  }

  write(id, source) {
    // The learner may have deleted the cell in the notebook.
    const present = new Set([id, ...this.cells.map(cell => cell.id)]);
    this.cells = order(this.cells, this.lesson.cells.filter(cell => present.has(cell.id)))
      .map(cell => cell.id === id ? { ...cell, source, outputs: [], execution_count: null } : cell);
    this.copy.changed();
  }

  save() { return this.copy.save(); }
}
