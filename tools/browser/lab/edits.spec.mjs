// Unsaved edits fit a notebook that has changed meanwhile, and a cell divides into two. No browser.
import { expect, test } from '@playwright/test';
import { Ledger, analyze, divided, edits } from '../planner.mjs';
import { picker } from '../seeded.mjs';
import { isFull } from '../settings.mjs';

const { editsSince, withEdits } = edits;
const PROMPT = '*Your answer*';
const cellOf = (id, source) => ({ id, cell_type: 'markdown', source, metadata: {} });
const LESSON = ['one', PROMPT, 'two', PROMPT, 'three'].map((text, at) => cellOf(`c${at}`, text));
const sourcesOf = (cells) => cells.map(({ source }) => source);
/** As an update does: ids are positions. */
const renumbered = (cells) =>
  [cellOf('', 'new'), ...cells].map((cell, at) => ({ ...cell, id: `c${at}` }));

/** Returns the cells after some typing, adding, deleting and moving. Each typed word is unique. */
function edited(cells, pick, side) {
  return [1, 2, 3].reduce((now, step) => {
    const at = pick([...now.keys()]), word = `<${side}${step}>`;
    return pick([
      () => now.with(at, { ...now[at], source: now[at].source + word }),
      () => now.with(at, { ...now[at], source: word }),
      () => now.toSpliced(at, 0, cellOf(`${side}-${step}`, word)),
      () => now.toSpliced(at, 1),
      () => [now[at], ...now.toSpliced(at, 1)],
    ])();
  }, cells);
}

test('no word of either side is lost, and alone the edits give back the notebook', () => {
  const wordsIn = (cells) => sourcesOf(cells).join().match(/<\w+>/g) ?? [];
  for (let seed = 1; seed <= (isFull ? 2_000 : 200); seed++) {
    const pick = picker(seed), mine = edited(LESSON, pick, 'm'), theirs = edited(LESSON, pick, 't');
    const unsaved = editsSince([LESSON], mine);
    expect(sourcesOf(withEdits(LESSON, unsaved).cells), `seed ${seed}`).toEqual(sourcesOf(mine));
    expect(withEdits(mine, unsaved), `seed ${seed}, twice`).toEqual({ cells: mine, both: 0 });
    const { cells } = withEdits(pick([theirs, renumbered(theirs)]), unsaved);
    const lost = wordsIn([...mine, ...theirs]).filter((word) => !wordsIn(cells).includes(word));
    expect([lost, new Set(cells.map(({ id }) => id)).size], `seed ${seed}`)
      .toEqual([[], cells.length]);
  }
});

test('an answer finds its question after an update', () => {
  const unsaved = editsSince([LESSON], LESSON.with(3, cellOf('c3', 'mine')));
  expect(sourcesOf(withEdits(renumbered(LESSON), unsaved).cells))
    .toEqual(['new', 'one', PROMPT, 'two', 'mine', 'three']);
});

test('two answers to one question both stay with it', () => {
  const [mine, theirs] = ['mine', 'theirs'].map((text) => LESSON.with(1, cellOf('c1', text)));
  const { cells, both } = withEdits(theirs, editsSince([LESSON], mine));
  expect([both, ...sourcesOf(cells)])
    .toEqual([1, 'one', expect.stringMatching(/theirs$/), 'mine', 'two', PROMPT, 'three']);
});

test('a save whose response was lost is no conflict', () => {
  const [sent, now] = ['mi', 'mine'].map((text) => LESSON.with(1, cellOf('c1', text)));
  expect(withEdits(sent, editsSince([LESSON, sent], now))).toEqual({ cells: now, both: 0 });
});

test('a cell divides into code and statements, which keep their places', () => {
  expect(divided('import a.B; int n = f();\nint f() { return 1; } // one\nn++;')).toEqual({
    code: 'import a.B;             \nint f() { return 1; } // one',
    statements: '            int n = f();\n                      // one\nn++;',
  });
  expect(divided('final class Broken { int f( }').statements).toBe('');
  expect(divided('while (true) { f(').code).toBe('');
});

test('a declaration needs an earlier one of its name only if that is an overload', () => {
  const needsFirst = (...sources) => {
    const cells = sources.map((source) => ({ source }));
    return analyze(cells).get(cells.at(-1)).plan.includes(cells[0]);
  };
  expect(needsFirst('class A { broken }', 'class A {}', 'new A()')).toBe(false);
  expect(needsFirst('void f(int a) {}', 'void f(int b) {}', 'f(1)')).toBe(false);
  expect(needsFirst('void f(int a) {}', 'void f(String a) {}', 'f(1)')).toBe(true);
  expect(needsFirst('void f(int a) {}', 'void f(int a[]) {}', 'f(1)')).toBe(true);
  expect(needsFirst('int f = 1;', 'void f() {}', 'f')).toBe(true);
});

test('a variable is declared again once an assignment to it is gone', () => {
  /** Runs the `sources` after the declaration, and then each of the `later` in their place. */
  function isRedeclared(sources, later) {
    const [declarer, user] = ['int n = 1; int[] a = {1};', 'n + a[0]'].map((source) => ({ source }));
    const own = sources.map((source) => ({ source })), ledger = new Ledger();
    const analyzed = () => analyze([...own.slice(2), declarer, ...own.slice(0, 2), user]);
    for (const cell of [declarer, ...own]) ledger.begin(cell, analyzed())();
    for (const [at, source] of later.entries()) {
      ledger.begin(Object.assign(own[at], { source }), analyzed())();
    }
    ledger.forgetDeletedAssignments(user, analyzed());
    return ledger.missing(user, analyzed()).includes(declarer);
  }
  expect(isRedeclared(['n = 3;'], ['n = 3;'])).toBe(false);
  expect(isRedeclared(['int[] b = {0}; b[n] = 1;', 'n + 1'], ['', ''])).toBe(false);
  expect(isRedeclared(['n = 3;'], ['n = 4;']), 'overwritten').toBe(false);
  expect(isRedeclared(['a[0] = 4; "x"'], ['a[0] = 4; "y"'])).toBe(false);
  expect(isRedeclared(['n = 3;'], ['n = n + 1;'])).toBe(true);
  expect(isRedeclared(['n = 3;'], ['n++;'])).toBe(true);
  const next = 'int next() { return n + 1; }';
  expect(isRedeclared([next, 'n = 3;'], [next, 'n = next();'])).toBe(true);
  expect(isRedeclared(['a[0] = 4;'], [''])).toBe(true);
  expect(isRedeclared(['n = 4;\nfoo('], [''])).toBe(true);
  expect(isRedeclared(['', '', 'n = 4;'], ['', '', '']), 'above the declaration').toBe(true);
  expect(isRedeclared(['void f() { n = 4; }', 'f();'], ['void f() {}', 'f();'])).toBe(true);
});
