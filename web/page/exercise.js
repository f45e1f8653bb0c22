// An exercise on one screen: its stages and task, the cell's own editor, the verdict and the run behind it.
import { element } from './element.js';
import { excerptOf, light, marksOf } from './exercise-lights.js';
import { isSolved } from './exercise-links.js';
import { RunPanel } from './exercise-run.js';
import { goalIn, stageAt, statementOf, taskOf, withCode } from './exercise-task.js';
import { counted } from './notice.js';
import { progress } from './record.js';
import { remembered } from './remembered.js';
import settings from './settings.js';
import { working } from './standing.js';
import { goToVersion, versionAbove } from './versions.js';

const address = path => new URL(path, import.meta.url), json = async path => (await fetch(address(path))).json();
/** What distsys.judge.grade.Stages prints, and the paths of the site's worked solutions. */
const [catalog, solutions] = await Promise.all([json('stages.json'), json('solutions/index.json'),
  ...['exercise', 'exercise-run'].map(name => new Promise((onload, onerror) =>
    document.head.append(element('link', { rel: 'stylesheet', href: address(`../assets/${name}.css`), onload, onerror }))))]);

/** As in exercise.css: below this width, the columns are stacked. */
const NARROW = matchMedia('(max-width: 60rem)');
const SIGNS = { passed: '✓', failed: '✗', untested: '–' };
const LESSON = settings.lessons.find(one => one.name === document.querySelector('article').dataset.lesson);

/** Without its lesson's number. */
const titleOf = id => catalog[id].title.replace(/^\d\w* · (.)/, (_, first) => first.toUpperCase())
  .replace(/^\d\w* ([A-Z]) · /, 'Part $1: ');
const letter = index => String.fromCharCode('A'.charCodeAt(0) + index);
const part = (tag, name, ...children) => element(tag, { className: `ex-${name}` }, ...children);
const button = (label, onclick, kind = 'plain') => element('button', { onclick, className: `ex-${kind}` }, label);
const region = (name, ariaLabel, ...children) => Object.assign(part('section', name, ...children), { ariaLabel });
const sign = (state, text = SIGNS[state]) =>
  element('span', { className: `ex-sign ex-${state}`, ...state in SIGNS && { role: 'img', ariaLabel: state } }, text);

/** Replaces a list's items. If one had the focus, its successor gets it. */
function refill(list, items) {
  const focused = [...list.children].findIndex(item => item.contains(document.activeElement));
  list.replaceChildren(...items.map(item => element('li', {}, item)));
  items[focused]?.focus({ preventScroll: true });
}

export class Screen {
  /** The engine's last verdict, its `row` that is shown, and the cell's signature when it was `checked`. */
  result = null;
  row = null;
  checked = null;
  /** The words of the verdict that is shown. */
  said = null;
  /** The code that Restore or a solution has replaced. */
  replaced = null;
  isBusy = false;

  stageList = Object.assign(part('ol', 'stages'), { ariaLabel: 'Stages' });
  partList = part('ol', 'parts');
  task = part('div', 'brief');
  goal = part('div', 'brief ex-goal');
  hints = Object.assign(part('div', 'hints'), { role: 'status', tabIndex: -1 });
  status = Object.assign(part('span', 'status'), { role: 'status' });
  verdict = Object.assign(part('div', 'verdict'), { role: 'status', tabIndex: 0 });
  onward = part('div', 'onward');
  messages = part('div', 'messages');
  rows = Object.assign(part('ul', 'rows'), { ariaLabel: 'What was checked', tabIndex: 0 });
  excerpt = part('div', 'excerpt');
  key = part('p', 'key');
  placeholder = element('div', {});
  checkButton = button('', () => this.isBusy ? this.cell.stop() : this.check(), 'primary ex-check');
  restoreButton = button('', () => this.restore(), 'quiet');
  versionButton = button('See your earlier code', () => goToVersion(versionAbove(this.cell.place)), 'quiet');
  solutionButton = button('Show a solution', () => this.offerSolution());

