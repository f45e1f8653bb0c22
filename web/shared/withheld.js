// In a notebook, keeps a result out of sight while the guess that it answers is open. The cell
// still runs, because later cells may need it.
import { element } from './element.js';

const WITHHELD = 'distsys-withheld', UNKNOWN = 'distsys-guesses-unknown';
// With display: none, a picture would lay itself out for a width of zero.
const CSS = `.${WITHHELD} > .jp-Cell-outputWrapper {
  visibility: hidden; height: 0; min-height: 0; margin: 0; overflow: hidden;
}
.${UNKNOWN} .jp-Cell-outputWrapper { visibility: hidden; }
.distsys-spoiler {
  display: none; margin: 6px 0 6px 46px; padding: 8px 12px; border-radius: 8px;
  border: 1px dashed var(--jp-border-color1); color: var(--jp-content-font-color2);
}
.${WITHHELD}:not(.jp-mod-noOutputs, .distsys-muted) > .distsys-spoiler { display: block; }
.distsys-spoiler button {
  margin-left: 12px; padding: 0; border: 0; background: none; color: var(--jp-content-link-color);
  font: inherit; text-decoration: underline; cursor: pointer;
}`;
document.head.append(element('style', {}, CSS));

const hasFailed = ({ outputs }) =>
  Array.from({ length: outputs.length }, (_, at) => outputs.get(at).type).includes('error');

const squeezed = source => source.replace(/\s+/g, '');

/** Hides a notebook's saved outputs until it is known which of them are answers. */
export function hideOutputsUntil({ content }, known) {
  content.addClass(UNKNOWN);
  return known.finally(() => content.removeClass(UNKNOWN));
}

export class Withheld {
  #notes = new WeakSet();

  /**
   * `built` are the lesson's code cells, as tools/course/content/previews.py describes them. The
   * `guesses` have `isOpen(key)` and `peek(key)`.
   */
  constructor({ content, model }, built, guesses) {
    Object.assign(this, { notebook: content, built, guesses });
    this.spoilers = built.filter(one => one.withholds.length)
      .map(({ source, withholds }) => ({
        code: squeezed(source), lastLine: squeezed(source.trim().split('\n').at(-1)), withholds,
      }));
    model.contentChanged.connect(() => this.update());
    content.node.addEventListener('click', ({ target }) => this.#hearClick(target), true);
  }

  /** An edited cell still gives the answer away, so it is known by its id too. */
  #originalOf({ model }) {
    if (model?.type !== 'code') return undefined;
    const source = model.sharedModel.getSource().trim();
    const same = this.built.filter(one => one.source.trim() === source);
    return (same.length ? same : this.built).find(one => one.id === model.id) ?? same[0];
  }

  /** Splitting or merging gives a cell a new id, but keeps the code that shows the result. */
  #spoilersIn({ model }) {
    const code = model?.type === 'code' && squeezed(model.sharedModel.getSource());
    if (!code) return [];
    return this.spoilers.filter(one => code.includes(one.code)
      || one.code.endsWith(code) && code.endsWith(one.lastLine));
  }

  #openFor(widget) {
    const original = this.#originalOf(widget);
    return (original ? [original] : this.#spoilersIn(widget)).flatMap(one => one.withholds)
      .filter(key => this.guesses.isOpen(key));
  }

  peekAt(widget) { this.#openFor(widget).forEach(key => this.guesses.peek(key)); }

  update() {
    if (this.notebook.isDisposed) return;
    for (const widget of this.notebook.widgets) {
      const isWithheld = this.#openFor(widget).length > 0 && !hasFailed(widget.model);
      widget.toggleClass(WITHHELD, isWithheld);
      if (isWithheld && !this.#notes.has(widget)) this.#addNote(widget);
    }
  }

  async #addNote(widget) {
    this.#notes.add(widget);
    const goToGuess = () => {
      const [key] = this.#openFor(widget), { widgets } = this.notebook;
      const asking = widgets.find(one => this.#originalOf(one)?.guess?.key === key);
      if (!asking) return;
      this.notebook.activeCellIndex = widgets.indexOf(asking);
      this.notebook.scrollToCell(asking, 'center');
    };
    const note = element('p', { className: 'distsys-spoiler' },
      'This result would give away the answer to a question above.',
      element('button', { onclick: goToGuess }, 'Make your guess'),
      element('button', { onclick: () => this.peekAt(widget) }, 'Show it without guessing'));
    note.dataset.lmSuppressShortcuts = 'true';
    // A click must not select the cell, which would move the button away.
    note.addEventListener('mousedown', event => {
      event.stopPropagation();
      event.preventDefault();
    });
    await widget.ready;
    if (!widget.isDisposed) widget.node.append(note);
  }

  /** tools/course/content/copies.py folds the prose that explains an answer. */
  #hearClick(target) {
    if (!target.closest('summary')?.textContent.startsWith('Answer to: ')) return;
    const { widgets } = this.notebook;
    const above = widgets.slice(0, widgets.findIndex(({ node }) => node.contains(target)));
    const key = above.map(one => this.#originalOf(one)?.guess?.key).findLast(Boolean);
    // After the click has opened the fold, or it would close it again.
    if (key && this.guesses.isOpen(key)) setTimeout(() => this.guesses.peek(key));
  }
}
