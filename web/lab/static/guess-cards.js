// A guess is one click: it needs no kernel, and brings out its result and its explanation.
import { addTo, shielded, whenRendered } from './added.js';
import { element } from './element.js';
import {
  PEEKED, factsOf, guessForm, isOpenIn, lock, lockedWord, onGuess, showOutcome,
} from './guess.js';
import { cellsOf, originalsOf } from './planning.js';

/** How tools/course/content/copies.py begins the fold with an explanation. */
const FOLD = '<details><summary>Answer to: ';
const foldsIn = (node) => [...node.querySelectorAll('details')]
  .filter((fold) => fold.firstElementChild?.textContent.startsWith('Answer to: '));
let names = 0;

export class Guesses {
  /** By a cell's widget, its form. */
  forms = new Map();
  /** The keys of the questions that the reader has guessed or peeked at in this view. */
  answered = new Set();
  /** By a Markdown cell with a folded explanation, the key of its question. */
  explanations = new Map();

  /** `built` has the lesson's code cells, and `saved` the learner's progress. */
  constructor(panel, course, built, { saved, onChange }) {
    Object.assign(this, { panel, course, built, onChange, lesson: course.nameOf(panel) });
    this.saved = saved;
    // A guess may also come from a cell, or from another tab.
    course.onStanding(panel, async () => {
      this.saved = await course.facts.read();
      if (this.openKeys().length < this.shownOpen) onChange();
    });
  }

  /** Whether the outputs of this cell of the lesson give nothing away. */
  allows({ isAnswer, awaits }) {
    return !isAnswer || awaits.length > 0 && !awaits.some((key) => this.isOpen(key));
  }

  openKeys() {
    return this.built.flatMap(({ guess }) => guess && this.isOpen(guess.key) ? [guess.key] : []);
  }

  update() {
    if (this.panel.isDisposed) return;
    this.shownOpen = this.openKeys().length;
    const cells = cellsOf(this.panel.content), originals = originalsOf(cells, this.built);
    const guesses = new Map(cells.map((cell) => [cell.widget, originals.get(cell)?.guess]));
    for (const [widget, form] of this.forms) {
      if (!guesses.get(widget) && this.forms.delete(widget)) form.remove();
    }
    let key;
    for (const widget of this.panel.content.widgets) {
      const guess = guesses.get(widget), isProse = widget.model.type === 'markdown';
      key = guess?.key ?? key;
      if (guess) this.restore(this.forms.get(widget) ?? this.add(widget, guess));
      if (key && isProse && widget.model.sharedModel.getSource().includes(FOLD)) {
        this.explain(widget, key);
      }
    }
  }

  add(widget, guess) {
    const form = shielded(guessForm(guess, `distsys-guess-${++names}`));
    const skip = () => this.guess(guess.key, PEEKED, form).then(() => showOutcome(form));
    form.append(element('button', { onclick: skip }, 'Show the answer without guessing'));
    onGuess(form, async (word, option) => {
      const shown = this.guess(guess.key, word, form);
      option.focus({ preventScroll: true }); // so that Shift-Enter goes on from here
      await shown;
      requestAnimationFrame(() => showOutcome(form));
    });
    this.forms.set(widget, form);
    addTo(widget, form);
    return form;
  }

  restore(form) {
    const word = !form.matches('.locked') && lockedWord(form, this.lesson, this.saved);
    if (word) lock(form, word);
  }

  /** Promises that the result is shown. A question whose cell has been edited has no `form`. */
  guess(key, word, form) {
    if (form) lock(form, word);
    this.settle(key, word, form);
    return this.onChange();
  }

  async settle(key, word, form) {
    this.answered.add(key);
    const first = form && lockedWord(form, this.lesson, await this.course.facts.read());
    if (first) lock(form, first); // another tab was first
    else this.course.facts.add(factsOf(key, word, this.lesson));
  }

  isOpen(key) {
    return !this.answered.has(key) && isOpenIn(this.built, key, this.lesson, this.saved);
  }

  peek(key) {
    this.guess(key, PEEKED, [...this.forms.values()].find(({ dataset }) => dataset.key === key));
  }

  /** Opens the fold once the guess is made. */
  explain(widget, key) {
    const open = (node) => {
      if (this.isOpen(this.explanations.get(widget))) return;
      for (const fold of foldsIn(node)) {
        Object.assign(fold, { open: true, className: 'distsys-explanation' });
      }
    };
    const isNew = !this.explanations.has(widget);
    this.explanations.set(widget, key);
    open(widget.renderer.node);
    if (isNew) whenRendered(widget, open);
  }
}
