// Runs cells in JupyterLab as a learner does.
import { randomUUID } from 'node:crypto';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, expectAccessible, test } from '../fixtures.mjs';
import { notebookCell, notebookOf } from '../touching.mjs';
import { clocks } from './built.mjs';

const SMALL = notebookOf([
  'assert distsys.progress.WorkedSolutions.of("15-lock", null).orElseThrow().contains("class QueueLock");',
  'var run = cluster(3, distsys.algo.commit.TwoPhase::new).run(ms(200));',
  'run.spaceTime().withFields()',
  'chart("A line").x("x").y("y").line("line", new double[] {1, 2}, new double[] {0, 3})',
]);
const isCode = (cell) => cell.cell_type === 'code';
const withoutOutputs = (cells) => cells.map((cell) => isCode(cell) ? { ...cell, outputs: [], execution_count: null } : cell);
const expectFinished = (cell) => expect(cell.locator('.jp-InputPrompt').first()).toHaveText(/\[\d+\]/);

/** The file starts without outputs, and an added last cell prints a marker, so a lost save cannot pass. */
async function runAllAndSave(lab, notebook) {
  const marker = randomUUID(), path = `${marker}/all.ipynb`;
  const [last] = notebookOf([`System.out.print("${marker}");`]).cells;
  lab.write(path, { ...notebook, cells: [...withoutOutputs(notebook.cells), { ...last, id: 'marker' }] });
  await lab.open(path);
  await lab.menu('Run', 'Run All Cells');
  await expectFinished(notebookCell(lab.page, notebook.cells.length));
  await expect(notebookCell(lab.page, notebook.cells.length).locator('.jp-OutputArea-output')).toHaveText(marker);

  const cells = (await lab.save(path)).cells.filter(isCode);
  expect(JSON.stringify(cells.at(-1).outputs), 'the last saved output').toContain(marker);
  expect(cells.filter((cell) => cell.source.length > 0 && cell.execution_count === null), 'cells that did not run').toEqual([]);
  const outputs = cells.filter((cell) => !cell.metadata.tags?.includes('raises-exception')).flatMap((cell) => cell.outputs);
  expect(outputs.filter((output) => output.output_type === 'error')).toEqual([]);
  expect(readdirSync(join(lab.desk, marker)).filter((name) => !name.startsWith('.')), 'the saved files').toEqual(['all.ipynb']);
}

test('a long cell says that it is still running, until it ends', async ({ page, lab }) => {
  const path = `${randomUUID()}/long.ipynb`, cell = notebookCell(page, 0);
  lab.write(path, notebookOf(['new java.util.concurrent.CountDownLatch(1).await();']));
  await lab.open(path);
  await lab.menu('Run', 'Run All Cells');
  await expect(cell).toHaveAttribute('data-still-running', /^Still running after \d+ s…$/);
  await lab.menu('Kernel', 'Interrupt Kernel');
  await expect(cell).not.toHaveAttribute('data-still-running');
});

test('Run All is saved, and its diagram follows the keyboard and the mouse', async ({ page, lab }) => {
  const collapsed = { ...SMALL.cells[1], metadata: { jupyter: { source_hidden: true } } };
  await runAllAndSave(lab, { ...SMALL, cells: SMALL.cells.with(1, collapsed) });
  await test.step('a collapsed cell that has run has a row only while it is selected', async () => {
    const row = notebookCell(page, 1).locator('.jp-InputPlaceholder');
    await notebookCell(page, 0).locator('.jp-InputPrompt').click();
    await expect(row).toHaveCSS('display', 'none');
    await page.keyboard.press('Shift+Enter'); // the arrow keys skip collapsed cells
    await expect(row).toBeVisible();
    await expectFinished(notebookCell(page, 0));
  });
  const trace = page.locator('.ds-trace'), slider = trace.locator('input[type=range]'), state = trace.locator('.ds-state').first();
  await trace.getByRole('button', { name: 'Inspect' }).click(); // a step is then one event
  await slider.press('Home');
  await expect(slider).toHaveValue('0');
  await expect(slider).toHaveAttribute('aria-valuetext', /\S/);
  const firstEvent = await slider.getAttribute('aria-valuetext'), firstState = await state.textContent();
  for (let i = 0; i < 10; i++) await page.keyboard.press('ArrowRight');
  await expect(slider).toHaveValue('10');
  await expect(slider).not.toHaveAttribute('aria-valuetext', firstEvent);
  await expect(state).not.toHaveText(firstState);

  await trace.locator('[data-seq]').last().click();
  await expect(slider).not.toHaveValue('10');
  await expectAccessible(page.locator('.jp-OutputArea-output'));
});

