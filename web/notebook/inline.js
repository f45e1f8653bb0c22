// Runs cells on a lesson's page, where the reader already is. It starts sooner than the notebook and suits a phone.
import { connect } from './extensions/distsys-course/static/live.js';
import { Drafts } from './drafts.js';
import { needed } from './needs.js';
import { Session } from './session.js';

const COLORS = /\x1b\[[0-9;]*m/g;
const NOTEBOOK = new URL(document.querySelector('.start').href), PATH = NOTEBOOK.searchParams.get('path');

/** Starts when the first cell is run. Without a desk, no progress is kept. */
let session = null;
const start = () => (session ??= new Session(PATH, { DISTSYS_DESK: '' })).ready;
const lesson = fetch(new URL(`files/${PATH}`, import.meta.url)).then(response => response.json());
/** The page does not show every cell's code, so it comes from the notebook. A cell last ran as `ran`, in the worker `life`. */
const cells = lesson.then(notebook => notebook.cells
  .filter(cell => cell.cell_type === 'code' && !cell.metadata.tags?.includes('live'))
  .map(({ id, source, metadata }) => (
    { id, source, original: source, mayFail: metadata.tags?.includes('raises-exception'), ran: null, life: null, editor: null })));
const drafts = Promise.all([lesson, cells]).then(([notebook, all]) => new Drafts(PATH, notebook, (id, source) => {
  const cell = all.find(one => one.id === id);
  if (!cell || source === cell.source) return;
  const link = document.querySelector(`.run-cell[href$="&run=${CSS.escape(id)}"]`);
  if (link) new Editor(link.closest('.cell'), cell);
  cell.editor?.restore(source);
}));
/** The editor whose cell is running, or the output that is being woken. */
let running = null;

const element = (tag, properties, ...children) => {
  const made = Object.assign(document.createElement(tag), properties);
  made.append(...children);
  return made;
};

/** Adds a message of the kernel to a cell's outputs, in the form that site_cells.py gives them. */
function show(outputs, type, content) {
  if (content['text/html']) {
    // Unlike innerHTML, this runs the scripts that make a picture live.
    outputs.append(element('div', { className: 'shown' }, document.createRange().createContextualFragment(content['text/html'])));
  } else if (type === 'stream' && outputs.lastChild?.classList.contains('stream')) {
    outputs.lastChild.append(content.text);
  } else if (type !== 'saved') {
    const text = content.text ?? content['text/plain'];
    outputs.append(element('pre', { className: `printed ${type}`, tabIndex: 0 }, text.replace(COLORS, '')));
  }
}

class Editor {
  constructor(place, cell) {
    this.cell = cell;
    cell.editor = this;
    this.text = element('textarea', { className: 'code', value: cell.source, ariaLabel: 'Java code', spellcheck: false, wrap: 'off' });
    this.text.setAttribute('autocapitalize', 'off');
    this.button = element('button', { onclick: () => running === this ? this.stop() : this.run() }, 'Run');
    this.status = element('span', { role: 'status' });
    this.outputs = element('div', { className: 'outputs' }, ...place.querySelectorAll(':scope > .shown, :scope > .printed'));
    this.reset = element('button', { className: 'reset', onclick: () => this.resetIfConfirmed() }, 'Reset');
    this.text.oninput = () => this.edited();
    this.text.onkeydown = event => {
      if (event.key !== 'Enter' || !(event.shiftKey || event.ctrlKey || event.metaKey)) return;
      event.preventDefault();
      this.run();
    };
    const link = Object.assign(place.querySelector('.run-cell'), { className: '', textContent: 'Open the notebook' });
    link.onclick = async event => {
      if (event.ctrlKey || event.metaKey || event.shiftKey) return;
      event.preventDefault();
      await (await drafts).save();
      location.assign(link);
    };
    const controls = element('p', { className: 'controls' }, this.button, this.reset, this.status, link);
    place.querySelector('.code').replaceWith(this.text, controls, this.outputs);
    this.changed();
  }

  changed() {
    this.cell.source = this.text.value;
    this.text.rows = this.text.value.split('\n').length;
    this.reset.hidden = this.cell.source === this.cell.original;
  }

  edited() {
    this.changed();
    drafts.then(all => all.write(this.cell.id, this.cell.source));
  }

  /** Shows code that was saved earlier or in another tab. */
  restore(source) {
    this.text.value = source;
    this.changed();
    this.outputs.classList.add('old');
    this.status.textContent = 'This is the code that you saved. Run it to see its result.';
  }

  resetIfConfirmed() {
    if (!confirm('Replace your code in this cell with the lesson’s?')) return;
    this.text.value = this.cell.original;
    this.edited();
    this.text.focus();
    this.outputs.classList.add('old');
    this.status.textContent = 'This is the lesson’s code again.';
  }

  stop() {
    this.isStopped = true;
    session.interrupt();
  }

  async run() {
    if (running && running !== this) this.status.textContent = 'Another cell is still running.';
    if (running) return;
    running = this;
    this.isStopped = false;
    this.button.textContent = 'Stop';
    this.outputs.classList.add('old');
    this.status.textContent = 'Starting Java…';
    await start();
    const isReached = await this.runAbove();
    if (isReached) await this.runOwn();
    this.button.textContent = 'Run';
    this.status.textContent = this.isStopped ? 'Stopped.' : !isReached ? 'Not run.' : 'Done. Shift-Enter runs it again.';
    running = null;
  }

  /** From the first cell that has not run as it now reads. Returns whether they all worked. */
  async runAbove() {
    const all = await cells, above = all.slice(0, all.indexOf(this.cell));
    const first = above.findIndex(cell => cell.ran !== cell.source || cell.life !== session.worker);
    for (let i = first; first >= 0 && i < above.length && !this.isStopped; i++) {
      this.status.textContent = `Running the cells above: ${i + 1} of ${above.length}…`;
      const error = await execute(above[i], () => {});
      if (!error || above[i].mayFail || this.isStopped) continue;
      this.clear();
      show(this.outputs, 'error', { text: `A cell above this one failed:\n${error}` });
      return false;
    }
    return !this.isStopped;
  }

  async runOwn() {
    this.status.textContent = 'Running…';
    await execute(this.cell, (type, content) => {
      if (this.outputs.classList.contains('old')) this.clear();
      show(this.outputs, type, content);
    });
    if (this.outputs.classList.contains('old')) this.clear();
  }

  clear() {
    this.outputs.classList.remove('old');
    this.outputs.replaceChildren();
  }
}

/** Returns the text of the cell's error, if it has one. */
async function execute(cell, hear) {
  const { source } = cell, life = session.worker;
  let error = null;
  await session.execute(source, [], (type, content) => {
    if (type === 'error') error = content.text;
    hear(type, content);
  });
  for (const later of (await cells).slice((await cells).indexOf(cell) + 1)) later.ran = null;  // they used its old results
  Object.assign(cell, { life, ran: error && !cell.mayFail ? null : source });
  return error;
}

/** Connects an output to the kernel, if its cell has run there; promises whether it has. */
export const join = async output => Boolean(session) && connect(output, question => session.answer(question), output.closest('.cell'));

/**
 * Brings an output of the page to life. That takes its cell and the cells which declare what it uses; if those are not enough, all above.
 * `say(text)` tells the reader how far it is.
 */
export async function wake(output, say) {
  if (running) throw new Error('Another cell is still running.');
  running = output;
  try {
    const all = await cells, id = idOf(output.closest('.cell')), upTo = all.slice(0, all.findIndex(cell => cell.id === id) + 1);
    say('Starting Java…');
    await start();
    if (await join(output)) return;
    await runAll(needed(upTo), say, cell => cell.ran !== cell.source || cell.life !== session.worker);
    if (await join(output)) return;
    const error = await runAll(upTo, say, () => true);
    if (await join(output)) return;
    throw new Error(error ? `A cell that this picture needs has failed: ${error.replace(COLORS, '').split('\n')[0]}`
      : 'This picture is not what its cell makes now. Click “Change and run” above it, or reload the page.');
  } finally {
    running = null;
  }
}

/** Stops at the first error, and returns it. `isDue` is asked as late as possible, because a cell that runs makes later ones due. */
async function runAll(some, say, isDue) {
  for (const [i, cell] of some.entries()) {
    say(`Running what this picture needs: cell ${i + 1} of ${some.length}…`);
    const error = isDue(cell) && await execute(cell, () => {});
    if (error && !cell.mayFail) return error;
  }
  return null;
}

const idOf = place => new URL(place.querySelector('a[href*="run="]').href).searchParams.get('run');

/** Turns the cell with this link into an editor, and runs it. */
export async function open(link) {
  start();
  const id = idOf(link.closest('.cell')), cell = (await cells).find(one => one.id === id);
  await (await drafts).ready;
  if (cell.editor) return;  // a double click
  const editor = new Editor(link.closest('.cell'), cell);
  editor.text.focus({ preventScroll: true });
  editor.button.scrollIntoView({ block: 'nearest' });
  editor.run();
}
