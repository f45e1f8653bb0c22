// What a lesson's page remembers, and which cells it runs when. Java is a stub here; cells.spec.mjs has the real one.
import { expect, expectSeen } from '../fixtures.mjs';
import { press } from '../touching.mjs';
import { BLANK, test } from './changing-site.mjs';
import {
  FIRST_LESSON, FIRST_PAGE, cellOf, edit, editAndRun, expectKernel, leaveExercise, startLesson, statusOf, verdictOf,
} from './lesson-page.mjs';
import { containing, expectSaved, poll, savedProgress } from './stored-work.mjs';

const QUESTION = 'Two clients add one, ten times each. The smallest possible number?';

const expectSavedGuess = (page, guess) => poll(() => savedProgress(page))
  .toMatchObject({ lessons: { '00-start-here': { guesses: { [QUESTION]: guess } } } });
const cellsRun = async (page) => await page.workers()[0]?.evaluate(() => self.ran) ?? [];

test('a guess opens its result, is locked, and is still there after a reload', async ({ page }) => {
  await page.goto(FIRST_PAGE);
  await expectKernel(page, 'off');
  const guess = page.locator('.guess').first(), results = [page.getByText('The answer: 2.'), page.locator('.ds-chart img').first()];
  for (const result of results) await expect(result).toBeHidden();
  await expect(page.locator('.result > summary').first()).toHaveText(`Answer to: ${QUESTION}`);
  await expect(page.getByText('The program on one machine is a'), 'the teaching after the answer').toBeVisible();
  await guess.getByLabel('11').click();
  await expectSeen(guess.getByText('You said 11, but the answer is: 2.'));
  await expect(guess.getByLabel('20')).toBeDisabled();
  await expectSavedGuess(page, '11');
  await page.reload();
  for (const result of [...results, page.getByText('You said 11')]) await expect(result).toBeVisible();
  await expect(page.locator('article'), 'no instructions for a notebook').not.toContainText(/Kernel and Run All|the next cell is selected/);

  const callers = page.locator('.guess', { hasText: 'Which caller times out?' }), explanation = page.getByText('Bob gives up at 80 ms');
  await expect(explanation).toBeHidden();
  await callers.getByLabel('Bob').evaluate((option) => option.scrollIntoView({ block: 'end' }));
  await callers.getByLabel('Bob').click();
  await expectSeen(callers.getByText('You said Bob, and that is right.'));
  await expect(explanation).toBeVisible();
});

test('after a look at the result, the guess no longer counts',
  { tag: '@full' }, async ({ page }) => {
  await page.goto(FIRST_PAGE);
  await expectKernel(page, /./);
  await page.locator('[data-answers] > summary').first().click();
  await expectSavedGuess(page, '(saw the answer first)');
  await page.reload();
  await expect(page.locator('.guess').first()).toContainText('a guess no longer counts');
  await expect(page.locator('.guess').first().locator('input:enabled')).toHaveCount(0);
});

test('a lesson lists what remains, with links, until it is done',
  { tag: '@full' }, async ({ page }) => {
  await page.goto(FIRST_PAGE);
  const box = page.locator('.remaining'), solved = { points: 1, of: 1 };
  await expect(box).toContainText('Solve the exercise: The counter that loses nothing');
  const names = await box.locator('[href^="#exercise-"]').evaluateAll((links) => links.map(({ hash }) => hash.replace('#exercise-', '')));
  await page.evaluate(async (exercises) => (await import('/copy/run/record.js')).record({ exercises }),
    Object.fromEntries(names.map((name) => [name, solved])));
  await expect(box).not.toContainText('Solve');
  await expect(box, 'guesses do not count').toContainText('You have finished');

  await box.getByText('Optional').press('Enter');
  await expect(box).toContainText(QUESTION);
  for (const question of await box.getByRole('link').allTextContents()) {
    await box.getByRole('link', { name: question }).click();
    const form = page.getByRole('group', { name: question, exact: true });
    await expect(form).toBeInViewport();
    await form.getByRole('radio').first().click();
    await expect(box).not.toContainText(question);
  }
  await expect(box).toHaveText('✓ You have finished this lesson');
});

test('a guess that the first release kept in localStorage moves into progress.json', async ({ page }) => {
  await page.goto(BLANK);
  await page.evaluate((key) => localStorage.setItem(key, '10'), `distsys /copy/${FIRST_PAGE} ${QUESTION}`);
  await page.goto(FIRST_PAGE);
  await expect(page.getByText('You said 10, but')).toBeVisible();
  await expectSavedGuess(page, '10');
});

test('the front page leads back to the last section, with the code and the written answer',
  { tag: '@full' }, async ({ page }) => {
  const answer = 'Both <b>read</b> first.', exercise = cellOf(page, 'class MyCount');
  await startLesson(page);
  await editAndRun(exercise, /throw .*/, 'return 2 * 2;');
  await expect(verdictOf(page)).toContainText('Solved');
  await expectSeen(page.locator('.ex-task').getByText('How many messages does'));
  await leaveExercise(page);
  await expect(page.getByText('✓ solved, 1 of 1')).toBeVisible();
  await page.getByLabel('Your answer').fill(answer);
  await expectSaved(page, 'Both \\<b', FIRST_LESSON);
  await page.getByRole('heading', { name: 'In your own words' }).evaluate((heading) => heading.scrollIntoView());
  await expect(page.locator('.lessons [aria-current=location]')).toContainText('In your own words');

  await page.goto('./');
  await page.getByText('Continue where you left off').click();
  await expect(page).toHaveURL(/in-your-own-words$/);
  await expect(statusOf(exercise)).toHaveText('This is the code that you saved. Run it to see its own result.');
  await expect(exercise).toContainText('return 2 * 2;');
  await expect(page.getByLabel('Your answer')).toHaveValue(answer);
  await expect(cellOf(page, 'grade("00-first'), 'the check').toBeHidden();
});

test('a browser that saves data gets Java only on request, and an exercise runs only what it needs',
  { tag: '@full' }, async ({ page, server }) => {
  await page.goto(FIRST_PAGE);
  await expectKernel(page, 'off');
  const exercise = cellOf(page, 'class Careful');
  await edit(exercise, /$/, ' // mine');
  await expectKernel(page, 'off');
  expect([...server.requested].filter((path) => /^run\/(packs\/|worker)/.test(path))).toEqual([]);
  await page.keyboard.press('Shift+Enter');
  await expect(verdictOf(page)).toContainText('Solved');
  expect((await cellsRun(page)).filter((source) => !source.startsWith('import ')))
    .toEqual([expect.stringMatching(/\/\/ mine$/)]);
});

test.describe('running ahead', () => {
  test.use({ runsAhead: true });

  test('cells near the reader run, but record no points, and the reader’s own code waits for a click', async ({ page }) => {
    await startLesson(page);
    const exercise = cellOf(page, 'class MyCount');
    await press(page.locator('#exercise-00-first-cell'), 'Show the code here');
    await exercise.scrollIntoViewIfNeeded();
    await poll(() => cellsRun(page)).toEqual(containing('grade("00-first-cell"'));
    await expect(exercise.locator('.cm-editor')).toBeVisible();
    await edit(exercise, /$/, ' // mine');
    await expectKernel(page, 'idle');
    expect(await cellsRun(page)).not.toEqual(containing('// mine'));
    expect(await savedProgress(page)).not.toHaveProperty('exercises');

    await press(exercise, 'Run and check');
    await poll(() => savedProgress(page)).toHaveProperty('exercises');
    expect(await cellsRun(page)).toEqual(containing('// mine'));
  });
});
