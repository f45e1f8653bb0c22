// A cell on a lesson's page: its editor, its buttons and its outputs.
import { element } from './element.js';
import { connect } from './live.js';
import { copyLink } from './links-to-runs.js';
import { show } from './outputs.js';

const button = (label, onclick, className = 'quiet') => element('button', { onclick, className }, label);

export class Cell {
  editor = null;
  isRunning = false;
  shownFor = '';
  /** The cell whose failure has kept this one from running, if any. */
  obstacle = null;
  /** The cell that grades the class that this one declares. In a lab, it is that of the current part. */
  check = null;
  /** Told when the source changes, while an exercise's screen has the editor. */
  onChange = null;

  /** `saved` is the notebook's cell, `place` its element, and `lesson` has the `runner`, `write(id, source)` and `markStale(except)`. */
  constructor(saved, place, lesson) {
    const tags = saved.metadata?.tags ?? [];
    Object.assign(this, { id: saved.id, source: saved.source, original: saved.source, place, lesson });
    Object.assign(this, { isSetup: tags.includes('setup'), mayFail: tags.includes('raises-exception') });
    this.outputs = place?.querySelector('.outputs');
    this.status = element('span', { role: 'status' });
  }

  get runner() { return this.lesson.runner; }

  get isCurrent() { return this.shownFor === this.signature; }

  /** The edits on which this cell's result depends. Those for which its outputs were made are `shownFor`. */
  get signature() {
    const isEdited = cell => cell.source !== cell.original;
    return !this.runner.upTo(this).some(isEdited) ? '' : this.runner.plan(this).filter(isEdited).map(cell => `${cell.source}\0`).join('');
  }

  get isFolded() { return Boolean(this.place.querySelector(':scope > details:not([open])')); }

  get label() { return this.check ? 'Run and check' : 'Run'; }

  /** Puts buttons in place of the link to the notebook. */
  addControls() {
    this.button = button(this.label, () => this.isRunning ? this.stop() : this.start(), 'run-cell');
    this.reset = Object.assign(button('Reset', () => this.resetIfConfirmed()), { hidden: true });
    this.share = button('Copy link', () => this.copyLink());
    this.place.querySelector('.run-cell')?.replaceWith(this.button, this.reset, this.status, this.share);
    const listing = this.place.querySelector('pre.code');
    listing.addEventListener('focus', async () => listing.matches(':focus-visible') && (await this.openEditor()).view.focus());
    listing.addEventListener('click', async ({ clientX: x, clientY: y }) => {
      const { view } = await this.openEditor();
      view.dispatch({ selection: { anchor: view.posAtCoords({ x, y }, false) } });
      view.focus();
    });
  }

  openEditor() {
    return this.opening ??= import('./editor.js').then(({ Editor }) => {
      this.editor = new Editor(this.source, {
        onEdit: source => this.edited(source), onRun: () => void this.start(),
        complete: (source, cursor) => this.runner.complete(this, source, cursor),
        describe: (...question) => this.runner.describe(this, ...question),
      });
      this.place.querySelector('pre.code').replaceWith(this.editor.element);
      return this.editor;
    });
  }

  setSource(source) {
    this.place?.classList.toggle('edited', source !== this.original);
    this.source = source;
    if (this.reset) this.reset.hidden = source === this.original;
    this.onChange?.();
  }

  edited(source) {
    this.setSource(source);
    this.lesson.write(this.id, source);
    if (!this.isRunning) this.status.textContent = 'Changed, but not run yet.';
    this.runner.runAhead([this.check ?? this]);  // now only what this cell needs is worth running
    this.lesson.markStale(this);  // its own error stays readable while the reader fixes it
  }

  /** Shows code that was saved earlier, or in another tab. */
  restore(source) {
    this.setSource(source);
    if (!this.outputs) return;
    this.editor?.show(source);
    this.openEditor();
    this.lesson.markStale();
    this.status.textContent = 'This is the code that you saved. Run it to see its own result.';
  }