  /** `exercise` is one of `links.all`: see exercise-links.js. */
  constructor(exercise, links) {
    const title = titleOf(exercise.id), { stages } = catalog[exercise.id], hasSolution = solutions.includes(`${exercise.id}/answer.java`);
    Object.assign(this, { exercise, links, title, stages, hasSolution, cell: exercise.cell, isStaged: stages.length > 1 });
    this.run = new RunPanel(this.cell.runner, () => this.showLines());
    this.heading = element('h1', { tabIndex: -1 }, title);
    const statement = statementOf(exercise, links.all);
    const fullText = this.isStaged ? part('details', 'statement', element('summary', {}, 'The full statement'), ...statement)
      : part('div', 'statement', ...statement);
    fullText.ontoggle = () => fullText.open && fullText.scrollIntoView();
    this.element = part('div', 'screen',
      part('div', 'top', button(`← Lesson ${LESSON.name.split('-')[0]}`, () => links.leave(), 'quiet'), this.heading,
        this.versionButton, this.partList),
      Object.assign(region('task', 'Task', ...this.isStaged ? [this.stageList, this.task] : [], this.goal, fullText), { tabIndex: 0 }),
      this.hints,
      region('code', 'Your code', part('div', 'bar', element('h2', {}, exercise.className), this.status, this.restoreButton,
        button('Edit', () => this.edit(), 'quiet ex-edit')), this.excerpt, this.key),
      part('div', 'actions', this.checkButton, part('div', 'help', button('Hint', () => this.hint()), this.solutionButton)),
      region('result', 'Result', this.verdict, this.onward, this.messages, this.run.element, this.rows));
    this.say('new', 'Not checked yet', 'Write your code, then check it.',
      'Shift-Enter checks it too. You can check as often as you like, and step through what your code did.');
  }

  get isOpen() { return this.element.isConnected; }

  get isStale() { return this.checked !== null && this.checked !== this.cell.signature; }

  /** The stage after the one that has just passed, unless the exercise is solved. */
  get following() { return this.result?.passed && !this.result.solved && this.stages.find(one => one.id === this.result.next); }

  get saved() { return this.progress.exercises?.[this.exercise.id] ?? {}; }

  /** The stage whose passing version Restore offers, as its `source` and a `label`. The parts of a lab share one class. */
  get restorable() {
    const parts = this.links.partsOf(this.cell);
    const versions = parts.slice(0, parts.indexOf(this.exercise) + 1).flatMap(({ id }, at) => {
      const isOwn = id === this.exercise.id, stages = isOwn ? this.stages.slice(0, this.numberOf(this.stage)) : catalog[id].stages;
      return stages.map((stage, index) => ({
        source: this.progress.exercises?.[id]?.stages?.[stage.id]?.source,
        label: !isOwn ? `part ${letter(at)}` : this.isStaged ? `stage ${index + 1}` : 'what passed',
      }));
    });
    return versions.findLast(one => typeof one.source === 'string');
  }

  numberOf(stage) { return this.stages.indexOf(stage) + 1; }

  isDone(stage) { return isSolved(this.saved) && !this.saved.stagesOpen || Boolean(this.saved.stages?.[stage.id]); }

  /** `saved` is the learner's progress. */
  open(saved) {
    if (this.isOpen) return;
    const { editor, runner } = this.cell;
    this.progress = saved;
    this.before = { focus: document.activeElement, title: document.title };
    document.title = `${this.title} – ${LESSON.title}`;
    this.covered = [...document.querySelectorAll('body > :is(header, nav), main > *')];
    for (const one of this.covered) one.inert = true;
    // The lesson keeps its length, so the reader returns to the same place.
    this.placeholder.style.height = `${editor.element.offsetHeight}px`;
    editor.element.replaceWith(this.placeholder);
    this.excerpt.after(editor.element);
    document.querySelector('main').append(this.element);
    document.documentElement.toggleAttribute('data-exercise-open', true);
    this.listeners = new AbortController();
    addEventListener('keydown', event => this.onKey(event), this.listeners);
    for (const type of ['focus', 'distsys-progress']) addEventListener(type, () => this.readProgress(), this.listeners);
    this.cell.onChange = () => this.onEdit();
    this.cell.check = this.exercise.check;
    if (this.cell.place.dataset.role === 'repair') this.showGoal();
    if (this.following && this.stage === this.checkedStage) this.advance(this.following);
    this.choose(this.stage ?? this.stages.find(stage => !this.isDone(stage)) ?? this.stages.at(-1));
    if (this.saved.of && this.stages.every(stage => this.isDone(stage)) && this.checked === null) this.showSolvedEarlier();
    else if (this.checked === null) this.showLastCheck();
    working(LESSON.name, { anchor: this.exercise.hash.slice(1), heading: this.title });
    this.showLines();
    (editor.element.contains(this.before.focus) && !NARROW.matches ? editor.view : this.heading).focus();
    runner.runAhead([this.exercise.check]);
  }

