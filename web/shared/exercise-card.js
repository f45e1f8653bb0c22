// An exercise in its lesson: a card with its stages and one button, or at a later stage one line.
import { element } from './element.js';
import { exerciseTitle } from './titles.js';

function whereIn({ stages, passed, points, of }) {
  if (passed) return points === null ? '✓ solved' : `✓ solved, ${points} of ${of}`;
  const at = stages.findIndex(stage => !stage.passed);
  return [at >= 0 && `stage ${at + 1} of ${stages.length}`, points && `${points} of ${of} points`]
    .filter(Boolean).join(', ');
}

function stageList(stages) {
  const current = stages.find(stage => !stage.passed);
  return element('ol', { ariaLabel: 'Stages' }, ...stages.map((stage, at) => element('li',
    { className: stage.passed ? 'passed' : '', ariaCurrent: stage === current ? 'step' : null },
    element('b', {}, stage.passed ? '✓' : at + 1), ' ', stage.title)));
}

/**
 * Draws the card around the link or button that `place` already has, which so keeps the focus.
 * `exercise` is one of a lesson's `exercises` in `./course progress --json`: see its `--help`.
 */
export function drawCard(place, exercise) {
  const where = whereIn(exercise), title = exerciseTitle(exercise);
  const isBegun = exercise.passed || exercise.stages.some(stage => stage.passed);
  const label = element('p', {}, element('b', {}, 'Your turn'), where && ` · ${where}`);
  const about = place.matches('.brief')
    ? element('div', { className: 'about' },
      [title, isBegun && where].filter(Boolean).join(' · '))
    : element('div', { className: 'about' }, label, element('p', { className: 'title' }, title),
      exercise.stages.length ? stageList(exercise.stages) : '');
  place.querySelector('.about')?.remove();
  place.prepend(about);
}

/** The quiet button that shows an untouched class in the lesson, below its card. */
export function codeButton(place, onShow = () => {}) {
  return element('button', { className: 'show-code', onclick() {
    place.classList.add('unfolded');
    onShow();
  } }, 'Show the code here');
}
