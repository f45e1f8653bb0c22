// Shows the installed lesson's outputs under cells that have not run. They are no part of the notebook's model, so they are never
// saved or signed, and nothing from the learner's file is rendered as trusted.
import { cellsOf, loadPlanner, originalsOf } from './planning.js';
import { addScripts } from './scripts.js';

/** In milliseconds. Planning a whole lesson takes too long to do at every key. */
const TYPING_PAUSE = 300;

const hasResult = ({ model }) => model.outputs.length > 0 || model.executionCount !== null;

class Previews {
  /** By a cell's widget, the area that shows its preview. */
  areas = new Map();

  constructor(panel, built, outputarea) {
    Object.assign(this, { panel, built, outputarea });
  }

  /** By a cell's widget, its outputs in the lesson. They hold only while all the code that they depend on is the lesson's. */
  async wanted() {
    const isAsBuilt = (cells) => cells.length === this.built.length && cells.every((one, at) => one.source === this.built[at].source);
    const planner = isAsBuilt(cellsOf(this.panel.content)) ? null : await loadPlanner();
    if (this.panel.isDisposed) return new Map();
    const cells = cellsOf(this.panel.content), originals = originalsOf(cells, this.built), analysis = planner?.analyze(cells);
    const present = new Set(originals.values());
    this.builtAnalysis ??= planner?.analyze(this.built);
    const isUnchanged = (cell, at) => !planner ? cells.slice(0, at + 1).every((one, index) => one.source === this.built[index]?.source)
      : analysis.get(cell).plan.every((one) => originals.get(one))
        && this.builtAnalysis.get(originals.get(cell)).plan.every((one) => present.has(one));
    return new Map(cells.filter(isUnchanged).map((cell) => [cell.widget, originals.get(cell).outputs])
      .filter(([widget, outputs]) => outputs.length && !hasResult(widget)));
  }

  async update() {
    if (this.panel.isDisposed) return;
    const wanted = await this.wanted();
    this.remove((widget) => !wanted.has(widget));
    for (const [widget, outputs] of wanted) if (!this.areas.has(widget)) this.add(widget, outputs);
  }

  remove(isObsolete) {
    for (const [widget, area] of this.areas) {
      if (!widget.isDisposed && !isObsolete(widget)) continue;
      area.dispose();
      this.areas.delete(widget);
    }
  }

  async add(widget, outputs) {
    const { OutputArea, OutputAreaModel } = this.outputarea;
    const area = new OutputArea({ model: new OutputAreaModel({ trusted: true }), rendermime: this.panel.content.rendermime });
    area.addClass('distsys-preview');
    this.areas.set(widget, area);
    await widget.ready; // JupyterLab draws a long notebook bit by bit
    if (area.isDisposed || widget.isDisposed) return;
    widget.layout.addWidget(area);
    for (const output of outputs) area.model.add({ ...output, execution_count: null });
  }
}

/** `outputarea` is the module @jupyterlab/outputarea. */
export async function showPreviews(panel, course, outputarea) {
  const [{ cells, scripts }] = await Promise.all([course.built(panel), panel.context.ready]);
  if (panel.isDisposed) return;
  addScripts(scripts);
  const previews = new Previews(panel, cells, outputarea);
  let timer;
  panel.model.contentChanged.connect(() => {
    queueMicrotask(() => previews.remove(hasResult));
    clearTimeout(timer);
    timer = setTimeout(() => previews.update(), TYPING_PAUSE);
  });
  await previews.update();
}