  close() {
    if (!this.isOpen) return;
    const { editor } = this.cell, { focus, title } = this.before;
    if (this.isBusy) this.cell.stop();
    this.listeners.abort();
    working(LESSON.name, null);
    this.cell.onChange = this.replaced = null;
    this.closeSolution();
    light(editor.view, []);
    this.placeholder.replaceWith(editor.element);
    this.element.remove();
    document.documentElement.toggleAttribute('data-exercise-open', false);
    for (const one of this.covered) one.inert = false;
    document.title = title;
    if (focus !== document.body) focus.focus({ preventScroll: true });
    else document.querySelector(`${this.exercise.hash} a`).focus({ preventScroll: Boolean(location.hash) });
  }

  /** In the learner's editor, Escape already closes completions and frees the Tab key. */
  onKey({ key, target, defaultPrevented }) {
    if (key !== 'Escape' || defaultPrevented || this.cell.editor.element.contains(target)) return;
    if (this.run.isExpanded) this.run.expand(false);
    else if (this.solution) this.closeSolution();
    else this.links.leave();
  }

  onEdit() {
    if (!this.isBusy) this.status.textContent = this.isStale ? 'Changed since the check' : '';
    this.run.moment = this.replaced = null;
    this.showKey([]);
    this.solution?.compareWith(this.cell.source);
    this.update();
  }

  edit() {
    this.element.classList.add('ex-editing');
    this.cell.editor.view.focus();
  }

  async readProgress() {
    this.progress = await progress();
    this.update();
  }

  choose(stage) {
    if (stage !== this.stage) {
      this.hints.replaceChildren();
      this.closeSolution();
      this.task.replaceChildren(...taskOf(stage, !NARROW.matches));
    }
    this.stage = stage;
    this.update();
  }

  /** The goal replaces the lesson's words on how to get it. If the learner has deleted its comment, the shift's verdict still has it. */
  showGoal() {
    const goal = goalIn(document.querySelector('[data-starter]')?.dataset.starter ?? this.cell.source);
    this.goal.replaceChildren(...goal);
    for (const one of this.element.querySelectorAll('.ex-statement :is(h2, p)')) {
      one.hidden = goal.length > 0 && (one.matches('h2') || one.textContent.includes('Submit your diagnosis first'));
    }
  }

  /** Brings the lists and buttons up to date. */
  update() {
    const parts = this.links.partsOf(this.cell), { restorable } = this;
    refill(this.stageList, this.stages.map((stage, index) => {
      const isBroken = this.result?.stages.some(one => one.id === stage.id && one.state === 'failed');
      return element('button', { onclick: () => this.choose(stage), ariaCurrent: stage === this.stage ? 'step' : null },
        this.isDone(stage) ? sign(isBroken ? 'failed' : 'passed') : sign('open', index + 1), ' ', stage.title);
    }));
    refill(this.partList, parts.length === 1 ? [] : parts.map(({ id, hash }, index) =>
      element('a', { href: hash, title: titleOf(id), ariaCurrent: id === this.exercise.id ? 'page' : null },
        isSolved(this.progress.exercises?.[id]) ? sign('passed') : '', ` Part ${letter(index)}`)));
    this.checkButton.textContent = this.isBusy ? 'Stop' : this.isStaged ? `Check stage ${this.numberOf(this.stage)}` : 'Check';
    this.restoreButton.hidden = this.replaced === null && (!restorable || restorable.source.trim() === this.cell.source.trim());
    this.restoreButton.textContent = this.replaced === null ? `Restore ${restorable?.label ?? ''}` : 'Undo';
    this.versionButton.hidden = !versionAbove(this.cell.place);
    this.solutionButton.hidden = !this.hasSolution;
    this.element.classList.toggle('ex-stale', this.isStale);
    this.element.classList.toggle('ex-busy', this.isBusy);
  }

