// A real system keeps what is done to it, so a cell that uses one must never be repeated unasked: it could undo a later write.

export const hasWord = (source, word) => source.split(/[^\p{L}\p{N}_$]+/u).includes(word);
/** Leaves out the planner's placeholders, such as OUTSIDE, which every later cell reads. */
const variablesAssignedBy = ({ assigns, uses }) => assigns.filter((name) => uses.includes(name));
const namesSetBy = ({ parsed }) => [...parsed.names, ...parsed.snippets.flatMap(variablesAssignedBy)];

/**
 * The cells to run before `target`. `analysis` is that of needs.js, and each cell has been `parsed`.
 * `missing(matters)` gives the cells that the kernel lacks: see Ledger.missing.
 */
export function planAroundRealSystems(target, analysis, missing) {
  const { plan } = analysis.get(target);
  const mentions = (cell, name) => analysis.get(cell).reads.has(name) && !cell.parsed.names.includes(name)
    && hasWord(cell.source, name);

  // A live cell is needed only for the names that it sets, never for what it does to the system.
  const needed = [target], isUsed = (name) => needed.some((later) => mentions(later, name));
  for (const cell of plan.slice(0, -1).reverse()) if (!cell.isLive || namesSetBy(cell).some(isUsed)) needed.push(cell);

  // A cell that is left out stays missing. That must not outdate all the later cells that merely share its system.
  const wanted = missing((cell, name, declarer) => !declarer.isLive || mentions(cell, name));
  // Once a system runs, the learner decides what happens to it. So live cells run only if a name that one of them sets is missing.
  const mustStart = wanted.some((cell) => cell.isLive && needed.includes(cell));
  return mustStart ? wanted : wanted.filter((cell) => !cell.isLive);
}
