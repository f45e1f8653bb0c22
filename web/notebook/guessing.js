// Keeps the answers to open guesses out of sight in the site's notebook. The kernel asks them.
import { isLesson } from './bases.js';
import { PEEKED, factsOf, isOpenIn } from './guess.js';
import { progress, record } from './record.js';
import { saves } from './storage.js';
import { Withheld, hideOutputsUntil } from './withheld.js';

async function withhold(panel, actions) {
  const { path } = panel.context, lesson = /([^/]*)\.ipynb$/.exec(path)[1];
  const built = await (await fetch(new URL(`guesses/${path}.json`, import.meta.url))).json();
  let saved;
  const isOpen = key => isOpenIn(built, key, lesson, saved ?? {});
  const peek = key => record(factsOf(key, PEEKED, lesson));
  const withheld = new Withheld(panel, built, { isOpen, peek });
  const update = async () => {
    saved = await progress();
    withheld.update();
  };
  const listeners = new AbortController();
  for (const type of ['distsys-guessed', 'distsys-progress', 'focus']) {
    addEventListener(type, update, listeners);
  }
  saves.addEventListener('message', update, listeners);
  actions.executed.connect(update); // a guess may be typed into its cell
  panel.disposed.connect(() => {
    listeners.abort();
    actions.executed.disconnect(update);
  });
  await panel.context.ready;
  await update();
}

/** `notebook` is the module @jupyterlab/notebook. */
export const guessingPlugin = ({ INotebookTracker, NotebookActions }) => ({
  id: 'distsys-tab:guessing', autoStart: true, requires: [INotebookTracker],
  activate(_, tracker) {
    tracker.widgetAdded.connect((_, panel) => isLesson(panel.context.path)
      && hideOutputsUntil(panel, withhold(panel, NotebookActions)).catch(console.warn));
  },
});
