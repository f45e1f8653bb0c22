// A lesson as a page to read: hidden plumbing, guesses, cards and forms.
import { closeTabs, expect, expectAccessible, expectSeen, test } from '../fixtures.mjs';
import { notebookCell } from '../touching.mjs';

const FIRST = '0-start-here/00-start-here.ipynb', WRAP_UP = '1-the-problem/19u-wrap-up.ipynb';
let lessons;

const cellWith = (page, words) =>
  notebookCell(page, lessons.get(FIRST).cells.findIndex(({ source }) => source.includes(words)));

test.use({ viewport: { width: 1366, height: 768 } });
test.beforeEach(({ lab }) => {
  lessons = new Map([FIRST, WRAP_UP].map((path) => [path, lab.read(path)]));
  lab.write('progress.json', { version: 1 });
});
test.afterEach(async ({ page, lab }) => {
  await closeTabs(page.context());
  for (const [path, lesson] of lessons) lab.write(path, lesson);
  lab.write('progress.json', { version: 1 });
});

test('without Java, one click leads from a guess to its explanation',
  { tag: '@full' }, async ({ page, lab }) => {
  const chart = cellWith(page, 'the worst possible run').locator('.distsys-preview');
  const guess = page.locator('.guess').first(), card = page.locator('.opener').first();
  const explanation = page.locator('p', { hasText: 'Twenty additions should give 20' });
  await lab.showWithoutKernel(FIRST);
  await expectSeen(page.getByText('Stop 1 of'));
  await expect(page.locator('.distsys-preview [type=range]').first()).toBeInViewport({ ratio: 1 });
  await expect(cellWith(page, 'import distsys')).toBeHidden();
  await expect(chart).toHaveCount(0);
  await expect(explanation).toBeHidden();
  await guess.getByLabel('11').click();
  await expectSeen(guess.getByText('You said 11, but the answer is: 2.'));
  await expect(chart).toBeVisible();
  await expect(async () => { // the chart is still growing, which can push the text out of view
    await explanation.scrollIntoViewIfNeeded();
    await expect(explanation).toBeInViewport({ ratio: 1, timeout: 1000 });
  }).toPass();
  await expect.poll(() => JSON.stringify(lab.read('progress.json'))).toContain('"11"');
  await expectAccessible(guess);

  await card.scrollIntoViewIfNeeded();
  await expect(card).toContainText('The first graded cell');
  await expect(cellWith(page, 'class MyCount').locator('.cm-content')).toBeHidden();
  await expectAccessible(card);
  await page.getByLabel('Show all cells').check();
  await cellWith(page, 'import distsys').scrollIntoViewIfNeeded();
  await expect(cellWith(page, 'import distsys').locator('.cm-content')).toBeVisible();
});

test('hidden cells run when needed, and hide no error or old result',
  { tag: '@full' }, async ({ page, lab }) => {
  const { cells } = lessons.get(FIRST);
  const added = (id, source) => ({ ...cells[1], id, source, metadata: {} });
  const picture = notebookCell(page, 3), own = notebookCell(page, 2).locator('.cm-content');
  lab.write(FIRST, { ...lessons.get(FIRST), cells: [cells[0], cells[1],
    added('own', 'int takingTurns(int n) { return n; }'), cells[2], added('last', 'Store.')] });
  await lab.open(FIRST);
  await expect(picture.locator('.distsys-run')).toBeVisible();
  await notebookCell(page, 0).focus();
  await page.keyboard.press('Shift+Enter');
  await expect(notebookCell(page, 2)).toContainClass('jp-mod-active');

  await test.step('completion gets the imports', async () => {
    await notebookCell(page, 4).locator('.cm-content').click();
    await page.keyboard.press('End');
    await page.keyboard.press('Tab');
    await expect(page.locator('.jp-Completer')).toContainText('Read');
    await page.keyboard.press('Escape');
  });

  await test.step('an error shows the code', async () => {
    await picture.locator('.distsys-run').click();
    await expect(picture.locator('.cm-content')).toBeVisible();
    await expect(picture.locator('.jp-Cell-outputArea')).toContainText('takingTurns');
  });

  await test.step('an edit removes the result that depends on it', async () => {
    const figure = 'distsys.figures.LostUpdateFigures.takingTurns()';
    await own.fill(`Shown takingTurns() { return ${figure}; }`);
    await picture.locator('.distsys-run').click();
    await expect(picture.locator('.jp-Cell-outputArea')).toContainText('Ann adds one');
    await expect(picture.locator('.cm-content')).toBeHidden();
    await own.fill(`Shown takingTurns() { return ${figure}.toScale(); }`);
    await expect(picture.locator('.jp-OutputArea-output')).toHaveCount(0);
    await expect(picture.locator('.distsys-run')).toBeVisible();
  });
});