  resetIfConfirmed() {
    if (!confirm('Replace your code in this cell with the lesson’s?')) return;
    this.edited(this.original);
    this.editor.show(this.original);
    this.editor.view.focus();
    this.markStale();
    this.status.textContent = 'This is the lesson’s code again.';
  }

  /** Fades outputs that the code no longer gives. */
  markStale() {
    if (!this.outputs?.childElementCount || this.isRunning) return;
    const isStale = !this.isCurrent;
    if (isStale === this.outputs.inert) return;
    this.status.textContent = isStale ? 'Run this cell to see the result of your code.' : '';
    this.outputs.inert = isStale;
  }

  stop() {
    this.isStopped = true;
    if (this.lesson.running === this) this.runner.stop();
  }

  start() { return this.check ? this.lesson.exercises.check(this) : this.run(); }

  /** A cell that is asked to run while another is running waits its turn. */
  async run() {
    if (this.isRunning) return;
    Object.assign(this, { isRunning: true, isStopped: false });
    this.button.textContent = 'Stop';
    this.outputs.inert = true;
    this.status.textContent = 'Waiting for another cell…';
    const error = await this.lesson.inTurn(this, () => this.execute()).catch(String);
    this.isRunning = false;
    this.button.textContent = this.label;
    this.lesson.markStale();
    this.status.textContent = this.isStopped ? 'Stopped.' : error ? 'Failed.' : 'Done.';
    if (!this.check || error || this.isStopped) return;
    this.status.textContent = 'Checking…';
    await this.check.run();
    const points = /\d+ of \d+ points/.exec(this.check.outputs.textContent);
    if (this.status.textContent === 'Checking…') this.status.textContent = `Done. ${points ? `${points}; the` : 'The'} report is below.`;
  }

  /** Promises the text of its error, or null. `say(text)` tells the reader how far it is. */
  async execute(say = text => { this.status.textContent = text; }) {
    let isFirst = true;
    const { signature, source } = this, hear = (...message) => {
      if (isFirst) Object.assign(this.outputs, { inert: false }).replaceChildren();
      this.outputs.dataset.ran = true;
      isFirst = false;
      if (message.length) show(this.outputs, ...message);
    };
    const { cell, error } = await this.runner.run(this, { say, hear, isStopped: () => this.isStopped });
    if (cell && this.isStopped) return null;
    hear();
    Object.assign(this, { shownFor: signature, obstacle: cell });
    if (cell) {
      const where = cell.place ? 'above it' : 'in the notebook';
      hear('error', { text: `This cell needs a cell ${where}, which failed or was stopped:\n${error}` });
      const again = button('Run that cell again', () => {
        this.runner.failures.forget(cell);
        this.run();
      }, 'quiet again');
      const link = cell.place ? element('a', { href: `#${cell.place.id}` }, 'Go to that cell') : '';
      this.outputs.append(element('p', { className: 'controls' }, link, again));
      cell.editor?.mark(error);
    }
    if (this.source === source) this.editor?.mark(!cell && error || '');
    return error;
  }

  /** Connects a picture among the outputs to the kernel, if the kernel has its run. Promises whether it has. */
  async join(output) {
    const isKnown = this.isRunning ? this.runner.kernel : this.runner.isFresh(this);
    return Boolean(isKnown) && connect(output, question => this.runner.answer(question), this.place);
  }

  /** Brings a picture to life. `say(text)` tells the reader how far it is. */
  async wake(output, say) {
    if (!this.isCurrent) return this.run();
    if (await this.join(output)) return undefined;
    const { error } = await this.lesson.inTurn(this, () => this.runner.run(this, { say, hear() {} }));
    if (await this.join(output)) return undefined;
    throw new Error(error ? `A cell that this picture needs has failed: ${error.split('\n')[0]}` : 'Run this cell first.');
  }

  /** For an exercise, the link shows the verdict. */
  async copyLink() {
    const cell = this.check ?? this;
    const outputs = cell.isCurrent ? [...cell.outputs.querySelectorAll('distsys-live')] : [];
    const { path: lesson, packs } = this.runner, steps = outputs.map(one => one.steps?.() ?? []);
    await copyLink({ lesson, cells: this.runner.sources(cell), steps, packs }, this.status);
  }
}
