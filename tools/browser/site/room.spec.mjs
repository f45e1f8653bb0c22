// Plays an incident on its page. comm.mjs takes an action in a notebook.
import { expect, expectAccessible, test } from '../fixtures.mjs';
import { press, reach, savingData } from '../touching.mjs';
import { leaveExercise, verdictOf } from './lesson-page.mjs';

/** For the seed without a name. */
const CURE = ['pause cell-1', 'add-capacity meta-1', 'resume cell-1'], CAUSES = ['garbage collection', 'been shortened', 'Retries kept'];

test('a reader plays an incident from the alert to the debriefing', async ({ page, site }) => {
  const card = page.locator('distsys-live[name^=room]');
  const cell = (words) => page.locator('[data-cell]').filter({ has: page.locator('.code', { hasText: words }) });
  const takeTheCall = async () => {
    await page.goto(`${site}notebooks/7-incident-room/81-failing-requests.html`);
    await reach(card);
    await press(card, 'Take the call');
  };
  await page.addInitScript(savingData);

  await test.step('actions are taken by button', async () => {
    await takeTheCall();
    for (const action of CURE) {
      await press(card, action);
      await expect(card).toContainText(`Done: ${action}.`);
    }
  });

  await test.step('the shift is still there after a reload', async () => {
    await takeTheCall();
    await expect(card).toContainText('Action 3 at 1:30: resume cell-1');
  });

  await test.step('logs can be searched', async () => {
    await card.getByText('Logs', { exact: true }).click();
    await card.getByLabel('Search the logs').fill('META -hosts');
    await expect(card.locator('.ds-logs pre')).toHaveText(/^\S+ meta-1 INFO full GC took 7 s$/);
  });

  await test.step('a complete diagnosis opens the source', async () => {
    await card.getByText('Diagnosis', { exact: true }).click();
    await expectAccessible(page);
    await press(card, 'Submit the diagnosis');
    await expect(card).toContainText('Choose one answer in each');
    for (const words of CAUSES) await card.getByLabel(words).check();
    await press(card, 'Submit the diagnosis');
    await expect(card.locator('.ds-starter')).toContainText(CURE.join('; '));
  });

  await test.step('the record earns six points', async () => {
    const starter = await card.locator('.ds-starter').textContent(), answer = cell('class Repair');
    await answer.locator('.code').first().click();
    await answer.locator('.cm-focused .cm-content').press('ControlOrMeta+a');
    await page.keyboard.insertText(starter);
    await page.keyboard.press('Shift+Enter');
    await expect(verdictOf(page)).toContainText('6 of 10 points');
    await leaveExercise(page);
    await expect(page.getByText('Your best result: 6 of 10')).toBeVisible();
  });

  await test.step('the shift plays as a cluster view', async () => {
    await press(cell('room.view'), 'Run');
    await expect(cell('room.view').locator('.ds-stage')).toBeVisible();
  });

  await test.step('the debriefing links to a lesson’s page, and everything fits a phone', async () => {
    await press(cell('room.debrief'), 'Run');
    await expect(page.getByRole('link', { name: 'Lesson 19: queues' })).toHaveAttribute('href', /\.html$/);
    await page.setViewportSize({ width: 390, height: 800 });
    await expect.poll(() => page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(390);
  });
});
