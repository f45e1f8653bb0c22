// A benchmark of where learners wait, for several commits in turn: node tools/browser/waits-pace.mjs HEAD OLDER. See docs/jupyterlab.md.
//
// Each commit gets a fresh clone. It times `./course lab` up to lesson 00's first picture, both as
// a preview and as computed (three runs). Then it times a kernel restart up to the verdict on part
// A of lab 46 (nine runs); the largest part of that is the check's search for unsafe runs.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { chromium, expect } from '@playwright/test';
import { JupyterLab } from './jupyterlab.mjs';
import { built } from './lab/built.mjs';
import { startLabInClone } from './servers.mjs';
import { launchOptions } from './settings.mjs';
import { notebookCell, notebookOf } from './touching.mjs';

const ROUNDS = Number(process.env.ROUNDS ?? 3), RESTARTS = 3, PATIENCE_MS = 600_000;
const PICTURE = 'Ann adds one, then Bob';
const times = {};

const codeIn = (path) => built(path).cells
  .filter((cell) => cell.cell_type === 'code').map((cell) => [cell.source].flat().join(''));

async function firstPicture(lab, note) {
  const { page } = lab, cell = notebookCell(page, 2);
  await Promise.all([cell.getByText(PICTURE).first().waitFor().then(() => note('clone to a picture')), (async () => {
    await lab.open('0-start-here/00-start-here.ipynb');
    await notebookCell(page, 1).focus();
    await page.keyboard.press('Shift+Enter');
    await page.keyboard.press('Control+Enter');
    await cell.locator('.jp-Cell-outputArea').getByText(PICTURE).first().waitFor();
    note('clone to a computed picture');
  })()]);
  await lab.stopKernels();
}

/** The three cells of lab 46 that a check of part A needs, with the reference answer. */
async function restarts(lab, note) {
  const { page } = lab, verdict = notebookCell(page, 2).getByText(/(\d+) of \1 points/).first();
  lab.write('raft.ipynb', notebookOf([codeIn('4-consensus/46-lab-raft.ipynb')[0],
    codeIn('../solutions/46-raft-election/46-raft-election.ipynb').find((code) => code.includes('class MyRaft')),
    'grade("46-raft-election", MyRaft.class)']));
  await lab.open('raft.ipynb');
  for (let restart = 0; restart < RESTARTS; restart++) {
    await lab.menu('Edit', 'Clear Outputs of All Cells');
    await lab.menu('Kernel', 'Restart Kernel and Run All Cells…');
    await page.locator('.jp-Dialog .jp-mod-accept').click();
    const began = performance.now();
    await verdict.waitFor();
    note('restart to a verdict', began);
  }
}

const browser = await chromium.launch(launchOptions);
for (let round = 0; round < ROUNDS; round++) {
  for (const commit of process.argv.slice(2)) {
    const page = await browser.newPage(), server = await startLabInClone(commit), lab = new JupyterLab(page, server);
    const note = (wait, began = server.began) => (times[`${wait}, ${commit}`] ??= []).push((performance.now() - began) / 1000);
    page.setDefaultTimeout(PATIENCE_MS);
    await firstPicture(lab, note);
    await expect.poll(() => existsSync(join(server.top, '.course/stamps/cache')), { timeout: PATIENCE_MS }).toBe(true);
    await restarts(lab, note);
    await page.close();
    await server.stop();
  }
}
await browser.close();
for (const [wait, seconds] of Object.entries(times).sort()) {
  const sorted = seconds.sort((a, b) => a - b).map((one) => one.toFixed(1));
  console.log(`${wait}: median ${sorted[sorted.length >> 1]} s, from ${sorted[0]} to ${sorted.at(-1)}`);
}
