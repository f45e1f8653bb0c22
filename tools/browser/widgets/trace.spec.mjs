// The space-time diagram: as a page, in an output, with 10,000 events, and with hostile text.
import { readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { expect, expectSeen, pages, pageUrl } from '../fixtures.mjs';
import {
  box, button, DISPLAYS, expectNoInjection, expectNoOverflow, expectNoViolations, inspect, pollBox, slider, test,
} from './saved-pages.mjs';

const FAULT = /cuts|crashes|pauses|fault|lost/;

/** What the library says about the same runs. */
const library = () => JSON.parse(readFileSync(join(pages, 'expected.json'), 'utf8'));
const caption = (page) => page.locator('.ds-says');
const next = (page) => button(page, 'Next step').click();
const expectEvent = (page, number) => expect(caption(page)).toHaveText(new RegExp(`^#${number} `));

async function visit(page, name, hash = '') {
  await page.goto(pageUrl(`${name}.html`) + hash);
  await expect(page.locator('.ds-live-picture :is(g.e, .thin)').first()).toBeAttached();
}

/** The same with Inspect open. A link to an event opens it too. */
async function open(page, name, hash = '') {
  await visit(page, name, hash);
  if (!hash) await inspect(page);
}

async function openList(page) {
  await page.locator('.ds-text summary').click();
  await expect(page.locator('.ds-list li').first()).toBeVisible();
}

/** Pages through the list of events, and compares it with the library's listing. */
async function expectSentences(page, listing) {
  const wanted = listing.map((line) => line.replace(/^(.*?) {2}#(\d+) {2}/, '$2 $1, '));
  const items = page.locator('.ds-list li'), later = page.locator('.ds-text button', { hasText: 'Later' });
  await openList(page);
  const size = await items.count();
  for (let from = 0; from < wanted.length; from += size) {
    if (from > 0) await later.click();
    await expect.poll(() => items.evaluateAll((all) => all.map((item) => `${item.value} ${item.textContent}`)))
      .toEqual(wanted.slice(from, from + size));
  }
  await expect(later.and(page.locator(':enabled'))).toHaveCount(0);
}

test.describe('with 10,000 events', () => {
  test('the page has at most 5 MB', () => {
    expect(statSync(join(pages, 'large.html')).size).toBeLessThanOrEqual(5_000_000);
  });

  test('the page opens at a linked event, the keyboard steps, and the address follows', async ({ page }) => {
    await open(page, 'large', '#e4321');
    await expectEvent(page, 4321);
    for (const [key, number] of [['Home', 0], ['ArrowRight', 1], ['End', 9999]]) {
      await slider(page).press(key);
      await expectEvent(page, number);
    }
    await expect(slider(page)).toHaveAttribute('aria-valuetext', /^#9999, /);
    await page.getByLabel('go to event number').fill('#5,040');
    await page.keyboard.press('Enter');
    await expectEvent(page, 5040);
    await page.locator('.ds-live-picture g.e[tabindex="0"]').press('ArrowRight');
    await expect(caption(page)).toHaveText(/^#(?!5040)50\d\d /);
    await expect(page).toHaveURL(/#e(?!5040)50\d\d$/);
  });

  test('Next follows the filters by node, message and kind', async ({ page }) => {
    await open(page, 'large');
    await page.getByLabel('show one node').selectOption('Cai');
    await page.getByLabel('show one type of message').selectOption('Ack');
    await next(page);
    await expect(caption(page)).toHaveText(/Cai.*Ack|Ack.*Cai/);
    await expect(page.locator('.ds-count')).toContainText('of 10,000');
    await page.getByLabel('show one type of message').selectOption('');
    await page.getByLabel('show one node').selectOption('');
    await page.getByLabel('show one kind of event').selectOption({ label: 'faults' });
    await slider(page).press('Home');
    await next(page);
    await expect(caption(page)).toHaveText(FAULT);
  });

  test('buttons jump to the violation and to faults, and the open list is accessible', async ({ page }) => {
    await open(page, 'large', '#e0');
    await button(page, '! Violation').click();
    await expectEvent(page, library().violation);
    await button(page, 'Next fault').click();
    await expect(caption(page)).toHaveText(FAULT);
    await openList(page);
    await expectNoViolations(page);
  });

  test('the state shows messages in flight, partitions, crashes, pauses, disks, clocks and changes', async ({ page }) => {
    await open(page, 'large');
    const signs = [/On the way: .*#\d+\)/, /Partition: Ann, Bob \| Cai, Dee, Eve since/, /✗ crashed/, /✗ paused/, /✗ DiskSlow/,
      /not synced; durable \d+/, /clock [\d.]+ m?s \([+−][\d.]+ [mµn]?s\)/, /▸value=\d+ was \d+/];
    // The search runs in the page, so that its steps are not painted.
    const missing = await slider(page).evaluate((input, left) => {
      for (let event = 0; event < 3000 && left.length > 0; event += 21) {
        input.value = event;
        input.dispatchEvent(new Event('input'));
        const text = ['.ds-network', '.ds-state'].map((part) => document.querySelector(part).textContent).join('\n');
        left = left.filter((sign) => !sign.test(text));
      }
      return left;
    }, signs);
    expect(missing).toEqual([]);
  });

  test('on a phone the picture opens at the violation, with its label in view', async ({ page }) => {
    await page.setViewportSize({ width: 360, height: 800 });
    await visit(page, 'large');
    const label = page.locator('.ds-live-picture .harm text').first();
    await pollBox(label, 'left').toBeGreaterThanOrEqual(0);
    await pollBox(label, 'right').toBeLessThanOrEqual(360);
    await pollBox(label, 'height').toBeGreaterThanOrEqual(13);
    await expect(slider(page)).toHaveAttribute('aria-valuetext', new RegExp(`^#${library().violation}, `));
  });

  test('an output steps through a part of them, and says which', async ({ page }) => {
    await open(page, 'cell');
    await expect(page.locator('.ds-trace')).toContainText(/To step through: events #\d+ to #\d+ of 10,000/);
    await button(page, '! Violation').click();
    await expectEvent(page, library().violation);
  });
});

test('every event has the same sentence as in the library', async ({ page }) => {
  await open(page, 'faults');
  await expectSentences(page, library().sentences);
});

test('a run that the explorer found counts steps, not time', async ({ page }) => {
  await open(page, 'explored');
  await expect(page.locator('.ds-tick').nth(0)).toHaveText('start');
  await expect(page.locator('.ds-tick').nth(1)).toHaveText('step 1');
  await expect(page.locator('main')).not.toContainText(/\d m?s\b/);
  await expectSentences(page, library().explored);
});

test('picture, slider and five states open at the same event, and fit in 760 px', async ({ page }) => {
  await page.setViewportSize({ width: 870, height: 900 }); // JupyterLab's bars take the rest
  await open(page, 'faults');
  const start = Number(await slider(page).inputValue());
  await expect(slider(page)).toHaveAttribute('aria-valuetext', new RegExp(`^#${start}, `));
  await expect(page.locator('.ds-state caption')).toContainText(`state at #${start}, `);
  await expect(page.locator('.ds-live-picture .ds-now')).toHaveCount(1);
  await expect(page.locator('.ds-state td', { hasText: '=' })).toHaveCount(5);
  await pollBox(page.locator('.ds-state'), 'bottom').toBeLessThanOrEqual((await box(page.locator('.ds-trace'))).top + 760);
  await next(page);
  await expectEvent(page, start + 1);
});

test('the arrow keys step after a click on a button, even at the end', async ({ page }) => {
  await open(page, 'faults');
  const start = Number(await slider(page).inputValue()), last = Number(await slider(page).getAttribute('max'));
  await next(page);
  for (let i = 0; i < 3; i++) await page.keyboard.press('ArrowRight');
  await expectEvent(page, start + 4);
  await page.locator('.ds-chip').first().click();
  await page.keyboard.press('ArrowLeft');
  await expectEvent(page, start + 3);
  await slider(page).fill(String(last - 1));
  await next(page);
  await expectEvent(page, last);
  await page.keyboard.press('ArrowLeft');
  await expectEvent(page, last - 1);
});

test('a field explains its value as the library does, and highlights the path', async ({ page }) => {
  await open(page, 'why');
  await expect(page.locator('.ds-why p')).toHaveText(library().why);
  await expect(page.locator('g.e.why').nth(1)).toBeAttached();
  await expect(page.locator('g.m.why').first()).toBeAttached();
  await button(page, 'Close').click();
  await expect(page.locator('g.e.why')).toHaveCount(0);
  await page.locator('.ds-state tr:has(th:text-is("Dee")) .ds-chip', { hasText: 'last=' }).click();
  await expect(page.locator('.ds-why p')).toHaveText(library().why);
  await expectNoViolations(page);
});

test('past, future, concurrent and selected events are marked differently', async ({ page }) => {
  await open(page, 'small');
  await slider(page).fill('30');
  for (const tone of ['p', 'f', 'x', 's']) await expect(page.locator(`g.e.${tone}`).first()).toBeAttached();
});

test('a compressed time axis matches the still picture, says so, and can be drawn to scale', async ({ page }) => {
  /** Where each mark is, as a fraction of the axis. */
  const positions = (svg) => {
    const xs = [...svg.matchAll(/<g class="e[ "][^>]*translate\(([\d.]+)/g)].map((match) => Number(match[1])).sort((a, b) => a - b);
    return xs.map((x) => (x - xs[0]) / (xs.at(-1) - xs[0]));
  };
  const still = positions(atob(/<img [^>]*base64,([^"]+)/.exec(readFileSync(join(pages, 'squeezed.html'), 'utf8'))[1]));
  const deviation = async () => {
    const live = positions(await page.locator('.ds-live-picture').innerHTML());
    return live.length === still.length ? Math.max(...live.map((x, i) => Math.abs(x - still[i]))) : NaN;
  };
  expect(still.length).toBeGreaterThan(20);
  await open(page, 'squeezed');
  await expect.poll(deviation).toBeLessThan(0.005);
  await expectSeen(page.locator('.ds-aside'));
  await button(page, 'show less time').click();
  for (const event of [0, 20, 50, 8]) {
    await slider(page).fill(String(event));
    await expect(page.locator('.ds-live-picture .ds-now'), `the view follows to event ${event}`).toHaveCount(1);
  }
  await button(page, 'Whole run').click();
  await button(page, 'To scale').click();
  await expect.poll(deviation).toBeGreaterThan(0.05);
  await expect(page.locator('.ds-aside')).not.toContainText('not to scale');
  await expectNoViolations(page);
});

test('outside Inspect, a step is a whole handler in plain words, and veils what comes later', async ({ page }) => {
  await visit(page, 'squeezed');
  await expect(page.locator('.ds-tools')).toBeHidden();
  await expect(page.locator('.ds-veil')).toHaveCount(0);
  await slider(page).press('Home');
  await next(page);
  await expect(caption(page)).toHaveText(/^\w+ (sends|receives) /);
  await expect(page.locator('.ds-veil')).toHaveCount(1);
});

test('numbers, arguments and fields appear when the reader asks', async ({ page }) => {
  await open(page, 'squeezed');
  const labels = async () => (await page.locator('.ds-live-picture .lb').allTextContents()).join(' '), state = page.locator('.ds-state');
  await expect.poll(labels).toMatch(/^((Put|Ack) ?)+$/);
  await expect(page.locator('.num')).toHaveCount(0);
  await expect(state).toBeHidden();
  await button(page, 'Numbers').click();
  await button(page, 'Arguments').click();
  await expect(page.locator('.num').nth(5)).toBeAttached();
  await expect.poll(labels).toMatch(/Ack\(\d/);
  await page.locator('g.e').first().click();
  await expect(state).toBeVisible();
  await page.locator('.ds-states summary').click();
  await page.locator('g.e').last().click();
  await expect(state).toBeHidden();
});

test('a comparison shows both runs and their first difference', async ({ page }) => {
  await visit(page, 'compare');
  await expect(page.locator('.ds-live-picture')).toHaveCount(2);
  await expect(page.locator('.ds-compare')).toContainText('≠');
  await expectNoViolations(page);
});

for (const [name, options] of DISPLAYS) {
  test.describe(name, () => {
    test.use(options);
    test('the diagram fits and is accessible', async ({ page }) => {
      await open(page, 'faults');
      await slider(page).fill('333');
      await expectEvent(page, 333);
      await expectNoOverflow(page);
      await expectNoViolations(page);
    });
  });
}

test.describe('without scripts', () => {
  test.use({ javaScriptEnabled: false });
  test('the picture, its description and the list remain', async ({ page }) => {
    await page.goto(pageUrl('large.html'));
    await pollBox(page.getByAltText('Violation at #'), 'width').toBeGreaterThan(500);
    await expect(page.locator('.ds-list li')).toHaveCount(80);
  });
});

test('what learners write stays text', async ({ page }) => {
  await open(page, 'hostile');
  for (const event of [0, 1, 3, 4, 5, 6, 2]) {
    await slider(page).fill(String(event));
    await expectNoInjection(page);
  }
  await openList(page);
  await page.locator('.ds-chip').first().click();
  for (const text of ['<img src=x onerror=', '👩‍👩‍👧', 'שלום']) await expect(page.locator('.ds-trace')).toContainText(text);
  await expectNoViolations(page);
  await expectNoInjection(page);
});
