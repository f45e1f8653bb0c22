// A tab that is closed in the middle of typing, or a browser that is killed, loses no character.
// Puppeteer drives both browsers here, because it hands out their processes: https://pptr.dev/api
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { inFirefox } from '../firefox.mjs';
import { expect, root } from '../fixtures.mjs';
import { launchOptions } from '../settings.mjs';
import { pageOf } from './changing-site.mjs';
import { poll, test } from './stored-work.mjs';

const WRAP_UP = '1-the-problem/19u-wrap-up.ipynb', TEXT = 'Every single character counts';
const FIELDS = ['.written .box:not([hidden]) textarea', '[data-problem=variants-1] textarea'];

async function launch(userDataDir) {
  const puppeteer = await import('puppeteer-core');
  return puppeteer.launch(inFirefox()
    ? { userDataDir, browser: 'firefox', executablePath: process.env.COURSE_FIREFOX }
    : { userDataDir, ...launchOptions, args: [...launchOptions.args, '--no-sandbox'] });
}

async function open(browser, address) {
  const tab = await browser.newPage();
  tab.on('dialog', (dialog) => dialog.accept().catch(() => {}));
  await tab.goto(address, { timeout: 0 });
  await tab.mouse.move(1, 1); // the site then starts all its pictures
  for (const field of FIELDS) await tab.waitForSelector(field, { timeout: 0 });
  await tab.waitForFunction(() => !document.querySelector('#jupyterlab-splash'), { timeout: 0 });
  // Only the draft can then bring the text back.
  await tab.evaluate(() => {
    const { setTimeout } = window;
    window.setTimeout = (action, delay, ...rest) =>
      setTimeout(action, delay === 1_000 ? 3_600_000 : delay, ...rest);
  });
  return tab;
}

/** Runs in the page. A transaction begins only when those that write before it have ended. */
const draftsAreWritten = () => new Promise((resolve) => {
  indexedDB.open('distsys drafts').onsuccess = ({ target }) => {
    target.result.transaction('drafts', 'readwrite').oncomplete = () => resolve();
  };
});

for (const place of ['site', 'desk']) {
  test(`${place}: nothing is lost if the tab is closed or the browser is killed`,
    { tag: ['@full', '@firefox'] }, async ({ server, labServer }, info) => {
      const { origin, token, desk } = labServer, file = join(desk, WRAP_UP);
      const given = readFileSync(file), profile = info.outputPath('profile');
      const address = place === 'site' ? server.url + pageOf(WRAP_UP)
        : `${origin}/lab/tree/${relative(root, file)}?token=${token}`;
      const expectTyped = (tab, text) => poll(() => tab.evaluate((fields) =>
        fields.map((field) => document.querySelector(field).value), FIELDS))
        .toEqual([text, text].map(expect.stringContaining));
      let browser = await launch(profile);
      try {
        let tab = await open(browser, address);
        for (const field of FIELDS) await tab.type(field, TEXT);
        await tab.close();
        tab = await open(browser, address);
        await expectTyped(tab, TEXT);

        for (const field of FIELDS) await tab.type(field, 'ThenCameTheKill');
        await tab.evaluate(draftsAreWritten);
        process.kill(-browser.process().pid, 'SIGKILL');
        await once(browser.process(), 'exit');
        browser = await launch(profile);
        await expectTyped(await open(browser, address), 'ThenCameTheKill');
      } finally {
        await browser.close();
        writeFileSync(file, given);
      }
    });
}
