// What the tests of saved pages share. distsys.BrowserPages writes the pages.
import { test as base, expect, expectAccessible, isFull } from '../fixtures.mjs';

export const test = base.extend({
  viewport: { width: 1000, height: 900 },
  // A widget whose script fails stays a picture, and reports that only in the console.
  page: async ({ page, errors }, use) => {
    page.on('console', (message) => message.type() === 'error' && errors.push(message.text()));
    page.on('dialog', (dialog) => {
      errors.push(`a dialog says: ${dialog.message()}`);
      return dialog.dismiss();
    });
    await use(page);
  },
});

const PHONE = { viewport: { width: 320, height: 800 } }, DARK = { colorScheme: 'dark' }, CALM = { reducedMotion: 'reduce' };
const zoomed = (width) => ({ viewport: { width: width / 2, height: 450 }, deviceScaleFactor: 2 });

/** Pairs of a name and context options. axe takes a second or two for each, so CI combines the settings. */
export const DISPLAYS = Object.entries({
  'dark, 320 px, reduced motion': { ...DARK, ...PHONE, ...CALM },
  'light, 1280 px at 200%': zoomed(1280),
  ...isFull && { light: {}, dark: DARK, '320 px': PHONE, '900 px at 200%': zoomed(900), 'reduced motion': CALM },
});

export const button = (page, name) => page.getByRole('button', { name, exact: true });
export const inspect = (page) => button(page, 'Inspect').click();
export const slider = (page) => page.locator('input[type=range]');

/** The element's DOMRect, in CSS pixels from the corner of the window. */
export const box = (locator) => locator.evaluate((element) => element.getBoundingClientRect().toJSON());
export const pollBox = (locator, property) => expect.poll(async () => (await box(locator))[property], `${property} of ${locator}`);

/** Expects the centres of two elements to be on one vertical line. */
export async function expectAligned(one, other) {
  const centre = (locator) => box(locator).then(({ x, width }) => x + width / 2);
  await expect.poll(async () => Math.abs(await centre(one) - await centre(other)), `pixels from ${one} to ${other}`).toBeLessThan(2);
}

export const expectNoViolations = (target) => expectAccessible(target, { strict: true });

export const expectNoOverflow = (page) => expect
  .poll(() => page.locator('html').evaluate((html) => html.scrollWidth - html.clientWidth), 'pixels too wide').toBeLessThanOrEqual(0);

/** The hostile text on these pages has an image and a script, each of which would set `window.hacked`. */
export async function expectNoInjection(page) {
  await expect(page.locator('img[src=x], svg script')).toHaveCount(0);
  expect(await page.evaluate(() => window.hacked)).toBeUndefined();
}
