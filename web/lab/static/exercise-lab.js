// An exercise's screen on both sides of the notebook. The code stays in its cell, and the notebook's kernel checks it.
import { stopScrolling } from './anchors.js';
import { keeperOf } from './autosave.js';
import { element } from './element.js';
import { declares, sourceOf } from './exercise-cells.js';
import { Screen, button, part } from './exercise-screen.js';
import { firstMethodAt, methodAt } from './exercise-task.js';
import { isFurther, stageAt } from './exercise-text.js';
import { send } from './outputs.js';
import { statusOf } from './run-notes.js';
import { quietly } from './shared-cells.js';

/** In lines. */
const SHORT_CLASS = 40;
const ALONE = 'distsys-class-alone';
const GAP = /throw .*"not written yet"/;
const TERMINAL_COLORS = /\x1b\[[0-9;]*m/g;
/** How distsys.platform.Platform begins its notes. JShell accepts a class with an unknown name in it, so that is only such a note. */
const NOTE = /^(?=(?:note|error): )/m;
/** A note about a variable that the learner's edit has reset. Its cell runs again when it is needed. */
const RESET = /^note: variables? /;
/** Worked solutions that have replaced a class. Unless they are edited, they need no backup. */
const usedSolutions = new Set();

const notesOf = ({ model }) => model.outputs.toJSON().filter(({ name }) => name === 'stderr').flatMap(({ text }) => text).join('')
  .split(NOTE).filter((note) => note && !RESET.test(note));
const errorsOf = (widget) => notesOf(widget).filter((note) => note.startsWith('error: ')).join('');
/** The kernel's reply has no traceback; only its output does. */
const tracebackOf = ({ model }) => model.outputs.toJSON().flatMap(({ traceback }) => traceback ?? []).join('\n')
  .replace(TERMINAL_COLORS, '');

/** Carets would point at the wrong place once the line above them wraps, so what they point at is marked instead. */
function printed(text) {
  const lines = text.trimEnd().split('\n'), caretsIn = (line) => /^(\s*)\^+$/.exec(line);
  return element('pre', { className: 'printed', tabIndex: 0 }, ...lines.flatMap((line, at) => {
    if (caretsIn(line)) return [];
    const [to, from] = caretsIn(lines[at + 1])?.map(({ length }) => length) ?? [];
    if (!to) return [`${line}\n`];
    return [`  ${line.slice(0, from).trimStart()}`, element('mark', {}, line.slice(from, to) || ' '), `${line.slice(to)}\n`];
  }));
}

export class LabScreen extends Screen {
  /** What the kernel said about the cell in the last check, as elements. */
  complaints = [];
  /** What goes into the left sidebar. */
  taskElement = part('div', 'screen');
  /** Whether the learner has used the run's controls since the last check. */
  isStepping = false;

  /** `opener` is the ExercisePanel. `settings` also has the lesson's own code, as `originals`. */
  constructor(exercise, opener, settings) {
    super(exercise, opener, settings);
    this.originals = settings.originals;
    this.panel = this.cell.panel;
    this.prerequisites = opener.prerequisitesOf(this.panel);
    const closeButton = button('✕', () => opener.leave(), 'quiet');
    closeButton.ariaLabel = closeButton.title = 'Close the exercise';
    this.taskElement.append(part('div', 'top', this.heading, this.partList), this.taskRegion, this.hints, this.help);
    this.element.append(part('div', 'actions', this.checkButton, this.status, this.restoreButton, closeButton),
      this.resultRegion, this.key);
    this.element.onkeydown = this.taskElement.onkeydown = (event) => this.onKey(event);
    this.run.element.onpointerdown = this.run.element.onkeydown = () => { this.isStepping = true; };
    this.seen = this.cell.signature;
    this.hasOldReports = this.cell.widget.model.isDirty;
    this.panel.model.contentChanged.connect(() => this.seen === this.cell.signature || this.onEdit());
    const { kernelChanged, statusChanged } = this.panel.sessionContext, forget = () => { this.isForgotten = true; };
    kernelChanged.connect(forget);
    statusChanged.connect((_, status) => /restarting|dead/.test(status) && forget());
  }

  get isUntouched() { return this.originals.includes(this.cell.source); }

  get stageAhead() {
    const { checks } = this.exercise, later = checks[checks.indexOf(this.links.reached(this.exercise)) + 1];
    return later && stageAt(this.links.cellsIn(this.panel), later);
  }

  isFurther({ checks }) { return isFurther(this.panel.content, checks[0]); }

  /** The learner may have shut the kernel down. */
  async needKernel() {
    const { sessionContext } = this.panel;
    if (sessionContext.hasNoKernel) await sessionContext.startKernel();
    if (sessionContext.hasNoKernel) throw new Error('This notebook has no kernel. Choose one in the Kernel menu, and try again.');
  }

  async send(question) {
    await this.needKernel();
    return send(this.panel, question);
  }

  loadProgress() { return this.links.course.saved(); }

  resume(saved, advances) {
    this.showGoal(this.cell.source);
    this.cell.widget.editor.setOption('lineWrap', true);
    super.resume(saved, advances);
  }

  /** That check's signature tells which cells the class needed. If one has changed, the verdict is stale. */
  showLastCheck() {
    super.showLastCheck();
    const sources = this.checked?.split('\0').slice(0, -1) ?? [], { widgets } = this.panel.content;
    this.cell.needed = sources.flatMap((source) => widgets.find((one) => sourceOf(one) === source) ?? []);
    this.seen = this.cell.signature;
    this.update();
  }

  /** Puts the cursor in the task's first method, or at first in a short class's first gap. Later gaps may belong to any stage. */
  goToWork() {
    const { source } = this.cell, isStart = this.stage === this.stages[0] && source.split('\n').length <= SHORT_CLASS;
    const gap = isStart ? Math.max(0, source.search(GAP)) : 0;
    const position = gap || firstMethodAt(source, this.stage);
    if (!position) return;
    stopScrolling();
    this.moveCursor(position);
  }

  advance(stage) {
    super.advance(stage);
    this.goToWork();
  }

  close() {
    if (this.run.isExpanded) this.run.expand(false);
    this.cell.widget.editor?.setOption('lineWrap', this.panel.content.editorConfig.code.lineWrap);
    this.taskElement.remove();
    super.close();
    this.panel.content.removeClass(ALONE);
  }

  /** The text around the class gives our design away, which a learner who works from the paper has asked not to see. */
  update() {
    super.update();
    if (this.isOpen) this.panel.content.toggleClass(ALONE, this.isFromThePaper);
  }

  choose(stage) {
    super.choose(stage);
    for (const call of this.task.querySelectorAll('dt')) this.linkToMethod(call);
  }

  /** A lab's class is several screens long, so a call in the task leads to its method. */
  linkToMethod(call) {
    const position = () => methodAt(this.cell.source, call.textContent), onclick = () => this.moveCursor(position());
    if (!position()) return;
    call.replaceChildren(element('button', { onclick, title: 'Go to this method' }, call.textContent));
  }

  onEdit() {
    this.seen = this.cell.signature;
    this.hasOldReports = true;
    super.onEdit();
  }

  edit() {
    this.cell.widget.inputHidden = false;
    super.edit();
  }

  /** Code that passes stays where the learner has left it. */
  showLines() {
    if (this.result?.passed && !this.isStepping) this.run.moment = null;
    const hadKey = this.key.firstChild;
    super.showLines();
    if (!hadKey && this.key.firstChild) this.run.showEnding(); // the key has taken some of the story's room
  }

  /** The whole debugger needs the whole window, and only the top layer escapes the sidebar's clipping. */
  onExpand() {
    this.element.popover = this.run.isExpanded ? 'manual' : null;
    if (this.run.isExpanded) this.element.showPopover();
    this.run.toggle.focus();
  }

  async judge(action, stage) {
    const { cell, prerequisites } = this, { className } = this.exercise;
    stopScrolling();
    this.complaints = [];
    this.isStepping = false;
    this.status.textContent = 'Running your cell…';
    await this.needKernel();
    // Reports about the old class would contradict the new verdict.
    if (this.hasOldReports) for (const { model } of this.exercise.checks) if (model?.outputs.length) model.clearExecution();
    this.hasOldReports = false;
    // The learner may type on while Java starts. What is kept as a passing version must be the code that was compiled.
    let hasClass;
    do {
      const { needed, names, outdatedUse, isFresh } = await prerequisites.inspect(cell.widget);
      hasClass = names?.length ? names.includes(className) : declares(cell.source, className);
      cell.needed = needed;
      this.checked = this.seen = cell.signature;
      if (outdatedUse) {
        this.complaints = [element('p', { className: 'distsys-note' }, prerequisites.remedyFor(outdatedUse, () => this.check(action)))];
        throw new Error(outdatedUse.sentence);
      }
      const error = isFresh && !errorsOf(cell.widget) ? null : await this.runCell();
      if (error || cell.isStopped) return { error };
    } while (this.isStale);
    await prerequisites.dropLeftovers(cell.widget);
    if (this.panel.content.widgets.filter((one) => one.model.type === 'code' && declares(sourceOf(one), className)).length > 1) {
      const words = `Several cells declare ${className}. The one that counts is the last above the check.`;
      this.complaints.unshift(element('p', { className: 'distsys-note' }, words));
    }
    // Otherwise the kernel would check the class that had this name before.
    if (!hasClass) throw new Error(`This cell has no class \`${className}\`. Give your class that name.`);
    this.status.textContent = action === 'submit' ? 'Running the submission check…' : 'Checking…';
    return { result: await this.ask(action, { stage: stage.id, source: cell.source }) };
  }

  /** Promises its error, if any. Rejects if it did not run. */
  async runCell() {
    const { widget } = this.cell, { notes } = this.prerequisites;
    const status = await statusOf(this.prerequisites.run(widget, {}, { isChecked: true })), failure = notes.obstacleOf(widget);
    if (status !== 'aborted' || failure && await this.prerequisites.failsAlone(widget)) {
      this.complaints = notesOf(widget).concat(tracebackOf(widget) || []).map(printed);
      return tracebackOf(widget) || errorsOf(widget);
    }
    if (!failure) throw new Error('Your cell was canceled before it could finish. Check again.');
    const hasFailed = failure.error !== undefined, verb = hasFailed ? 'Fix' : 'Run';
    const remedy = this.isFromThePaper ? `Close the exercise, and ${verb.toLowerCase()}` : verb;
    this.complaints = [element('p', { className: 'distsys-note' }, `${remedy} the cell with `, failure.link, ' first.'),
      hasFailed ? printed(failure.error) : ''];
    throw new Error(`Your class needs another cell, which ${hasFailed ? 'failed' : 'has not run'}.`);
  }

  async showSolution(stage, compares) {
    await super.showSolution(stage, compares);
    if (!this.solution || !this.isOpen) return;
    const anchor = firstMethodAt(this.cell.source, stage);
    if (anchor) this.cell.editor.view.dispatch({ selection: { anchor } });
    this.resize(true);
  }

  closeSolution() {
    if (this.solution) this.resize(false);
    super.closeSolution();
  }

  /** The text above the cell wraps anew, which would carry the code out of sight. */
  resize(hasSolution) {
    this.links.sidebars.resize(hasSolution);
    const { view } = this.cell.editor, place = { y: 'start', yMargin: innerHeight / 8 };
    const scroll = () => view.dispatch({ effects: view.constructor.scrollIntoView(view.state.selection.main.head, place) });
    requestAnimationFrame(() => this.isOpen && scroll());
  }

  cellMessages() { return this.complaints; }

  onChecked() {
    this.resultRegion.scrollTop = 0;
    dispatchEvent(new Event('distsys-progress'));
    keeperOf(this.panel)?.changed();
  }

  useSolution(source) {
    usedSolutions.add(source);
    super.useSolution(source);
  }

  /** Undo does not survive a reload, so the `replaced` code is kept in a collapsed cell that never runs. */
  setCode(source, replaced) {
    const { content, model } = this.panel, kept = `Your earlier ${this.exercise.className}, kept as text\n\n${replaced}`;
    this.cell.widget.model.sharedModel.setSource(source);
    if ([null, source, ...this.originals, ...usedSolutions].includes(replaced)) return;
    if (model.sharedModel.cells.some((one) => one.getSource() === kept)) return;
    // Undoing this would remove the only copy, and leave the solution.
    quietly(model.sharedModel, () => model.sharedModel.insertCell(content.widgets.indexOf(this.cell.widget) + 1,
      { cell_type: 'raw', source: kept, metadata: { jupyter: { source_hidden: true } } }));
    this.tell('Your earlier code is saved in a collapsed cell below the class.');
  }
}
