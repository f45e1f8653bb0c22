// What the desk's own copy of a lesson gets: previews, the course panel, and the cells that a cell needs.
import { expect, expectAccessible, expectSeen, test } from '../fixtures.mjs';
import { notebookCell, notebookOf } from '../touching.mjs';

const PATH = '0-start-here/00-start-here.ipynb';
let lesson;

const cellWith = (page, code) => notebookCell(page,
  lesson.cells.findIndex((cell) => cell.cell_type === 'code' && cell.source.includes(code)));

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
  await page.close();
  await lab.stopKernels();
  lab.write(PATH, lesson);
  lab.write('progress.json', { version: 1 });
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
  await expect(cellWith(page, 'where a thousand runs end').locator('.distsys-preview'), 'an answer').toHaveCount(0);
  await write(cellWith(page, 'class CounterStore'), 'class Renamed {}');
  await expect(race, 'it depends on the edited cell').toHaveCount(0);
  await expect(notebookCell(page, 2).locator('.distsys-preview')).toBeAttached();
  expect((await lab.save(PATH)).cells.flatMap((cell) => cell.outputs ?? [])).toHaveLength(1);

  const panel = page.getByRole('navigation', { name: 'Course', exact: true });
  await expect(panel.locator('[aria-current]')).toContainText('Start here 00');
  await expectSeen(panel.getByText(/^0 of \d+ stops done/));
  await expectAccessible(panel);
  await panel.getByLabel('Route').selectOption('crash');
  await expect(panel.locator('li').nth(1)).toHaveText(/ 01$/);
  expect(lab.read('progress.json').route).toBe('crash');
  await panel.locator('li').nth(1).click();
  await expect(page.getByRole('heading', { name: /^01 ·/ })).toBeVisible();
});

test('a cell gets the cells that it needs, as they now read', async ({ page, lab }) => {
  const [real, user] = notebookOf(['int real = 6;', 'real * 7']).cells;
  const cells = lesson.cells.filter(({ source }, at) => at < 6 || source.includes('MyCount'));
  lab.write(PATH, { ...lesson, cells: [...cells, { ...real, id: 'real', metadata: { tags: ['live'] } }, { ...user, id: 'user' }] });
  await lab.open(PATH);
  const [answer, check, last] = [6, 7, cells.length + 1].map((index) => notebookCell(page, index)), note = check.locator('.distsys-note');
  const returning = (value) => `class MyCount implements MessageCount { public int perAddition() { return ${value}; } }`;

  await test.step('Shift-Enter goes on after a guess', async () => {
    await run(cellWith(page, 'predict('));
    await page.getByRole('button', { name: '11', exact: true }).click();
    await expect.poll(() => JSON.stringify(lab.read('progress.json'))).toContain('"11"');
    await page.keyboard.press('Shift+Enter');
    await expect(notebookCell(page, 5)).toContainClass('jp-mod-active');
  });

  await test.step('a check runs the edited class first, and stops if that fails', async () => {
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
    await note.getByRole('button', { name: 'Run this cell anyway' }).press('Enter');
    await expect(check.locator('.jp-OutputArea')).toContainText('MyCount');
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
});
