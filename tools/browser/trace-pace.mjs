// A benchmark, run by `./course bench trace`: how fast does a page with 10,000 events respond?
import { statSync } from 'node:fs';
import { join } from 'node:path';
import { chromium } from '@playwright/test';
import { pageUrl } from './fixtures.mjs';
import { launchOptions, pages } from './settings.mjs';

/** tools/course/checks/browser.py reads these lines. */
const report = (workload, metric, value, unit) => console.log(`# ${workload} ${metric} ${value} ${unit}`);

/** Runs in the page: notes when the first marks have been painted, in milliseconds since navigation began. */
function watchFirstDraw() {
  const observer = new MutationObserver(() => {
    if (!document.querySelector('.ds-live-picture g.e, .ds-live-picture .thin')) return;
    observer.disconnect();
    requestAnimationFrame(() => setTimeout(() => { window.firstDraw = performance.now(); }));
  });
  observer.observe(document, { childList: true, subtree: true });
}

/** Runs in the page: the milliseconds from input to paint for 200 steps, sorted. */
async function timeSteps(mode) {
  const slider = document.querySelector('.ds-trace input[type=range]'), times = [];
  const press = (text) => [...document.querySelectorAll('.ds-trace button')]
    .find((one) => (one.ariaLabel ?? one.textContent) === text).click();
  const pause = (milliseconds) => new Promise((resolve) => setTimeout(resolve, milliseconds));
  const painted = () => new Promise((resolve) => requestAnimationFrame(() => {
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = resolve;
    port2.postMessage(0);
  }));
  document.querySelector('.ds-inspect').open = true; // a step is then one event
  if (mode === 'whole') {
    press('Whole run');
    await pause(200);
  }
  for (let i = 0, random = 12345; i < 200; i++) {
    random = (random * 1103515245 + 12345) % 2147483648;
    const start = performance.now();
    if (mode === 'next') {
      press('Next step');
    } else {
      slider.value = { jumps: random % 10_000, slider: i * 50, whole: Number(slider.value) + 1 }[mode];
      slider.dispatchEvent(new Event('input', { bubbles: true }));
    }
    await painted();
    times.push(performance.now() - start);
    await pause(4);
  }
  return times.sort((a, b) => a - b);
}

for (const [metric, file] of [['page', 'large.html'], ['output', 'cell.html']]) {
  report('10000-events', metric, Math.ceil(statSync(join(pages, file)).size / 1000), 'KB');
}
const browser = await chromium.launch(launchOptions), page = await browser.newPage({ viewport: { width: 1000, height: 900 } });
await page.addInitScript(watchFirstDraw);
await page.goto(pageUrl('large.html'));
const firstDraw = await page.waitForFunction(() => window.firstDraw);
report('10000-events', 'first-draw', Math.round(await firstDraw.jsonValue()), 'ms');
for (const mode of ['next', 'slider', 'jumps', 'whole']) {
  const times = await page.evaluate(timeSteps, mode);
  report(`10000-events-${mode}`, 'input-to-paint-median', times[99].toFixed(1), 'ms');
  report(`10000-events-${mode}`, 'input-to-paint-p95', times[189].toFixed(1), 'ms');
}
await browser.close();
