// Finds the exercises in a lesson's notebook, and puts a card above each one's class, and a line at its later checks. Neither is saved.
import { TYPING_PAUSE, shielded } from './added.js';
import { element } from './element.js';
import { codeButton, drawCard } from './exercise-card.js';
import { GRADED } from './exercise-task.js';
import { UNTOUCHED } from './incidents.js';
import { onlyCode } from './java-text.js';

export const sourceOf = (widget) => widget.model?.sharedModel.getSource() ?? '';

/** It does not parse, so it is right even if a brace is missing. */
export const declares = (source, name) =>
  new RegExp(`\\b(?:class|record|enum)\\s+${name}\\b`).test(onlyCode(source));

/** A cell with a learner's class, as exercise-screen.js wants it. */
class AnswerCell {
  isStopped = false;
  /** Each has its `id` and `hash`, its `className`, this `cell`, and the widgets of its `checks`. */
  exercises = [];
  /** The widgets of the cells that it needed at its last check. */
  needed = [];

  constructor(panel, widget) {
    Object.assign(this, { panel, widget });
  }

  get source() { return sourceOf(this.widget); }

  get signature() { return [...this.needed, this.widget].map(sourceOf).join('\0'); }

  /** It is kept, because a deleted cell no longer has one. */
  get editor() { return { view: this.view ??= this.widget.editor.editor }; }

  stop() {
    this.isStopped = true;
    this.panel.sessionContext.session?.kernel?.interrupt().catch(console.warn);
  }
}

export class ExerciseCells {
  /** By widget, its AnswerCell. */
  answers = new Map();
  /** By a check's widget, its exercise. As when the notebook runs from the top, the nearest class above it counts. */
  checks = new Map();
  /** The lesson's own code, and by an exercise's id, how far the learner is. */
  originals = new Set();
  results = new Map();

  /** `open(widget)` is called with the cell whose button was clicked, and `onFound()` whenever the exercises may have changed. */
  constructor(panel, course, open, onFound) {
    Object.assign(this, { panel, open, onFound });
    course.built(panel).then(({ cells }) => {
      this.originals = new Set(cells.map(({ source }) => source));
      this.find();
    });
    course.onStanding(panel, ({ lessons }) => {
      this.results = new Map(lessons.flatMap((lesson) => lesson.exercises).map((one) => [one.exercise, one]));
      this.find();
    });
    let timer;
    panel.model.contentChanged.connect(() => {
      clearTimeout(timer);
      timer = setTimeout(() => this.find(), TYPING_PAUSE);
    });
    this.find();
  }

  has(widget) { return this.answers.has(widget) || this.checks.has(widget); }

  find() {
    if (this.panel.isDisposed) return;
    const code = this.panel.content.widgets.filter((one) => one.model?.type === 'code');
    const graded = code.map((one) => GRADED.exec(sourceOf(one).trim()) ?? []), answers = new Map(), checks = new Map();
    for (const [at, [, id, className]] of graded.entries()) {
      // A cell whose class is misspelled for the moment stays the answer.
      const above = id ? code.slice(0, at) : [], widget = above.findLast((one) => declares(sourceOf(one), className))
        ?? above.find((one) => one === this.checks.get(code[at])?.cell.widget);
      if (!widget || UNTOUCHED.test(sourceOf(widget))) continue; // an incident's repair comes after its diagnosis
      const cell = answers.get(widget) ?? this.answers.get(widget) ?? new AnswerCell(this.panel, widget);
      const exercise = [...cell.exercises, ...checks.values()]
        .find((one) => one.cell === cell && one.id === id && one.className === className)
        ?? { id, hash: `#exercise-${id}`, className, cell };
      exercise.checks = code.filter((_, other) => graded[other][1] === id);
      answers.set(widget, cell);
      checks.set(code[at], exercise);
    }
    for (const cell of answers.values()) cell.exercises = [...new Set(checks.values())].filter((one) => one.cell === cell);
    Object.assign(this, { answers, checks });
    for (const widget of code) this.mark(widget);
    this.onFound(this);
  }

  /** The first exercise of a class has its card there; any other at its first check. A check right below its class needs nothing. */
  cardAt(widget) {
    const exercise = this.checks.get(widget) ?? this.answers.get(widget)?.exercises[0], { widgets } = this.panel.content;
    if (!exercise || widget === exercise.cell.widget) return { exercise, kind: exercise && 'opener' };
    if (exercise !== exercise.cell.exercises[0] && widget === exercise.checks[0]) return { exercise, kind: 'opener' };
    return { exercise, kind: widgets[widgets.indexOf(widget) - 1] !== exercise.cell.widget && 'opener brief' };
  }

  async mark(widget) {
    const isUntouched = (cell) => Boolean(cell) && this.originals.has(cell.source), isAnswer = this.answers.has(widget);
    const isFolded = () => isUntouched(this.answers.get(widget)) && !widget.node.querySelector('.unfolded');
    widget.toggleClass('distsys-answer', isAnswer);
    widget.toggleClass('distsys-untouched', isFolded());
    widget.toggleClass('distsys-unattempted', isUntouched(this.checks.get(widget)?.cell));
    await widget.ready; // JupyterLab draws a long notebook bit by bit
    if (widget.isDisposed) return;
    const header = widget.node.querySelector('.jp-Cell-header'), { exercise, kind } = this.cardAt(widget);
    if (header.querySelector('.opener')?.dataset.kind !== kind) header.querySelector('.opener')?.remove();
    if (!kind) return;
    const card = header.querySelector('.opener') ?? header.appendChild(this.cardFor(widget, kind, isAnswer));
    // Until the lesson's code is known, every class looks edited.
    if (isAnswer && this.originals.size && !isFolded()) card.classList.add('unfolded');
    if (this.results.has(exercise.id)) drawCard(card, this.results.get(exercise.id));
  }

  cardFor(widget, kind, isAnswer) {
    const open = element('button', { className: 'open', onclick: () => this.open(widget) },
      `${kind === 'opener' ? 'Open' : 'Continue'} the exercise`);
    const card = element('div', { className: kind }, open);
    card.dataset.kind = kind;
    if (isAnswer) card.append(codeButton(card, () => this.mark(widget)));
    return shielded(card);
  }
}
