// Turns a lesson's page into a place to work: its cells run, and what the reader writes is saved in their copy of the notebook.
import { moved } from '../assets/pictures.js';
import { text } from './cell-text.js';
import { Cell } from './cell.js';
import { order } from './combine.js';
import { Drafts } from './drafts.js';
import { ExerciseLinks } from './exercise-links.js';
import { Runner, savesData } from './runner.js';
import { showVersions } from './versions.js';
import { WrittenForm, boxesIn } from './written.js';

const PATH = document.querySelector('article').dataset.notebook;
/** Cells get their editors, and run ahead, from this far away. */
const NEAR = { rootMargin: '100% 0px' }, FEWEST_AHEAD = 4;
const NEVER_RUN = ['live', 'recorded'];

const notebook = await (await fetch(new URL(`files/${PATH}`, import.meta.url))).json();
const placeOf = id => document.querySelector(`[data-cell="${CSS.escape(id)}"]`);
let turns = Promise.resolve();

const lesson = {
  running: null,
  write: (id, source) => drafts.write(id, source),
  keepVersion: id => drafts.keepVersion(id),
  markStale: except => cells.forEach(cell => cell === except || cell.markStale()),
  inTurn(cell, work) {
    const result = turns.then(() => work(lesson.running = cell)).finally(() => { lesson.running = null; });
    turns = result.catch(() => {});
    return result;
  },
};
const cells = notebook.cells.filter(cell => cell.cell_type === 'code' && !cell.metadata.tags?.some(tag => NEVER_RUN.includes(tag)))
  .map(cell => new Cell(cell, placeOf(cell.id), lesson));
const shown = cells.filter(cell => cell.outputs);
/** An exercise's screen may have borrowed its outputs. */
const cellOf = part => shown.find(cell => cell.place.contains(part) || cell.outputs.contains(part));
lesson.runner = new Runner(PATH, cells, cell => {
  for (const output of cell.outputs?.querySelectorAll('distsys-live') ?? []) join(output).catch(() => {});
});

lesson.exercises = new ExerciseLinks(shown);
for (const { cell, check } of lesson.exercises.all) cell.check ??= check;
for (const cell of shown) cell.addControls();

/** By the id of an answer's cell, its form. */
const answers = new Map();
const prompt = id => text(notebook.cells.find(cell => cell.id === id));
/** Cells that the learner has added in the notebook are not shown, but an answer may need them. */
const added = new Map();
const drafts = new Drafts(PATH, notebook, saved => {
  const versions = drafts.otherVersions.filter(one => placeOf(one.owner));
  showVersions(versions, placeOf, drafts);
  const code = saved.filter(one => one.cell_type === 'code' && !versions.some(({ id }) => id === one.id));
  lesson.runner.cells = order(cells, code.map(one => cells.find(cell => cell.id === one.id) ?? addedCell(one)).filter(Boolean));
  for (const cell of cells) {
    const own = code.find(one => one.id === cell.id);
    if (own && text(own) !== cell.source) cell.restore(text(own));
  }
  showAnswers(saved);
});

function showAnswers(saved) {
  for (const [id, form] of answers) {
    const own = saved.find(one => one.id === id);
    form.show(own && text(own) !== prompt(id) ? text(own) : '');
  }
}

/** The form replaces the page's own box, the table of a summary's boxes, and the fold with our answer. */
function addForm(area) {
  const { id, dataset: { cell }, parentElement: question, nextElementSibling: fold } = area, boxes = boxesIn(question);
  const form = new WrittenForm(boxes, fold, words => drafts.write(cell, words || prompt(cell)), drafts.keeper);
  form.element.id = id;
  form.element.dataset.cell = cell;
  area.replaceWith(form.element);
  for (const replaced of [fold, boxes.table?.parentElement]) replaced?.remove();
  answers.set(cell, form);
}

function addedCell(saved) {
  if (notebook.cells.some(one => one.id === saved.id)) return null;
  if (!added.has(saved.id)) added.set(saved.id, { id: saved.id, original: null, isAdded: true });
  return Object.assign(added.get(saved.id), { source: text(saved) });
}

await drafts.ready;
document.querySelectorAll('textarea[data-cell]').forEach(addForm);
showAnswers(drafts.cells);
lesson.exercises.listen();

const shift = document.querySelector('.shift'), room = shift && cellOf(shift.firstElementChild);
if (room) await import('./incident.js').then(({ Incident }) => new Incident(shift, room).listen());

/** Promises whether the output is live now. It is not if the kernel does not have its run yet. */
export async function join(output) {
  const cell = cellOf(output), isLive = cell && (cell.isRunning || cell.isCurrent) && await cell.join(output);
  if (isLive) output.querySelector(':scope > .controls')?.remove();
  return Boolean(isLive);
}

export const wake = (output, say) => cellOf(output).wake(output, say);
export const run = link => shown.find(cell => cell.id === new URL(link.href).searchParams.get('run')).start();
export const save = () => drafts.save();

/** Gets the cells around the reader ready, the nearest first. Editors wait until the reader has `moved`. */
export function followReader() {
  const near = new Set();
  const isAhead = ({ place }) => !place.closest('.further:not([open])')
    && (place.closest('details:not([open])') ?? place).getBoundingClientRect().bottom > 0;
  const observer = new IntersectionObserver(entries => {
    for (const { target, isIntersecting } of entries) near[isIntersecting ? 'add' : 'delete'](cellOf(target));
    if (lesson.exercises.current) return;  // the kernel is kept free for its checks
    if (!savesData) moved.then(() => near.forEach(cell => cell.isFolded || cell.openEditor().catch(() => {})));
    if (room) return;
    // While the reader is still in the opening prose, the next cells are worth having.
    const next = shown.filter(isAhead).filter((cell, index) => index < FEWEST_AHEAD || near.has(cell));
    lesson.runner.runAhead([...new Set([...next, ...near])]);
  }, NEAR);
  for (const cell of shown) observer.observe(cell.place);
  if (room) lesson.runner.runAhead([room]);  // and no other cell, since an action would have to wait for it
}
