// Cells from the committed notebooks, with the outputs that the build gave them.
import { built } from '../built-notebook.mjs';
import { expect, isFull } from '../fixtures.mjs';

export const DIAGRAM = 'class="ds-trace ', VIEW = 'class="ds-view', WALK = 'ds-walk', SCRIPT = 'dsv1:';

export { built };
export const clocks = built('1-the-problem/15-time-and-clocks.ipynb');
export const html = (cell) => (cell.outputs ?? []).flatMap((output) => output.data?.['text/html'] ?? []).join('');

const kindOf = (cell) => [DIAGRAM, VIEW, SCRIPT].filter((marker) => html(cell).includes(marker)).join();

/** The first cell with each kind of picture, or at full depth all cells with pictures. */
export const pictureCells = clocks.cells.filter((cell) => html(cell).includes('<img'))
  .filter((cell, index, all) => isFull || index === all.findIndex((other) => kindOf(other) === kindOf(cell)));

/** There is an image, and each one is drawn and has alternative text. */
export async function expectImages(images) {
  await expect(images).not.toHaveCount(0);
  for (const image of await images.all()) {
    await expect(image).toHaveAttribute('alt', /\S/);
    await expect.poll(() => image.evaluate((node) => Math.min(node.naturalWidth, node.getBoundingClientRect().width))).toBeGreaterThan(0);
  }
}
