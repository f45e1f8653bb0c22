// What the desk's own copy of a lesson gets: previews, the course and exercise panels, and the cells that a cell needs.
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { closeTabs, expect, expectAccessible, expectSeen, test } from '../fixtures.mjs';
import { root } from '../settings.mjs';
import { notebookCell, notebookOf } from '../touching.mjs';

const PATH = '0-start-here/00-start-here.ipynb';
let lesson;

const cellWith = (page, code) => notebookCell(page,
  lesson.cells.findIndex((cell) => cell.cell_type === 'code' && cell.source.includes(code)));

async function savedLayout(lab, workspace) {
  return (await lab.page.request.get(`${workspace.replace('/lab/', '/lab/api/')}?token=${lab.token}`)).text();
}

async function run(cell) {
  await cell.focus();
  await expect(cell).toContainClass('jp-mod-active');
  await cell.page().keyboard.press('Control+Enter');
}

async function write(cell, source) {
  await cell.scrollIntoViewIfNeeded();
  await cell.locator('.cm-content').press('ControlOrMeta+a');
  await cell.page().keyboard.insertText(source);
}

test.use({ viewport: { width: 1366, height: 768 } });
test.beforeEach(({ lab }) => { lesson = lab.read(PATH); });
test.afterEach(async ({ page, lab }) => {
  await closeTabs(page.context());
  await lab.stopKernels();
  lab.write(PATH, lesson);
  lab.write('progress.json', { version: 1 });
});

test('a problem that is missed without a kernel comes back in the next day’s review', { tag: '@full' }, async ({ page, lab }) => {
  await lab.showWithoutKernel('1-the-problem/19u-wrap-up.ipynb');
  const card = page.locator('.pr-card:has([type=text])').first(), review = page.locator('.distsys-review');
  await card.locator('[type=text]').first().pressSequentially('dd\n'); // elsewhere in a notebook, this deletes the cell
  await expectSeen(card.getByText('“dd” is not one of'));
  const saved = page.waitForRequest((request) => request.method() === 'PUT' && request.url().includes('19u-wrap-up.ipynb'));
  await page.keyboard.press('Control+s');
  await saved;
  await card.locator('[type=text]').first().fill('98765');
  await page.keyboard.press('Enter');
  await expectSeen(card.locator('[data-tone=wrong]'));
  // The attempt is saved last, and must not overwrite what this test writes below.
  const attempts = () => existsSync(join(lab.desk, 'progress.json')) ? Object.values(lab.read('progress.json').attempts ?? {}) : [];
  await expect.poll(attempts).toContainEqual(expect.objectContaining({ result: 'missed' }));
  const [[id, days]] = Object.entries(lab.read('progress.json').review);
  expect(Object.values(days)).toEqual([false]);
  await expect(page.getByText('Print this summary')).toBeAttached();

  lab.write('progress.json', { version: 1, review: { [id]: { '2020-01-01': false } } });
  await page.evaluate(() => dispatchEvent(new Event('focus')));
  await page.locator('.distsys-due').click();
  await expectSeen(review.getByText('you missed it last time'));
  await review.getByText('Show the answer').click();
  await review.getByRole('button', { name: 'Next', exact: true }).click();
  await expectSeen(review.getByText('comes back tomorrow'));
  await expectSeen(page.getByText('nothing due today'));

  await lab.show('1-the-problem/19u-wrap-up.ipynb');
  await expect(card.locator('.pr-title small')).toContainText('you have tried this one');
  await page.getByRole('heading', { name: /^Wrap-up/ }).dblclick();
  await expect(notebookCell(page, 0).locator('.cm-content'), 'a double click lets the learner type').toBeFocused();
  await page.getByLabel('Show all cells').check();
  await page.locator('.jp-RenderedMarkdown').getByText('Your answer: a double click').first().dblclick();
  const answer = page.locator('.cm-content:focus');
  await expect(answer).toContainText('Your answer');
  await page.keyboard.type('Mine');
  await expect(answer).toHaveText('Mine');
});

