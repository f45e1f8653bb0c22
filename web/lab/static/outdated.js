// Finds where a learner's code would reach an old version of a name. The planner looks only
// upwards, whereas JShell lets code use whatever the kernel has, from any cell or from none.
import { hasCode, usesOf } from './parts.js';
import { hasWord } from './real-systems.js';

const declares = (name) => ({ parsed }) => parsed.names.includes(name);

/** By the name of each method that the learner's part of a `plan` declares, all code that does. */
export function ownMethodsIn(plan, cells) {
  const names = plan.filter(({ isOwn, parsed }) => isOwn && !parsed.isGuessed)
    .flatMap(({ parsed }) => parsed.snippets.filter(({ isType }) => !isType))
    .flatMap((snippet) => snippet.declares);
  return Object.fromEntries(names.map((name) =>
    [name, cells.filter(declares(name)).map(({ source }) => `\n${source}`).join('')]));
}

/**
 * A `sentence` for the learner, with the `widget` that has to run if there is one; or undefined.
 * The `plan` is that of the cell that is about to run, among all `cells`. The kernel's `ledger` and
 * the names of its `code` are as in prerequisites.js.
 */
export function outdatedUseIn(plan, cells, { ledger, code }) {
  for (const cell of plan.filter(({ isOwn, parsed }) => isOwn && !parsed.isGuessed)) {
    for (const name of usesOf(cell).filter((one) => !plan.some(declares(one)))) {
      const below = cells.find((one) => one.isOwn && declares(name)(one));
      // A call may be to an inherited method, which a variable of that name does not hide.
      const isCode = below ? hasCode(below) : code.has(name);
      if (!isCode && !hasWord(cell.source.replaceAll(`${name}(`, ''), name)) continue;
      if (below?.isManual && ledger.runs.get(below)?.source !== below.source) {
        const sentence = `Your code uses “${name}” from a cell further down, which has not run as `
          + 'it now reads.';
        return { sentence, widget: below.widget };
      }
      if (ledger.declarers.has(name) && !cells.some(declares(name))) {
        const sentence = `Your code uses “${name}”, which no cell declares any more. Declare it `
          + 'again, or restart the kernel.';
        return { sentence };
      }
    }
  }
  return undefined;
}
