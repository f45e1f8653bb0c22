// What a reader does to a run to touch, wherever it is. `card` is the locator of its <distsys-live> element.
import { expect } from '@playwright/test';

export const press = (card, name) => card.getByRole('button', { name, exact: typeof name === 'string' }).click();
export const says = (card, words) => expect(card.locator('.ds-summary').getByText(words).first()).toBeVisible();

/** The lines of a cluster view's code that ran in the current step. */
export const litLines = (card) => card.locator('.ds-lit');

/** Pauses a cluster view at the last step whose sentence matches. */
export const visitStep = (card, pattern) => card.locator('.ds-view').evaluate(({ player }, wanted) => {
  player.play(false);
  player.seek(player.film.steps.findLast((step) => wanted.test(step.sentence)).at);
}, pattern);

/** Chooses the first entry of the list that matches. */
export async function choose(card, pattern) {
  const list = card.locator('.ds-actions select');
  await list.selectOption({ index: await list.locator('option', { hasText: pattern }).first().evaluate((option) => option.index) });
}

/** Clicks the middle of the arrow of that message, as a mouse would. */
export async function clickMessage(card, pattern) {
  await choose(card, pattern);
  await card.locator('svg').first().scrollIntoViewIfNeeded();
  const point = await card.locator('.ds-chosen').evaluate((path) => {
    const { x, y } = path.getPointAtLength(path.getTotalLength() * 0.3).matrixTransform(path.getScreenCTM());
    return [x, y];
  });
  await card.locator('.ds-actions select').selectOption({ index: 0 });
  await card.page().mouse.click(...point);
}

/** Clicks the first label that begins with these words, in a diagram that has no engine yet. */
export async function clickLabel(card, words) {
  await card.locator('.ds-live-picture g.l', { hasText: new RegExp(`^${words}`) }).first().click({ force: true });
}

/** For the site's notebook, which drops a cell that is run before it has a kernel, as JupyterLab does: see jupyterlab.mjs. */
export const hasKernel = (page) => page
  .waitForFunction(() => Boolean(window.jupyterapp?.shell.currentWidget?.sessionContext?.session?.kernel));

/** An init script. A page then runs nothing ahead, so its buttons stay until they are pressed. */
export const savingData = () => Object.defineProperty(navigator, 'connection', { value: { saveData: true } });

/** A notebook with these cells. One whose source is a heading is folded. */
export const notebookOf = (sources) => ({
  nbformat: 4, nbformat_minor: 5, metadata: { kernelspec: { name: 'distsys', display_name: 'Java', language: 'java' } },
  cells: sources.map((source, i) => source.startsWith('#')
    ? { cell_type: 'markdown', id: `c${i}`, source, metadata: { 'jp-MarkdownHeadingCollapsed': true } }
    : { cell_type: 'code', id: `c${i}`, source, metadata: {}, outputs: [], execution_count: null }),
});

/** A page is laid out at the reader's first move. A jump before that would land elsewhere, and only cells near the reader run ahead. */
export async function reach(card) {
  await card.page().keyboard.press('Shift');
  await card.page().locator('.unread').waitFor({ state: 'detached' });
  await card.scrollIntoViewIfNeeded();
}

/** A cell in JupyterLab or in the site's notebook, counted from 0. */
export const notebookCell = (page, index) => page.locator(`.jp-Cell[data-windowed-list-index="${index}"]`);

/** Runs such a cell, with a new source if one is given. */
export async function runCell(cell, source) {
  await cell.locator('.cm-content').click();
  if (source) await cell.locator('.cm-content').fill(source);
  await cell.page().keyboard.press('Control+Enter');
}
