// A learner's work as a zip: downloading, grading and importing it.
import { execFile, execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, isFull, python, root } from '../fixtures.mjs';
import { BLANK, lessonAt, original, pageOf } from './changing-site.mjs';
import {
  ANSWER, LESSON, containing, downloaded, exerciseCode, importZip, notices, poll, records, savedProgress, savedSources, sourcesOf,
  storeCopy, test,
} from './stored-work.mjs';

/** `files` is a Python dictionary of names and contents. */
const zipOf = (files, method = 'ZIP_DEFLATED') => execFileSync(python, ['-c', `import io, sys, zipfile
out = io.BytesIO()
with zipfile.ZipFile(out, "w", zipfile.${method}, compresslevel=1) as z:
    for name, content in ${files}.items(): z.writestr(name, content)
sys.stdout.buffer.write(out.getvalue())`], { maxBuffer: Infinity });

test('after an import, a summary’s other version reads as it was typed',
  { tag: '@full' }, async ({ openTab }) => {
  const tab = await openTab(pageOf('1-the-problem/19u-wrap-up.ipynb')), claim = tab.locator('.written').getByLabel(/^Claim/);
  await claim.fill('old');
  const zip = await downloaded(tab, () => document.querySelector('.work button:not([name=import])').click());
  await claim.fill('2 * 3');
  await expect(tab.locator('.written')).toContainText('✓ Your answer is saved');
  await importZip(tab, zip);
  await expect(tab.locator('.version pre')).toHaveText('Claim. 2 * 3');
});

test('after importing an older backup, the page shows both versions of a cell', async ({ openTab }) => {
  const tab = await openTab(pageOf(LESSON)), newer = `${ANSWER} // <b>newer</b>`, other = tab.locator('.version');
  await exerciseCode(tab, ANSWER);
  const zip = await downloaded(tab, () => document.querySelector('.work button:not([name=import])').click());
  await exerciseCode(tab, newer);
  await poll(() => savedSources(tab)).toContain(newer);
  await importZip(tab, zip);
  expect(await notices(tab)).toEqual(containing('Both versions of LamportClock in lesson 15 were kept.'));
  await expect(other.locator('pre')).toHaveText(newer);

  await tab.reload();
  await tab.getByRole('button', { name: 'Show me' }).click();
  await expect(other).toBeInViewport();
  expect(await exerciseCode(tab)).toBe(ANSWER);
  await other.getByRole('button', { name: 'Switch to this version' }).click();
  await expect(other.locator('pre')).toHaveText(ANSWER);
  expect(await exerciseCode(tab)).toBe(newer);

  tab.once('dialog', (dialog) => dialog.accept());
  await other.getByRole('button', { name: 'Delete this version' }).click();
  await expect(other).toHaveCount(0);
  await poll(async () => (await savedSources(tab)).filter((source) => source.includes(ANSWER))).toEqual([newer]);
});

test('an import leaves out the secrets of a service', async ({ openTab }) => {
  const tab = await openTab(pageOf(LESSON));
  await importZip(tab, zipOf('{"service/distsys-service": "", "service/peers.key": "secret", "my-service/notes.txt": "a design"}'));
  const stored = JSON.stringify(await records(tab));
  expect(stored).toContain('my-service/notes.txt');
  expect(stored).not.toContain('peers.key');
});

test('downloaded work can be graded and imported',
  { tag: ['@full', '@firefox'] }, async ({ openTab }, testInfo) => {
  const file = testInfo.outputPath('ann.zip'), desk = testInfo.outputPath('desk'), exercises = { '15-lock': { points: 7, of: 9 } };
  const course = (...args) => promisify(execFile)(join(root, 'course'), args,
    { env: { ...process.env, DISTSYS_DESK: desk }, timeout: testInfo.timeout });
  const tab = await openTab(pageOf(LESSON));
  await exerciseCode(tab, ANSWER);
  await tab.evaluate(async (facts) => (await import('/copy/run/record.js')).record(facts), { exercises });
  const zip = await downloaded(tab, () => document.querySelector('.work button:not([name=import])').click());
  const sources = await savedSources(tab);
  writeFileSync(file, zip);
  await tab.close();

  await test.step('an installed course grades it', async () => {
    const { stdout } = await course('grade', file, '--exercise', '15-lamport-clock', '--json');
    expect(JSON.parse(stdout)).toMatchObject({ student: 'student', points: 10 });
  });

  await test.step('an installed course imports it', async () => {
    await course('import', file);
    expect(sourcesOf(JSON.parse(readFileSync(join(desk, LESSON))).cells)).toEqual(sources);
  });

  await test.step('a browser with other work imports it into an open lesson, and keeps both', async () => {
    const blank = await openTab(BLANK), { cells } = lessonAt(LESSON);
    await blank.evaluate(async () => (await import('/copy/run/storage.js')).transaction('readwrite', async (store) => void store.clear()));
    await storeCopy(blank, LESSON, [...cells, { ...cells.at(-1), id: 'mine', source: '// my own' }]);
    const other = await openTab(pageOf(LESSON));
    expect(await exerciseCode(other)).not.toBe(ANSWER);
    expect(await importZip(other, zip)).toBe('Imported 2 files.');
    await poll(() => exerciseCode(other)).toBe(ANSWER);
    expect(await savedSources(other)).toEqual(containing(ANSWER, '// my own'));
    expect(await savedProgress(other)).toMatchObject({ exercises });
  });
});

