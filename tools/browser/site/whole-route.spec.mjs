// Takes the main route from the front page to its ending, with real Java.
import { readFileSync } from 'node:fs';
import { expect, test } from '../fixtures.mjs';
import { press, savingData } from '../touching.mjs';
import { LAPTOP, OWN_PAGE, TIMEOUT_MS, mainRoute, publishingCell, softStep } from '../whole-route.mjs';
import { expectKernel, leaveExercise, verdictOf, write } from './lesson-page.mjs';

test.use({ viewport: LAPTOP });

/** One wait covers starting Java, compiling, and all stages of a lab. */
const CHECKING = { timeout: 600_000 };

/** The last stage's check includes the earlier stages. */
async function solve(page, { id, stages, answer }) {
  await page.locator(`#exercise-${id} a`).press('Enter');
  try {
    await write(page, answer);
    if (stages.length > 1) await page.locator('.ex-stages button').last().click();
    await page.locator('.ex-check').click();
    await expect(verdictOf(page)).toHaveAttribute('data-state', /passed|failed/, CHECKING);
    expect(await verdictOf(page).textContent()).toContain('Solved');
  } finally {
    await leaveExercise(page);
  }
}

async function downloadOwnPage(page, stop) {
  const cell = page.locator(`[data-cell=${publishingCell(stop).id}]`), link = cell.getByRole('link', { name: `Download ${OWN_PAGE.file}` });
  await press(cell, 'Run');
  await expect(link).toBeVisible(CHECKING);
  const [download] = await Promise.all([page.waitForEvent('download'), link.click()]);
  expect(/<title>.*?<\/title>/s.exec(readFileSync(await download.path(), 'utf8'))[0]).toContain(OWN_PAGE.title);
}

test('Next alone leads through the main route, which ends with all its stops done', { tag: '@full' }, async ({ page, site }) => {
  test.setTimeout(TIMEOUT_MS);
  const stops = mainRoute(), allDone = `${stops.length} of ${stops.length} stops done`;
  expect(stops.map(({ lesson }) => lesson)).toContain(OWN_PAGE.lesson);
  await page.addInitScript(savingData); // so that only the cells that a check needs are run
  await page.goto(site);
  await page.locator('.begin .start').click();

  for (const [at, stop] of stops.entries()) {
    await expect(page.locator('article')).toHaveAttribute('data-lesson', stop.lesson);
    await expectKernel(page, /./);
    await page.mouse.move(1, 1); // positions are estimates until the reader moves
    await expect.soft(page.locator('.position')).toContainText(`Stop ${at + 1} of ${stops.length}`);
    for (const exercise of stop.exercises) await softStep(exercise.id, () => solve(page, exercise));
    if (stop.lesson === OWN_PAGE.lesson) await softStep('Your page', () => downloadOwnPage(page, stop));
    // Proposed changes are optional, so the stop must count as done without them.
    const required = page.locator('.ds-problem').filter({ hasNotText: 'A proposed change' });
    for (const problem of await required.all()) {
      await problem.scrollIntoViewIfNeeded();
      await press(problem, 'Show the answer');
    }
    await page.locator('.ending').scrollIntoViewIfNeeded();
    await expect.soft(page.locator('.remaining')).toContainText('You have finished');
    if (stop !== stops.at(-1)) await page.locator('a[rel=next]').click();
  }

  await expect.soft(page.getByRole('heading', { name: 'The main route ends here' })).toBeVisible();
  await expect(page.locator('.count')).toHaveText(allDone);
  await page.getByRole('link', { name: 'See your progress' }).click();
  await expect(page).toHaveURL(/#route$/);
  await expect(page.locator('.count')).toHaveText(allDone);
});
