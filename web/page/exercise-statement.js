// An exercise's full statement, which is copied from the lesson's page.
import { element } from './element.js';
import { EXERCISE_HEADING, stageIn } from './exercise-task.js';

/** Below "Going further", sections have h3 headings. In the core, exercises and their stages do. */
const startsSection = block => block.matches('.prose:has(> h2), .further > .prose:has(> h3)')
  || block.matches('.prose:has(> h3)') && EXERCISE_HEADING.test(block.textContent);

/** The blocks that lead up to a cell: its section, or what follows the first heading after one of the `bounds`. */
function blocksBefore(cell, bounds) {
  const blocks = [];
  for (let block = cell.place.closest(':is(article, .further) > *').previousElementSibling; block; block = block.previousElementSibling) {
    if (bounds.some(({ place }) => block.contains(place))) break;
    blocks.unshift(block);
    if (startsSection(block)) break;
  }
  return blocks.slice(Math.max(0, blocks.findIndex(block => block.matches('.prose:has(> :is(h2, h3, h4))'))));
}

/** The number in a heading such as "Stage 2: …" above a check; 0 if it has no such heading. */
export const stageAt = check => stageIn(blocksBefore(check, [])[0]?.textContent);

/** Guesses, their answers and written questions stay in the lesson. */
function copyOf(block, cells) {
  const cell = cells.find(one => one.place === block);
  // A copy of a picture would not play, so it gets a place to which the screen moves it.
  const picture = block.matches('.cell:has(> .setup):has(> .outputs .tex2jax_ignore)') && cell?.outputs;
  if (picture) return element('div', { className: 'ex-picture', picture });
  if (cell) {
    return element('details', {}, element('summary', {}, 'A cell of the lesson'), element('pre', { className: 'code' }, cell.source),
      element('a', { href: `#${block.id}` }, 'Go to this cell and its result'));
  }
  if (!block.matches('.prose:not(:has(textarea))')) return '';
  const copy = block.cloneNode(true);
  for (const named of copy.querySelectorAll('[id]')) named.removeAttribute('id');
  for (const heading of copy.querySelectorAll('h2, h3, h4')) {
    heading.replaceWith(element('h2', {}, heading.textContent.replace(/^\d+ · /, '')));
  }
  return copy;
}

/** A part of a lab begins with its own text, followed by the text above the class that all parts share. Later stages come last. */
export function statementOf({ cell, check, checks }, exercises) {
  const bounds = exercises.flatMap(one => [one.cell, ...one.checks]);
  return [check, cell, ...checks.slice(1)].flatMap(end => blocksBefore(end, bounds)).map(block => copyOf(block, cell.runner.cells));
}
