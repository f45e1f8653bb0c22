// A written question's form. It reads and writes the answer's cell, which stays plain Markdown.
import { addTo, rendered, shielded, whenRendered } from './added.js';
import { keeperOf } from './autosave.js';
import { writtenAside } from './cell-text.js';
import { SILENT } from './plumbing.js';
import { WrittenForm, boxesIn } from './written.js';

/** As in tools/course/content/copies.py. */
const NO_ANSWER = '*Your answer: a double click on this line opens the cell.*';

const sourceOf = ({ model }) => model.sharedModel.getSource();
const isOtherVersion = (widget) =>
  writtenAside({ cell_type: widget.model.type, source: sourceOf(widget) }) !== null;
const hasTag = ({ model }, wanted) =>
  model.type === 'markdown' && [model.getMetadata('tags')].flat().some(wanted);

async function addForm(panel, question, answer, model) {
  const notebook = panel.content;
  const [asked, ours] = await Promise.all([question, model]
    .map((widget) => rendered(notebook, sourceOf(widget))));
  const write = (text) => answer.model.sharedModel.setSource(text || NO_ANSWER);
  const form = new WrittenForm(boxesIn(asked), ours.querySelector('details'), write,
    keeperOf(panel));
  const read = () => form.show(sourceOf(answer) === NO_ANSWER ? '' : sourceOf(answer));
  read();
  // Setting a source first empties it.
  answer.model.contentChanged.connect(() => queueMicrotask(() => answer.isDisposed || read()));
  whenRendered(question, (node) => boxesIn(node).table?.classList.add('distsys-boxes'));
  answer.addClass('distsys-written');
  model.addClass(SILENT);
  notebook.node.dispatchEvent(new Event('distsys-cells-hidden', { bubbles: true }));
  answer.disposed.connect(() => model.removeClass(SILENT));
  await addTo(answer, shielded(form.element));
}

/** Only where the three cells are as the course gave them: a question, an answer, and ours. */
export function addWrittenForms(panel) {
  const { content } = panel;
  for (const [at, answer] of content.widgets.entries()) {
    const question = content.widgets.slice(0, at).findLast((one) => !isOtherVersion(one));
    const model = content.widgets[at + 1];
    const isAsked = question && hasTag(question, (tag) => /^written:/.test(tag));
    if (isAsked && hasTag(answer, (tag) => /^answer:/.test(tag)) && model
      && sourceOf(model).startsWith('<details><summary>')) {
      addForm(panel, question, answer, model).catch(console.warn);
    }
  }
}
