// Runs a page's cells in any order, each after those that it needs, and runs ahead while the reader reads.
import { Failures } from './failures.js';
import { Ledger } from './ledger.js';
import { analyze } from './needs.js';
import { plain } from './outputs.js';
import { keepKernels, progressText } from './record.js';
import { DESK, Session } from './session.js';
import { parse } from './snippets.js';
import { stopwatch } from './stopwatch.js';
import { PROGRESS } from './storage.js';

/** What these show depends on the learner's progress, so a result that was computed ahead is only a warm-up. */
const PERSONAL = /\b(?:grade|submit|answers|questions|predict|reveal|progress|review|lesson|incident|room|SelfTest|publish)\b/;
/** In milliseconds. */
const REST = 1_000;
const PROGRESS_FILE = new RegExp(`^${DESK}/(progress[^/]*\\.json)$`);

/** The reader has asked the browser to save data: https://wicg.github.io/savedata/#savedata-attribute */
export const savesData = Boolean(navigator.connection?.saveData);

/** A cell has its `source`, the lesson's `original`, and the flags `isSetup` and `mayFail`. */
export class Runner {
  /** The kernel's `worker`, the `ledger` of what it has run, and its `imports`. */
  kernel = null;
  #analysis = new Map();
  failures = new Failures();
  queue = Promise.resolve();
  /** How many requests of the reader are running or waiting. */
  asked = 0;
  /** What goes on between the reader's requests: "idle"; "resting" after one, until the `restTimer` fires; or running "ahead". */
  background = 'idle';
  restTimer = null;
  /** A request to run a cell is waiting, so completions should give way. */
  isRunWaiting = false;
  /** The cell that is running ahead, and those that should follow. */
  ahead = null;
  upcoming = [];
  /** Gives a question to ask just before a cell runs, or null. It restores a choice that the reader made in an output. */
  reminder = () => null;

  /** `path` is that of the notebook. `onAhead(cell)` is told when a cell has run ahead. */
  constructor(path, cells, onAhead = () => {}, environment = {}) {
    Object.assign(this, { path, cells, onAhead, environment });
  }

  async start() {
    this.session ??= new Session(this.path, this.environment);
    await this.session.ready;
    const { worker } = this.session;
    if (this.kernel?.worker === worker) return;
    this.kernel = { worker, ledger: new Ledger(), imports: new Set() };
  }

  /** Sets `<html data-kernel>`, which tests wait for: "off" before Java is wanted, "busy" while work is running or planned, or "idle". */
  showState() {
    const isBusy = this.asked || this.background === 'ahead' || this.background === 'resting' && !savesData && this.upcoming.length;
    document.documentElement.dataset.kernel = isBusy ? 'busy' : this.session ? 'idle' : 'off';
  }

  upTo(cell) { return this.cells.slice(0, this.cells.indexOf(cell) + 1); }

