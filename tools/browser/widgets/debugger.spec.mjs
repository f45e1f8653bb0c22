// The debugger in saved pages, which distsys.see.view.DebuggerPages writes. For the Code button after a change, see touch.spec.mjs.
import { expect, expectSeen, pageUrl } from '../fixtures.mjs';
import { box, button, expectNoInjection, expectNoOverflow, expectNoViolations, test } from './saved-pages.mjs';

const line = (page, text) => page.locator('.ds-line', { hasText: text });

test('the keyboard steps both ways and asks the three questions', async ({ page }) => {
  await page.goto(pageUrl('debugger.html'));
  const [event, here, hits, answer] = ['event', 'here', 'hit', 'answer'].map((name) => page.locator(`.ds-${name}`));
  await test.step('it opens at the cause of a violation that ran no line', async () => {
    await expect(event).toContainText('received Add(count=3) from A at 22.0 ms');
    await expect(page.locator('.ds-verdict')).toContainText('The sum is lost.');
    await expect(line(page, 'count < 0')).toContainText('3 < 0 is false');
    await expect(line(page, 'throw new')).toContainText('never ran');
    await expect(line(page, 'return total')).toContainText('returned 6');
    await expect(page.locator('.ds-more')).toBeHidden();
  });
  const place = await box(button(page, 'Next line')), size = await box(page.locator('.ds-view'));
  await test.step('a field has its writes, its crash, and its value as of the line', async () => {
    const total = event.getByRole('button', { name: /^total/ });
    await total.press('Enter');
    await expect(answer).toHaveText(/B’s total.*= 6.*15.0 msBcrashed, which erased it.*= 1/);
    await expect(here).toContainText('pass 3 of 3');
    for (const key of ['ArrowUp', 'ArrowUp']) await page.keyboard.press(key);
    await expect(here).toContainText('pass 2 of 3');
    await expect(total).toHaveText('total: 0 → 3');
    await expect(total).toBeFocused();
  });
  await test.step('a line has its passes', async () => {
    await here.getByRole('button', { name: /^When did line/ }).press('Enter');
    await expect(answer).toContainText('Line 23 of Adder ran 6 times');
    await hits.first().press('Enter');
    await expect(event).toContainText('at 12.0 ms');
    await expectNoViolations(page.locator('.ds-view'));
  });
  await test.step('a message has its line', async () => {
    await button(event, 'Add(count=3)').press('Enter');
    await expect(here).toContainText('broadcast(new Add(3))');
    await page.keyboard.press('ArrowRight');
    await expect(event).toContainText('at 12.0 ms');
    await page.keyboard.press('ArrowLeft');
    await expect(event).toContainText('at 10.0 ms');
  });
  await test.step('source, values and printed lines stay text', async () => {
    await button(page, 'Printed (2)').press('Enter');
    await expect(hits).toHaveText([/^12.0 msB<img src=x/, /^22.0 msB<img src=x/]);
    await hits.last().press('Enter');
    await expect(line(page, 'said = "')).toHaveText(/<img src=x.*<img src=x/);
    await expectNoInjection(page);
  });
  expect([await box(button(page, 'Next line')), await box(page.locator('.ds-view'))], 'nothing has moved').toEqual([place, size]);
  await button(page, 'Hide code').press('Enter');
  await expect(button(page, 'Code')).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(button(page, 'Next line')).toBeFocused();
});

test('on a phone, a card and a message lead to their lines; a part does not speak for the whole run', async ({ page }) => {
  await page.setViewportSize({ width: 320, height: 800 });
  await page.goto(pageUrl('debugger-part.html'));
  await expect(line(page, 'throw new')).toContainText('did not run in this part');
  await page.locator('.ds-flight').last().click();
  await expect(page.locator('.ds-here')).toContainText('send(from');
  await page.locator('.ds-value', { hasText: 'total' }).last().click();
  await expect(page.locator('.ds-here')).toContainText('total += i');
  await expectNoOverflow(page);
  await expectNoViolations(page.locator('.ds-view'));
});

for (const width of [1280, 900, 360]) {
  test(`at ${width} px, a long message leaves room for fields, and a button shows the rest`,
    async ({ page }) => {
      await page.setViewportSize({ width, height: 800 });
      await page.goto(pageUrl('debugger-wordy.html'));
      const event = page.locator('.ds-event'), more = page.locator('.ds-more');
      const fields = event.locator('.ds-fields .ds-chip');
      for (const key of ['ArrowRight', 'ArrowRight']) await event.press(key);
      await expect(event).toContainText('received "a long message');
      await event.scrollIntoViewIfNeeded();
      await expect(fields.first()).toHaveText('received: 0 → 1');
      await expectSeen(fields.first());
      await expect(more).toHaveText(/^\d more ↓$/);
      await expectSeen(more);
      await expect(async () => {
        if (await more.textContent() !== 'Top ↑') await more.click();
        expect(await more.textContent()).toBe('Top ↑');
      }).toPass({ intervals: [50] });
      await expectSeen(fields.last());
      await more.click();
      await expectSeen(fields.first());
    });
}

test('calls without a run open at the last one', async ({ page }) => {
  await page.goto(pageUrl('debugger-calls.html'));
  await expect(line(page, 'throw new').locator('.ds-is-threw')).toContainText('negative');
  await button(page, 'Previous call').click();
  await expect(line(page, 'return total')).toContainText('returned 3');
});

test('a refused replay says why, and claims nothing', async ({ page }) => {
  await page.goto(pageUrl('debugger-refused.html'));
  await expect(page.locator('.ds-notice')).toHaveText('The replay differed.');
  await expectSeen(page.locator('.ds-notice'));
  await expect(page.locator('.ds-event')).toContainText('No lines were recorded');
});
