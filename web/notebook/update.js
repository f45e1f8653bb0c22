// Brings a lesson's new version into a learner's copy.
// This is tools/course/desk/merge.py, which explains it; test_tab.py keeps the two equal.
import { text } from './cell-text.js';

const ALIKE = 0.5;
const NOTE = {
  code: '// The course has changed the cell below. This is its new version; yours is kept.\n',
  markdown: '*The course has changed the cell below. This is its new version; yours is kept.*\n\n',
  raw: '',
};

export const same = (one, other) => JSON.stringify(one) === JSON.stringify(other);
const trimmed = cell => text(cell).trim().split(/\r\n?|\n/).map(line => line.trimEnd()).join('\n');
/** Cells with equal keys say the same. */
export const key = cell => `${cell.cell_type}\n${trimmed(cell)}`;
const range = (from, to) => Array.from({ length: Math.max(0, to - from) }, (_, i) => from + i);

/** The cells for written answers all say the same at first, so each is known by its question. */
function identity(cell) {
  const answer = [cell.metadata?.tags].flat().find(tag => String(tag).startsWith('answer:'));
  const [kind, words] = answer ? [answer, answer] : [cell.cell_type, trimmed(cell)];
  return { kind, words, both: `${kind}\n${words}` };
}

function bag(source) {
  const sizes = new Map();
  for (const [word] of source.matchAll(/[A-Za-z0-9]+/g)) sizes.set(word, (sizes.get(word) ?? 0) + word.length);
  return sizes;
}

function likeness(one, other) {
  const total = sizes => sizes.reduce((sum, size) => sum + size, 0);
  const shared = total([...one].map(([word, size]) => Math.min(size, other.get(word) ?? 0)));
  return 2 * shared / Math.max(total([...one.values(), ...other.values()]), 1);
}

function* reworded(before, here, after, there) {
  const bags = new Map(there.map(j => [j, bag(after[j].words)]));
  let start = 0;
  for (const i of here) {
    let best = -1, most = ALIKE;
    const own = bag(before[i].words);
    for (const j of there.filter(one => one >= start && before[i].kind === after[one].kind)) {
      const found = likeness(own, bags.get(j));
      if (found > most) [best, most] = [j, found];
    }
    if (best < 0) continue;
    yield [i, best];
    start = best + 1;
  }
}

/** Pairs the longest run of equal cells, the earliest if there are several, and then what lies on either side, as Python's difflib does. */
function* paired(before, here, after, there) {
  let longest = { size: 0 }, runs = new Map();
  for (const i of here) {
    runs = new Map(there.filter(j => before[i].both === after[j].both).map(j => [j, (runs.get(j - 1) ?? 0) + 1]));
    for (const [j, size] of runs) if (size > longest.size) longest = { i: i - size + 1, j: j - size + 1, size };
  }
  const { i, j, size } = longest;
  if (!size) return yield* reworded(before, here, after, there);
  yield* paired(before, here.filter(at => at < i), after, there.filter(at => at < j));
  yield* range(0, size).map(step => [i + step, j + step]);
  yield* paired(before, here.filter(at => at >= i + size), after, there.filter(at => at >= j + size));
}

/** Maps the index of each old cell to that of the new one, if it is still there: unchanged, reworded or moved. */
export function aligned(old, fresh) {
  const before = old.map(identity), after = fresh.map(identity);
  const pairs = new Map(paired(before, range(0, old.length), after, range(0, fresh.length)));
  const free = new Set(after.keys());
  for (const j of pairs.values()) free.delete(j);
  for (const [i, cell] of before.entries()) {
    const moved = !pairs.has(i) && cell.words ? [...free].find(j => after[j].both === cell.both) : undefined;
    if (free.delete(moved)) pairs.set(i, moved);
  }
  return pairs;
}

export function origins(base, mine) {
  if (!mine.some(cell => 'id' in cell)) return aligned(mine, base);
  const known = new Map(base.map((cell, index) => [cell.id, index])), found = new Map();
  for (const [index, cell] of mine.entries()) {
    if (base[known.get(cell.id)]?.cell_type !== cell.cell_type) continue;
    found.set(index, known.get(cell.id));
    known.delete(cell.id);
  }
  return found;
}

const recording = ({ metadata }) => metadata?.recording === undefined ? {} : { recording: metadata.recording };

function kept(cell, was, fresh) {
  const [mine, before, theirs] = [cell, was, fresh].map(one => one.metadata ?? {}), isChanged = name => !same(mine[name], before[name]);
  const entries = [...Object.entries(mine).filter(([name]) => name in theirs || isChanged(name)),
    ...Object.entries(theirs).filter(([name]) => !isChanged(name))];
  const namesTheSame = text(cell).trim().endsWith(text(fresh).trim().split('\n').at(-1));
  return { ...cell, metadata: { ...Object.fromEntries(entries), ...recording(namesTheSame ? fresh : cell) } };
}

function offer(fresh) {
  const cell = { ...fresh, source: NOTE[fresh.cell_type] + text(fresh) };
  return { ...cell, metadata: { distsys: { offer: trimmed(cell) }, ...recording(fresh) } };
}

const isUntouchedOffer = cell => cell.metadata?.distsys?.offer === trimmed(cell);

function placeFor(index, placed) {
  const previous = Math.max(-1, ...placed.map(entry => entry.now).filter(now => now < index));
  let at = placed.findIndex(entry => entry.now === previous) + 1;
  while (at && at < placed.length && placed[at].now === undefined && !isUntouchedOffer(placed[at].cell)) at++;
  return at;
}

function withIds(placed, theirs) {
  const taken = new Set(theirs.map(cell => cell.id));
  return placed.map(({ cell, now }) => {
    const own = String(cell.id ?? '') || 'own';
    let id = theirs[now]?.id ?? own;
    for (let number = 1; now === undefined && taken.has(id); number++) id = `${own.slice(0, 50)}-own-${number}`;
    taken.add(id);
    return { ...cell, id };
  });
}

/** Returns the `cells`, and how many of them `both` the learner and the course have changed. */
export function update(base, mine, theirs) {
  const origin = origins(base, mine), successor = aligned(base, theirs), placed = [];
  let both = 0;
  for (const [index, cell] of mine.entries()) {
    const was = base[origin.get(index)], now = successor.get(origin.get(index)), fresh = theirs[now];
    const isChanged = !was || key(cell) !== key(was);
    if (!fresh) {
      if (isChanged) placed.push({ cell });
      continue;
    }
    const isRenewed = key(fresh) !== key(was) && key(fresh) !== key(cell);
    if (isRenewed && isChanged) {
      if (placed.length && isUntouchedOffer(placed.at(-1).cell)) placed.pop();
      placed.push({ cell: offer(fresh) });
      both++;
    }
    placed.push({ cell: isRenewed && !isChanged ? fresh : kept(cell, was, fresh), now });
  }
  const present = new Set(origin.values()), settled = new Set(placed.map(entry => entry.now));
  for (const [was, now] of successor) if (!present.has(was) && key(theirs[now]) === key(base[was])) settled.add(now);
  for (const [now, cell] of theirs.entries()) if (!settled.has(now)) placed.splice(placeFor(now, placed), 0, { cell, now });
  return { cells: withIds(placed, theirs), both };
}
