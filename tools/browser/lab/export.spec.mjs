// A notebook that nbconvert has turned into a page, with no kernel and no network.
import { execFileSync } from 'node:child_process';
import { expect, expectAccessible, python, test } from '../fixtures.mjs';
import { DIAGRAM, VIEW, WALK, built, clocks, expectImages, html, pictureCells } from './built.mjs';

let exported;

test.beforeAll(() => {
  const walk = built('4-consensus/40-consensus-and-flp.ipynb').cells.find((cell) => html(cell).includes(WALK));
  exported = execFileSync(python, ['-m', 'nbconvert', '--to', 'html', '--stdin', '--stdout', '--log-level', 'ERROR'], {
    input: JSON.stringify({ ...clocks, cells: [...pictureCells, { ...walk, id: 'walk' }] }),
    encoding: 'utf8', maxBuffer: Infinity, timeout: 120_000,
  });
});

test.beforeEach(async ({ page, errors }) => {
  await page.route(/^https?:/, (route) => route.abort());
  await page.setContent(exported);
  // nbconvert's template asks for MathJax and RequireJS.
  expect(errors.splice(0).filter((error) => !error.startsWith('request to https://cdnjs.cloudflare.com/'))).toEqual([]);
});

test('every picture is drawn, and every widget goes live', async ({ page }) => {
  await page.locator('details').evaluateAll((folds) => folds.forEach((fold) => { fold.open = true; }));
  for (const [index, cell] of pictureCells.entries()) {
    const output = page.locator('.jp-Cell').nth(index), hasDiagram = html(cell).includes(DIAGRAM), hasView = html(cell).includes(VIEW);
    if (hasDiagram) await expect(output.locator('.ds-trace svg').first()).toBeVisible();
    if (hasView) {
      await expect(output.locator('svg.ds-stage').first()).toBeAttached();
      // The view in a grader's report begins with its story; another with its stage or its still picture.
      await expect(output.locator(hasDiagram ? '.ds-lead-up button' : 'svg.ds-stage:visible, img:visible').first()).toBeVisible();
    }
    // A scene's player takes the place of its still.
    if (html(cell).includes('class="ds-scene ') && html(cell).includes('<script>')) {
      await expect(output.locator('svg.ds-frame text').first()).toBeVisible();
    } else if (!hasDiagram && !hasView) await expectImages(output.locator('img'));
  }
  await expect(page.locator('.ds-trace:not(:has(svg))')).toHaveCount(0);
});

test('a walk finds its loop, and steps at different nodes commute', async ({ page }) => {
  const walk = page.locator('.ds-walk'), said = walk.locator('.lv-said'), cards = walk.locator('.lv-cards');
  const deliver = (vote, from, to) => walk.getByRole('button', { name: new RegExp(`“${vote}.*” from ${from} to ${to}`) }).first().click();
  await deliver('report', 'B', 'A');
  await expect(said).not.toContainText('commute');
  await deliver('report', 'A', 'B');
  const state = await cards.textContent();
  await said.getByRole('button', { name: 'Take them in the other order' }).click();
  await expect(said).toContainText('A hears report 1 from B');
  await expect(cards).toHaveText(state);

  await deliver('proposal', 'B', 'A');
  await deliver('proposal', 'A', 'C');
  await deliver('report 1', 'B', 'C');
  await deliver('proposal', 'C', 'B');
  await expect(said).toContainText('this loop can repeat forever');
  await expectAccessible(walk);
  await walk.getByRole('button', { name: 'Reset' }).click();
  await expect(walk.locator('.lv-budgets')).toHaveText('0 steps');
});
