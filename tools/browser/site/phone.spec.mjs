// Outputs that ask the worker of a lesson's page, from end to end.
import { expect, expectAccessible, test } from '../fixtures.mjs';
import { clickLabel, clickMessage, press, reach, savingData, says } from '../touching.mjs';

test.use({ viewport: { width: 320, height: 700 } });

test('on a phone, a reader touches a run and turns a knob without opening a notebook', { tag: '@full' }, async ({ page, site }) => {
  // The exercise's report, further up, also has a run to touch, but no button for it.
  const card = page.locator('distsys-live[name^=touch][action="change this run"]').first();
  const knob = page.locator('distsys-live[name^=knob]').first();
  await page.addInitScript(savingData);
  await page.goto(`${site}notebooks/4-consensus/41-commit-protocols.html`);
  await page.locator('details.result').evaluateAll((folds) => folds.forEach((fold) => { fold.open = true; }));
  await reach(card);
  await clickLabel(card, 'Vote');
  await says(card, '✓ Holds');
  await expect(card.locator('.ds-actions option:checked')).toContainText('Vote');
  await clickMessage(card, /^Decision.* to bankB/);
  await press(card, 'Lose it');
  await says(card, '✗ Violated');
  await expect.poll(() => page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(320);
  await expectAccessible(card, { strict: true });

  await reach(knob);
  const slider = knob.getByRole('slider', { name: 'the shop crashes at (ms)' }), start = Number(await slider.inputValue());
  const before = await knob.locator('.ds-result').textContent();
  await slider.press('ArrowRight');
  await expect(knob).toHaveAttribute('data-shown', String(start + 1));
  await expect(knob.locator('.ds-status')).toBeEmpty();
  await expect(knob.locator('.ds-result')).not.toHaveJSProperty('textContent', before);
});
