// npm runs this after installing. Each time Playwright polls an assertion that does not hold yet, it computes an ARIA snapshot, often
// of the whole page, in case that poll is the last. On a lesson's page, this delays the very thing that the test is waiting for, and
// no option turns it off. A test that fails still gets a snapshot at its end: `_takePageSnapshot` in playwright/lib/index.js.
// When you upgrade Playwright, check whether this is still needed.
import { readFileSync, renameSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

const BUNDLE = fileURLToPath(new URL('node_modules/playwright-core/lib/coreBundle.js', import.meta.url));
const ORIGINAL = 'ariaSnapshotForExpectFailure(element, options) {', PATCHED = `${ORIGINAL} return undefined;`;

const source = readFileSync(BUNDLE, 'utf8');
if (source.split(ORIGINAL).length !== 2) throw new Error('Playwright has changed; update or remove tools/browser/patch-playwright.mjs.');
if (!source.includes(PATCHED)) {
  writeFileSync(`${BUNDLE}.new`, source.replace(ORIGINAL, PATCHED));
  renameSync(`${BUNDLE}.new`, BUNDLE);
}
