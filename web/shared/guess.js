// A guess's form. The first guess counts, and no kernel is needed to judge it.
import { element } from './element.js';

const optionsOf = form => [...form.querySelectorAll('input')];

/** From a Guess of tools/course/content/guesses.py. The site's pages come with the same form. */
export function guessForm({ question, key, options, words, right }, name) {
  const labels = options.map((value, at) => {
    const option = element('input', { type: 'radio', name, value });
    option.dataset.word = words[at];
    return element('label', {}, option, ` ${value}`);
  });
  const form = element('fieldset', { className: 'guess' }, element('legend', {}, question),
    ...labels, element('p', { className: 'note', role: 'status' },
      'Make a guess before you read on. Your first guess counts.'));
  Object.assign(form.dataset, { question, key, right });
  return form;
}

/**
 * Saved in place of a guess if the reader has looked at the answer first. The same word is in
 * distsys.desk.Predictions and in tools/course/content/guesses.py.
 */
export const PEEKED = '(saw the answer first)';

/** As in distsys.progress.Progress.guess: a lesson may have been renamed. */
const savedWord = (key, lesson, { lessons }) =>
  [lessons?.[lesson], ...Object.values(lessons ?? {})]
    .map(one => one?.guesses?.[key]).find(Boolean);

/** The one of a guess's `words` that counts, or PEEKED; undefined while the guess is open. */
const countedWord = ({ key, words }, lesson, progress) =>
  [PEEKED, ...words].find(one => one === savedWord(key, lesson, progress));

export const lockedWord = (form, lesson, progress) => countedWord(
  { key: form.dataset.key, words: optionsOf(form).map(one => one.dataset.word) }, lesson, progress);

/** `built` are the lesson's code cells, as tools/course/content/previews.py describes them. */
export const isOpenIn = (built, key, lesson, progress) =>
  !countedWord(built.find(({ guess }) => guess?.key === key).guess, lesson, progress);

/** What progress.json gains with this guess. */
export const factsOf = (key, word, lesson) =>
  ({ lessons: { [lesson]: { guesses: { [key]: word }, guessedAt: new Date().toISOString() } } });

export function lock(form, word) {
  const option = optionsOf(form).find(({ dataset }) => dataset.word === word);
  const { right } = form.dataset, value = option?.value;
  for (const other of optionsOf(form)) {
    Object.assign(other, { checked: other === option, disabled: other !== option });
    other.parentElement.classList.toggle('right', other.value === right);
  }
  form.classList.add('locked');
  const note = form.querySelector('.note');
  const answer = right && ` The answer: ${right}.`;
  if (!option) note.textContent = `You looked first, so a guess no longer counts.${answer}`;
  else note.textContent = !right ? `Your guess is locked: ${value}.`
    : right === value ? `✓ You said ${value}, and that is right.`
      : `✗ Not this time. You said ${value}, but the answer is: ${right}.`;
}

/** Calls `guess(word, option)`. An arrow key only moves among the options, though it clicks too. */
export function onGuess(form, guess) {
  const choose = option => form.matches('.locked') || guess(option.dataset.word, option);
  let isMoving = false;
  form.addEventListener('pointerdown', () => { isMoving = false; });
  form.addEventListener('keydown', ({ key, shiftKey, target }) => {
    isMoving = key.startsWith('Arrow');
    if (['Enter', ' '].includes(key) && !shiftKey && target.matches('input')) choose(target);
  });
  form.addEventListener('click', ({ target }) => {
    if (target.matches('input') && !isMoving) choose(target);
  });
}

/** Scrolls just far enough to show the beginning of the result, but keeps the feedback in view. */
export function showOutcome(form) {
  const note = form.querySelector('.note');
  note.style.scrollMarginBottom = '60vh';
  note.scrollIntoView({ block: 'nearest' });
}
