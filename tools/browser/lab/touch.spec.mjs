// Outputs that ask the installed kernel, from end to end.
import { cardOf, notebook, useOutputs } from '../comm.mjs';
import { expect, test } from '../fixtures.mjs';
import { choose, clickLabel, press } from '../touching.mjs';

test('outputs reach the kernel, and say what to do once it has forgotten them',
  { tag: '@full' }, async ({ page, lab }) => {
  const card = cardOf(page, 'touch');
  lab.write('touch.ipynb', notebook);
  await lab.open('touch.ipynb');
  await useOutputs(page, () => JSON.stringify(lab.read('progress.json')));
  await lab.save('touch.ipynb');

  await test.step('after a restart', async () => {
    // From the menu, because only then does JupyterLab reconnect and wait until it hears the new kernel. After a restart through the
    // REST API, the first answer may be published before anybody has subscribed: https://zguide.zeromq.org/docs/chapter1/, "slow joiner".
    await lab.menu('Kernel', 'Restart Kernel…');
    await Promise.all([page.waitForEvent('websocket'), page.locator('.jp-Dialog .jp-mod-accept').click()]);
    await choose(card, /img/);
    await press(card, 'Lose it');
    await expect(card).toContainText('Run the cell again');
    await expect(card).toContainText('To change this run, run this cell.');
  });

  await test.step('the next day', async () => {
    await lab.open('touch.ipynb');
    await expect(card).toContainText('To change this run, run this cell.');
    await expect(card.locator('.ds-trace input[type=range]')).toBeVisible();
  });

  await test.step('two moves of a saved knob run its cell once', async () => {
    const knob = cardOf(page, 'knob'), slider = knob.getByRole('slider');
    await slider.evaluate((input) => {
      for (input.value of [5, 9]) for (const type of ['input', 'change']) input.dispatchEvent(new Event(type));
    });
    await expect(knob).toContainText('The quotient is 10');
    await slider.press('Home');
    await expect(knob).toContainText('ArithmeticException');
    await expect(page.locator('.jp-Cell', { has: page.locator('.ds-knob') }).locator('.jp-InputPrompt')).toHaveText('[1]:');
  });

  await test.step('a click on a saved message runs its cell, and chooses the message', async () => {
    await clickLabel(card, '');
    await expect(card.locator('.ds-actions option:checked')).toContainText('img');
  });
});
