// A benchmark: lab 46's visible checks, here and in an earlier clone, taking turns.
// Both are set up, and their sites are built. See docs/fault-search.md.
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { chromium } from '@playwright/test';
import { JupyterLab } from './jupyterlab.mjs';
import { median } from './median.mjs';
import { serve, startLab } from './servers.mjs';
import { launchOptions, root, siteFolder } from './settings.mjs';
import { openKernel } from './tab/kernel.mjs';
import { shown } from './tab/outputs.mjs';
import { notebookCell, notebookOf } from './touching.mjs';

const ROUNDS = Number(process.env.ROUNDS ?? 3), PATIENCE_MS = 90_000;
const IMPORTS = 'import static distsys.Lab.*; import distsys.algo.replica.Replica;'
  + ' import distsys.algo.replica.Replica.*; long began; var times = new ArrayList<Long>();';
/** The checks run in one kernel, in this order. */
const EXERCISES = ['election', 'log', 'persistence', 'snapshots'].map((part) => `46-raft-${part}`);

/** A check that ends early gives no time: it would seem fast. */
function cells(top) {
  const timed = EXERCISES.flatMap((exercise) => [
    readFileSync(join(top, `solutions/${exercise}/feedback/answer.java`), 'utf8'),
    `began = System.nanoTime(); var report = grade("${exercise}", MyRaft.class); report`,
    'if (report.points() == 10) times.add((System.nanoTime() - began) / 1_000_000);']);
  return [IMPORTS, ...timed, '"took " + times'];
}

function milliseconds(text) {
  const times = JSON.parse(/took (\[.*])/.exec(text)[1]);
  if (times.length < EXERCISES.length) throw new Error('A reference answer has lost points.');
  return times;
}

async function inLab(browser, { top }) {
  const desk = mkdtempSync(join(top, 'desk-')), server = await startLab(desk, top);
  const page = await browser.newPage(), lab = new JupyterLab(page, { ...server, top, desk });
  page.setDefaultTimeout(PATIENCE_MS);
  lab.write('raft.ipynb', notebookOf(cells(top)));
  await lab.open('raft.ipynb');
  await lab.menu('Run', 'Run All Cells');
  const text = await notebookCell(page, cells(top).length - 1).getByText(/took \[/).textContent();
  await page.close();
  await server.stop();
  rmSync(desk, { recursive: true });
  return milliseconds(text);
}

async function inTab(browser, { top, site }) {
  const server = await serve(site), kernel = await openKernel(browser, server.url, 'pace.ipynb');
  let text;
  for (const cell of cells(top)) text = shown(await kernel.run(cell));
  await kernel.close();
  await server.stop();
  return milliseconds(text);
}

const [where, top, site] = process.argv.slice(2), time = { lab: inLab, tab: inTab }[where];
if (!time || !top || where === 'tab' && !site) {
  console.error('Give “lab” and the earlier clone, or “tab”, that clone and its site.');
  process.exit(2);
}
const browser = await chromium.launch(launchOptions), before = [], now = [];
for (let round = 0; round < ROUNDS; round++) {
  before.push(await time(browser, { top, site }));
  now.push(await time(browser, { top: root, site: siteFolder }));
}
await browser.close();
EXERCISES.forEach((name, i) => {
  const [old, current] = [before, now].map((rounds) => median(rounds.map((one) => one[i])));
  console.log(`${name}: before ${old} ms, now ${current} ms, ratio ${(current / old).toFixed(2)}`);
});
