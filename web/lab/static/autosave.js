// How JupyterLab saves a lesson. By itself it waits for minutes, and if the file has changed
// meanwhile, it asks which of the two versions to lose.
import { says } from './cell-text.js';
import { editsSince, withEdits } from './edits.js';
import { FACT_EVENTS, Facts } from './facts.js';
import { Keeper } from './keeper.js';
import { counted, notice, withdraw } from './notice.js';
import { notebookOf, showCells, textsIn } from './shared-cells.js';

/** By context, which all views of a notebook share. */
const files = new WeakMap();
const failing = new Set();
const stampOf = ({ last_modified, size }) => `${last_modified} ${size}`;
const saysTheSame = (cells, others) =>
  cells.length === others.length && cells.every((cell, at) => says(cell) === says(others[at]));

/** One notice serves all keepers. */
function warnOfFailures(keeper) {
  keeper.addEventListener('change', () => {
    failing[keeper.isUnsaved && keeper.problem ? 'add' : 'delete'](keeper);
    const [problem] = [...failing].map((one) => one.problem);
    if (!problem) return withdraw('saving');
    // Without a response, this is a ServerConnection.NetworkError, which extends TypeError.
    const why = problem instanceof TypeError ? 'The server does not respond.' : problem.message;
    return notice('saving', `Your latest work is not saved yet. ${why} This browser keeps it, `
      + 'and will save it as soon as it can.', { alarm: true });
  });
}

/** https://jupyter-server.readthedocs.io/en/latest/developers/contents.html */
class LessonFile {
  /** The cells that the file is known to have held, and then those that were sent since. */
  versions = [];
  /** Counts all changes, outputs included. */
  revision = 0;
  isReading = true;

  constructor(context, contents, name, savesItself) {
    Object.assign(this, { context, contents, savesItself, keeper: new Keeper(name, this) });
    warnOfFailures(this.keeper);
    const others = this.others = new BroadcastChannel(name), refresh = () => this.refresh();
    others.onmessage = refresh;
    addEventListener('focus', refresh);
    // JupyterLab has asked the learner whether to save.
    context.disposed.connect(() => {
      removeEventListener('focus', refresh);
      others.close();
      this.keeper.discard();
      this.keeper.close();
    });
    // A save that overtakes a rename would bring the old file back.
    const rename = contents.rename.bind(contents);
    const isMoved = (from) => !context.isDisposed && `${context.path}/`.startsWith(`${from}/`);
    contents.rename = (from, to) =>
      isMoved(from) ? this.exclusively(() => rename(from, to)) : rename(from, to);
    const revert = context.revert.bind(context);
    context.revert = () => this.load(revert());
    context.save = async () => {
      this.keeper.changed();
      await this.keeper.save();
      if (this.keeper.problem) throw this.keeper.problem;
    };
    context.model.contentChanged.connect(() => this.hearChange());
    this.load(context.ready).then(() => this.keeper.recover());
  }

  get cells() { return textsIn(this.context.model.sharedModel); }

  async load(loading) {
    this.isReading = true;
    await loading.finally(() => { this.isReading = false; });
    this.versions = [this.known = this.cells];
    this.stamp = stampOf(this.context.contentsModel);
    this.keeper.discard();
  }

  /** New outputs alone are left to JupyterLab's own timer, since they can be large. */
  hearChange() {
    if (this.isReading || this.context.isDisposed) return;
    this.revision++;
    const before = this.known;
    this.known = this.cells;
    if (!saysTheSame(before, this.known)) this.keeper.changed();
  }

  unsaved() {
    const edits = editsSince(this.versions, this.cells);
    return edits.length ? edits : null;
  }

  recover(edits) { this.show(withEdits(this.cells, edits)); }

  show({ cells, both }) {
    this.isReading = true;
    showCells(this.context.model.sharedModel, cells);
    this.isReading = false;
    this.known = this.cells;
    if (!both) return;
    notice('both', `You changed ${counted(both, 'cell')} here and somewhere else. `
      + 'Both versions were kept, and the lower one counts.');
  }

  /** Among this browser's tabs. Plain HTTP has no locks. */
  exclusively(action) {
    if (navigator.locks) return navigator.locks.request(this.others.name, action);
    return this.turn = Promise.allSettled([this.turn]).then(action);
  }

  refresh() { this.exclusively(() => this.takeIn()).catch(() => {}); }

  /** Shows what another tab, an import or an editor has saved. */
  async takeIn() {
    const { path, model } = this.context;
    const isMissing = (problem) => problem.response?.status === 404 || Promise.reject(problem);
    const about = await this.contents.get(path, { content: false }).catch(isMissing);
    if (about === true || stampOf(about) === this.stamp) return;
    const file = await this.contents.get(path, { type: 'notebook', content: true });
    if (this.isReading || this.context.isDisposed) return;
    // The file's outputs may be someone else's, and must not get a trusted cell's rights.
    const saved = file.content.cells.map((cell) => cell.cell_type !== 'code' ? cell
      : { ...cell, outputs: [], execution_count: null });
    if (!this.versions.some((cells) => saysTheSame(cells, saved))) {
      const { dirty } = model;
      this.show(withEdits(saved, editsSince(this.versions, this.cells)));
      model.dirty = dirty;
      this.versions = [saved];
      this.keeper.redraft();
    }
    this.stamp = stampOf(file);
  }

  exchange() {
    return this.exclusively(async () => {
      await this.context.ready;
      await this.takeIn();
      if (!this.keeper.isUnsaved) return;
      const { revision, cells, context: { model, path } } = this;
      // The response may get lost although the file is written.
      this.versions = [this.versions[0], ...this.versions.slice(1).slice(-1), cells];
      this.keeper.redraft();
      const file = { type: 'notebook', format: 'json', content: notebookOf(model) };
      this.stamp = stampOf(await this.contents.save(path, file));
      this.versions = [cells];
      if (revision === this.revision) model.dirty = false;
      if (!this.context.isDisposed) this.others.postMessage('saved');
    });
  }
}

/** The Keeper of a lesson; undefined if real-time collaboration saves it. */
export const keeperOf = ({ context }) => files.get(context)?.keeper;

/** `desk` tells this desk from others that the same address has served. */
export function keepLesson({ context }, { commands, serviceManager: { contents } }, desk) {
  if (files.has(context) || context.model.collaborative) return;
  const isOn = () => commands.isToggled('docmanager:toggle-autosave');
  files.set(context, new LessonFile(context, contents, `${desk} ${context.path}`, isOn));
}

/** Returns the Facts of a Course. */
export function keepFacts(course, desk) {
  const facts = new Facts(`${desk} progress`,
    { read: () => course.saved(), add: (some) => course.record(some) });
  warnOfFailures(facts.keeper);
  for (const type of FACT_EVENTS) addEventListener(type, (event) => facts.hear(event));
  return facts;
}
