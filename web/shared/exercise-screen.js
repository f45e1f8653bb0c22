// An exercise's stages and task, its verdict and the run behind it. The site and JupyterLab each arrange these around a cell's own editor.
import { element } from './element.js';
import { contractOf, isFromThePaper } from './exercise-contract.js';
import { errorMark, marksOf } from './exercise-lights.js';
import { RunPanel } from './exercise-run.js';
import { firstMethodAt, goalIn, isSolved, stageIn, taskOf, withCode } from './exercise-task.js';
import { remembered } from './remembered.js';
import { exerciseTitle } from './titles.js';

const SIGNS = { passed: '✓', failed: '✗', untested: '–' };
/** How distsys.kernel.Explain names a line of the cell that has just run. */
const AT_LINE = /^(?:error:)? *line (\d+):/gm;

const pointsOf = ({ points, of }) => `${points} of ${of} point${of === 1 ? '' : 's'}`;
const letter = index => String.fromCharCode('A'.charCodeAt(0) + index);
export const part = (tag, name, ...children) => element(tag, { className: `ex-${name}` }, ...children);
export const button = (label, onclick, kind = 'plain') => element('button', { onclick, className: `ex-${kind}` }, label);
export const region = (name, ariaLabel, ...children) => Object.assign(part('section', name, ...children), { ariaLabel });
const sign = (state, text = SIGNS[state]) =>
  element('span', { className: `ex-sign ex-${state}`, ...state in SIGNS && { role: 'img', ariaLabel: state } }, text);

/** Replaces a list's items. If one had the focus, its successor gets it. */
function refill(list, items) {
  const focused = [...list.children].findIndex(item => item.contains(document.activeElement));
  list.replaceChildren(...items.map(item => element('li', {}, item)));
  items[focused]?.focus({ preventScroll: true });
}

/**
 * A subclass fills `element`, and adds what depends on its front end:
 * - `send(question)`, as in live.js, and `loadProgress()`;
 * - `judge(action, stage)`, which runs the cell if necessary, sets `checked`, and promises the `result` or the cell's `error`;
 * - `cellMessages()`, what that run printed, as elements; `setCode(source, replaced)`; and whether the cell `isUntouched`;
 * - `stageAhead`, the number of the stage that the lesson teaches next, if any, and `isFurther(exercise)`: whether it is beyond the core.
 */
export class Screen {
  /** The engine's last verdict, its `row` that is shown, and the cell's signature when it was `checked`. */
  result = null;
  row = null;
  checked = null;
  /** Whether the engine has restarted since that verdict. */
  isForgotten = false;
  /** The words of the verdict that is shown. */
  said = null;
  /** The code that Restore or a solution has replaced. */
  replaced = null;
  isBusy = false;

  element = part('div', 'screen');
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
  key = part('p', 'key');
  checkButton = button('', () => this.isBusy ? this.cell.stop() : this.check(), 'primary ex-check');
  restoreButton = button('', () => this.restore(), 'quiet');
  paperButton = button('Start from the paper', () => this.startFromThePaper(), 'quiet');
  paperOffer = part('p', 'paper', this.paperButton, ' with an empty class, and no stages or hints.');
  solutionButton = button('Show a solution', () => this.offerSolution());

  /**
   * `exercise` has an `id`, a `className` and a `cell`, with its `source`, `signature`, `editor.view`, `isStopped` and `stop()`.
   * `links` can `leave()`, `readOn(exercise, isDone)` and list the `partsOf(cell)`. `catalog` is what distsys.judge.grade.Stages
   * prints, `statement` has the lesson's text as elements, and `light` is from exercise-lights.js.
   */
  constructor(exercise, links, { catalog, hasSolution, statement, light }) {
    const title = exerciseTitle(catalog[exercise.id]), { stages, contract } = catalog[exercise.id];
    Object.assign(this, { exercise, links, catalog, light, title, stages, hasSolution, cell: exercise.cell, isStaged: stages.length > 1 });
    this.run = new RunPanel({ send: question => this.send(question), onMoment: () => this.showLines(), onExpand: () => this.onExpand() });
    this.heading = element('h1', { tabIndex: -1 }, title);
    this.fullText = this.isStaged ? part('details', 'statement', element('summary', {}, 'The full statement'), ...statement)
      : part('div', 'statement', ...statement);
    this.fullText.ontoggle = () => this.showStageText();
    this.starter = contract?.starter;
    this.contract = part('div', 'brief ex-contract', ...contract ? contractOf(contract.text) : []);
    this.taskRegion = region('task', 'Task', ...this.isStaged ? [this.stageList, this.task] : [], this.goal, this.fullText,
      ...contract ? [this.paperOffer, this.contract] : []);
    this.taskRegion.tabIndex = 0;
    this.help = part('div', 'help', button('Hint', () => this.hint()), this.solutionButton);
    this.resultRegion = region('result', 'Result', this.verdict, this.onward, this.messages, this.run.element, this.rows);
    this.say('new', 'Not checked yet', 'Write your code, then check it.',
      'Shift-Enter checks it too. You can check as often as you like, and step through what your code did.');
  }

