// What every spec file imports: `test` with our fixtures (https://playwright.dev/docs/test-fixtures), `expect`, and axe.
import { mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { test as base, expect } from '@playwright/test';
import { JupyterLab } from './jupyterlab.mjs';
import { serve, startLab } from './servers.mjs';
import { pages, root } from './settings.mjs';

export { expect };
export { isFull, pages, python, root, siteFolder } from './settings.mjs';

const AXE = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');

/** The URL of a file that distsys.BrowserPages has written. */
export const pageUrl = (file) => pathToFileURL(join(pages, file)).href;

/**
 * Fails if axe finds a serious or critical violation in a page, or in the elements of a locator; with `strict`, any violation.
 * It looks once, so wait for the content first.
 */
export async function expectAccessible(target, { strict = false } = {}) {
  const page = target.page?.() ?? target, options = { resultTypes: ['violations'], iframes: false };
  if (!await page.evaluate(() => 'axe' in window)) await page.evaluate(AXE);
  const violations = await (target === page ? page.locator('html') : target).evaluateAll(async (elements, options) => {
    if (elements.length === 0) throw new Error('There is no element for axe to check.');
    const { violations } = await window.axe.run(elements[0] === document.documentElement ? document : elements, options);
    return violations.map(({ id, impact, nodes }) => ({ id, impact, html: nodes[0].html }));
  }, options);
  expect(violations.filter(({ impact }) => strict || ['serious', 'critical'].includes(impact)), 'accessibility violations').toEqual([]);
}

/** Runs in the page. Says what hides the element's middle or the middle of one of its edges; null if nothing does. */
function obstacleTo(element) {
  // The bounding box of text that wraps includes its neighbors, so each line is tested by itself.
  const boxes = [...element.getClientRects()].filter(({ width, height }) => width && height);
  if (!boxes.length) return 'it has no area';
  for (const { left, right, top, bottom, width, height } of boxes) {
    const x = left + width / 2, y = top + height / 2, inset = Math.min(4, width / 2, height / 2);
    for (const point of [[x, y], [left + inset, y], [right - inset, y], [x, top + inset], [x, bottom - inset]]) {
      const found = element.getRootNode().elementFromPoint(...point), where = `(${point.map(Math.round).join(', ')})`;
      if (!found) return `${where} is outside the viewport`;
      if (!element.contains(found)) return `${where} shows ${found.cloneNode().outerHTML.slice(0, 200)}`;
    }
  }
  return null;
}

/**
 * Waits until an element is in the viewport, and neither cut off nor covered. `toBeVisible` accepts one at y = -10000.
 * It does not scroll, and it cannot see what is inert or has `pointer-events: none`.
 * Playwright may scroll a click's target to any edge, so after a click either the product or the
 * test must scroll to what should be seen.
 */
export async function expectSeen(locator) {
  await expect(locator).toBeVisible();
  await expect.poll(() => locator.evaluate(obstacleTo), `${locator} can be seen`).toBeNull();
}

/** Adds the context's uncaught exceptions, and its requests to other hosts, to `errors`. */
export function watch(context, errors) {
  context.on('weberror', (event) => errors.push(event.error().stack || String(event.error())));
  context.on('request', (request) => {
    if (/^https?:\/\/(?!127\.0\.0\.1[:/])/.test(request.url())) errors.push(`request to ${request.url()}`);
  });
}

const SAVING = /\/(api\/contents|distsys\/record)/;
/** By context, the requests that are on their way to change a desk. */
const saves = new WeakMap();

function noteSaves(context) {
  const pending = saves.set(context, new Set()).get(context);
  context.on('request', (request) => request.method() !== 'GET' && SAVING.test(request.url()) && pending.add(request));
  for (const type of ['requestfinished', 'requestfailed']) context.on(type, (request) => pending.delete(request));
  // The end of a request is not always reported once its page has gone.
  const forget = (page) => pending.forEach((request) => request.frame().page() === page && pending.delete(request));
  context.on('page', (page) => page.on('close', forget).on('domcontentloaded', forget));
}

/** Closes all tabs of a test's context. No save of theirs reaches the desk afterwards, so the test can put the desk back. */
export async function closeTabs(context) {
  const pending = saves.get(context), pages = context.pages();
  await context.route(SAVING, (route) => void pending.delete(route.request())); // never answered
  await expect.poll(() => [...pending].map((request) => request.url()), { message: 'saves on their way', intervals: [20] }).toEqual([]);
  // Closing a tab would release the saves that are held above, but leaving its page cancels them.
  await Promise.all(pages.map((tab) => tab.goto('about:blank').then(() => tab.close())));
}

export const test = base.extend({
  /** The test fails unless this list is empty at its end. A test that expects an error removes it. */
  errors: async ({}, use) => {
    const errors = [];
    await use(errors);
    expect(errors, 'uncaught exceptions and requests to other hosts').toEqual([]);
  },

  context: async ({ context, errors }, use) => {
    watch(context, errors);
    noteSaves(context);
    await use(context);
  },

  /** Opens another browser profile, which is watched and closed like the first. */
  newContext: async ({ browser, errors }, use) => {
    const contexts = [];
    await use(async (options) => {
      const context = await browser.newContext(options);
      watch(context, errors);
      contexts.push(context);
      return context;
    });
    await Promise.all(contexts.map((context) => context.close()));
  },

  /** The site's URL, which ends in a slash. */
  site: [async ({}, use) => {
    const { url, stop } = await serve();
    await use(url);
    await stop();
  }, { scope: 'worker' }],

  labServer: [async ({}, use) => {
    mkdirSync(join(root, 'target'), { recursive: true });
    const desk = mkdtempSync(join(root, 'target/browser-desk-')), server = await startLab(desk);
    await use({ ...server, desk });
    await server.stop();
    rmSync(desk, { recursive: true });
  }, { scope: 'worker', timeout: 300_000 }],

  /** The shared JupyterLab, in this test's page. No kernel outlives the test. */
  lab: async ({ page, labServer }, use) => {
    const lab = new JupyterLab(page, labServer);
    await use(lab);
    await page.close();
    await lab.stopKernels();
  },
});
