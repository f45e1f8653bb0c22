// A benchmark: how long does a reader wait for each cell of lesson 00, in JupyterLab and in the site's notebook?
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { chromium } from '@playwright/test';
import { JupyterLab } from './jupyterlab.mjs';
import { median } from './median.mjs';
import { serve, startLab } from './servers.mjs';
import { launchOptions, root } from './settings.mjs';

const LESSON = '0-start-here/00-start-here.ipynb', DESK = join(root, 'target/pace-desk');
/** How long the reader looks at the page before the first cell, and before each later one, in milliseconds. */
const FIRST_LOOK = 15_000, LOOK = 1_000;

/** Runs in the page: milliseconds from Ctrl-Enter to the first frame in which the cell has its number. */
function timeNextCell() {
  const prompt = document.querySelector('.jp-Cell.jp-mod-active .jp-InputPrompt');
  window.waited = new Promise((resolve) => addEventListener('keydown', async function pressed(event) {
    if (event.key !== 'Enter') return;
    removeEventListener('keydown', pressed, true);
    const frame = () => new Promise(requestAnimationFrame);
    for (let wasBusy = false; !wasBusy || prompt.textContent.includes('*'); await frame()) wasBusy ||= prompt.textContent.includes('*');
    resolve(performance.now() - event.timeStamp);
  }, true));
}

async function read(page) {
  await page.waitForSelector('.jp-Notebook .jp-Cell');
  await page.waitForTimeout(FIRST_LOOK);
  await page.locator('.jp-Cell .jp-InputPrompt').first().click({ force: true });
  const times = [];
  for (let last = null; ;) {
    const cell = page.locator('.jp-Cell.jp-mod-active'), index = await cell.getAttribute('data-windowed-list-index');
    if (index === last) return times;
    last = index;
    if (await cell.locator('.jp-collapseHeadingButton.jp-mod-collapsed').count()) await page.keyboard.press('ArrowRight');
    if (await cell.evaluate((node) => node.matches('.jp-CodeCell'))) {
      await page.waitForTimeout(LOOK);
      await page.evaluate(timeNextCell);
      await page.keyboard.press('Control+Enter');
      times.push(Math.round(await page.evaluate(() => window.waited)));
    }
    await page.keyboard.press('ArrowDown');
    await page.waitForTimeout(100);
  }
}

const browser = await chromium.launch(launchOptions), open = () => browser.newPage({ viewport: { width: 1200, height: 900 } });

rmSync(DESK, { recursive: true, force: true });
const lab = await startLab(DESK), first = await open();
await new JupyterLab(first, { ...lab, desk: DESK }).open(LESSON);
const installed = await read(first);
await first.close();
await lab.stop();

const site = await serve(), second = await open();
await second.goto(`${site.url}run/notebooks/index.html?path=${LESSON}`);
const tab = await read(second);

console.log(`JupyterLab: median ${median(installed)} ms of ${installed.join(' ')}`);
console.log(`tab: median ${median(tab)} ms of ${tab.join(' ')}`);
console.log(`median difference: ${median(tab.map((one, i) => one - installed[i]))} ms`);
await browser.close();
await site.stop();