  get isOpen() { return this.element.isConnected; }

  /** Whether the code is out of sight while the learner reads the result. */
  get isNarrow() { return false; }

  get isFromThePaper() { return isFromThePaper(this.cell.source); }

  get isStale() { return this.checked !== null && this.checked !== this.cell.signature; }

  /** The stage after the one that has just passed, unless the exercise is solved. */
  get following() { return this.result?.passed && !this.result.solved && this.stages.find(one => one.id === this.result.next); }

  get saved() { return this.progress.exercises?.[this.exercise.id] ?? {}; }

  get wasSolved() { return this.saved.of && this.stages.every(stage => this.isDone(stage)); }

  /** The stage whose passing version Restore offers, as its `source` and a `label`. The parts of a lab share one class. */
  get restorable() {
    const parts = this.links.partsOf(this.cell);
    const versions = parts.slice(0, parts.indexOf(this.exercise) + 1).flatMap(({ id }, at) => {
      const isOwn = id === this.exercise.id, stages = isOwn ? this.stages.slice(0, this.numberOf(this.stage)) : this.catalog[id].stages;
      return stages.map((stage, index) => ({
        source: this.progress.exercises?.[id]?.stages?.[stage.id]?.source,
        label: !isOwn ? `part ${letter(at)}` : this.isStaged ? `stage ${index + 1}` : 'what passed',
      }));
    });
    return versions.findLast(one => typeof one.source === 'string');
  }

  numberOf(stage) { return this.stages.indexOf(stage) + 1; }

  isDone(stage) { return isSolved(this.saved) && !this.saved.stagesOpen || Boolean(this.saved.stages?.[stage.id]); }

  /** For a subclass that has put the screen on the page. `saved` is the learner's progress. It `advances` past a stage just passed. */
  resume(saved, advances = true) {
    this.progress = saved;
    if (advances && this.following && this.stage === this.checkedStage) this.advance(this.following);
    this.choose(this.stage ?? this.stages.find(stage => !this.isDone(stage)) ?? this.stages.at(-1));
    if (this.wasSolved && this.checked === null) this.showSolvedEarlier();
    else if (this.checked === null) this.showLastCheck();
    this.showLines();
  }

  close() {
    this.replaced = null;
    this.closeSolution();
    this.light(this.cell.editor.view, []);
    this.element.remove();
  }

  onExpand() {}

  onChecked() {}

  /** In the learner's editor, Escape already closes completions and frees the Tab key. */
  onKey({ key, target, defaultPrevented }) {
    if (key !== 'Escape' || defaultPrevented || this.cell.editor.view.dom.contains(target)) return;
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

  edit() { this.cell.editor.view.focus(); }

  moveCursor(anchor) {
    const { view } = this.cell.editor;
    this.edit();
    view.dispatch({ selection: { anchor }, effects: view.constructor.scrollIntoView(anchor, { y: 'center' }) });
  }

  async readProgress() {
    this.progress = await this.loadProgress();
    this.update();
  }

  choose(stage) {
    if (stage !== this.stage) {
      this.hints.replaceChildren();
      this.closeSolution();
      this.task.replaceChildren(...taskOf(stage, !this.isNarrow));
      this.taskRegion.scrollTop = 0;
    }
    this.stage = stage;
    this.update();
  }

  /** The statement opens where the lesson explains the current stage. */
  showStageText() {
    const isOwn = ({ textContent }) => stageIn(textContent) === this.numberOf(this.stage);
    if (this.fullText.open) ([...this.fullText.querySelectorAll('h2')].find(isOwn) ?? this.fullText).scrollIntoView();
  }

  /** The goal replaces the lesson's words on how to get it. */
  showGoal(source) {
    const goal = goalIn(source);
    this.goal.replaceChildren(...goal);
    for (const one of this.fullText.querySelectorAll('h2, p')) {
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
      element('a', { href: hash, title: exerciseTitle(this.catalog[id]), ariaCurrent: id === this.exercise.id ? 'page' : null },
        isSolved(this.progress.exercises?.[id]) ? sign('passed') : '', ` Part ${letter(index)}`)));
    const isGuided = !this.isFromThePaper;
    for (const one of [this.stageList, this.task, this.paperOffer, this.help]) one.hidden = !isGuided;
    this.fullText.hidden = !isGuided && Boolean(this.starter);
    this.contract.hidden = isGuided;
    this.checkButton.textContent = this.isBusy ? 'Stop' : this.isStaged && isGuided ? `Check stage ${this.numberOf(this.stage)}` : 'Check';
    this.restoreButton.hidden = this.replaced === null && (!restorable || restorable.source.trim() === this.cell.source.trim());
    this.restoreButton.textContent = this.replaced === null ? `Restore ${restorable?.label ?? ''}` : 'Undo';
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
    const answer = JSON.parse(await this.send(JSON.stringify(question)));
    if (answer.problem || answer.unknown) throw new Error(answer.problem ?? 'Java has restarted. Check your code again.');
    return answer;
  }

