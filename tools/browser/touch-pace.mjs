// A benchmark: from a click on "Lose it" to the painted picture, in JupyterLab and on a page of the site.
// With the argument "view", the same for the cluster view of nine nodes, and the time of one frame.
// With "code", such a click and one on Code take turns, at 1,000 events.
//
// Results in ms, in headless Chromium on two cores of a 2 GHz Xeon. A click is the median of 15,
// and a frame (script, style and layout) that of 301. The run to touch has five gossiping nodes.
//
//     events in the run              100    1,000   10,000
//     touch, click, JupyterLab       141      188      407
//     touch, click, site              93      141      347
//     view, click, JupyterLab        182      245      717
//     view, click, site              162      262    1,605
//     view, frame, JupyterLab        3.6      4.4     10.9
//     view, frame, site              2.2      5.8     10.7
//
// A click on Code takes 1.2 times as long as "Lose it" in JupyterLab, and about 1.5 times as long
// on the site.
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { chromium } from '@playwright/test';
import { JupyterLab } from './jupyterlab.mjs';
import { median } from './median.mjs';
import { serve, startLab } from './servers.mjs';
import { launchOptions, root } from './settings.mjs';
import { notebookCell, notebookOf, press, runCell, savingData, says } from './touching.mjs';

const DESK = join(root, 'target/pace-desk'), CLICKS = 15, IS_CODE = process.argv[2] === 'code';
const SIZES = IS_CODE ? [1_000] : [100, 1_000, 10_000], IS_VIEW = IS_CODE || process.argv[2] === 'view';
/** The nodes gossip a counter; a lost message changes what follows, up to the end. Each round makes four events a node. */
const source = (events) => `class Chatter extends Node<Object> {
    record Tick() {}
    record Count(int seen) {}
    int count;
    @Override protected void start() { after(ms(10 + random().nextInt(20)), new Tick()); }
    @Override protected void receive(NodeId from, Object message) {
        if (message instanceof Count(int seen)) { count = Math.max(count, seen) + 1; return; }
        send(anyPeer(), new Count(count));
        after(ms(20), new Tick());
    }
}
cluster(${IS_VIEW ? 9 : 5}, Chatter::new).run(ms(${IS_VIEW ? Math.round(events * 5 / 9) : events}))
    .${IS_VIEW ? 'view' : 'touch'}().title("${events} events")`;

/** Runs in the page. */
async function timeLoss(card, index) {
  const list = card.querySelector('select[aria-label^=Inspect]') ?? card.querySelector('select');
  const button = (text) => [...card.querySelectorAll('button')].find((b) => b.textContent === text);
  const painted = () => new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
  list.selectedIndex = index < 0 ? list.length - 1 : index;
  list.dispatchEvent(new Event('change'));
  await new Promise((resolve) => setTimeout(resolve, 300));  // the hand moves to the button
  const shown = new Promise((resolve) => new MutationObserver(resolve).observe(card, { attributeFilter: ['data-shown'] }));
  const start = performance.now();
  button('Lose it').click();
  await shown;
  await painted();
  return Math.round(performance.now() - start);
}

/** Runs in the page: from a click on Code to the painted lines. It then closes the code again. */
async function timeCode(card) {
  const button = [...card.querySelectorAll('button')].find((b) => b.textContent === 'Code');
  const { player } = card.querySelector('.ds-view');
  player.play(false);
  await new Promise((resolve) => setTimeout(resolve, 100));
  const shown = new Promise((resolve) => card.addEventListener('ds-lines', resolve, { once: true })), start = performance.now();
  button.click();
  await shown;
  await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
  const time = Math.round(performance.now() - start);
  await player.showCode(false);
  return time;
}

/** Runs in the page: script, style and layout of 301 frames, spread over the whole film. */
function timeFrames(card) {
  const view = card.querySelector('.ds-view'), { film, seek, play } = view.player;
  play(false);
  return Array.from({ length: 301 }, (_, i) => {
    const start = performance.now();
    seek(film.length * i / 301);
    view.getBoundingClientRect();
    return +(performance.now() - start).toFixed(1);
  });
}

async function measureView(place, card, events) {
  await card.getByText(`${events} events`, { exact: true }).waitFor();
  await card.getByText('Click a node').waitFor();
  const times = [], codeTimes = [];
  let frames;
  for (let i = 1; i <= CLICKS; i++) {
    do await press(card, 'Next step'); while (!await card.locator('.ds-flight').count());
    times.push(await card.evaluate(timeLoss, -1));
    // Each changed run is new, so its recording cannot come from a cache.
    if (IS_CODE) codeTimes.push(await card.evaluate(timeCode));
    // The film of a changed run is whole, because it does not have to fit into an output.
    if (i === CLICKS) frames = await card.evaluate(timeFrames);
    await press(card, 'Undo');
  }
  console.log(`${place}, ${events} events: median ${median(times)} ms of ${times.join(' ')}; a frame takes ${median(frames)} ms`);
  if (IS_CODE) console.log(`${place}, to the code: median ${median(codeTimes)} ms of ${codeTimes.join(' ')}`);
}

async function measure(place, card, events) {
  if (IS_VIEW) return measureView(place, card, events);
  await card.getByText(`${events} events`, { exact: true }).and(card.locator('.ds-title')).waitFor();
  const times = [];
  for (let i = 1; i <= CLICKS; i++) {
    times.push(await card.evaluate(timeLoss, i));
    await press(card, 'Undo');
    await says(card, 'The run as it was');
  }
  console.log(`${place}, ${events} events: median ${median(times)} ms of ${times.join(' ')}`);
}

const browser = await chromium.launch(launchOptions), page = await browser.newPage({ viewport: { width: 1300, height: 1000 } });
page.setDefaultTimeout(60_000);
rmSync(DESK, { recursive: true, force: true });
const server = await startLab(DESK), lab = new JupyterLab(page, { ...server, desk: DESK }), site = await serve();
lab.write('pace.ipynb', notebookOf(SIZES.map(source)));
await lab.open('pace.ipynb');
for (const [i, events] of SIZES.entries()) {
  await runCell(notebookCell(page, i));
  await measure('JupyterLab', notebookCell(page, i).locator('distsys-live'), events);
}
await page.addInitScript(savingData);
await page.goto(`${site.url}notebooks/0-start-here/00-start-here.html`);
await server.stop();

await page.locator('.guess').first().getByLabel('11').check();
const cell = page.locator('[data-cell]:has(> .code)').first();
await cell.locator('button.run-cell').waitFor();
for (const events of SIZES) {
  await cell.locator('.code').first().click();
  await cell.locator('.cm-focused .cm-content').press('ControlOrMeta+a');
  await page.keyboard.insertText(source(events));
  await page.keyboard.press('Shift+Enter');
  await measure('site', cell.locator('distsys-live'), events);
}
await browser.close();
await site.stop();