  say(state, label, headline, ...paragraphs) {
    this.said = { state, label, headline, paragraphs };
    this.verdict.dataset.state = state;
    this.verdict.replaceChildren(part('p', 'label', `${SIGNS[state] ?? ''} ${label}`), part('p', 'headline', ...withCode(headline)),
      ...paragraphs.filter(Boolean).map(text => element('p', {}, ...withCode(text))));
    this.verdict.scrollTop = 0;
  }

  /** Promises the engine's answer, and rejects with its sentence if it has none. */
  async ask(action, more) {
    const question = { name: 'exercise', exercise: this.exercise.id, class: this.exercise.className, do: action, ...more };
    const answer = JSON.parse(await this.cell.runner.answer(JSON.stringify(question)));
    if (answer.problem || answer.unknown) throw new Error(answer.problem ?? 'Java has restarted. Check your code again.');
    return answer;
  }

  /** `action` is "check" or "submit". */
  async check(action = 'check') {
    if (this.isBusy) return;
    const { cell, stage } = this;
    this.isBusy = true;
    cell.isStopped = false;
    this.status.textContent = 'Waiting for another cell…';
    this.closeSolution();
    this.run.clear();
    this.update();
    const { result, error, problem } = await cell.lesson.inTurn(cell, () => this.judge(action, stage)).catch(one => ({ problem: one }));
    Object.assign(this, { progress: await progress(), result, row: null, isBusy: false, checkedStage: stage });
    if (this.onward.contains(document.activeElement)) this.verdict.focus();
    for (const one of [this.rows, this.onward, this.hints]) one.replaceChildren();
    this.run.clear();  // the learner may have opened a row of the previous verdict meanwhile
    this.messages.replaceChildren(...[...cell.outputs.children].filter(one => !cell.isStopped && !one.querySelector('script'))
      .map(one => one.cloneNode(true)));
    if (result) this.showResult();
    else if (cell.isStopped) this.say('new', 'Stopped', 'The check was stopped.');
    else if (error) this.showError(error);
    else this.say('failed', 'Not checked', problem.message);
    // A check that was stopped says nothing about the code, but a compile error does.
    if (result || error && !cell.isStopped) {
      remembered(`check ${this.exercise.id}`, { ...this.said, stage: stage.id, checked: this.checked });
    }
    this.status.textContent = this.isStale ? 'Changed since the check' : '';
    cell.status.textContent = result ? `${this.title}. ${result.label}` : cell.isStopped ? 'Stopped.' : 'Failed.';
    cell.lesson.markStale();
    this.element.classList.remove('ex-editing');
    this.update();
    if (NARROW.matches) this.verdict.scrollIntoView();
  }

  async judge(action, stage) {
    const { cell } = this, say = text => { this.status.textContent = text; };
    let error = cell.runner.isFresh(cell) ? null : await cell.execute(say);
    // The learner may type on while Java starts. What is kept as a passing version must be the code that was compiled.
    while (!error && !cell.isStopped && !cell.isCurrent) error = await cell.execute(say);
    this.checked = cell.signature;
    if (error || cell.isStopped) return { error };
    say(action === 'submit' ? 'Running the submission check…' : 'Checking…');
    return { result: await this.ask(action, { stage: stage.id, source: cell.source }) };
  }

  showError(error) {
    const { view } = this.cell.editor, number = !this.messages.querySelector('a') && Number(/^ *line (\d+):/m.exec(error)?.[1]);
    this.say('failed', 'Not checked', 'Java could not run this code.');
    if (!number) return;
    const go = () => view.dispatch({ selection: { anchor: view.state.doc.line(Math.min(number, view.state.doc.lines)).to },
      scrollIntoView: true });
    this.messages.append(button(`Go to line ${number}`, () => { this.edit(); go(); }));
    if (!NARROW.matches) go();
  }

  showResult() {
    const { rows, shown, passed, solved, scope } = this.result;
    this.showRow(rows.find(row => row.key === shown));
    if (solved) this.offerNext(scope === 'submission');
    else if (this.following) this.offerStage(this.following);
    if (passed && !solved && this.hasSolution) this.onward.append(button('Compare', () => this.showSolution(this.checkedStage)));
  }

  readOnButton(kind) { return button('Read on in the lesson', () => this.links.readOn(this.exercise), kind); }

