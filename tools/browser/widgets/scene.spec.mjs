// The player that all scenes share, on the task rows that distsys.BrowserPages writes: three machines need 6 s, and one needs 24 s.
import { expect, pageUrl } from '../fixtures.mjs';
import { button, expectNoInjection, expectNoOverflow, expectNoViolations, slider, test } from './saved-pages.mjs';

test('a scene opens at its key moment, plays when asked, follows the keyboard, and prints its still', async ({ page }) => {
  const frame = page.locator('.ds-frame'), still = page.locator('.ds-sizes img');
  await page.clock.install({ time: 0 });
  await page.goto(pageUrl('scene.html'));
  await expect(frame).toContainText('3 machines wait');
  await expect(still).toBeHidden();
  const keyMoment = await frame.innerHTML();

  await page.clock.pauseAt(3_600_000);
  await expect(slider(page)).toHaveValue('24');
  await button(page, 'Play').press('Enter');
  await expect(slider(page)).toHaveValue('0');
  await page.clock.runFor(800);
  await expect(slider(page)).toHaveValue('2');
  await button(page, 'Pause').press('ArrowRight');
  await expect(slider(page)).toHaveAttribute('aria-valuetext', /^3 s: .*0 of 4 machines/);
  await expect(frame).not.toContainText('3 machines wait');
  await slider(page).press('Space');
  await expect(slider(page)).toHaveValue('3');
  await page.clock.runFor(9000);
  await expect(slider(page)).toHaveValue('24');
  await button(page, 'Play').press('Home');
  await expect(slider(page)).toHaveValue('0');
  await button(page, 'Key moment').press('Enter');
  expect(await frame.innerHTML()).toBe(keyMoment);
  await page.clock.resume();

  await page.setViewportSize({ width: 320, height: 800 });
  await expect(frame).toHaveAttribute('viewBox', /^22 0 340 /);
  await expectNoOverflow(page);
  await expectNoInjection(page);
  await expectNoViolations(page.locator('.ds-scene'));

  await page.emulateMedia({ media: 'print' });
  await expect(still).toBeVisible();
  await expect(frame).toBeHidden();
});
