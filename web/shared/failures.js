// The cells that have failed or were stopped, so that none is started again unasked. Unlike a
// Ledger, this outlasts a kernel: a restart is how a learner ends a loop that ignores Stop.

const codeOf = (cell, analysis) =>
  analysis.get(cell).plan.map(one => analysis.get(one).source).join('\0');

export class Failures {
  /** By a cell's source. */
  #known = new Map();
  #name;

  /** With a `name`, they also outlast a reload of the tab, as a server's kernel does. */
  constructor(name) {
    this.#name = name;
    this.#inStorage(() => { this.#known = new Map(JSON.parse(sessionStorage.getItem(name))); });
  }

  #inStorage(use) {
    try {
      if (this.#name) use();
    } catch {
      // Storage is blocked or full, so they last only until the next reload.
    }
  }

  #save() {
    this.#inStorage(() => sessionStorage.setItem(this.#name, JSON.stringify([...this.#known])));
  }

  /** Notes that a cell starts. Call the result with its error's text, if it fails or is stopped. */
  begin(cell, analysis) {
    const code = codeOf(cell, analysis), { source } = cell;
    this.forget(cell);
    return error => {
      this.#known.set(source, { code, error });
      this.#save();
    };
  }

  forget({ source }) {
    if (this.#known.delete(source)) this.#save();
  }

  /** Undefined if it has not failed, or if it or a cell that it needs has been edited since. */
  errorOf(cell, analysis) {
    const failure = this.#known.get(cell.source);
    return failure && failure.code === codeOf(cell, analysis) ? failure.error : undefined;
  }
}