  /** Reading comes first if the lesson has yet to teach the next stage. */
  offerStage(stage) {
    const { checks } = this.exercise, later = checks[checks.indexOf(this.links.reached(this.exercise)) + 1];
    const next = kind => button(`Next stage: ${stage.title}`, () => this.advance(stage), kind);
    if (later && stageAt(later) <= this.numberOf(stage)) this.onward.append(this.readOnButton('primary'), next());
    else this.onward.append(next('primary'), this.readOnButton());
  }

  advance(stage) {
    this.choose(stage);
    this.onward.replaceChildren();
    this.stageList.querySelector('[aria-current]').focus();
  }

  /** Only the words of an earlier visit's verdict: its run would need the learner's code, which never runs unasked. */
  showLastCheck() {
    const last = remembered(`check ${this.exercise.id}`), stage = this.stages.find(one => one.id === last?.stage);
    if (!stage || this.cell.source === this.cell.original) return;
    const hasFailed = last.state === 'failed';
    this.checked = last.checked;
    this.say(last.state, `Your last check · ${last.label}`, last.headline, ...last.paragraphs, hasFailed && 'Check again for the details.');
    this.choose(hasFailed && !this.isStale ? stage : this.stage);
  }

  showSolvedEarlier() {
    this.say('passed', 'Solved earlier', `Your best result is ${this.saved.points} of ${counted(this.saved.of, 'point')}.`,
      'Check again to see how the code in the editor does.');
    this.offerNext(isSolved(this.saved.submitted));
  }

  /** Next is an unsolved part of the same lab, unless it lies beyond the core. Other exercises need the text that leads up to them. */
  offerNext(isSubmitted) {
    const sideOf = ({ check }) => check.place.closest('.further'), kind = isSubmitted ? 'primary' : 'plain';
    const all = this.links.partsOf(this.cell).filter(one => sideOf(one) === sideOf(this.exercise)), at = all.indexOf(this.exercise);
    const next = [...all.slice(at + 1), ...all.slice(0, at)].find(one => !isSolved(this.progress.exercises?.[one.id]));
    const submit = Object.assign(button('Submit', () => this.check('submit'), 'primary'),
      { title: 'Runs the longer check that counts. Nothing leaves your browser.' });
    this.onward.replaceChildren(isSubmitted ? '' : submit,
      this.hasSolution ? button('Compare', () => this.showSolution(this.stages.at(-1))) : '',
      next ? element('a', { href: next.hash, className: `ex-${kind}` }, 'Next exercise') : this.readOnButton(kind));
  }

  /** Makes the verdict, the run and the hints those of this row. */
  showRow(row) {
    const { result } = this, about = row && row.key !== result.shown && row.state !== 'passed' ? row : result;
    const points = result.of && !result.label.includes('point') ? ` · ${result.points} of ${counted(result.of, 'point')}` : '';
    this.row = row;
    this.say(result.passed ? 'passed' : 'failed', result.label + points, about.headline || about.sentence || '',
      !result.passed && row?.expectation?.replace(/^e/, 'E'), about.detail, result.explanation);
    const ordered = ['failed', 'untested', 'passed'].flatMap(state => result.rows.filter(one => one.state === state));
    refill(this.rows, ordered.map(one => {
      const hasPassed = one.state === 'passed', opens = !hasPassed || result.passed && one.hasRun;
      const measured = hasPassed && one.detail ? element('small', {}, one.detail) : '';
      return element(opens ? 'button' : 'div', opens ? { onclick: () => this.showRow(one), ariaCurrent: String(one === row) } : {},
        sign(one.state), element('span', { title: one.sentence }, ...withCode(one.sentence), measured), element('small', {}, one.runs));
    }));
    this.showHints();
    if (row?.hasRun) this.run.show(row.state === 'failed' ? 'The failing run' : 'Your code at work', this.ask('run', { key: row.key }));
    else this.run.clear();
  }

  showLines() {
    if (!this.isOpen) return;
    const { moment } = this.run;
    this.showKey(light(this.cell.editor.view, moment && !this.isStale ? marksOf(moment) : [], !NARROW.matches));
  }