test('typing is noted as where the learner left off, without a kernel', async ({ page, lab }) => {
  lab.write('progress.json', { version: 1 });
  await lab.showWithoutKernel(PATH);
  const editor = cellWith(page, 'class CounterStore').locator('.cm-content');
  await expectSeen(page.locator('.distsys-continue'));
  await cellWith(page, 'class CounterStore').scrollIntoViewIfNeeded();
  await editor.click();
  await page.keyboard.type('// half');
  await expect(editor).toContainText('// half');
  await expect.poll(() => lab.read('progress.json').lessons?.['00-start-here']?.typedAt).toMatch(/^\d{4}-/);
});

test('a lesson opens with its pictures and its route, without a kernel', async ({ page, lab }) => {
  const foreign = { output_type: 'display_data', metadata: {}, data: { 'text/html': 'Imported<script>window.hasRun = true</script>' } };
  lab.write(PATH, { ...lesson, cells: lesson.cells.with(1, { ...lesson.cells[1], outputs: [foreign] }) });
  await lab.showWithoutKernel(PATH);
  await expectSeen(page.locator('.distsys-preview').getByText('Ann adds one, then Bob').first());
  await expect(page.locator('.distsys-preview input[type=range]').first(), 'its script runs').toBeAttached();
  await expect(notebookCell(page, 1)).toContainText('Imported');
  expect(await page.evaluate(() => window.hasRun), 'the script of an untrusted output').toBeUndefined();

  const race = cellWith(page, 'var race').locator('.distsys-preview');
  await expect(race).toBeAttached();
  await expect(cellWith(page, 'the worst possible run').locator('.distsys-preview'), 'an answer').toHaveCount(0);
  await write(cellWith(page, 'class CounterStore'), 'class Renamed {}');
  await expect.poll(() => readFileSync(join(lab.desk, PATH), 'utf8'), { message: 'it saves by itself', timeout: 60_000 })
    .toContain('class Renamed');
  await expect(race, 'it depends on the edited cell').toHaveCount(0);
  await expect(notebookCell(page, 2).locator('.distsys-preview')).toBeAttached();
  expect((await lab.save(PATH)).cells.flatMap((cell) => cell.outputs ?? [])).toHaveLength(1);

  const panel = page.getByRole('navigation', { name: 'Course', exact: true });
  await expect(panel.locator('[aria-current]')).toHaveText(/Start here$/);
  await expectSeen(panel.getByText(/^0 of \d+ stops done/));
  await expectAccessible(panel);
  await panel.getByLabel('Route').selectOption('crash');
  await expect(panel.locator('li').nth(1)).toHaveText(/Set-up, and the CAP theorem$/);
  expect(lab.read('progress.json').route).toBe('crash');
  await panel.locator('li').nth(1).click();
  await expect(page.getByRole('heading', { name: /^Set-up, and/ })).toBeVisible();

  await test.step('a restored tab asks for its kernel only when it is shown', async () => {
    const workspace = page.url().replace(/\/tree\/.*/, ''), asked = [];
    await expect.poll(() => savedLayout(lab, workspace)).toMatch(/"current": ?"notebook:[^"]*01-/);
    await page.goto('about:blank');
    page.on('request', (one) => one.method() === 'POST' && one.url().includes('/api/sessions') && asked.push(one.postDataJSON().name));
    await page.goto(workspace);
    await expect(page.getByRole('heading', { name: /^Set-up, and/ })).toBeVisible();
    await expect.poll(() => asked).toEqual([expect.stringMatching(/^01-/)]);
    await page.locator('#jp-main-dock-panel .lm-TabBar-tab', { hasText: '00-start' }).click();
    await expect.poll(() => asked.slice(1)).toEqual(['00-start-here.ipynb']);
  });
});