  /** `action` is "check" or "submit". */
  async check(action = 'check') {
    if (this.isBusy) return;
    const { cell, stage } = this;
    this.isBusy = true;
    cell.isStopped = this.isForgotten = false;
    this.status.textContent = 'Waiting for another cell…';
    this.closeSolution();
    this.run.clear();
    this.update();
    const { result, error, problem } = await this.judge(action, stage).catch(one => ({ problem: one }));
    Object.assign(this, { result, row: null, isBusy: false, checkedStage: stage });
    if (this.onward.contains(document.activeElement)) this.verdict.focus();
    for (const one of [this.rows, this.onward, this.hints]) one.replaceChildren();
    this.run.clear();  // the learner may have opened a row of the previous verdict meanwhile
    this.messages.replaceChildren(...cell.isStopped ? [] : this.cellMessages());
    if (result) this.showResult();
    else if (cell.isStopped) this.say('new', 'Stopped', 'The check was stopped.');
    else if (error) this.showError(error);
    else this.say('failed', 'Not checked', problem.message);
    this.status.textContent = this.isStale ? 'Changed since the check' : '';
    this.update();
    // A check that was stopped says nothing about the code, but a compile error does.
    if (result || error && !cell.isStopped) {
      remembered(`check ${this.exercise.id}`, { ...this.said, stage: stage.id, checked: this.checked });
    }
    this.onChecked();
    await this.readProgress();
  }

  /** `error` has line numbers only if it is about the learner's own cell. */
  showError(error) {
    const { view } = this.cell.editor, within = number => Math.max(1, Math.min(number, view.state.doc.lines));
    const numbers = [...new Set([...error.matchAll(AT_LINE)].map(([, number]) => within(Number(number))))];
    const endOf = number => view.state.doc.line(within(number)).to;
    this.say('failed', 'Not checked', 'Java could not run this code.');
    this.onward.append(...numbers.map(number => button(`Go to line ${number}`, () => this.moveCursor(endOf(number)))));
    if (!numbers.length || this.isStale || !this.isOpen) return;
    if (!this.isNarrow) view.dispatch({ selection: { anchor: endOf(numbers[0]) } });
    this.light(view, numbers.map(number => errorMark(view.state.doc, number)), !this.isNarrow);
  }

  showResult() {
    const { rows, shown, passed, solved, scope } = this.result;
    this.showRow(rows.find(row => row.key === shown));
    if (solved) this.offerNext(scope === 'submission');
    else if (this.following) this.offerStage(this.following);
    if (passed && !solved && this.hasSolution) this.onward.append(button('Compare', () => this.showSolution(this.checkedStage, true)));
  }

  /** Reading goes on after the text of each stage that has been passed, if that comes next. */
  readOnButton(kind) {
    const isDone = heading => this.stages.some(stage => this.numberOf(stage) === stageIn(heading) && this.isDone(stage));
    return button('Read on in the lesson', () => this.links.readOn(this.exercise, isDone), kind);
  }

  /** Reading comes first if the lesson has yet to teach the next stage. */
  offerStage(stage) {
    const next = kind => button(`Next stage: ${stage.title}`, () => this.advance(stage), kind);
    if (this.stageAhead <= this.numberOf(stage)) this.onward.append(this.readOnButton('primary'), next());
    else this.onward.append(next('primary'), this.readOnButton());
  }

  advance(stage) {
    this.choose(stage);
    this.onward.replaceChildren();
    const method = firstMethodAt(this.cell.source, stage);
    if (method && !this.isNarrow) this.moveCursor(method);
    this.stageList.querySelector('[aria-current]').focus();
  }

