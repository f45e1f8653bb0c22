// Before a lesson's cell runs, this runs the cells above it that it needs and that the kernel lacks. It never runs the learner's own
// statements unasked, nor a cell that has failed. Here a "cell" is a part of one: see parts.js.
// Like Run All, it sends them all without waiting: after an error, the kernel drops the rest (distsys.kernel.StopOnError).
import { goTo } from './anchors.js';
import { Failures } from './failures.js';
import { doubtfulNamesIn, outdatedUseIn } from './outdated.js';
import { hasCode, isOwnCode, partsOf } from './parts.js';
import { loadPlanner } from './planning.js';
import { isHidden } from './plumbing.js';
import { planAroundRealSystems } from './real-systems.js';
import { RunNotes, remedy, statusOf } from './run-notes.js';

/** In milliseconds. A cell that once took longer is not run again without asking. */
const LONG = 10_000;
/** Such a cell runs a real library, which it may have to download: docs/lessons.md. */
const REAL_LIBRARY = /\brunOrPlay\(/;
/** No cell needs a check, although the planner assumes so if it cannot parse the class. */
const CHECK = /^\s*(?:grade|submit)\([^;]*\);?\s*(?:\/\/.*\s*)?$/;
/** Run again, an incident's room would forget which shift is open. Learners edit this cell, so its role may be gone. */
const ROOM = /\.dashboard\(\)/;

/**
 * By session, which all views of a notebook share: the `ledger` of the cells that its kernel has been sent, their `imports`, those that
 * are `pending`, and the cells that the learner has `skipped`, each with its source at that time.
 */
const sentTo = new WeakMap();
const failures = new Failures('distsys failures');

const isCostly = (cell) => cell.wasSlow || cell.isLive || REAL_LIBRARY.test(cell.source);

class Prerequisites {
  /** Requests are sent in order, although one may have to wait for a dialog. */
  turn = Promise.resolve();
  /** Increases whenever the requests that still wait are to be dropped. */
  generation = 0;
  lastReplyAt = 0;

  /** `execute` is JupyterLab's own CodeCell.execute. */
  constructor(panel, course, execute, ui) {
    Object.assign(this, { panel, course, execute, notes: new RunNotes(panel.content, ui) });
    const forget = () => {
      this.sent?.pending[0]?.fail('The kernel was restarted while this cell was running.');
      sentTo.delete(panel.sessionContext);
    };
    panel.sessionContext.kernelChanged.connect(forget);
    panel.sessionContext.statusChanged.connect((_, status) => /restarting|dead/.test(status) && forget());
  }

  get sent() { return sentTo.get(this.panel.sessionContext); }

  /**
   * Promises the kernel's reply, as CodeCell.execute does. The learner has `agreed` to run those cells too. A run that `isChecked` must
   * not use an outdated value.
   */
  async run(widget, metadata, { agreed = [], isChecked = false } = {}) {
    const { generation } = this;
    widget.model.executionState = 'running';
    const sending = this.turn.then(() => this.sendWithNeeds(widget, metadata, { generation, agreed, isChecked }));
    this.turn = sending.catch(() => {});
    return (await sending).reply;
  }

  outdatedUse(target) { return outdatedUseIn(this.analysis.get(target).plan, this.cells, this.sent.ledger); }

  /** Has the kernel drop what the learner's code could reach although no cell has it any more: distsys.kernel.Overloads. */
  dropLeftovers(widget) {
    const target = this.cells?.findLast((one) => one.widget === widget);
    const declarations = target && this.sent ? doubtfulNamesIn(this.analysis.get(target).plan, this.cells) : {};
    if (!Object.keys(declarations).length) return undefined;
    this.sent.ledger.forgetLeftovers(Object.keys(declarations), this.analysis);
    return statusOf(this.request(';', false, { declarations }));
  }

  /** A button that runs the cell that an outdated use lacks, and then calls `retry`. */
  remedyFor({ widget }, retry) {
    const run = async () => await statusOf(this.run(widget, {})) === 'ok' ? retry() : goTo(this.panel.content, widget.model.id);
    return remedy('Run that cell first', run);
  }

  /** Promises the widgets that a cell has `needed`, the `names` that it declares, any `outdatedUse`, and whether it `isFresh`. */
  async inspect(widget) {
    const cell = await this.plan(widget);
    if (!cell) return { needed: [], isFresh: false };
    this.sent.ledger.forgetDeletedAssignments(cell, this.analysis);
    const own = [cell.declarations ?? [], cell].flat(), needed = new Set(this.analysis.get(cell).plan.map((one) => one.widget));
    return {
      needed: [...needed].filter((one) => one !== widget), names: own.flatMap((one) => one.parsed.names),
      outdatedUse: this.outdatedUse(cell),
      // Another cell may have replaced a helper since.
      isFresh: widget.model.executionState !== 'running' && own.every((one) => this.sent.ledger.isFresh(one, this.analysis))
        && !this.missing(cell).length,
    };
  }

  /** Brings the `cells` and their `analysis` up to date. Promises the widget's cell; undefined without the planner. */
  async plan(widget) {
    const [planner, built] = await Promise.all([loadPlanner(), this.course.built(this.panel)]);
    if (!planner || this.panel.isDisposed) return undefined;
    this.cells = partsOf(this.panel.content, built.cells, planner);
    const known = [...this.analysis ?? []], isKnown = (cell, at) => known[at]?.[0] === cell && known[at][1].source === cell.source;
    if (known.length !== this.cells.length || !this.cells.every(isKnown)) this.analysis = planner.analyze(this.cells);
    if (!this.sent) {
      sentTo.set(this.panel.sessionContext, { ledger: new planner.Ledger(), imports: new Set(), pending: [], skipped: new Map() });
    }
    return this.cells.findLast((one) => one.widget === widget);
  }

  /** Promises `{ reply }`, so that the next request need not wait for the reply itself. */
  async sendWithNeeds(widget, metadata, { generation, agreed, isChecked }) {
    const { sessionContext } = this.panel;
    await sessionContext.ready;
    const target = await this.plan(widget);
    if (generation !== this.generation || widget.isDisposed) throw canceled(widget);
    widget.model.executionState = 'idle';
    this.notes.remove(widget);
    if (!target || !sessionContext.session?.kernel || !widget.model.sharedModel.getSource().trim()) {
      return { reply: this.execute(widget, sessionContext, metadata) };
    }
    const again = (more = []) => this.run(widget, {}, { agreed: [...agreed, ...more], isChecked }).catch(console.warn);
    const isOurs = !target.isOwn || CHECK.test(target.source), outdatedUse = isOurs && this.outdatedUse(target);
    if (outdatedUse) {
      const note = this.notes.add(target, `This cell did not run. ${outdatedUse.sentence} `, this.remedyFor(outdatedUse, again));
      note.addClass('distsys-held');
      throw this.dropWaiting(widget);
    }
    if (isOurs) this.sent.ledger.forgetDeletedAssignments(target, this.analysis);
    const sent = [], replies = [], isHeld = (cell) => this.isHeld(cell) && !agreed.includes(cell);
    const isPassedOver = (cell) => isHidden(cell.widget) && !CHECK.test(cell.source) && !this.mayAsk(cell) && !sent.includes(cell)
      && !this.isSkipped(cell) && !ROOM.test(cell.source) && ![cell, ...this.missing(cell)].some(isHeld);
    const needsRoom = this.analysis.get(target).plan.some((cell) => ROOM.test(cell.source));
    if (!needsRoom) this.sent.ledger.forgetOutdated(target, this.analysis, isPassedOver);

    const { obstacles, isFree, mayRunWithout } = this.obstaclesTo(target, isHeld);
    const remedies = { run: again, skip: (cells) => this.skip(cells) ?? again(), maySkip: (cells) => !cells.some(hasCode) };
    if (obstacles.length && (isChecked || !mayRunWithout)) {
      this.notes.hold(target, obstacles, this.analysis, remedies);
      throw this.dropWaiting(widget);
    }
    // A hidden cell must not miss its turn: later, it would see what the cells below it have changed.
    for (let next; next !== target;) {
      next = this.sent.ledger.overtaken(target, this.analysis, isPassedOver) ?? target;
      const wanted = await this.agreed(next, this.missing(next).filter(isFree), agreed);
      const missing = [...wanted.filter((cell) => !wanted.some((one) => one.declarations === cell)), ...next === target ? [] : [next]];
      replies.push(...this.sendAbove(target, missing, (cell) => cell.isQuiet));
      sent.push(...missing);
    }
    if (obstacles.length) this.notes.warn(target, obstacles, this.analysis, remedies);
    if (sent.length) this.notes.tell(target, sent, replies, this.analysis, remedies);
    if (isOurs) this.dropLeftovers(widget);
    return { reply: this.send(target, metadata, false) };
  }

  /**
   * The `obstacles` are the missing cells that only the learner may start, each with its `error` if it has failed. A cell that `isFree`
   * needs none of them.
   */
  obstaclesTo(target, isHeld) {
    const lacking = this.missing(target), held = lacking.filter(isHeld);
    const isFree = (cell) => !held.includes(cell) && (isOwnCode(cell) || !this.analysis.get(cell).plan.some((one) => held.includes(one)));
    // As in plain Jupyter, the learner's own cell runs with the values that the kernel has.
    const isKnown = (cell) => !hasCode(cell) && cell.parsed.names.every((name) => this.sent.ledger.declarers.has(name));
    const mayRunWithout = target.isOwn && !CHECK.test(target.source)
      && lacking.every((cell) => held.includes(cell) ? isKnown(cell) : isFree(cell));
    return { obstacles: held.map((cell) => ({ cell, error: failures.errorOf(cell, this.analysis) })), isFree, mayRunWithout };
  }

  /** Drops the requests that wait behind this widget's, as an error would. Returns what to throw. */
  dropWaiting(widget) {
    this.generation++;
    return canceled(widget);
  }

  /** Sends the `chosen` cells, and of the others above the target only their imports. Returns the replies to the first. */
  sendAbove(target, chosen, isQuiet) {
    return this.cells.slice(0, this.cells.indexOf(target.declarations ?? target))
      .flatMap((cell) => chosen.includes(cell) ? [this.send(cell, {}, isQuiet(cell))] : this.sendImports(cell) ?? []);
  }

  /** Whether only the learner may start this cell. */
  isHeld(cell) { return cell.isManual || failures.errorOf(cell, this.analysis) !== undefined; }

  isSkipped(cell) { return this.sent.skipped.get(cell) === cell.source; }

  /** The planner errs on the safe side, so a cell may work without one that it seems to need. */
  skip(cells) {
    for (const cell of cells) this.sent?.skipped.set(cell, cell.source);
  }

  /** Whether running this cell could need the learner's consent. */
  mayAsk(cell) { return this.analysis.get(cell).plan.some(isCostly); }

  /** What the kernel lacks for a cell, apart from that cell's own declarations. */
  missing(target) {
    const matters = (also) => (cell, name, declarer) => !this.isSkipped(declarer) && also(cell, name, declarer);
    return planAroundRealSystems(target, this.analysis, (also) => this.sent.ledger.missing(target, this.analysis, matters(also))
      .filter((cell) => cell !== target.declarations && !CHECK.test(cell.source) && !this.isSkipped(cell)));
  }

  /** Quietly runs what a cell needs, so that the kernel can complete its names. */
  async prepare(widget) {
    const target = await this.plan(widget);
    if (!target) return;
    // Only declarations: a cell that changes a variable must not run behind the learner's back.
    const onlyDeclares = (cell) => !this.mayAsk(cell) && [...this.analysis.get(cell).reads.keys()]
      .every((name) => !this.analysis.get(cell).writes.has(name) || cell.parsed.names.includes(name) || cell.isSetup);
    const missing = this.missing(target), stop = missing.findIndex((cell) => !onlyDeclares(cell) || this.isHeld(cell));
    await Promise.all(this.sendAbove(target, missing.slice(0, stop < 0 ? undefined : stop), () => true).map(statusOf));
  }

  /** Promises those of the `missing` cells that the learner wants to run. They have already `agreed` to some. */
  async agreed(target, missing, agreed) {
    const costly = missing.filter((cell) => isCostly(cell) && !agreed.includes(cell));
    const choice = costly.length ? await this.notes.ask(costly) : 'all';
    if (choice && this.sent) return choice === 'all' ? missing : missing.filter(isOwnCode); // the kernel may have died during the dialog
    throw this.dropWaiting(target.widget);
  }

  /**
   * A cell with a syntax error seems to need every name that it mentions. This runs such a cell by itself, and promises whether it has
   * an error of its own.
   */
  async failsAlone(widget) {
    const cell = await this.plan(widget), isGuessed = cell && [cell, cell.declarations].some((one) => one?.parsed.isGuessed);
    if (!isGuessed || await statusOf(this.send(cell, {}, false)) !== 'error') return false;
    this.notes.remove(widget);
    return true;
  }

  /** A cell's last part stands for all of the cell. One that `isQuiet` shows no output. */
  send(cell, metadata, isQuiet) {
    const { sent, analysis } = this, sentAt = performance.now(), parts = [cell.declarations ?? [], cell].flat();
    for (const part of parts) {
      sent.ledger.begin(part, analysis)();
      sent.skipped.delete(part);
      failures.forget(part);
    }
    const runs = parts.map((part) => sent.ledger.runs.get(part)), request = { fail: failures.begin(cell, analysis) };
    const reply = isQuiet ? this.request(cell.source, true, { cellId: cell.widget.model.id })
      : this.execute(cell.widget, this.panel.sessionContext, metadata);
    cell.lastReply = reply;
    sent.pending.push(request);
    for (const part of parts) this.noteImports(part, reply);
    reply.catch(() => {}).then((message) => {
      const { status = 'aborted', evalue = '' } = message?.content ?? {};
      sent.pending.splice(sent.pending.indexOf(request), 1);
      // JupyterLab clears the [*] only of those dropped cells that it has sent itself.
      if (cell.lastReply === reply && !cell.widget.isDisposed) cell.widget.model.executionState = 'idle';
      const hasRun = status === 'ok' || status === 'error' && cell.mayFail;
      for (const [at, part] of parts.entries()) if (!hasRun && sent.ledger.runs.get(part) === runs[at]) sent.ledger.runs.delete(part);
      if (status === 'error' && !hasRun && cell.lastReply === reply) request.fail(evalue);
      if (status !== 'aborted' && !cell.isSetup) cell.wasSlow = performance.now() - Math.max(sentAt, this.lastReplyAt) > LONG;
      this.lastReplyAt = performance.now();
    });
    return reply;
  }

  /** The planner does not follow imports, so a cell gets all that are above it. One that is wrong must not hold up the others. */
  sendImports(cell) {
    const lines = cell.parsed.imports.filter((line) => !this.sent.imports.has(line));
    for (const some of cell.isOwn ? lines.map((line) => [line]) : [lines]) {
      if (some.length) this.noteImports({ parsed: { imports: some } }, this.request(some.join('\n'), false));
    }
  }

  async noteImports(cell, reply) {
    const { imports } = this.sent, added = cell.parsed.imports.filter((line) => !imports.has(line));
    for (const line of added) imports.add(line);
    if (await statusOf(reply) !== 'ok') for (const line of added) imports.delete(line);
  }

  /** Shows no output: https://jupyter-client.readthedocs.io/en/stable/messaging.html#execute */
  request(code, stopsOnError, metadata) {
    return this.panel.sessionContext.session.kernel.requestExecute({ code, stop_on_error: stopsOnError }, true, metadata).done;
  }
}

/** JupyterLab ignores an error that begins with this word: runCell in @jupyterlab/notebook. */
function canceled(widget) {
  if (!widget.isDisposed) widget.model.executionState = 'idle';
  return new Error('Canceled by the learner');
}

/** After a restart, the kernel knows none of the lesson's names. KernelCompleterProvider in @jupyterlab/completer asks this method. */
function completeWithNeeds(kernel, { content }, prerequisites) {
  const requestComplete = kernel.requestComplete.bind(kernel);
  kernel.requestComplete = async (request) => {
    prerequisites.turn = prerequisites.turn.then(() => prerequisites.prepare(content.activeCell)).catch(() => {});
    await prerequisites.turn;
    return requestComplete(request);
  };
}

/**
 * Every way to run a cell ends in CodeCell.execute. The official hook, INotebookCellExecutor, can have only one provider, so it would
 * take over all notebooks of a hub, and clash with jupyter-collaboration. Returns a function that gives a lesson's Prerequisites.
 */
export function runPrerequisites(tracker, course, CodeCell, ui) {
  const { execute } = CodeCell, all = new WeakMap();
  const of = (panel) => all.get(panel) ?? all.set(panel, new Prerequisites(panel, course, execute, ui)).get(panel);
  CodeCell.execute = (widget, sessionContext, metadata) => {
    const panel = tracker.find((one) => one.content.widgets.includes(widget));
    return course.lessonIn(panel) ? of(panel).run(widget, metadata) : execute(widget, sessionContext, metadata);
  };
  tracker.widgetAdded.connect((_, panel) => panel.sessionContext.kernelChanged.connect((_, { newValue: kernel }) => {
    if (kernel && course.lessonIn(panel)) completeWithNeeds(kernel, panel, of(panel));
  }));
  return of;
}
