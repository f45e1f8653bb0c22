// The words of an exercise: a stage's task, and the full statement, which is copied from the lesson's page.
import { element } from './element.js';

/** Plain text with `code` in backticks, as nodes. */
export const withCode = text => text.split(/`([^`]+)`/).map((piece, index) => index % 2 ? element('code', {}, piece) : piece);

export function taskOf({ title, task, calls }, isRoomy) {
  const entries = calls.flatMap(({ call, does }) => [element('dt', {}, call), element('dd', {}, ...withCode(does))]);
  const news = element('details', { open: isRoomy }, element('summary', {}, 'New in this stage'), element('dl', {}, ...entries));
  return [element('h2', {}, title), element('p', {}, ...withCode(task)), calls.length ? news : ''];
}

/** Below "Going further", sections have h3 headings. In the core, exercises and their stages do. */
const startsSection = block => block.matches('.prose:has(> h2), .further > .prose:has(> h3)')
  || block.matches('.prose:has(> h3)') && /^(Your turn|Exercise\b|Stages? \d)/.test(block.textContent);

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
export const stageAt = check => Number(/^Stages? (\d+)/.exec(blocksBefore(check, [])[0]?.textContent)?.[1] ?? 0);

/** Guesses, their answers and written questions stay in the lesson. */
function copyOf(block, cells) {
  const cell = cells.find(one => one.place === block);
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

/** An incident's goal would spoil the diagnosis, so the page does not have it. distsys.incident.Starter puts it above the class. */
export function goalIn(source) {
  const goal = /^\/\/ Goal: (.*(?:\n\/\/ .+)*)/m.exec(source)?.[1].replaceAll('\n//', '');
  return !goal ? [] : [element('h2', {}, 'The goal'), ...goal.split(/ (?=With no operator)/).map(text => element('p', {}, text)),
    element('p', {}, ...withCode('Edit the methods until they meet this goal, and leave `record()` as it is.'))];
}