  get analysis() {
    const known = [...this.#analysis], isKnown = (cell, at) => known[at]?.[0] === cell && known[at][1].source === cell.source;
    if (!this.cells.every(isKnown)) this.#analysis = analyze(this.cells);
    return this.#analysis;
  }

  plan(cell) { return this.analysis.get(cell)?.plan ?? [cell]; }

  /** The code that gives a cell's result: its plan, and of the other cells above only their imports. */
  sources(cell) {
    const plan = this.plan(cell);
    return this.upTo(cell).map(one => plan.includes(one) ? one.source : parse(one.source).imports.join('\n')).filter(Boolean);
  }

  isAsInLesson(cell) { return this.plan(cell).every(one => one.source === one.original); }

  /** Whether the kernel holds what this cell, as it now reads, would define. */
  isFresh(cell) {
    return Boolean(this.kernel) && this.kernel.worker === this.session.worker && this.kernel.ledger.isFresh(cell, this.analysis);
  }

  /** Promises the text of its error, or null. Only what `counts` is recorded in the learner's progress. */
  async execute(cell, hear, counts) {
    const { source } = cell, { ledger, imports } = this.kernel, { files, written, keep } = lendProgress();
    const { names, snippets } = parse(source);
    const used = snippets.flatMap(one => one.hasStatics && one.isType ? one.declares : []).filter(name => ledger.declarers.has(name));
    const succeed = ledger.begin(cell, this.analysis), fail = this.failures.begin(cell, this.analysis);
    // JShell keeps a class whose bytes have not changed, with its static fields. Another class of its name in between resets them.
    for (const name of used) await this.session.execute(`class ${name} {}`, [], () => {});
    let error = null;
    await this.session.execute(source, files, (type, content) => {
      if (type === 'saved') return written.push(content);
      if (type === 'error') error = plain(content.text);
      // The kinds are those of distsys.kernel.Notes. Notes on other cells are of no use here: those run again when they are needed.
      if (content.kind === 'reset' || content.kind === 'unresolved' && !names.includes(content.subject)) return undefined;
      // JShell accepts a class that uses an unknown name, and the kernel only remarks on it.
      if (content.kind === 'unresolved') error ??= content.sentence;
      return hear(type, content);
    });
    if (!error || cell.mayFail) succeed();
    else if (this.ahead !== cell) fail(error);  // what runs ahead is stopped whenever the reader wants something else
    if (!error) for (const line of parse(source).imports) imports.add(line);
    for (const file of written) if (file.content && /\/[^./][^/]*\.html$/.test(file.path)) hear('download', file);
    if (counts) await keep();
    return error;
  }

  /** A class that the reader has renamed or deleted must not go on running in its old form. */
  async dropUndeclared() {
    const { ledger } = this.kernel, declared = new Set(this.cells.flatMap(cell => parse(cell.source).names));
    for (const name of [...ledger.declarers.keys()].filter(one => !declared.has(one))) {
      ledger.forget(name);
      await this.session.ask('drop', { name }, () => {});
    }
  }

  async addImports(lines) {
    const { imports } = this.kernel;
    let hasFailed = false;
    await this.session.execute(lines.join('\n'), [], type => { hasFailed ||= type === 'error'; });
    if (!hasFailed) for (const line of lines) imports.add(line);
  }

  /** Runs what a cell needs, as long as `goOn(cell)` agrees. Promises null, or the `cell` at which it stopped, with its `error`. */
  async prepare(target, goOn) {
    await this.dropUndeclared();
    const due = this.kernel.ledger.due(target, this.analysis);
    for (const cell of this.upTo(target).slice(0, -1)) {
      const imports = parse(cell.source).imports.filter(line => !this.kernel.imports.has(line));
      if (!due.includes(cell) && !imports.length) continue;
      if (!goOn(cell)) return { cell };
      if (due.includes(cell)) {
        const error = this.failures.errorOf(cell, this.analysis) ?? await this.runQuietly(cell);
        if (error && !cell.mayFail) return { cell, error };
      } else {
        await this.addImports(imports);
      }
    }
    return null;
  }

  /** Keeps the result, for when the reader asks for it. */
  async runQuietly(cell) {
    const heard = [], error = await this.execute(cell, (...message) => heard.push(message), false);
    if (!error && !PERSONAL.test(cell.source)) this.kernel.ledger.runs.get(cell).heard = heard;
    return error;
  }

  /** The same code gives the same result. It is used once, so that a second click really runs the cell. */
  takeKeptResult(cell) {
    if (!this.isFresh(cell)) return null;
    const run = this.kernel.ledger.runs.get(cell), { heard } = run;
    run.heard = null;
    return heard;
  }

  /** Runs `work` for the reader, as soon as possible. What is running ahead is stopped, unless it is among the `useful` cells. */
  first(work, useful = []) {
    this.asked++;
    this.showState();
    if (this.ahead && !(useful.includes(this.ahead) && this.isAsInLesson(this.ahead))) this.session.interrupt();
    const result = this.queue.then(() => this.start()).then(work).finally(() => { this.asked--; });
    this.queue = result.catch(() => {});
    this.queue.then(() => this.rest());
    return result;
  }

  /** One request of the reader is often followed by another, which should not find the kernel busy. */
  rest() {
    this.background = 'resting';
    clearTimeout(this.restTimer);
    this.restTimer = setTimeout(() => {
      this.background = 'idle';
      this.runAhead(this.upcoming);
    }, REST);
    this.showState();
  }

  /**
   * Promises `{ error }`, and if a cell above has failed or `isStopped()`, that `cell`.
   * `say(text)` tells the reader how far it is, and `hear(type, content)` gets the cell's outputs.
   */
  run(target, { say, hear, isStopped = () => false }) {
    say(this.kernel ? 'Running…' : 'Starting Java…');
    this.isRunWaiting = true;
    return this.first(async () => {
      this.isRunWaiting = false;
      const kept = !isStopped() && this.takeKeptResult(target), plan = this.plan(target);
      if (kept) {
        for (const message of kept) hear(...message);
        return { error: null };
      }
      const obstacle = await this.prepare(target, cell => {
        if (plan.includes(cell)) say(`Running the cells that this one needs: ${plan.indexOf(cell) + 1} of ${plan.length - 1}…`);
        return !isStopped();
      });
      if (obstacle || isStopped()) return obstacle ?? { cell: target };
      say('Running…');
      const reminder = this.reminder(target);
      if (reminder) await this.answerNow(reminder);
      return { error: await this.execute(target, hear, true).finally(stopwatch(say)) };
    }, this.plan(target));
  }

  /** The names of the packs that the kernel has needed so far. */
  get packs() { return [...this.session?.used ?? []].flatMap(address => /\/packs\/([0-9a-f]+\.bin)$/.exec(address)?.slice(1) ?? []); }

  stop() { this.session?.interrupt(); }

  /** A question of an output (docs/touch.md). Exercises and incidents' dashboards write to the learner's progress. */
  answer(question) { return this.first(() => this.answerNow(question)); }

  async answerNow(question) {
    if (!/^(room-|report-|exercise)/.test(JSON.parse(question).name)) return this.session.answer(question);
    const { files, written, keep } = lendProgress();
    const answer = await this.session.answer(question, files, (type, content) => type === 'saved' && written.push(content));
    await keep();
    return answer;
  }

  /** Promises where the completed word starts, and the candidates. */
  complete(cell, source, cursor) {
    return this.first(async () => {
      let found = null;
      await this.prepare(cell, above => !this.isRunWaiting && this.isAsInLesson(above));
      if (this.isRunWaiting) return null;  // the reader has moved on
      await this.session.ask('complete', { source, cursor }, (type, content) => { if (type === 'completions') found = content; });
      return found?.matches ? { start: Number(found.start), matches: found.matches.split('\n') } : null;
    }, this.plan(cell));
  }

  /** Promises the Javadoc of the name at the cursor, or null. A mere hover waits for no other request, and respects `savesData`. */
  async describe(cell, source, cursor, isExplicit) {
    if (!isExplicit && (this.asked || savesData && !this.session)) return null;
    return this.first(async () => {
      let text = null;
      if (!this.kernel.ledger.runs.has(cell)) await this.prepare(cell, above => !this.isRunWaiting && this.isAsInLesson(above));
      if (this.isRunWaiting) return null;
      const question = { source, cursor: [...source.slice(0, cursor)].length, whole: true };  // the kernel counts code points
      await this.session.ask('inspect', question, (type, content) => { if (type === 'help') text = content['text/plain']; });
      return text;
    }, this.plan(cell));
  }

  /**
   * Runs these cells, in this order, when the reader has asked for nothing. That loads and compiles the classes that an edit will need.
   * The reader's own code never runs unasked: it might hang or crash the tab at every visit.
   */
  runAhead(cells) {
    this.upcoming = cells;
    if (this.background === 'idle' && !this.asked && !savesData && cells.length) {
      this.background = 'ahead';
      this.queue = this.queue.then(() => this.runUpcoming()).catch(console.warn).finally(() => {
        this.ahead = null;
        if (this.background === 'ahead') this.background = 'idle';
        this.showState();
      });
    }
    this.showState();
  }

  async runUpcoming() {
    await this.start();
    while (this.upcoming.length && !this.asked) {
      const [cell] = this.upcoming, isReady = await this.getReady(cell);
      this.ahead = null;
      if (isReady) this.onAhead(cell);
      if (isReady || !this.asked) this.upcoming = this.upcoming.filter(one => one !== cell);
    }
  }

  /** Runs one cell ahead, after what it needs. Promises false if it fails, meets the reader's code, or gives way to a request. */
  async getReady(target) {
    if (this.isFresh(target)) return true;
    if (this.failures.errorOf(target, this.analysis)) return false;
    const claim = cell => {
      this.ahead = !this.asked && this.isAsInLesson(cell) ? cell : null;
      return this.ahead !== null;
    };
    const obstacle = await this.prepare(target, claim);
    if (obstacle) return false;
    if (!claim(target)) return false;
    const error = await this.runQuietly(target);
    return !error;
  }
}

/** The `files` to give the kernel, a list for those that it has `written`, and a function to `keep` the progress among them. */
function lendProgress() {
  const given = progressText(), written = [];
  async function keep() {
    for (const { path, content } of written.filter(one => one.content && PROGRESS_FILE.test(one.path))) {
      await keepKernels(PROGRESS_FILE.exec(path)[1], new TextDecoder().decode(content), await given);
    }
  }
  return { files: given.then(text => [[`${DESK}/${PROGRESS}`, text && new TextEncoder().encode(text)]]), written, keep };
}
