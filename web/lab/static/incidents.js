// What an incident's console and verdict need from a notebook. On a lesson's page, web/page/incident.js does this.

// The status strip sticks to the nearest ancestor that can scroll, which has to be the notebook.
// An animation announces each console: with :has() on the cells, a picture that plays would restyle its whole cell for each frame.
const CSS = `.distsys-around-console { overflow: visible !important; }
@keyframes distsys-console {}
.jp-Cell .ds-console { animation: distsys-console 1ms; }
.jp-Cell .ds-console .ds-decide { position: sticky; bottom: 0; }`;
const RECORD = /record\(\) \{\s*return (".*");/;
/** The lesson's own class, whose one method only throws. */
export const UNTOUCHED =
  /^class \w+ implements \w+ \{\s*public String record\(\) \{\s*(\/\/ YOUR CODE HERE\s*)?throw [^\n]*\s*\}\s*\}\s*$/;

/** Goes to the class for this shift. A class that the learner has edited stays, and the new one goes below it, so that it counts. */
function openRepair(notebook, from, { repair, starter }) {
  const { sharedModel } = notebook.model, sources = sharedModel.cells.map((cell) => cell.cell_type === 'code' ? cell.getSource() : '');
  const check = sources.findIndex((source) => source.startsWith(`grade("${repair}"`)), [declaration] = /^class \w+ /m.exec(starter);
  let at = sources.findLastIndex((source, index) => (check < 0 || index < check) && source.includes(declaration));
  if (at >= 0 && UNTOUCHED.test(sources[at])) sharedModel.cells[at].setSource(starter);
  else if (!sources[at]?.includes(RECORD.exec(starter)[1])) {
    at = (at < 0 ? from : at) + 1;
    sharedModel.insertCell(at, { cell_type: 'code', source: starter });
  }
  notebook.activeCellIndex = at;
  notebook.scrollToItem(at, 'start');
}

/** A notebook has no address that a colleague could open, but the name alone gives the same outage. */
async function offerChallenge(button, panel) {
  const { challenge } = button.dataset, lesson = panel.title.label.replace(/\.ipynb$/, '');
  const words = `Open lesson ${lesson}, and take the call ${challenge ? `as “${challenge}”` : 'without a name'}.`;
  const status = button.parentElement.querySelector('[role=status]')
    ?? button.parentElement.appendChild(Object.assign(document.createElement('p'), { role: 'status' }));
  const isCopied = await navigator.clipboard?.writeText(words).then(() => true, () => false);
  status.textContent = `${isCopied ? 'Copied' : 'Send this to your colleague'}: ${words}`;
}

function letStick({ animationName, target }) {
  if (animationName !== 'distsys-console') return;
  for (let node = target; node?.closest('.jp-Cell'); node = node.parentElement) {
    if (node.matches('.lm-Widget, .jp-OutputArea-output')) node.classList.add('distsys-around-console');
  }
}

/** `tracker` is an INotebookTracker. */
export function supportIncidents(tracker) {
  document.head.append(Object.assign(document.createElement('style'), { textContent: CSS }));
  addEventListener('animationstart', letStick);
  addEventListener('click', ({ target }) => {
    const button = target.closest?.('button[data-repair], button[data-challenge]');
    const panel = button && tracker.find((one) => one.node.contains(button));
    if (!panel) return;
    if ('challenge' in button.dataset) offerChallenge(button, panel);
    else openRepair(panel.content, panel.content.widgets.findIndex((cell) => cell.node.contains(button)), button.dataset);
  });
}