test('a bad zip is refused in one sentence, and changes nothing', { tag: '@firefox' }, async ({ server, openTab }) => {
  const megabytes = isFull ? 200 : 1;
  if (!isFull) server.setConstant('run/archive.js', 'MOST_BYTES', megabytes * 1e6);
  const tab = await openTab(BLANK);
  expect(await importZip(tab, zipOf('{"mine.txt": "my work"}'))).toContain('no lessons and no progress');
  const before = await records(tab), good = zipOf('{"new.txt": "", "last.txt": "my answer"}', 'ZIP_STORED'), corrupt = Buffer.from(good);
  corrupt.write('v', corrupt.indexOf('my answer'));
  for (const [zip, reason] of [
    [good.subarray(0, -30), 'is damaged'],
    [corrupt, 'is damaged'],
    [zipOf(`{"new.txt": "", "big": bytes(${megabytes * 1e6 + 1})}`), `holds more than ${megabytes} MB`],
    [zipOf('{"new.txt": "", "a/../../out.txt": ""}'), 'holds a path that leads outside'],
    [zipOf('{"new.txt": "", "progress.json/a": ""}'), 'needs a folder'],
  ]) {
    expect(await importZip(tab, zip)).toMatch(new RegExp(`^my-work.zip ${reason}.*, so nothing was imported.$`));
    expect(await records(tab)).toEqual(before);
  }
});

test('work in a lesson that has moved follows it, from storage and from a zip', async ({ openTab }, testInfo) => {
  const [was, now] = ['5-consistency/59', '2-filesystems/26'].map((start) => `${start}-replication-and-failover.ipynb`);
  const copyWith = (words) => JSON.stringify({ ...lessonAt(now), cells: JSON.parse(original(`run/first/${now}`)).cells
    .map((cell) => cell.source.includes('class MyController ') ? { ...cell, source: `// ${words}\n${cell.source}` } : cell) });
  const progress = { version: 1, route: 'semester', lessons: { '59-replication-and-failover': { guesses: { 'Why?': 'so' } } } };
  const store = (page, texts) => page.evaluate(async (files) => {
    const { put, transaction } = await import('/copy/run/storage.js');
    await transaction('readwrite', async (all) => files.forEach(([path, text]) => put(all, path, 'text', text)));
  }, texts);
  const blank = await openTab(BLANK);
  await store(blank, [[was, copyWith('stored')], ['progress.json', JSON.stringify(progress)]]);
  await blank.close();

  const tab = await openTab(pageOf(now));
  await poll(() => savedSources(tab, now)).toEqual(containing('// stored'));
  expect(await savedSources(tab, was)).toEqual([]);
  const { route, lessons } = await tab.evaluate(async () => (await import('/copy/run/record.js')).standing());
  expect([route.id, lessons.find(({ notebook }) => notebook === now).state]).toEqual(['main', 'begun']);

  const file = testInfo.outputPath('copy.ipynb');
  writeFileSync(file, copyWith('zipped'));
  await importZip(tab, zipOf(`{"${was}": open(${JSON.stringify(file)}, "rb").read()}`));
  expect(await savedSources(tab, now)).toEqual(containing('// stored', '// zipped'));

  await store(tab, [[was, copyWith('from an old tab')]]);
  await tab.reload();
  await poll(() => savedSources(tab, was)).toEqual([]);
  await poll(() => savedSources(tab, now)).toEqual(containing('// stored', '// zipped', '// from an old tab'));
});
