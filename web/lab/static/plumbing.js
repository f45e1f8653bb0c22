// Hides the cells that a reader need not see, and keeps their results true to the visible code.
// tools/course/content/previews.py gives each cell its role; an edited cell has none.
import { addTo, shielded } from './added.js';
import { element } from './element.js';
import { cellsOf, loadPlanner, originalsOf } from './planning.js';
import { hasResult } from './previews.js';

/** The first hides a cell's code, the second its output, and the third all of it. */
const HIDDEN = 'distsys-hidden', MUTED = 'distsys-muted';
export const SILENT = 'distsys-silent';
/** For a cell whose error a reader has to see, although it has run without an output. */
const FAILED = 'distsys-has-failed';

const hasFailed = (widget) => widget.hasClass(FAILED)
  || Array.from({ length: widget.model.outputs.length }, (_, at) => widget.model.outputs.get(at))
    .some(({ type }) => type === 'error');
const copyOf = (cells) => cells.map((cell) => ({ ...cell }));
const isRunning = ({ model }) => model.executionState === 'running';
const hasWarning = ({ model }) => model.outputs.toJSON().some(({ name }) => name === 'stderr');
const isRead = (widget) => Boolean(widget.parent?.hasClass('distsys-reading'));
export const isHidden = (widget) => isRead(widget) && widget.hasClass(HIDDEN);
export const isSilent = (widget) => isRead(widget) && widget.hasClass(SILENT);

/** Shows a cell that has failed while another needed it. */
export function showFailed(widget) {
  widget.addClass(FAILED);
  widget.node.dispatchEvent(new Event(FAILED));
}

export class Plumbing {
  /** By widget, the notebook's code cells as they read when its result was made, or found. */
  madeFrom = new WeakMap();

  /** `isShown(original)` is false for the answer to a guess that has not been made. */
  constructor(panel, built, { previews, isShown, run }) {
    Object.assign(this, { panel, built, previews, isShown, run });
  }

  get cells() { return this.panel.isDisposed ? [] : cellsOf(this.panel.content); }

  update() {
    const { cells } = this, originals = originalsOf(cells, this.built);
    let now;
    for (const cell of cells) {
      if (!this.madeFrom.has(cell.widget)) this.adopt(cell.widget, now ??= copyOf(cells));
      this.classify(cell.widget, originals.get(cell));
    }
  }

  classify(widget, original) {
    const wasFailing = widget.hasClass('distsys-revealed'), isFailing = hasFailed(widget);
    const role = isFailing ? '' : original?.role ?? '';
    const isMuted = role === 'quiet' ? !hasWarning(widget) : Boolean(original?.guess) && !isFailing;
    const isEmpty = !widget.model.outputs.length && !this.previews.has(widget);
    const isWanted = role === 'hidden' && isEmpty && this.isShown(original)
      && (isRunning(widget) || !hasResult(widget));
    const isBlank = role === 'quiet' ? isMuted : role === 'hidden' && isEmpty && !isWanted;
    widget.toggleClass(HIDDEN, Boolean(role));
    widget.toggleClass(MUTED, isMuted);
    widget.toggleClass(SILENT, isBlank);
    widget.toggleClass('distsys-check', role === 'check');
    widget.toggleClass('distsys-revealed', isFailing);
    widget.toggleClass('distsys-wanted', isWanted && this.previews.isSettled);
    widget.toggleClass('distsys-running', isRunning(widget));
    if (isFailing && !wasFailing) widget.inputHidden = false;
  }

  adopt(widget, cells) {
    const button = shielded(element('button', { className: 'distsys-run', title: 'Run this cell',
      ariaLabel: 'Run this cell', onclick: () => this.run(widget) }));
    addTo(widget, button);
    this.madeFrom.set(widget, cells);
    widget.node.addEventListener(FAILED, () => this.update());
    widget.model.stateChanged.connect((_, { name }) => {
      if (name !== 'executionState' || widget.isDisposed) return;
      if (isRunning(widget)) {
        widget.removeClass(FAILED);
        this.madeFrom.set(widget, copyOf(this.cells));
      }
      this.update();
    });
  }

  /** A reader cannot see that a hidden cell's result predates an edit, so that result goes. */
  async clearOutdated() {
    const isAsBefore = (before, now) =>
      before.length === now.length && before.every((cell, at) => cell.source === now[at].source);
    const suspects = (now) => now.filter(({ widget }) => widget.hasClass(HIDDEN)
      && !widget.hasClass(MUTED) && widget.model.outputs.length && !isRunning(widget)
      && !isAsBefore(this.madeFrom.get(widget), now));
    const planner = suspects(this.cells).length && await loadPlanner();
    if (!planner) return;
    const now = copyOf(this.cells), analyses = new Map();
    const planOf = (widget, cells) => {
      if (!analyses.has(cells)) analyses.set(cells, planner.analyze(cells));
      return analyses.get(cells).get(cells.find((cell) => cell.widget === widget)).plan;
    };
    for (const { widget } of suspects(now)) {
      const isCurrent = isAsBefore(planOf(widget, this.madeFrom.get(widget)), planOf(widget, now));
      if (isCurrent) this.madeFrom.set(widget, now);
      else widget.model.clearExecution();
    }
  }
}

/** A step onto a cell that shows nothing, or onto a check without a line, goes on in the same direction. */
export function passOverSilentCells(notebook) {
  const isPassed = (one) => isSilent(one) || isHidden(one) && one.hasClass('distsys-check')
    && !one.node.querySelector('.opener');
  notebook.stateChanged.connect((_, { name, oldValue, newValue }) => {
    if (name !== 'activeCellIndex' || oldValue < 0) return;
    const step = Math.sign(newValue - oldValue);
    const [from, to] = [oldValue, newValue].sort((a, b) => a - b);
    // The arrow keys skip collapsed cells.
    if (!step || !notebook.widgets.slice(from + 1, to).every((one) => one.inputHidden)) return;
    let index = newValue;
    while (notebook.widgets[index] && isPassed(notebook.widgets[index])) index += step;
    if (index === newValue || !notebook.widgets[index]) return;
    // JupyterLab is still in the middle of its own step, and may be extending a selection.
    queueMicrotask(() => {
      if (notebook.activeCellIndex !== newValue || notebook.selectedCells.length > 1) return;
      notebook.activeCellIndex = index;
      notebook.activeCell.node.focus({ preventScroll: true });
      notebook.scrollToItem(index, 'smart').catch(() => {});
    });
  });
}
