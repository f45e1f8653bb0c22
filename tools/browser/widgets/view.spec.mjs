// Cluster views in saved pages, which distsys.see.view.ViewPages writes. For changing a run, see touch.spec.mjs.
import { expect, pageUrl } from '../fixtures.mjs';
import { button, expectNoInjection, expectNoOverflow, expectNoViolations, inspect, slider, test } from './saved-pages.mjs';

const caption = (page) => page.locator('.ds-caption');
const stage = (page) => page.locator('.ds-stage');

async function open(page, name) {
  await page.goto(pageUrl(`view-${name}.html`));
  await expect(page.locator('.ds-play')).toBeVisible();
}

/** The key's handler writes the caption, so each step can be read as soon as the key has been pressed. */
async function stepTo(page, key, words) {
  await slider(page).focus();
  for (let i = 0; i < 60 && !words.test(await caption(page).textContent()); i++) await page.keyboard.press(key);
  await expect(caption(page)).toHaveText(words);
}

async function expectDiagram(page) {
  await expect(page.getByAltText('n2 became leader')).toBeVisible();
  await expect(stage(page)).toBeHidden();
}

test('the keyboard steps to a crash and back, and asks why a server leads', async ({ page }) => {
  await open(page, 'raft');
  await stepTo(page, 'ArrowRight', /n1 crashed/);
  const atCrash = await stage(page).textContent();
  await stepTo(page, 'ArrowRight', /n2 .*became leader/);
  await inspect(page);
  await page.getByRole('combobox', { name: 'Inspect' }).selectOption('n2');
  await button(page, 'Why leader?').press('Enter');
  await expect(page.locator('.ds-panel ol')).toHaveText(/n2 timed out.*replied “yes”.*became leader/);
  await expectNoViolations(page.locator('.ds-view'));
  await page.keyboard.press('Escape');
  await expect(page.locator('.ds-panel button')).toHaveCount(0);
  await stepTo(page, 'ArrowLeft', /n1 crashed/);
  await expect(stage(page)).toHaveJSProperty('textContent', atCrash);
});

test('Play runs to the end and stops', async ({ page }) => {
  await page.clock.install({ time: 0 });
  await open(page, 'commit');
  await page.clock.pauseAt(3_600_000); // only now, because a timer starts the widget
  await inspect(page);
  await page.getByRole('combobox', { name: 'Speed' }).selectOption('4');
  await button(page, 'Play').click();
  await expect(button(page, 'Pause')).toBeVisible();
  await page.clock.runFor(60_000);
  await expect(stage(page).getByText('committed').nth(2)).toBeVisible();
  await expect(button(page, 'Play')).toBeVisible();
});

test('a counterexample opens at its violation', async ({ page }) => {
  await open(page, 'explored');
  await expect(caption(page)).toHaveText(/bankA .*violates “all or nothing”/);
});

for (const [name, tag] of [['raft', []], ['gfs', []], ['long', '@full'], ['dots', []]]) {
  test(`${name}: at 360 px, the view and the diagram fit and are accessible`, { tag }, async ({ page }) => {
    await page.setViewportSize({ width: 360, height: 800 });
    await open(page, name);
    await expectNoOverflow(page);
    await expectNoViolations(page.locator('.ds-view'));
    await inspect(page);
    await button(page, /^(Diagram|Step through)$/).click();
    await expectNoOverflow(page);
    await expectNoViolations(page.locator('.ds-view'));
  });
}

test('with reduced motion, the diagram is shown', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await open(page, 'raft');
  await expectDiagram(page);
});

test('in print, the diagram is shown', async ({ page }) => {
  await open(page, 'raft');
  await page.emulateMedia({ media: 'print' });
  await expectDiagram(page);
});

test.describe('without scripts', () => {
  test.use({ javaScriptEnabled: false });
  test('the diagram is shown', async ({ page }) => {
    await page.goto(pageUrl('view-raft.html'));
    await expectDiagram(page);
  });
});

test('what learners write stays text', async ({ page }) => {
  await open(page, 'hostile');
  await slider(page).press('End');
  await page.locator('.ds-value').last().click();
  await expect(page.locator('.ds-panel')).toContainText('<img src=x');
  await expectNoInjection(page);
});
