// The site's exercise screen with the real grader, in an installed JVM (distsys.judge.grade.Gallery) instead of the tab's slower one.
import { join } from 'node:path';
import { expect } from '@playwright/test';
import { paste } from '../pasting.mjs';
import { LineServer } from '../servers.mjs';
import { root } from '../settings.mjs';

const PATIENCE = { timeout: 120_000 };

/** Replaces web/notebook/worker.js. It runs no cell, and passes each question on. */
function relay() {
  self.onmessage = async ({ data: { content: { what, source } } }) => {
    if (what === 'ask') {
      const text = await (await fetch('ask', { method: 'POST', body: source })).text();
      postMessage({ type: 'answer', content: { text } });
    }
    postMessage({ type: 'done' });
  };
}

export class InstalledGrader extends LineServer {
  constructor(command) {
    super(command, { cwd: join(root, 'lib/course') });
  }

  /** Opens the screen with the wrong answer of this `name`, checks the stage with this index, and waits for the run and its lines. */
  async check(page, { exercise, name, stage }) {
    const { source } = JSON.parse(await this.ask(JSON.stringify({ gallery: 'load', exercise, name })));
    await page.route('**/run/worker.js', (route) => route.fulfill({ contentType: 'text/javascript', body: `(${relay})();` }));
    await page.route('**/run/ask', async (route) => route.fulfill({ body: await this.ask(route.request().postData()) }));
    await page.goto(`exercises/${exercise}/${exercise}.html`, { waitUntil: 'commit' });
    await page.locator('.ex-code .cm-content').press('ControlOrMeta+a', PATIENCE);
    await paste(page, source);
    if (stage) await page.locator('.ex-stages button').nth(stage).click();
    await page.locator('.ex-check').click();
    await expect(page.locator('.ex-screen:not(.ex-busy) .ex-verdict:not([data-state=new])')).toBeVisible(PATIENCE);
    await expect(page.locator('.ex-run[aria-busy=true]')).toHaveCount(0, PATIENCE);
  }
}