  /** Only the words of an earlier visit's verdict: its run would need the learner's code, which never runs unasked. */
  showLastCheck() {
    const last = remembered(`check ${this.exercise.id}`), stage = this.stages.find(one => one.id === last?.stage);
    if (!stage || this.isUntouched) return;
    const hasFailed = last.state === 'failed';
    this.checked = last.checked;
    this.say(last.state, `Your last check · ${last.label}`, last.headline, ...last.paragraphs, hasFailed && 'Check again for the details.');
    this.choose(hasFailed && !this.isStale ? stage : this.stage);
  }

  showSolvedEarlier() {
    this.say('passed', 'Solved earlier', `Your best result is ${pointsOf(this.saved)}.`,
      'Check again to see how the code in the editor does.');
    this.offerNext(isSolved(this.saved.submitted));
  }

  /** Next is an unsolved part of the same lab, unless it lies beyond the core. Other exercises need the text that leads up to them. */
  offerNext(isSubmitted) {
    const all = this.links.partsOf(this.cell).filter(one => this.isFurther(one) === this.isFurther(this.exercise));
    const at = all.indexOf(this.exercise);
    const next = [...all.slice(at + 1), ...all.slice(0, at)].find(one => !isSolved(this.progress.exercises?.[one.id]));
    const submit = Object.assign(button('Run the longer check', () => this.check('submit')),
      { title: 'It tries more runs. If you hand in this exercise, it is the check that counts.' });
    this.onward.replaceChildren(
      next ? element('a', { href: next.hash, className: 'ex-primary' }, 'Next exercise') : this.readOnButton('primary'),
      this.hasSolution && !this.isFromThePaper ? button('Compare', () => this.showSolution(this.stages.at(-1), true)) : '',
      isSubmitted ? '' : submit);
  }

  /** Makes the verdict, the run and the hints those of this row. */
  showRow(row) {
    const { result } = this, about = row && row.key !== result.shown && row.state !== 'passed' ? row : result;
    const points = result.of && !result.label.includes('point') ? ` · ${pointsOf(result)}` : '';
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
    this.showKey(this.light(this.cell.editor.view, moment && !this.isStale ? marksOf(moment) : [], !this.isNarrow));
  }

  showKey(marks) {
    const { moment } = this.run, earlier = marks.find(mark => mark.kind === 'earlier');
    const words = { ran: `ran in this step${moment?.node ? `, on ${moment.node}` : ''}`, threw: 'failed here',
      earlier: `earlier write: line ${earlier?.line.number}` };
    if (!moment || this.isStale) return this.key.replaceChildren();
    return this.key.replaceChildren(...[...new Set(marks.map(mark => mark.kind))].map(kind => part('span', kind, words[kind])),
      marks.some(mark => mark.skipped?.length) ? element('s', {}, 'skipped') : '',
      marks.length ? '' : 'None of these lines ran in this step. ',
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
    if (this.isNarrow) this.hints.scrollIntoView({ block: 'center' });
  }

  /** A hint has to fit the code in the editor, so that is checked first. */
  async hint() {
    if (this.isBusy) return this.tell('Ask again when the check has finished.');
    if (!this.result || this.isStale || this.isForgotten || this.checkedStage !== this.stage) await this.check();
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

  async showSolution(stage, compares = false) {
    this.showHints('Loading the solution…');
    try {
      const [{ Solution }, answer] = await Promise.all([
        import('./exercise-solution.js').catch(() => ({})), this.ask('solution', { stage: stage.id })]);
      const source = answer.solution.trimEnd();
      if (!Solution) {  // CodeMirror could not be downloaded
        this.tell(element('pre', {}, source));
        return;
      }
      this.closeSolution();
      this.showHints();
      this.solution = new Solution(this.isStaged ? `A solution to stage ${this.numberOf(stage)}` : 'A solution', source,
        { onUse: () => this.useSolution(source), onClose: () => this.closeSolution() });
      this.element.append(this.solution.element);
      this.solution.showsDiff.checked = compares;
      this.solution.compareWith(this.cell.source);
      const method = firstMethodAt(source, stage);
      if (method) this.solution.scrollTo(method);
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

  startFromThePaper() {
    this.closeSolution();
    this.hints.replaceChildren();
    this.replaceCode(this.starter, this.cell.source);
    this.taskRegion.scrollTop = 0;
  }

  restore() {
    if (this.replaced === null) this.replaceCode(this.restorable.source, this.cell.source);
    else this.replaceCode(this.replaced, null);
  }

  replaceCode(source, replaced) {
    this.setCode(source, replaced);
    this.replaced = replaced;
    this.update();
    (this.restoreButton.hidden ? this.checkButton : this.restoreButton).focus();
  }
}
