// An exercise on one screen, which covers the lesson's page and borrows the cell's editor and the statement's pictures.
import * as state from './editor/codemirror-state.js';
import * as view from './editor/codemirror-view.js';
import { element } from './element.js';
import { excerptOf, lighter } from './exercise-lights.js';
import { Screen, button, part, region } from './exercise-screen.js';
import { stageAt, statementOf } from './exercise-statement.js';
import { progress } from './record.js';
import settings from './settings.js';
import { working } from './standing.js';
import { lessonTitle } from './titles.js';
import { goToVersion, versionAbove } from './versions.js';

const address = path => new URL(path, import.meta.url), json = async path => (await fetch(address(path))).json();
/** What distsys.judge.grade.Stages prints, and the paths of the site's worked solutions. */
const [catalog, solutions] = await Promise.all([json('stages.json'), json('solutions/index.json'),
  ...['exercise', 'exercise-page', 'exercise-run'].map(name => new Promise((onload, onerror) =>
    document.head.append(element('link', { rel: 'stylesheet', href: address(`../assets/${name}.css`), onload, onerror }))))]);

/** As in exercise-page.css: below this width, the columns are stacked. */
const NARROW = matchMedia('(max-width: 60rem)');
const LESSON = settings.lessons.find(one => one.name === document.querySelector('article').dataset.lesson);
const light = lighter(state, view);

export class PageScreen extends Screen {
  excerpt = part('div', 'excerpt');
  /** By each element that the screen has borrowed from the lesson, what keeps its place. */
  placeholders = new Map();
  versionButton = button('See your earlier code', () => goToVersion(versionAbove(this.cell.place)), 'quiet');

  /** `exercise` is one of `links.all`: see exercise-links.js. */
  constructor(exercise, links) {
    const hasSolution = solutions.includes(`${exercise.id}/answer.java`);
    super(exercise, links, { catalog, hasSolution, statement: statementOf(exercise, links.all), light });
    this.element.append(
      part('div', 'top', button('← Lesson', () => links.leave(), 'quiet'), this.heading,
        this.versionButton, this.partList),
      this.taskRegion, this.hints,
      region('code', 'Your code', part('div', 'bar', element('h2', {}, exercise.className), this.status, this.restoreButton,
        button('Edit', () => this.edit(), 'quiet ex-edit')), this.excerpt, this.key),
      part('div', 'actions', this.checkButton, this.help), this.resultRegion);
  }

  get isUntouched() { return this.cell.source === this.cell.original; }

  get isNarrow() { return NARROW.matches; }

  get stageAhead() {
    const { checks } = this.exercise, later = checks[checks.indexOf(this.links.reached(this.exercise)) + 1];
    return later && stageAt(later);
  }

  isFurther({ check }) { return Boolean(check.place.closest('.further')); }

  send(question) { return this.cell.runner.answer(question); }

  loadProgress() { return progress(); }

  /** `saved` is the learner's progress. */
  open(saved) {
    if (this.isOpen) return;
    const { editor, runner } = this.cell;
    this.before = { focus: document.activeElement, title: document.title };
    document.title = `${this.title} – ${lessonTitle(LESSON)}`;
    this.covered = [...document.querySelectorAll('body > :is(header, nav), main > *')];
    for (const one of this.covered) one.inert = true;
    this.excerpt.after(this.borrow(editor.element));
    for (const place of this.fullText.querySelectorAll('.ex-picture')) place.append(this.borrow(place.picture));
    document.querySelector('main').append(this.element);
    document.documentElement.toggleAttribute('data-exercise-open', true);
    this.listeners = new AbortController();
    addEventListener('keydown', event => this.onKey(event), this.listeners);
    for (const type of ['focus', 'distsys-progress']) addEventListener(type, () => this.readProgress(), this.listeners);
    this.cell.onChange = () => this.onEdit();
    this.cell.check = this.exercise.check;
    // If the learner has deleted the goal's comment, the shift's verdict still has it.
    const starter = document.querySelector('[data-starter]')?.dataset.starter;
    if (this.cell.place.dataset.role === 'repair') this.showGoal(starter ?? this.cell.source);
    this.resume(saved);
    working(LESSON.name, { anchor: this.exercise.hash.slice(1), heading: this.title });
    (editor.element.contains(this.before.focus) && !NARROW.matches ? editor.view : this.heading).focus();
    runner.runAhead([this.exercise.check]);
  }

  /** The lesson keeps its length, so the reader returns to the same place. */
  borrow(original) {
    const placeholder = element('div', { style: `height: ${original.offsetHeight}px` });
    this.placeholders.set(original, placeholder);
    original.replaceWith(placeholder);
    return original;
  }

  close() {
    if (!this.isOpen) return;
    const { focus, title } = this.before;
    if (this.isBusy) this.cell.stop();
    this.listeners.abort();
    working(LESSON.name, null);
    this.cell.onChange = null;
    for (const [original, placeholder] of this.placeholders) placeholder.replaceWith(original);
    super.close();
    document.documentElement.toggleAttribute('data-exercise-open', false);
    for (const one of this.covered) one.inert = false;
    document.title = title;
    if (focus !== document.body) focus.focus({ preventScroll: true });
    else document.querySelector(`${this.exercise.hash} a`).focus({ preventScroll: Boolean(location.hash) });
  }

  edit() {
    this.element.classList.add('ex-editing');
    super.edit();
  }

  update() {
    super.update();
    this.versionButton.hidden = !versionAbove(this.cell.place);
  }

  judge(action, stage) { return this.cell.lesson.inTurn(this.cell, () => this.judgeNow(action, stage)); }

  async judgeNow(action, stage) {
    const { cell } = this, say = text => { this.status.textContent = text; };
    let error = cell.runner.isFresh(cell) ? null : await cell.execute(say);
    // The learner may type on while Java starts. What is kept as a passing version must be the code that was compiled.
    while (!error && !cell.isStopped && !cell.isCurrent) error = await cell.execute(say);
    this.checked = cell.signature;
    if (error || cell.isStopped) return { error };
    say(action === 'submit' ? 'Running the submission check…' : 'Checking…');
    return { result: await this.ask(action, { stage: stage.id, source: cell.source }) };
  }

  cellMessages() {
    const copies = [...this.cell.outputs.children].filter(one => !one.querySelector('script')).map(one => one.cloneNode(true));
    for (const copy of copies) {
      copy.querySelector('.again')?.addEventListener('click', () => {
        this.cell.runner.failures.forget(this.cell.obstacle);
        this.check();
      });
    }
    return copies;
  }

  /** A link leads to another cell, which is the one that failed. */
  showError(error) { super.showError(this.messages.querySelector('a') ? '' : error); }

  onChecked() {
    const { cell, result } = this;
    cell.status.textContent = result ? `${this.title}. ${result.label}` : cell.isStopped ? 'Stopped.' : 'Failed.';
    cell.lesson.markStale();
    this.element.classList.remove('ex-editing');
    if (this.isNarrow) this.verdict.scrollIntoView();
  }

  showKey(marks) {
    this.excerpt.replaceChildren(...excerptOf(marks));
    super.showKey(marks);
  }

  /** Undo does not survive a reload, so the `replaced` code is also saved as another version. */
  setCode(source, replaced) {
    const keeps = ![null, this.cell.original, source].includes(replaced);
    if (keeps) this.cell.lesson.keepVersion(this.cell.id);
    this.cell.edited(source);
    this.cell.editor.show(source);
    if (keeps) this.status.textContent = 'Your earlier code is saved.';
  }
}
