// Tells the learner which other cells run before theirs. A note is not an output, so it is never saved.
import { goTo } from './anchors.js';
import { element } from './element.js';
import { isHidden, showFailed } from './plumbing.js';

/** In characters. */
const LONGEST_LABEL = 32;
const MOST_LINKS = 6;
/** It goes by indentation, which is right even if a brace is missing. */
const OUTER_TYPE = /^(?:\w+ )*(?:class|record|interface|enum) (\w+)/gm;
const ERROR = '[data-mime-type$="stderr"], [data-mime-type$="error"]';
/** In a cell's layout: after its header and its input. */
const BELOW_INPUT = 2;

/** Promises "ok", "error" or "aborted". A restart or a second run cancels the wait for a reply. */
export const statusOf = (reply) => reply.then((message) => message?.content.status ?? 'aborted', () => 'aborted');

/** By one of the `used` names, or else by the cell's class, its first variable or its first line of code. */
function labelOf({ isSetup, source, parsed }, used = new Set()) {
  if (isSetup) return 'the imports';
  const types = [...source.matchAll(OUTER_TYPE)].map((match) => match[1]), isUsed = (name) => used.has(name);
  const line = source.split('\n').find((one) => !/^\s*(?:import |\/\/|$)/.test(one))?.trim() ?? 'the imports';
  const label = types.findLast(isUsed) ?? parsed.names.find(isUsed) ?? types.at(-1) ?? parsed.names[0] ?? line;
  return label.length > LONGEST_LABEL ? `${label.slice(0, LONGEST_LABEL)}…` : label;
}

/** The names that the cells after this one in a target's plan mention. */
const usedAfter = (cell, target, analysis) => {
  const { plan } = analysis.get(target);
  return new Set(plan.slice(plan.indexOf(cell) + 1).flatMap(({ parsed }) => parsed.snippets.flatMap(({ uses }) => uses)));
};
export const remedy = (label, onclick) => element('button', { className: 'distsys-remedy', onclick }, label);
const separated = (items) => items.flatMap((item, at) => [at ? ', ' : '', item]);

/** Names the cells and gives their reason once; empty if there are none. */
function describe(cells, singular, plural) {
  if (!cells.length) return '';
  const labels = new Intl.ListFormat('en').format(new Set(cells.map((cell) => `“${labelOf(cell)}”`)));
  return cells.length === 1 ? `the cell with ${labels}, which ${singular}` : `the cells with ${labels}, which ${plural}`;
}

export class RunNotes {
  notes = new WeakMap();

  /** `ui` has Dialog and Widget. */
  constructor(notebook, ui) {
    Object.assign(this, { notebook, ui });
  }

  remove(widget) { this.notes.get(widget)?.dispose(); }

  /** If a cell that this one needs has kept it from running: a `link` to that cell, and its `error` if it has failed. */
  obstacleOf(widget) {
    const note = this.notes.get(widget);
    return note?.isDisposed ? undefined : note?.obstacle;
  }

  linkTo(cell, target, analysis) {
    const { id } = cell.widget.model, label = labelOf(cell, usedAfter(cell, target, analysis));
    return element('button', { title: 'Go to this cell', onclick: () => goTo(this.notebook, id, ERROR) }, label);
  }

  /** Replaces a cell's note. */
  add({ widget }, ...content) {
    const node = element('div', { className: 'distsys-note', role: 'status' }, ...content);
    node.dataset.lmSuppressShortcuts = 'true'; // or Enter on a button would open the cell's editor
    const note = new this.ui.Widget({ node });
    this.remove(widget);
    this.notes.set(widget, note);
    widget.ready.then(() => note.isDisposed || widget.layout.insertWidget(BELOW_INPUT, note));
    return note;
  }