test('a cell gets the cells that it needs, as they now read',
  { tag: '@full' }, async ({ page, lab }) => {
  const added = notebookOf(['int[] real = {6};', 'real[0] * 7', 'Arrays.fill(real, 0);', 'Arrays.fill(real, 2);', 'real[0] + 1']).cells
    .map((cell, at) => ({ ...cell, id: `added-${at}`, metadata: { tags: [0, 2].includes(at) ? ['live'] : [] } }));
  const guess = lesson.cells.findIndex(({ source }) => source.startsWith('predict('));
  const cells = lesson.cells.filter(({ source }, at) => at < 4 || at === guess || at === guess + 1 || source.includes('MyCount'));
  lab.write(PATH, { ...lesson, cells: [...cells, ...added] });
  lab.write('progress.json', { version: 1 });
  await lab.addToLesson(added.slice(0, 3));
  await lab.open(PATH);
  const [answer, check, last] = [6, 7, cells.length + 1].map((index) => notebookCell(page, index)), note = check.locator('.distsys-note');
  const returning = (value) => `class MyCount implements MessageCount { public int perAddition() { return ${value}; } }`;

  await test.step('Shift-Enter goes on after a guess', async () => {
    await notebookCell(page, 4).getByLabel('11').click();
    await expect.poll(() => JSON.stringify(lab.read('progress.json'))).toContain('"11"');
    await page.keyboard.press('Shift+Enter');
    await expect(notebookCell(page, 5)).toContainClass('jp-mod-active');
  });

  await test.step('a check runs the edited class first, and stops if that fails', async () => {
    await page.getByLabel('Show all cells').check();
    await run(check);
    await expect(check).toContainText('Not attempted yet');
    await write(answer, returning('3'));
    await expect(answer.locator('.cm-lineNumbers')).toBeVisible();
    await run(check);
    await expect(check).toContainText('0 of 1 point');
    await expect(note).toHaveText('First ran what this cell needs: MyCount.');
    await write(answer, returning('"4"'));
    await run(check);
    await expect(note).toContainText(/This cell did not run.*line 1/s);
    await expect(page.locator('.jp-InputPrompt', { hasText: '*' })).toHaveCount(0);
    await note.getByRole('button', { name: 'MyCount' }).click();
    await expectSeen(answer.locator('.jp-OutputArea-output'));
    await expect(note.getByRole('button'), 'no way to grade the old class').toHaveText(['MyCount', 'Run that cell again']);
    await write(answer, returning('4'));
  });

  await test.step('after a restart, the imports run again', async () => {
    await lab.menu('Kernel', 'Restart Kernel…');
    await Promise.all([lab.kernelConnection(), page.locator('.jp-Dialog .jp-mod-accept').click()]);
    await run(check);
    await expect(check).toContainText('1 of 1 point');
    await expect(note).toHaveText('First ran what this cell needs: the imports, MyCount.');
    await run(check);
    await expect(note).toHaveCount(0);
  });

  await test.step('it asks before it starts a real system', async () => {
    await run(last);
    await page.getByRole('button', { name: 'Cancel' }).click();
    await expect(page.locator('.jp-Dialog')).toHaveCount(0);
    await expect(last.locator('.jp-InputPrompt')).toHaveText('[ ]:');
    await run(last);
    await page.getByRole('button', { name: 'Run them first' }).click();
    await expect(last.locator('.jp-OutputArea-output')).toHaveText('42');
  });

  await test.step('it does not act on a real system that is running', async () => {
    const later = notebookCell(page, cells.length + 4);
    await run(later);
    await expect(later.locator('.jp-OutputArea-output')).toHaveText('7');
  });

  await test.step('a learner who left during an exercise returns to the course, and is not asked to guess again', async () => {
    const workspace = page.url().replace(/\/tree\/.*/, '');
    await lab.save(PATH);
    await answer.getByRole('button', { name: 'Open the exercise' }).click();
    await expect(page.locator('.distsys-working')).toBeVisible(); // only now has the tab stored which exercise is open
    await expect.poll(() => savedLayout(lab, workspace)).not.toMatch(/"current": ?"distsys-course"/);
    await page.evaluate(() => sessionStorage.clear()); // as in a new tab
    await page.goto('about:blank');
    await lab.stopKernels();
    await page.goto(workspace);
    await expectSeen(page.locator('.distsys-continue'));
    await expect(notebookCell(page, 4)).toContainText('You said 11');
  });
});

