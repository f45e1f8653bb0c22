// What a kernel has run, and so what it must still run, or run again, before a cell. `analysis` is always that of needs.js.
import { parse } from './snippets.js';

export class Ledger {
  /** By cell, its last successful run: its `source`, and by name the runs that were its `inputs` and made their `declarations`. */
  runs = new Map();
  /** By name, the last cell that has declared it, and the last that has declared or changed it. */
  declarers = new Map();
  writers = new Map();
  /** By variable, the assignments that its value depends on, each with its `cell` and its `text`. */
  assigners = new Map();
  /** The cell that was started last. */
  latest = null;

  /** Notes that a cell starts. Call the result if it succeeds. */
  begin(cell, analysis) {
    const { source, reads, writes, assignments } = analysis.get(cell);
    const inputs = new Map([...reads].map(([name, writer]) => [name, this.runs.get(writer)]));
    const declarations = new Map([...reads.keys()].map(name => [name, this.runs.get(this.declarers.get(name))]));
    this.runs.delete(cell);
    this.latest = cell;
    for (const name of writes) this.writers.set(name, cell);
    for (const { name, text, overwrites } of assignments) {
      this.assigners.set(name, [...overwrites ? [] : this.assigners.get(name) ?? [], { cell, text }]);
    }
    for (const name of parse(source).names) {
      this.declarers.set(name, cell);
      this.assigners.delete(name);
    }
    return () => this.runs.set(cell, { source, inputs, declarations });
  }

  forget(name) {
    this.declarers.delete(name);
    this.writers.delete(name);
  }

  /** The kernel drops what deleted or edited cells have declared under these names. If such a cell comes back, it must run again. */
  forgetLeftovers(names, analysis) {
    for (const [cell, { source }] of this.runs) {
      if (analysis.get(cell)?.source !== source && parse(source).names.some(name => names.includes(name))) this.runs.delete(cell);
    }
  }

  /** If `target` needs a variable whose value comes from an assignment that no cell has any more, its declaration must run again. */
  forgetDeletedAssignments(target, analysis) {
    for (const [name, cells] of this.assigners) {
      const isUsed = analysis.get(target).plan.some(cell => analysis.get(cell).reads.has(name));
      const isGone = ({ cell, text }) => !analysis.get(cell)?.assignments.some(one => one.name === name && one.text === text);
      if (isUsed && cells.some(isGone)) this.runs.delete(this.declarers.get(name));
    }
  }

  /** Whether the cell has run as it now reads, and nothing that it needs has been edited or run again since. */
  hasRun(cell, analysis) {
    return analysis.get(cell).plan.every(one => {
      const { source, reads } = analysis.get(one), run = this.runs.get(one);
      return run?.source === source && run.inputs.size === reads.size
        && [...reads].every(([name, writer]) => run.inputs.get(name) === this.runs.get(writer));
    });
  }

  /** Whether, moreover, no other cell has replaced its declarations. */
  isFresh(cell, analysis) {
    return this.hasRun(cell, analysis) && parse(cell.source).names.every(name => this.declarers.get(name) === cell);
  }

  /**
   * As `due`, but for a notebook, where a variable keeps what cells have done to it, and no change may be repeated unasked. So a cell is
   * missing only if it has not run as it now reads, if what it uses is declared anew, or if its own declaration has been replaced.
   * A declaration is ignored unless it `matters(cell, name, declarer)`.
   */
  missing(target, analysis, matters = () => true) {
    const missing = this.#missingAmong(analysis.get(target).plan, target, analysis, matters);
    return analysis.get(target).plan.filter(cell => missing.has(cell) && cell !== target);
  }