  /**
   * The target did not run. Each of the `obstacles` is a `cell`, with its `error` if it has failed. The `remedies` can `run(cells)` or
   * `skip(cells)` them and then run the target, and tell whether it `maySkip(cells)`.
   */
  hold(target, obstacles, analysis, remedies) {
    const cells = obstacles.map(({ cell }) => cell), failed = obstacles.find(({ error }) => error !== undefined);
    const linkTo = (cell) => this.linkTo(cell, target, analysis), isOne = cells.length === 1;
    const why = failed ? ['the cell with ', linkTo(failed.cell), ', which failed or was stopped. ']
      : [`your cell${isOne ? '' : 's'} with `, ...separated(cells.map(linkTo)), `, which ${isOne ? 'has' : 'have'} to run first. `];
    const label = failed && isOne ? 'Run that cell again' : `Run ${isOne ? 'that cell' : 'your cells'} first`;
    const note = this.add(target, 'This cell did not run. It needs ', ...why,
      remedy(label, () => remedies.run(cells)),
      remedies.maySkip(cells) ? remedy('Run this cell anyway', () => remedies.skip(cells)) : '',
      failed ? element('pre', {}, failed.error) : ''); // a cell that ran quietly does not show it
    note.obstacle = { link: linkTo((failed ?? obstacles[0]).cell), error: failed?.error };
    note.addClass(failed ? 'distsys-failed' : 'distsys-held');
    if (failed) showFailed(failed.cell.widget);
  }

  /** The target runs, but with values that the `obstacles` would change. */
  warn(target, obstacles, analysis, remedies) {
    const cells = obstacles.map(({ cell }) => cell), isOne = cells.length === 1;
    this.add(target, `This may use old values: the cell${isOne ? '' : 's'} with `,
      ...separated(cells.map((cell) => this.linkTo(cell, target, analysis))), ` ${isOne ? 'is' : 'are'} not up to date. `,
      remedy(`Run ${isOne ? 'it' : 'them'} first`, () => remedies.run(cells)));
  }

  /** `replies` are those to the `cells`. A warning is more important, and stays. */
  async tell(target, cells, replies, analysis, remedies) {
    const links = cells.filter((cell) => !isHidden(cell.widget)).map((cell) => this.linkTo(cell, target, analysis));
    const others = links.length - MOST_LINKS, isWarned = this.notes.get(target.widget)?.isDisposed === false;
    for (const cell of cells) this.remove(cell.widget);
    const note = isWarned ? this.notes.get(target.widget) : this.add(target, 'First running what this cell needs: ',
      ...separated(links.slice(-MOST_LINKS)), others > 0 ? ` and ${others} more.` : '.');
    note.setHidden(!isWarned && !links.length); // cells that are out of sight are no news

    const statuses = await Promise.all(replies.map(statusOf));
    const failed = cells.findIndex((cell, at) => statuses[at] === 'error' && !cell.mayFail);
    if (note.isDisposed) return;
    if (failed >= 0) this.hold(target, [{ cell: cells[failed], error: (await replies[failed]).content.evalue }], analysis, remedies);
    else if (statuses.includes('aborted')) note.dispose();
    else if (!isWarned) note.node.firstChild.textContent = 'First ran what this cell needs: ';
  }

  /** Promises "all" or "only"; undefined if the learner cancels. */
  async ask(costly) {
    const { Dialog } = this.ui;
    const slow = describe(costly.filter((cell) => cell.wasSlow), 'was slow last time', 'were slow last time');
    const real = describe(costly.filter((cell) => !cell.wasSlow), 'uses a real system or real time', 'use a real system or real time');
    const { button } = await new Dialog({
      title: 'Run earlier cells first?',
      body: `This cell needs ${[real, slow].filter(Boolean).join(', and ')}.`,
      buttons: [Dialog.cancelButton(), Dialog.cancelButton({ label: 'Run only this cell', actions: ['only'] }),
        Dialog.okButton({ label: 'Run them first', actions: ['all'] })],
    }).launch();
    return button.actions[0];
  }
}
