// An exercise's full statement, from the Markdown that leads up to its class and its checks.
import { rendered } from './added.js';
import { element } from './element.js';
import { sourceOf } from './exercise-cells.js';
import { EXERCISE_HEADING, stageIn } from './exercise-task.js';
import { DIVIDER } from './route.js';

const HEADING = /^(#{2,4}) +(?:\d+ · )?(.*)/;

const above = ({ widgets }, widget) => widgets.slice(0, Math.max(0, widgets.indexOf(widget)));

export const isFurther = (notebook, widget) => above(notebook, widget).some((one) => DIVIDER.test(sourceOf(one)));

/** A cell's Markdown, cut before each heading. Helpers, guesses and written questions stay in the lesson. */
function piecesOf(widget) {
  const source = sourceOf(widget);
  if (/\b(written|answer):/.test(widget.model.getMetadata('tags'))) return [];
  if (widget.model.type === 'markdown') return source.split(/^(?=#{2,4} )/m);
  if (widget.model.getMetadata('jupyter')?.source_hidden || /\b(predict|reveal)\(/.test(source)) return [];
  return [`<details><summary>A cell of this notebook</summary>\n\n~~~~\n${source}\n~~~~\n</details>`];
}

/** The cell's section, or what follows the first heading after the previous class or check. `cells` is an ExerciseCells. */
function piecesBefore(cells, widget) {
  const earlier = above(cells.panel.content, widget), isBeyond = isFurther(cells.panel.content, widget);
  const pieces = earlier.slice(earlier.findLastIndex((one) => cells.has(one)) + 1).flatMap(piecesOf);
  const headings = pieces.map((piece) => HEADING.exec(piece) ?? []);
  const section = headings.findLastIndex(([, level, words]) =>
    level === '##' || level === '###' && (isBeyond || EXERCISE_HEADING.test(words)));
  return pieces.slice(Math.max(0, section, headings.findIndex(([, level]) => level)));
}

/** The number in a heading such as "Stage 2: …" above a check; 0 if it has no such heading. */
export const stageAt = (cells, check) => piecesBefore(cells, check).map((piece) => stageIn(HEADING.exec(piece)?.[2])).find(Boolean) ?? 0;

/** Promises an element. */
export async function statementOf(cells, { cell, checks: [first, ...later] }) {
  const text = [first, cell.widget, ...later].flatMap((end) => piecesBefore(cells, end)).map((piece) => piece.replace(HEADING, '## $2'));
  const node = await rendered(cells.panel.content, text.join('\n\n'));
  for (const anchor of node.querySelectorAll('.jp-InternalAnchorLink')) anchor.remove();
  return element('div', { className: 'prose' }, ...node.childNodes);
}