  showKey(marks) {
    const { moment } = this.run, earlier = marks.find(mark => mark.kind === 'earlier');
    const words = { ran: `ran in this step${moment?.node ? `, on ${moment.node}` : ''}`, threw: 'failed here',
      earlier: `earlier write: line ${earlier?.line.number}` };
    this.excerpt.replaceChildren(...excerptOf(marks));
    if (!moment || this.isStale) return this.key.replaceChildren();
    return this.key.replaceChildren(...[...new Set(marks.map(mark => mark.kind))].map(kind => part('span', kind, words[kind])),
      marks.some(mark => mark.skipped?.length) ? element('s', {}, 'skipped') : '',
      marks.length ? '' : 'None of these lines ran in this step.',
      moment.isWrong && !marks.some(mark => mark.kind === 'threw') ? 'The failure shows here. Its cause may be earlier.' : '');
  }

  /** `more` follows the hints that have been uncovered. */
  showHints(...more) {
    const { hints = [], allHints } = this.row?.state !== 'passed' && this.row || {};
    this.hints.replaceChildren(...hints.map((hint, index) =>
      element('p', {}, element('b', {}, `Hint ${index + 1} of ${allHints}`), ...withCode(hint))),
    ...more.length ? [element('p', {}, ...more)] : []);
    this.hints.tabIndex = this.hints.firstChild ? 0 : -1;
    this.hints.scrollTop = this.hints.lastChild?.offsetTop ?? 0;
  }

  tell(...words) {
    this.showHints(...words);
    if (NARROW.matches) this.hints.scrollIntoView({ block: 'center' });
  }

  /** A hint has to fit the code in the editor, so that is checked first. */
  async hint() {
    if (this.isBusy) return this.tell('Ask again when the check has finished.');
    if (!this.result || this.isStale || this.checkedStage !== this.stage) await this.check();
    const { row, result } = this;
    if (result?.passed) return this.tell('Your code passes, so you need no hint.');
    if (!row) return this.tell('Hints are about what your code does, so it has to run first. The result says what prevented that.');
    if (row.hints.length === row.allHints) {
      return this.tell(`That was the last hint. Step through the run${this.hasSolution ? ', or look at a solution' : ''}.`);
    }
    return this.ask('hint', { key: row.key }).then(more => {
      Object.assign(row, more);
      this.tell();
    }, problem => this.tell(problem.message));
  }

  offerSolution() {
    const { row, stage } = this;
    const hasNoHintsLeft = stage === this.checkedStage && row && row.state !== 'passed' && row.hints.length === row.allHints;
    if (hasNoHintsLeft || this.isDone(stage) || this.saved.solutions?.[stage.id]) return this.showSolution(stage);
    const anyway = button('Show it anyway', () => this.showSolution(stage));
    this.tell('There are hints that you have not seen. Your progress will note that you saw the solution.', anyway);
    return anyway.focus();
  }

  async showSolution(stage) {
    this.showHints('Loading the solution…');
    try {
      const [{ Solution }, answer] = await Promise.all([import('./exercise-solution.js'), this.ask('solution', { stage: stage.id })]);
      const source = answer.solution.trimEnd();
      this.closeSolution();
      this.showHints();
      this.solution = new Solution(this.isStaged ? `A solution to stage ${this.numberOf(stage)}` : 'A solution', source,
        { onUse: () => this.useSolution(source), onClose: () => this.closeSolution() });
      this.element.append(this.solution.element);
      this.solution.compareWith(this.cell.source);
      this.solution.element.focus();
    } catch (problem) {
      this.tell(problem.message);
    }
  }

  closeSolution() {
    if (this.solution?.element.contains(document.activeElement)) this.solutionButton.focus();
    this.solution?.remove();
    this.solution = null;
  }

  useSolution(source) {
    this.closeSolution();
    this.replaceCode(source, this.cell.source);
  }

  restore() {
    if (this.replaced === null) this.replaceCode(this.restorable.source, this.cell.source);
    else this.replaceCode(this.replaced, null);
  }

  /** Undo does not survive a reload, so the `replaced` code is also saved as another version. */
  replaceCode(source, replaced) {
    const keeps = ![null, this.cell.original, source].includes(replaced);
    if (keeps) this.cell.lesson.keepVersion(this.cell.id);
    this.cell.edited(source);
    this.cell.editor.show(source);
    this.replaced = replaced;
    if (keeps) this.status.textContent = 'Your earlier code is saved.';
    this.update();
    (this.restoreButton.hidden ? this.checkButton : this.restoreButton).focus();
  }
}
