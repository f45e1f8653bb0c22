// A benchmark: from Shift-Enter after an edit to a stage's verdict, in JupyterLab and in a warm tab, taking turns. See docs/jupyterlab.md.
//
//     COURSE_SITE=target/site node tools/browser/exercise-pace.mjs
//
// It times seven edits of stage 2, up to the painted verdict. The manual has JupyterLab's median
// for lab 46. On the same machine a tab took 207 ms, and lesson 41 took 171 ms in JupyterLab and
// 175 ms in a tab.
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { chromium } from '@playwright/test';
import { JupyterLab } from './jupyterlab.mjs';
import { serve, startLab } from './servers.mjs';
import { launchOptions, root } from './settings.mjs';

const DESK = join(root, 'target/pace-desk'), WARM_UPS = 2, EDITS = 7;
const CASES = [['41-commit-protocols', '41-two-phase-commit', 'timeouts'], ['46-lab-raft', '46-raft-election', 'votes']];

/** Runs in the page. Polling would make it draw frames all the time. */
function startStopwatch() {
  const verdict = document.querySelector('.ex-verdict');
  window.elapsed = new Promise((resolve) => addEventListener('keydown', ({ timeStamp }) => {
    const stop = () => resolve(Math.round(performance.now() - timeStamp));
    new MutationObserver(() => requestAnimationFrame(() => setTimeout(stop))).observe(verdict, { childList: true });
  }, { once: true, capture: true }));
}

/** In milliseconds, up to the painted verdict. */
async function timeCheck(page, source) {
  await page.locator(':is(.ex-code, .distsys-working) .cm-content').press('ControlOrMeta+a');
  await page.keyboard.insertText(source);
  await page.waitForTimeout(500); // the hand moves to the keys
  await page.evaluate(startStopwatch);
  await page.keyboard.press('Shift+Enter');
  const time = await page.evaluate(() => window.elapsed);
  await page.locator('.ex-verdict[data-state=passed]').waitFor();
  await page.waitForTimeout(2500); // replaying and saving must not slow the other page
  return time;
}

rmSync(DESK, { recursive: true, force: true });
const [server, site, browser] = await Promise.all([startLab(DESK), serve(), chromium.launch(launchOptions)]);
for (const [lesson, exercise, stage] of CASES) {
  const source = readFileSync(join(root, `solutions/${exercise}/feedback/stage-${stage}.java`), 'utf8');
  const pages = [await browser.newPage(), await browser.newPage()], times = [[], []];
  const lab = new JupyterLab(pages[0], { ...server, desk: DESK });
  await lab.open(`4-consensus/${lesson}.ipynb`);
  await pages[0].getByRole('button', { name: 'Open the exercise' }).first().click();
  await pages[1].goto(`${site.url}notebooks/4-consensus/${lesson}.html#exercise-${exercise}`);
  for (const page of pages) await page.locator('.ex-stages button').nth(1).click();
  for (let edit = 0; edit < WARM_UPS + EDITS; edit++) {
    const edited = source.replace(/}\s*$/, `int edit() { return ${edit}; } }`);
    for (const [at, page] of pages.entries()) times[at].push(await timeCheck(page, edited));
  }
  const [inLab, inTab] = times.map((all) => all.slice(WARM_UPS).sort((a, b) => a - b)[EDITS >> 1]);
  console.log(`${exercise}, stage 2: JupyterLab ${inLab} ms, tab ${inTab} ms, ratio ${(inLab / inTab).toFixed(2)}`);
  await Promise.all([lab.stopKernels(), ...pages.map((page) => page.close())]);
}
await Promise.all([browser.close(), server.stop(), site.stop()]);
