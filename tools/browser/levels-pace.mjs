// A benchmark: follows the hints of every level on the site, and times each hint and each move, up to the painted board.
// In Chromium on two cores, the slowest winnable level's medians are 28 ms for a move and 31 ms
// for a hint.
import { chromium } from '@playwright/test';
import { median } from './median.mjs';
import { serve } from './servers.mjs';
import { launchOptions } from './settings.mjs';

/** Runs in the page. Returns the times in milliseconds; none for an impossible level. */
async function followHints() {
  const find = (selector) => document.querySelector(selector), hints = [], moves = [];
  const button = (words) => [...document.querySelectorAll('.lv-level button')].find((one) => one.textContent.endsWith(words));
  async function time(control) {
    const start = performance.now();
    control.click();
    do await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
    while (find('.lv-said').textContent === 'Looking ahead…');
    return Math.round(performance.now() - start);
  }
  button('Hint').click(); // the first is only words
  while (!find('.lv-over')) {
    hints.push(await time(button('Hint')));
    if (!find('.lv-hinted')) return { hints: [], moves };
    const moment = /^Crash \S+ (.*)\.$/.exec(find('.lv-said').textContent)?.[1];
    moves.push(await time(find('.lv-hinted')));
    if (!find('.lv-question').hidden) button(moment ?? 'between two steps').click();
  }
  return { hints, moves };
}

const [site, browser] = await Promise.all([serve(), chromium.launch(launchOptions)]), page = await browser.newPage();
await page.goto(`${site.url}levels.html`);
for (const link of await page.locator('[data-level]').all()) {
  const title = await link.getAttribute('title');
  await link.click();
  await page.locator('.lv-title').getByText(title, { exact: true }).waitFor();
  const { hints, moves } = await page.evaluate(followHints);
  const times = `${moves.length} moves of ${median(moves)} ms; hints ${median(hints)} ms, at most ${Math.max(...hints)} ms`;
  console.log(`${title}: ${hints.length ? times : 'no win'}`);
}
await Promise.all([browser.close(), site.stop()]);
