// Takes the pictures of ./course gallery. Its argument is the file that tools/course/checks/gallery.py writes.
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { chromium } from '@playwright/test';
import { serve } from './servers.mjs';
import { launchOptions } from './settings.mjs';
import { InstalledGrader } from './site/installed-grader.mjs';

const [order] = process.argv.slice(2), { command, covered, exhibits } = JSON.parse(readFileSync(order, 'utf8'));
const site = await serve(), browser = await chromium.launch(launchOptions), grader = new InstalledGrader(command);
try {
  for (const exhibit of exhibits) {
    // The reader of a covered picture cannot scroll, and so gets a taller window.
    const viewport = { width: 1366, height: covered ? 1200 : 768 };
    const page = await browser.newPage({ baseURL: site.url, viewport, serviceWorkers: 'block' });
    await grader.check(page, exhibit);
    await page.locator(covered ? '.ex-result' : '.ex-screen').screenshot({ path: join(dirname(order), `${exhibit.number}.png`),
      style: covered ? '.ex-verdict, .ex-rows { visibility: hidden }' : '' });
    await page.close();
  }
} finally {
  grader.stop();
  await Promise.all([browser.close(), site.stop()]);
}
