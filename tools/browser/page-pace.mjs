// A benchmark: how long does a reader wait on the site's pages? Medians of five, each in a new profile. docs/site.md has the results.
// It also understands the first release's pages. With COURSE_FIREFOX, it measures that browser through Puppeteer: see firefox.mjs.
// Arguments choose among "front", "click", "first", "verdict", "unedited" and "edited".
//
//     ./course site target/site
//     npm ci --prefix tools/browser
//     COURSE_SITE=target/site node tools/browser/page-pace.mjs
//
// Further results, in Chromium. On two cores of a 2 GHz Xeon, an edited cell gives its result after
// 0.9 s once Java is warm: the median of lesson 00's first eleven cells, in one pass. On two cores
// of an AMD EPYC, the front page moves after 0.23 s. A click on "Crash the leader" changes the
// picture in 30 ms, or in 61 ms in the very first frame. Before the first click, that page
// downloads 206 KB with gzip, as site/front.spec.mjs prints.
import { chromium } from '@playwright/test';
import puppeteer from 'puppeteer-core';
import { serve } from './servers.mjs';
import { launchOptions } from './settings.mjs';

const FIRST = 'notebooks/0-start-here/00-start-here.html', RAFT = 'notebooks/4-consensus/44-raft-election.html';
/** How long the reader looks at the page before the first cell, and before each later one, in milliseconds. */
const FIRST_LOOK = 15_000, LOOK = 1_000, ROUNDS = +(process.env.COURSE_ROUNDS ?? 5);
const browser = await (process.env.COURSE_FIREFOX
  ? puppeteer.launch({ browser: 'firefox', executablePath: process.env.COURSE_FIREFOX, protocolTimeout: 600_000 })
  : chromium.launch(launchOptions));
const site = await serve(), median = (values) => values.toSorted((a, b) => a - b)[values.length >> 1];

/** Runs in the page. */
function tools() {
  const until = async (holds) => { while (!holds()) await new Promise(requestAnimationFrame); };
  const pause = (ms) => new Promise((resolve) => setTimeout(resolve, ms));
  const cells = () => [...document.querySelectorAll('.cell:has(.run-cell, textarea.code)')]
    .filter((cell) => !cell.querySelector(':scope > .setup'));
  async function look(cell, ms) {
    dispatchEvent(new Event('pointermove'));
    for (const fold of document.querySelectorAll('details.result, details.further')) fold.open = true;
    cell.scrollIntoView({ block: 'center' });
    await pause(ms);
  }
  async function edit(cell, change) {
    const { EditorView } = await import(new URL('../../run/editor/codemirror-view.js', location));
    const view = EditorView.findFromDOM(cell.querySelector('.cm-editor'));
    view.dispatch({ changes: { from: 0, to: view.state.doc.length, insert: change(view.state.doc.toString()) } });
  }
  /** Milliseconds until `last` is done. `change(source)` gives the new code. The old pages run a cell when they open its editor. */
  async function run(cell, change, last = cell) {
    const hasVerdict = () => document.querySelector('.ex-screen:not(.ex-busy, .ex-stale) .ex-verdict:not([data-state=new])');
    const done = (one) => until(() => hasVerdict()
      || /^(Done|Failed)/.test(one.querySelector(':scope > .controls [role=status]')?.textContent));
    if (document.querySelector('[data-cell]')) {
      cell.querySelector('pre.code')?.click();
      await until(() => cell.querySelector('.cm-editor'));
    }
    const editor = cell.querySelector('.cm-editor'), start = performance.now();
    if (editor && change) await edit(cell, change);
    for (const one of [cell, last]) one.querySelector(':scope > .controls [role=status]')?.replaceChildren();
    cell.querySelector('.run-cell').click();
    if (!editor && change) {
      await until(() => cell.querySelector('textarea'));
      const area = cell.querySelector('textarea');
      Object.assign(area, { value: change(area.value) }).dispatchEvent(new Event('input'));
    }
    await done(cell);
    if (!editor && last !== cell) last.querySelector('.run-cell').click();
    await done(last);
    return Math.round(performance.now() - start);
  }
  window.reader = { until, cells, look, edit, run, find: (words) => cells().find((cell) => cell.textContent.includes(words)) };
  const moved = until(() => document.querySelector('.ds-play')?.ariaLabel === 'Pause');
  if (location.pathname.endsWith('/')) window.moving = moved.then(() => Math.round(performance.now()));
}

const MEASURES = {
  front: ['', crash, 0],
  click: ['', crash, LOOK],
  first: [FIRST, async ([ms]) => {
    const { find, look, run } = window.reader;
    const sweep = find('.seeds(1, ');
    await look(document.querySelector('h1'), ms / 2);
    await look(sweep, ms / 2);
    return { 'first changed cell': await run(sweep, (source) => source.replace('ms(10)', 'ms(20)')) };
  }],
  verdict: [RAFT, async ([ms]) => {
    const { find, look, run } = window.reader;
    await look(find('class MyVote'), ms);
    const answer = (source) => source.replace(/throw new .*/, 'return mine;');
    return { verdict: await run(find('class MyVote'), answer, find('grade("44-vote"')) };
  }],
  unedited: [FIRST, everyCell, false],
  edited: [FIRST, everyCell, true],
};

/** Runs in the page. A click in the very first frame competes with loading; a reader's comes later. */
async function crash([, , ms]) {
  const moving = await window.moving;
  await new Promise((resolve) => setTimeout(resolve, ms));
  const start = performance.now();
  document.querySelector('.crash').click();
  await window.reader.until(() => document.querySelector('.ds-changes b'));
  await new Promise(requestAnimationFrame);
  return { moving, [`click after ${ms} ms`]: Math.round(performance.now() - start) };
}

/** Runs in the page. The first eleven visible cells, exercises aside, run once each, in order. pace.mjs gives JupyterLab's times. */
async function everyCell([firstLook, ms, isEdited]) {
  const { cells, look, run, edit } = window.reader, times = [];
  await look(document.querySelector('h1'), firstLook);
  for (const cell of cells().filter((one) => !/YOUR CODE HERE|grade\(|new Careful/.test(one.textContent)).slice(0, 11)) {
    await look(cell, ms);
    times.push(await run(cell, isEdited && ((source) => `// changed\n${source}`)));
    if (isEdited) await edit(cell, (source) => source.replace('// changed\n', ''));
  }
  return { [`median ${isEdited ? 'edited' : 'unedited'} cell`]: times.toSorted((a, b) => a - b)[times.length >> 1] };
}

for (const name of process.argv.length > 2 ? process.argv.slice(2) : Object.keys(MEASURES)) {
  const [place, measure, option] = MEASURES[name], rounds = [];
  while (rounds.length < ROUNDS) {
    const profile = await (browser.newContext?.() ?? browser.createBrowserContext()), page = await profile.newPage();
    await (page.addInitScript?.(tools) ?? page.evaluateOnNewDocument(tools));
    await page.goto(site.url + place);
    rounds.push(await page.evaluate(measure, [FIRST_LOOK, LOOK, option]));
    await profile.close();
  }
  for (const key of Object.keys(rounds[0])) {
    console.log(`${key}: median ${median(rounds.map((one) => one[key]))} ms of ${rounds.map((one) => one[key]).join(' ')}`);
  }
}
await browser.close();
await site.stop();