test('Run All on a whole lesson is saved, and its outputs are accessible', { tag: '@full' }, async ({ page, lab }) => {
  await runAllAndSave(lab, clocks);
  await expectAccessible(page.locator('.jp-OutputArea-output'));
});

test('Shift-Enter alone goes through the first lesson, and keeps each output in view',
  { tag: '@full' }, async ({ page, lab }) => {
  test.slow();
  const path = 'shift-enter/0-start-here/00-start-here.ipynb', lesson = lab.read('0-start-here/00-start-here.ipynb');
  const { cells } = lesson;
  const answer = cells.findIndex((cell) => cell.source.includes('<summary>Answer to: Two clients'));
  expect(answer, 'the cell with the folded answer').toBeGreaterThan(0);
  lab.write(path, { ...lesson, cells: cells.map((cell) => isCode(cell) ? { ...cell, execution_count: null } : cell) });
  await lab.trust(path);
  await lab.open(path);
  await notebookCell(page, 0).click();
  await page.keyboard.press('Escape');

  for (const [index, model] of cells.entries()) {
    const cell = notebookCell(page, index), output = cell.locator('.jp-OutputArea-output').last();
    await expect(cell).toContainClass('jp-mod-active');
    await expect(cell).toBeVisible();
    if (index === answer) await expect(cell.locator('details:not([open]) > summary')).toBeVisible();
    await page.keyboard.press('Shift+Enter');
    if (!isCode(model)) continue;
    if (model.metadata.jupyter?.source_hidden) await expect(cell).toContainClass('distsys-has-run'); // it has no prompt
    else await expectFinished(cell);
    if (await output.count() === 0) continue;
    await expect(async () => {
      const { y, height } = await output.boundingBox();
      expect(y + Math.min(height, 300), `the output of cell ${index} is not above the page`).toBeGreaterThanOrEqual(150);
      expect(y, `the output of cell ${index} is not below the page`).toBeLessThanOrEqual(850);
    }).toPass({ timeout: 30_000 });
  }

  await test.step('the toolbar says what remains, and leads there', async () => {
    await page.getByRole('button', { name: 'What remains' }).click();
    await expect(page.locator('.jp-Dialog')).toContainText('Solve the exercise: The counter that loses nothing');
    await page.getByRole('link', { name: 'Make a guess: Two clients' }).press('Enter');
    await expect(page.locator('.jp-Cell.jp-mod-active')).toContainText('predict(');
    await expect(page.locator('.jp-Cell.jp-mod-active')).toBeInViewport();
  });

  await test.step('Next follows the route that the reader chooses', async () => {
    const box = page.getByRole('navigation', { name: 'Your route' });
    await page.keyboard.press('Shift'); // unlike a reader's, a script's scrolling does not end the link's: web/lab/static/anchors.js
    await box.scrollIntoViewIfNeeded();
    await expect(box).toContainText('Next: Building blocks');
    lab.write('progress.json', { ...lab.read('progress.json'), route: 'crash' });
    await page.evaluate(() => dispatchEvent(new Event('focus')));
    lab.write('shift-enter/0-start-here/01-crash-setup-and-cap.ipynb', notebookOf(['# The second stop']));
    await lab.withholdKernels();
    await box.getByRole('link', { name: 'Set-up, and' }).press('Enter');
    await expect(page.getByRole('heading', { name: 'The second stop' })).toBeVisible();
  });
});

test('a link opens "Going further", from the same lesson and from another',
  { tag: '@full' }, async ({ page, lab }) => {
  const closed = notebookOf(['## Going further']), filler = 'A paragraph.\n\n'.repeat(60);
  const prose = (id, source) => ({ cell_type: 'markdown', id, source, metadata: {} });
  for (const [name, other] of [['one', 'two'], ['two', 'one']]) {
    lab.write(`further/${name}.ipynb`, { ...closed, cells: [prose('core', `[the reading](#Reading:-${name})`), ...closed.cells,
      prose('long', filler), prose('end', `${filler}### Reading: *${name}*\n\n[elsewhere](${other}.ipynb#Reading:-${other})`)] });
  }
  await lab.showWithoutKernel('further/one.ipynb');
  await expect(page.getByText('2 cells hidden')).toBeVisible();
  await expect(page.locator('.jp-Cell.lm-mod-hidden').first(), 'Shift-Enter can scroll to a folded cell').toHaveCSS('display', 'block');
  await page.getByRole('link', { name: 'the reading' }).click();
  await expect(page.getByRole('heading', { name: 'Reading: one' })).toBeInViewport();
  await page.getByRole('link', { name: 'elsewhere' }).click();
  await expect(page.getByRole('heading', { name: 'Reading: two' })).toBeInViewport();
});