test('Code in a preview runs its cell, and opens the debugger', { tag: '@full' }, async ({ page, lab }) => {
  const race = cellWith(page, 'var race =');
  await lab.show(FIRST);
  await race.scrollIntoViewIfNeeded();
  await race.locator('.distsys-preview').getByRole('button', { name: 'Code', exact: true }).click();
  await expect(race.locator('.ds-debugger')).toContainText('beginAddition');
});

test('a wrap-up keeps answers, moves and a summary, and reports them',
  { tag: '@full' }, async ({ page, lab }) => {
  const problem = page.locator('[data-problem=stamps]'), level = page.locator('.lv-level');
  const form = page.locator('.written'), typed = 'dd <b>2*3*4</b>\nSecond line';
  await lab.showWithoutKernel(WRAP_UP);
  await problem.locator('[type=text]').first().fill('98');
  await page.keyboard.press('Enter');
  const argument = page.locator('[data-problem=variants-1] textarea');
  await argument.pressSequentially('dd\nb');
  await expect(argument).toHaveValue('dd\nb');
  await level.locator('.lv-deliver').first().click();
  await form.getByLabel(/^Claim/).pressSequentially(typed);
  await form.getByRole('button', { name: 'Compare' }).click();
  await expectSeen(form.getByText('Causality gives a partial order'));
  await form.getByRole('checkbox').last().check();
  await expectAccessible(form);
  await lab.save(WRAP_UP);
  await expect(() => { // that may have been the response to an earlier, automatic save
    const answer = lab.read(WRAP_UP).cells.find(({ metadata }) => /^answer:/.test(metadata.tags));
    expect(answer.source.join(''))
      .toMatch(/\*\*Claim.\*\* dd \\<b.*\nSecond line\n\n\*My score: 1 of 5/);
  }).toPass();
  await expect.poll(() => Object.keys(lab.read('progress.json').attempts ?? {})).toHaveLength(3);

  await lab.show(WRAP_UP);
  await expect(argument).toHaveValue('dd\nb');
  await expect(problem.locator('[type=text]').first()).toHaveValue('98');
  await expect(problem).toContainText(/not solved yet.*Not quite/s);
  await expect(level.locator('.lv-bar')).toContainText('1 move');
  await expect(form.getByLabel(/^Claim/)).toHaveValue(typed);
  const ending = page.locator('nav[aria-label="Your route"]');
  await expect.poll(() => ending.scrollIntoViewIfNeeded().then(() => ending.textContent()))
    .toMatch(/0 of \d+ problems solved.*To look at again.*Problem: Stamp this diagram/);
});

test('our copy of a lesson offers the learner’s own', { tag: '@full' }, async ({ page, lab }) => {
  await lab.showWithoutKernel(`../../notebooks/${WRAP_UP}`);
  await page.getByRole('button', { name: 'Open my copy' }).click();
  await expect(page).toHaveURL(/browser-desk-.*19u-wrap-up/);
  await expect(page.getByRole('button', { name: 'Open my copy' })).toHaveCount(0);
});
