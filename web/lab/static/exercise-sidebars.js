// An exercise's place in JupyterLab: its task to the left of the notebook, and its result to the right.
import { noteCovered } from './course-panel.js';
import { element } from './element.js';

export const CLASS = 'distsys-exercise';
/** Of the width: the task's, the notebook's and the result's. A solution needs as much room as the learner's code. */
const SHARES = [0.205, 0.475, 0.32], WITH_SOLUTION = [0.195, 0.385, 0.42];

export class Sidebars {
  /** The panels that were showing before ours. */
  #covered = [];

  constructor(shell, Widget) {
    this.shell = shell;
    this.widgets = ['Task', 'Result'].map((label) => {
      const widget = new Widget({ node: element('aside', { className: CLASS, ariaLabel: `Exercise: ${label}` }) });
      widget.id = `${CLASS}-${label.toLowerCase()}`;
      Object.assign(widget.title, { label, caption: `The exercise’s ${label.toLowerCase()}` });
      return widget;
    });
  }

  get hasFocus() { return this.widgets.some(({ node }) => node.contains(document.activeElement)); }

  fill(...contents) { this.widgets.forEach(({ node }, at) => node.replaceChildren(contents[at])); }

  say(sentence) { this.fill('', element('p', {}, sentence)); }

  showResult() { if (!this.widgets[1].isVisible) this.shell.activateById(this.widgets[1].id); }

  show() {
    const { shell, widgets } = this, isNew = !widgets[0].parent;
    if (isNew) {
      this.#covered = [...shell.widgets('left'), ...shell.widgets('right')].filter((one) => one.isVisible);
      ['left', 'right'].forEach((side, at) => shell.add(widgets[at], side, { rank: 1 }));
      noteCovered(true);
    }
    for (const widget of widgets) if (!widget.isVisible) shell.activateById(widget.id);
    if (isNew) this.resize(false);
  }

  /** The shell has no method for this. The sidebars are in a SplitPanel, together with the main area. */
  resize(hasSolution) {
    let split = this.widgets[0].parent;
    while (split && !split.setRelativeSizes) split = split.parent;
    if (split?.widgets.length === SHARES.length) split.setRelativeSizes(hasSolution ? WITH_SOLUTION : SHARES);
  }

  hide() {
    const { shell, widgets: [task, result] } = this;
    if (task.isVisible) shell.collapseLeft();
    if (result.isVisible) shell.collapseRight();
    if (task.parent) noteCovered(false);
    task.parent = result.parent = null;
    for (const { id } of this.#covered.splice(0)) shell.activateById(id);
  }
}
