// The story of a run: a picture of a protocol that can be stepped through. distsys.see.StoryPages writes the pages.
import { expect, pageUrl } from '../fixtures.mjs';
import {
  box, button, DISPLAYS, expectNoInjection, expectNoOverflow, expectNoViolations, inspect, pollBox, slider, test,
} from './saved-pages.mjs';

const caption = (page) => page.locator('.ds-says');
/** Each server's state and log. */
const states = (page) => page.locator('.ds-panel-below');

async function open(page, name) {
  await page.goto(pageUrl(`${name}.html`));
  await expect(caption(page)).toBeVisible();
}

/** Finds the step without painting those before it, and takes the last one by keyboard. */
async function stepTo(page, words) {
  await slider(page).evaluate((input, wanted) => {
    const show = (step) => Object.assign(input, { value: step }).dispatchEvent(new Event('input'));
    for (let step = 0; step <= input.max; step++) {
      show(step);
      if (document.querySelector('.ds-says').textContent.includes(wanted)) return show(step - 1);
    }
  }, words);
  await slider(page).press('ArrowRight');
  await expect(caption(page)).toContainText(words);
}

test('the leaders and logs of five servers fit in a window 900 px high', async ({ page }) => {
  await open(page, 'story');
  await expect.poll(() => page.locator('.ds-frame text').allTextContents())
    .toEqual(expect.arrayContaining(['leader, term 1', 'leader, term 2', 'restarts']));
  await pollBox(states(page), 'bottom').toBeLessThanOrEqual(900);
  await expect(states(page)).toContainText(/S1.*follower, term 2.*Put\(x, 5\).*S2.*S3.*S4.*S5/);
});

test('a named moment, a step and a click each move the ring and the logs', async ({ page }) => {
  await open(page, 'story');
  await button(page, 'S2 crashes').click();
  await expect(caption(page)).toContainText('S2 crashes');
  await expect(states(page)).toContainText(/S1.*follower, term 1.*S2.*crashed.*S3/);
  await expect(slider(page)).toHaveAttribute('aria-valuetext', /S2 crashes/);
  const crash = await box(page.locator('.ds-now'));
  await button(page, 'Next step').click();
  await expect(caption(page)).not.toContainText('S2 crashes');
  await page.mouse.click(crash.x + crash.width / 2, crash.y + crash.height / 2);
  await expect(caption(page)).toContainText('S2 crashes');
  await slider(page).press('End');
  await expect(caption(page)).toHaveText('The end.');
  await expect(button(page, 'Next step')).toBeDisabled();
});

test("after a partition, the old leader's two entries are marked before they are overwritten", async ({ page }) => {
  await open(page, 'story-partition');
  await stepTo(page, 'S1 receives Append(2, 2, 1');
  await expect(states(page).getByText('≠', { exact: true })).toHaveCount(2);
  await expect(states(page)).toHaveText(/S2[^S]*≠[^S]*≠[^S]*S3/);
});

for (const width of [640, 390]) {
  test(`at ${width} px, a counterexample counts steps, and its callout is in view and legible`, async ({ page }) => {
    await page.setViewportSize({ width, height: 900 });
    await open(page, 'story-explored');
    await expect(slider(page)).toHaveAttribute('aria-valuetext', /step \d+/);
    await expect(page.locator('.ds-flipbook > :not(style)').filter({ hasText: /\d ms/ })).toHaveCount(0);
    await pollBox(page.locator('.ds-frame .harm text').first(), 'left').toBeGreaterThanOrEqual(0);
    await pollBox(page.locator('.ds-frame .harm text').first(), 'right').toBeLessThanOrEqual(width);
    const fontPixels = (text) => parseFloat(getComputedStyle(text).fontSize) * text.getScreenCTM().d;
    await expect.poll(() => page.locator('.ds-frame text.lb').first().evaluate(fontPixels)).toBeGreaterThanOrEqual(12);
  });
}

for (const [name, options] of DISPLAYS) {
  test.describe(name, () => {
    test.use(options);
    test('the story fits and is accessible', async ({ page }) => {
      await open(page, 'story');
      await inspect(page);
      await page.locator('.ds-text summary').click();
      await expectNoOverflow(page);
      await expectNoViolations(page);
    });
  });
}

test.describe('without scripts', () => {
  test.use({ javaScriptEnabled: false });
  test('the picture, its description and the steps remain', async ({ page }) => {
    await page.goto(pageUrl('story.html'));
    await pollBox(page.getByAltText('S2: leader, term 1, from 181 ms to 900 ms'), 'width').toBeGreaterThan(500);
    await expect(page.locator('.ds-text li').nth(50)).toBeAttached();
  });
});

test('what learners write stays text', async ({ page }) => {
  await open(page, 'story-hostile');
  await slider(page).press('Home');
  for (let i = 0; i < 6; i++) await page.keyboard.press('ArrowRight');
  await expect(page.locator('.ds-story')).toContainText('<img src=x onerror=');
  await expectNoViolations(page);
  await expectNoInjection(page);
});
