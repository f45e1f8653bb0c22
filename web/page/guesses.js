// The questions on a lesson's page. The first guess counts, here and in the notebook, and unfolds its answer.
import { PEEKED, factsOf, lock, lockedWord, onGuess, showOutcome } from './guess.js';
import { progress, record } from './record.js';

const lesson = document.querySelector('article').dataset.lesson, forms = [...document.querySelectorAll('.guess')];
const isGuessed = name => Boolean(document.querySelector(`.locked input[name="${name}"]`));
/** What the reader chose before this script had loaded. */
const early = new Map(forms.map(form => [form, form.querySelector(':checked')?.dataset.word]));

const foldsOf = form => document.querySelectorAll(`[data-answers~="${form.querySelector('input').name}"]`);

function reveal(form, word) {
  lock(form, word);
  for (const fold of foldsOf(form)) {
    if (!fold.dataset.answers.split(' ').every(isGuessed)) continue;
    fold.open = true;
    fold.classList.add('guessed');
  }
}

/** Release c43c48be kept a page's guesses in localStorage. */
function earlier(form) {
  try {
    const word = localStorage.getItem(`distsys ${location.pathname} ${form.dataset.question}`);
    return [...form.querySelectorAll('input')].find(option => option.value === word)?.dataset.word;
  } catch {
    return undefined;
  }
}

async function guess(form, word) {
  reveal(form, word);
  const first = lockedWord(form, lesson, await progress());
  if (first) reveal(form, first);  // another tab was first
  else record(factsOf(form.dataset.key, word, lesson));
}

export async function showGuesses() {
  const all = await progress();
  for (const form of forms.filter(one => !one.matches('.locked'))) {
    const known = lockedWord(form, lesson, all), word = earlier(form) ?? early.get(form);
    if (known) reveal(form, known);
    else if (word) await guess(form, word);
  }
}

for (const form of forms) {
  onGuess(form, word => {
    guess(form, word);
    showOutcome(form);
  });
  for (const fold of foldsOf(form)) {
    // After the click has opened the fold, or it would close it again.
    fold.querySelector('summary').addEventListener('click', () => setTimeout(() => form.matches('.locked') || guess(form, PEEKED)));
  }
}
