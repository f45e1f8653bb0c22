// Brings a lesson's page to life: its guesses, its pictures and its cells.
import { offerSlider } from './early-slider.js';
import { element } from './element.js';
import { codeButton } from './exercise-card.js';
import { wakeOnTouch, watch } from './live.js';
import { showGuesses } from './guesses.js';
import { finished, reading } from './standing.js';

const article = document.querySelector('article'), { lesson } = article.dataset;
/** What web/notebook/head.html tests. In an older browser, links lead to the notebook, which says what is needed. */
const canRunJava = Boolean(globalThis.Iterator?.prototype.forEach);
const cells = canRunJava ? import('./inline.js') : null;
/** For this many milliseconds, the page has the network and the processor to itself. */
const FIRST_LOOK = 300;

for (const summary of document.querySelectorAll('[data-printable]')) {
  import('./printing.js').then(({ printButton }) =>
    summary.append(element('p', { className: 'controls' }, printButton(() => [document.querySelector('article h1'), summary]))));
}

for (const card of document.querySelectorAll('.opener:not(.brief):has(+ .cell:not(.check))')) card.append(codeButton(card));

showGuesses();
for (const type of ['focus', 'distsys-progress']) addEventListener(type, showGuesses);
addEventListener('distsys-reached', ({ target }) => reading(lesson, target));
const end = new IntersectionObserver(entries => entries.some(one => one.isIntersecting) && (end.disconnect(), finished(lesson)));
for (const place of document.querySelectorAll('.ending, .work')) end.observe(place);

cells?.then(loaded => setTimeout(loaded.followReader, FIRST_LOOK));

/**
 * An output that the kernel does not have yet gets a button for its `action`. A click in its picture, or on Code, does the same.
 * Without an action, the button appears only after a click on Code; and for a knob, once its slider has moved.
 */
function offer(output, action) {
  const label = action ? action[0].toUpperCase() + action.slice(1) : 'Show the code';
  const status = element('span', { role: 'status' }), button = element('button', { onclick: wake }, label);
  const bar = element('p', { className: 'controls' }, button, status);

  async function wake() {
    if (button.ariaDisabled === 'true' || output.isLive) return;
    button.ariaDisabled = 'true';
    status.textContent = 'Starting Java…';
    if (!bar.isConnected) output.prepend(bar);
    try {
      await (await cells).wake(output, text => { status.textContent = text; });
      const hadFocus = [button, document.body].includes(document.activeElement);
      bar.remove();
      if (hadFocus) output.querySelector('select, input')?.focus({ preventScroll: true });
    } catch (problem) {
      status.textContent = problem.message;
      button.ariaDisabled = 'false';
    }
  }

  // A cluster view then shows its Code button without an engine, and opens the code as soon as it is connected.
  output.toggleAttribute('data-starts-java', true);
  output.addEventListener('ds-engine-wanted', wake);
  if (!action || offerSlider(output, output.closest('.cell'), wake)) return;
  output.prepend(bar);
  wakeOnTouch(output, output.closest('.cell'), wake);
  output.addEventListener('click', ({ target }) => target.closest('.ds-node, .ds-flight') && wake());
}

watch(async output => {
  if (!cells || !output.closest('.outputs')) return;
  const isNew = output.closest('.outputs').dataset.ran;
  const isLive = isNew && await (await cells).join(output).catch(() => false);
  if (!isLive && !output.hasAttribute('data-starts-java')) offer(output, output.getAttribute('action'));
});

addEventListener('click', event => {
  const link = event.target.closest('a.run-cell, a.notebook');
  if (!link || !cells || event.ctrlKey || event.metaKey || event.shiftKey) return;
  event.preventDefault();
  const follow = () => location.assign(link);
  cells.then(loaded => link.matches('.notebook') ? loaded.save().then(follow) : loaded.run(link), follow);
});
