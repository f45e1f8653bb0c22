// A lesson reads like a page: its plumbing is out of sight, and runs when it is needed.
// One switch shows all cells as plain Jupyter does. Nothing here changes the notebook's text.
import { TYPING_PAUSE, shielded } from './added.js';
import { element } from './element.js';
import { Guesses } from './guess-cards.js';
import { loadPlanner } from './planning.js';
import { Plumbing, passOverSilentCells } from './plumbing.js';
import { Previews } from './previews.js';
import { remembered } from './remembered.js';
import { placeOnRoute } from './route.js';
import { addScripts } from './scripts.js';
import { Withheld } from './withheld.js';
import { addWrittenForms } from './written-cells.js';

const READING = 'distsys-reading', PLAIN = 'distsys-plain', SETTING = 'all cells';

/** Without its planner, no cell would run by itself, so the reader has to see them all. */
function addSwitch(panel, Widget) {
  const box = element('input', { type: 'checkbox', role: 'switch' });
  const apply = () => {
    panel.content.toggleClass(READING, !box.checked);
    panel.content.toggleClass(PLAIN, box.checked);
  };
  box.checked = remembered(SETTING)?.isOn === true;
  box.onchange = () => {
    remembered(SETTING, { isOn: box.checked });
    apply();
    panel.content.activeCell?.node.scrollIntoView({ block: 'nearest' });
  };
  apply();
  const node = element('label', { className: 'distsys-switch' }, box, 'Show all cells');
  panel.toolbar.insertAfter('distsys-remaining', 'distsys-switch', new Widget({ node }));
  loadPlanner().then((planner) => {
    if (planner) return;
    box.checked = box.disabled = true;
    apply();
  });
}

function addPlace(panel, course) {
  const line = shielded(element('p', { className: 'distsys-place' }, '\u00a0'));
  course.onStanding(panel, (standing) => {
    line.textContent = placeOnRoute(standing, course.nameOf(panel)).words;
  });
  const [first] = panel.content.widgets;
  first?.ready.then(() => first.node.prepend(line));
}

/** `ui` has the `app`, its `tracker`, NotebookActions, Widget and the module `outputarea`. */
export async function showForReading(panel, course, ui) {
  const loading = Promise.all([course.built(panel), course.facts.read(), panel.context.ready]);
  const [{ cells, scripts }, saved] = await loading;
  if (panel.isDisposed || !cells.length) return;
  const { content, model, sessionContext } = panel;
  const run = (widget) => ui.NotebookActions.runCells(content, [widget], sessionContext);
  let timer;
  const update = async () => {
    if (panel.isDisposed) return;
    guesses.update();
    withheld.update();
    plumbing.update();
    await previews.update();
    await plumbing.clearOutdated();
    plumbing.update();
    panel.node.dispatchEvent(new Event('distsys-cells-hidden'));
  };
  const guesses = new Guesses(panel, course, cells, { saved, onChange: update });
  const withheld = new Withheld(panel, cells, guesses);
  ui.app.commands.commandExecuted.connect((_, { id }) => {
    const isCopied = id === 'notebook:create-output-view' && ui.tracker.currentWidget === panel;
    if (isCopied) withheld.peekAt(content.activeCell);
  }, content);
  const isShown = (original) => guesses.allows(original);
  const previews = new Previews(panel, cells, ui.outputarea, isShown);
  const plumbing = new Plumbing(panel, cells, { previews, isShown, run });
  addScripts(scripts);
  addSwitch(panel, ui.Widget);
  addPlace(panel, course);
  addWrittenForms(panel);
  passOverSilentCells(content);
  model.contentChanged.connect(() => {
    queueMicrotask(() => previews.removeReplaced());
    clearTimeout(timer);
    timer = setTimeout(update, TYPING_PAUSE);
  });
  update();
}
