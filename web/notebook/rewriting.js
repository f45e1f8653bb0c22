// Brings a learner's work into a lesson that has been rewritten.
// This is tools/course/desk/rewriting.py; test_rewriting.py keeps the two equal.
import { text } from './cell-text.js';
import { combine } from './combine.js';
import { onlyCode } from './java-text.js';
import { key, origins, same, update } from './update.js';

const UNTAGGED = 2;
const GRADED = /^grade\("([\w-]+)",\s*(\w+)\.class\)$/, OWN_RUN = /^(questions|answers)\("([\w-]+)"/;
const DECLARED = /^(?:\w+ )*(?:class|record|interface|enum) (\w+)|^(?:\w[\w.<>[\],?]* )+(\w+)(\(| =)/gm;
const link = name => '*This lesson has been rewritten. Your answers to its exercises have moved here; all your other edits and notes are '
  + `in [your copy of the earlier edition](${name}).*`;

const tags = cell => Array.isArray(cell?.metadata?.tags) ? cell.metadata.tags.map(String) : [];
const edition = cells => +(tags(cells[0]).map(tag => /^edition:(\d+)$/.exec(tag)?.[1]).find(Boolean) ?? UNTAGGED);
const wordsOf = cell => onlyCode(text(cell)).match(/\w+/g) ?? [];
const declared = (cell, withVariables = true) => cell.cell_type !== 'code' ? []
  : [...text(cell).matchAll(DECLARED)].filter(match => withVariables || match[3] !== ' =').map(match => match[1] ?? match[2]);
const ascending = numbers => [...numbers].sort((a, b) => a - b);
const isImport = cell => text(cell).trim() && text(cell).split('\n').every(line => !line.trim() || line.startsWith('import '));

/** Either may be null, for unknown. */
export const isRewritten = (base, theirs) => Boolean(base && theirs) && edition(base) !== edition(theirs);
export const isEdited = (base, mine) => !same(base.map(key), mine.map(key));
export const oldName = (name, base) => `${name.replace(/\.ipynb$/, '')}-edition-${edition(base)}.ipynb`;

function places(cells) {
  const found = new Map(cells.flatMap((cell, index) => tags(cell).filter(tag => tag.startsWith('answer:')).map(tag => [tag, index])));
  for (const [index, cell] of cells.entries()) {
    const code = cell.cell_type === 'code' ? text(cell).trim() : '', graded = GRADED.exec(code), asked = OWN_RUN.exec(code);
    if (asked) found.set(`${asked[1]}:${asked[2]}`, index);
    if (!graded) continue;
    found.set(`grade:${graded[1]}`, index);
    const above = cells.slice(0, index).findLastIndex(one => declared(one).includes(graded[2]));
    if (above >= 0) found.set(`class:${graded[1]}`, above);
  }
  return found;
}

/** The numbers of the lessons in which these cells' exercises first appeared: an id begins with that number, and never changes. */
export const homes = cells => [...places(cells).keys()].map(place => /:(\w+)-/.exec(place)?.[1]);

function needed(answer, position, own) {
  const chosen = new Set(), names = declared(answer), used = new Set(wordsOf(answer).filter(word => !names.includes(word)));
  for (;;) {
    const more = [...own].filter(([at, cell]) => !chosen.has(at) && !declared(cell).some(name => names.includes(name))
      && (declared(cell, at < position).some(name => used.has(name)) || isImport(cell)));
    if (!more.length) return ascending(chosen);
    for (const [at] of more) chosen.add(at);
    for (const word of more.flatMap(([, cell]) => wordsOf(cell))) used.add(word);
  }
}

function addedImports(base, mine, origin) {
  const lines = ascending(origin.keys()).filter(at => mine[at].cell_type === 'code').flatMap(at => text(mine[at]).split('\n')
    .filter(line => line.startsWith('import ') && !text(base[origin.get(at)]).split('\n').includes(line)));
  return lines.length ? [[-1, { cell_type: 'code', source: lines.join('\n') }]] : [];
}

function versionInForce(name, mine, candidates) {
  const versions = ascending(candidates).filter(at => declared(mine[at]).includes(name));
  const check = mine.findLastIndex(cell => GRADED.exec(text(cell).trim())?.[2] === name);
  return versions.findLast(at => at < check) ?? versions.at(-1);
}

const unrun = (cell, id) => ({ cell_type: 'code', id, metadata: {}, source: text(cell), outputs: [], execution_count: null });

/** The new lesson with the learner's answers, and below its head a link to `oldCopy`, if there is one. */
export function carry(base, mine, theirs, oldCopy) {
  const origin = origins(base, mine), before = places(base);
  const edited = new Map([...origin].filter(([at, was]) => key(mine[at]) !== key(base[was])).map(([at, was]) => [was, at]));
  const added = [...mine.keys()].filter(at => !origin.has(at) && mine[at].cell_type === 'code');
  const own = new Map([...addedImports(base, mine, origin), ...added.map(at => [at, mine[at]])]);
  const cells = theirs.map(cell => [cell]);
  for (const [place, at] of places(theirs)) {
    let position = edited.get(before.get(place));
    if (place.startsWith('class:') && before.has(place)) {
      const name = GRADED.exec(text(base[before.get(place.replace('class:', 'grade:'))]).trim())[2];
      position = versionInForce(name, mine, position === undefined ? added : [...added, position]) ?? position;
    }
    const answer = mine[position];
    if (!answer || text(cells[at].at(-1)) === text(answer)) continue;
    own.delete(position);
    const chosen = answer.cell_type === 'code' ? needed(answer, position, own) : [], helpers = chosen.map(index => own.get(index));
    for (const index of chosen) own.delete(index);
    cells[at] = [...helpers.map((helper, i) => unrun(helper, `${theirs[at].id}-own-${i + 1}`)), { ...theirs[at], source: text(answer) }];
  }
  if (oldCopy) cells[0]?.push({ cell_type: 'markdown', id: 'earlier-edition', metadata: {}, source: link(oldCopy) });
  return cells.flat();
}

/** The old copy to save. `kept` is the one that is there already, if any; `seen` is what `notebook` was before its latest edits. */
export function oldCopy(notebook, base, kept, seen = base) {
  const metadata = { ...notebook.metadata }, { cells } = update(base, notebook.cells, base);
  delete metadata.distsys;
  return { ...notebook, metadata, nbformat: 4, nbformat_minor: 5, cells: kept ? combine(seen, cells, kept.cells).cells : cells };
}