  /** The set of those in a plan, given that `target` runs in any case. It may be null. */
  #missingAmong(plan, target, analysis, matters = () => true) {
    const missing = new Set(plan.filter(cell => cell === target || this.runs.get(cell)?.source !== analysis.get(cell).source));
    for (let known = -1; known < missing.size;) {
      known = missing.size;
      const actual = new Map(this.declarers), expected = new Map();
      for (const cell of plan) {
        const { reads, source } = analysis.get(cell), { names } = parse(source);
        const used = [...expected].filter(([name, declarer]) => reads.has(name) && matters(cell, name, declarer));
        const isNew = ([name, declarer]) => missing.has(declarer) || this.runs.get(cell).declarations.get(name) !== this.runs.get(declarer);
        if (missing.has(cell) || used.some(isNew)) {
          missing.add(cell);
          for (const [name, declarer] of used) if (actual.get(name) !== declarer) missing.add(declarer);
          for (const name of names) actual.set(name, cell);
        }
        for (const name of names) expected.set(name, cell);
      }
    }
    return missing;
  }

  /**
   * The first cell that the reader has passed over without seeing it, and that must run now or never: `target`, or a cell that it lacks,
   * is about to change a variable that it reads. Undefined if there is none.
   */
  overtaken(target, analysis, isHidden) {
    const cells = [...analysis.keys()], coming = [...this.missing(target, analysis), target];
    const changedBy = cell => [...analysis.get(cell).writes].filter(name => !parse(cell.source).names.includes(name));
    const isDue = cell => this.#missingAmong(analysis.get(cell).plan, null, analysis).has(cell);
    const found = cells.slice(0, cells.indexOf(target)).find((cell, at) => isHidden(cell) && !coming.includes(cell)
      && coming.some(later => cells.indexOf(later) > at && changedBy(later).some(name => analysis.get(cell).reads.has(name)))
      && isDue(cell));
    return found && (this.overtaken(found, analysis, isHidden) ?? found);  // it may overtake another in turn
  }

  /**
   * A reader cannot rerun a hidden cell. So if `target` needs one whose input has changed, or whose variable a later cell has changed,
   * all that is `due` becomes missing. A cell that is run twice in a row sees its own change, as in plain Jupyter.
   */
  forgetOutdated(target, analysis, isHidden) {
    const cells = [...analysis.keys()], coming = [...this.missing(target, analysis), target];
    const isRepeat = (cell, writer) => cell === this.latest && cell === writer;
    const isChangedLater = name => coming.some(cell => analysis.get(cell).reads.has(name) && !isRepeat(cell, this.writers.get(name))
      && cells.indexOf(this.writers.get(name)) >= cells.indexOf(cell));
    const hasNewInput = cell => [...analysis.get(cell).reads]
      .some(([name, writer]) => coming.includes(writer) || this.runs.get(cell).inputs.get(name) !== this.runs.get(writer));
    const isOutdated = cell => isHidden(cell) && !coming.includes(cell)
      && (hasNewInput(cell) || parse(cell.source).names.some(isChangedLater));
    const due = analysis.get(target).plan.some(isOutdated) ? this.due(target, analysis) : [];
    // Only the learner could run such a cell again, so what it has done stays.
    if (!due.some(cell => cell.isManual && this.runs.has(cell))) due.forEach(cell => this.runs.delete(cell));
  }

  /** The cells to run before `target`, in their order. A change cannot be undone, so its variable is made anew. */
  due(target, analysis) {
    const { plan } = analysis.get(target), due = new Set([target]);
    const isUsable = cell => due.has(cell) || this.hasRun(cell, analysis) && !analysis.get(cell).plan.some(one => due.has(one));
    for (let known = 0; known < due.size;) {
      known = due.size;
      const writers = new Map(this.writers);
      for (const cell of plan.filter(one => due.has(one))) {
        const { reads, writes } = analysis.get(cell);
        for (const [name, writer] of reads) if (writers.get(name) !== writer || !isUsable(writer)) due.add(writer);
        for (const name of writes) writers.set(name, cell);
      }
    }
    return plan.filter(cell => due.has(cell) && cell !== target);
  }
}