test('the exercise panel checks the cell as it now reads, and leads to its lines', async ({ page, lab }) => {
  const first = lesson.cells.findIndex(({ source }) => /^class Careful/m.test(source));
  const recorded = lesson.cells.find(({ metadata }) => metadata.recording);
  lab.write(PATH, { ...lesson, cells: [lesson.cells[1], recorded, ...lesson.cells.slice(first - 1, first + 2)] });
  await lab.open(PATH);
  const answer = notebookCell(page, 3), panel = page.locator('.distsys-exercise'), verdict = panel.locator('.ex-verdict');
  const right = readFileSync(join(root, 'solutions/00-lossless/feedback/stage-responses.java'), 'utf8');
  const press = (name) => panel.getByRole('button', { name }).click();
  const check = (source) => write(answer, source).then(() => page.keyboard.press('Shift+Enter'));

  await test.step('a misspelled name, which JShell accepts, and a wrong type, which it rejects', async () => {
    await answer.getByRole('button', { name: 'Open the exercise' }).click();
    await expect(verdict).toContainText('Not checked yet');
    await check(right.replace('{\n', '{\n    int typo = nowhere;\n'));
    await press(/^Go to line/);
    await expectSeen(answer.locator('.ex-threw', { hasText: 'nowhere' }));
    await expect(answer.locator('.cm-content')).toBeFocused();
    await check('class Careful {\n    int wrong = "type";\n}');
    await expectSeen(answer.locator('.ex-threw', { hasText: 'wrong' }));
  });

  await test.step('a stage passes, the next one fails, and task, code and verdict are in sight', async () => {
    await check(right);
    await press(/^Next stage/);
    await press('Hint');
    await expect(verdict).toContainText('Stage 2: not yet');
    await expect(panel.locator('.ex-run')).not.toHaveAttribute('aria-busy');
    for (const one of [panel.locator('.ex-brief p').first(), panel.locator('.ex-headline'), panel.getByText('Hint 1 of'),
      answer.locator('.ex-ran').last()]) await expectSeen(one);
    for (const side of await panel.all()) await expectAccessible(side);
    await press('Open the debugger');
    await expectSeen(panel.getByRole('button', { name: 'Back to the editor' }));
    await page.keyboard.press('Escape');
  });

  await test.step('a renamed class does not pass as the old one, and a solution loses nothing', async () => {
    await check('class Carefull {}');
    await expect(verdict).toContainText('This cell has no class Careful');
    for (const name of ['Show a solution', 'Show it anyway', 'Use this solution', 'Check stage 2']) await press(name);
    await expect(verdict).toHaveAttribute('data-state', 'passed');
    await expect.poll(() => lab.read(PATH).cells.find((cell) => cell.cell_type === 'raw')?.source.at(-1)).toBe('class Carefull {}');
    await press('Close the exercise');
    await expect(panel).toHaveCount(0);
  });

  await test.step('a recorded level plays from its cell’s metadata, and a win is saved', async () => {
    await run(notebookCell(page, 1));
    for (const type of ['Read', 'Value', 'Write(', 'Written'].flatMap((one) => [one, one])) {
      await notebookCell(page, 1).locator(`.jp-Cell-outputArea .lv-deliver[data-move*="${type}"]`).first().press('Enter');
    }
    await expect.poll(() => lab.read('progress.json').levels).toEqual({ 'lost-update': { solved: true } });
  });
});
