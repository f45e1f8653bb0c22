// Finds where a learner's code would reach an old version of a name. The planner looks only
// upwards, whereas JShell lets code use whatever the kernel has, from any cell or from none.
import { hasCode, usesOf } from './parts.js';
import { hasWord } from './real-systems.js';

const declares = (name) => ({ parsed }) => parsed.names.includes(name);
const ownIn = (plan) => plan.filter(({ isOwn, parsed }) => isOwn && !parsed.isGuessed);

/**
 * The names of which the kernel may have a version that no cell has any more: those that the
 * learner's part of a `plan` declares or uses. Each comes with all the code that does declare it.
 */
export function doubtfulNamesIn(plan, cells) {
  const names = new Set(ownIn(plan).flatMap((part) => [...part.parsed.names, ...usesOf(part)]));
  return Object.fromEntries([...names].map((name) =>
    [name, cells.filter(declares(name)).map(({ source }) => `\n${source}`).join('')]));
}

/**
 * If a `plan` needs a cell below that only the learner may run: its `widget`, and a `sentence` that
 * says so. Otherwise undefined.
 */
export function outdatedUseIn(plan, cells, ledger) {
  for (const cell of ownIn(plan)) {
    for (const name of usesOf(cell).filter((one) => !plan.some(declares(one)))) {
      const below = cells.find((one) => one.isOwn && declares(name)(one));
      if (!below?.isManual || ledger.runs.get(below)?.source === below.source) continue;
      // A call may be to an inherited method, which a variable of that name does not hide.
      if (!hasCode(below) && !hasWord(cell.source.replaceAll(`${name}(`, ''), name)) continue;
      const sentence = `Your code uses “${name}” from a cell further down, which has not run as `
        + 'it now reads.';
      return { sentence, widget: below.widget };
    }
  }
  return undefined;
}
