// The cells that have failed or were stopped, so that none is started again unasked. Unlike a
// Ledger, this outlasts a kernel: a restart is how a learner ends a loop that ignores Stop.

const codeOf = (cell, analysis) =>
  analysis.get(cell).plan.map(one => analysis.get(one).source).join('\0');

export class Failures {
  #known = new WeakMap();

  /** Notes that a cell starts. Call the result with its error's text, if it fails or is stopped. */
  begin(cell, analysis) {
    const code = codeOf(cell, analysis);
    this.forget(cell);
    return error => this.#known.set(cell, { code, error });
  }

  forget(cell) { this.#known.delete(cell); }

  /** Undefined if it has not failed, or if it or a cell that it needs has been edited since. */
  errorOf(cell, analysis) {
    const failure = this.#known.get(cell);
    return failure && failure.code === codeOf(cell, analysis) ? failure.error : undefined;
  }
}
