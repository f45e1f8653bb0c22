// A built notebook carries each picture script only once (docs/outputs.md). JupyterLab may never render that output, because it is
// collapsed or out of view. So when a picture asks for a script that the page does not have, it is taken from the notebook's model.
// And if the learner clears or deletes that output, the script moves to the next picture that needs it when the notebook is saved.

/** As in tools/course/authoring/scripts.py. */
const CARRIED = /(?<=<script>)\/\*script ([0-9a-f]+)\*\/.*\n/g;
/** The beginning of a script element that only waits for its script: WAIT in Scripts.java. */
const WAITING = /<script>(?=\(\(h,\.\.\.c\)=>.*?\}\)\("([0-9a-f]+)")/g;

/** The first lines of script elements, by hash, from all trusted outputs that have been seen. */
const known = new Map();

/** `scripts` are those of an installed lesson, by hash. */
export const addScripts = (scripts) => Object.entries(scripts).forEach(([hash, line]) => known.set(hash, line));

/** The outputs whose scripts JupyterLab would run itself. */
function* trustedOutputs(notebook) {
  for (const { outputs } of notebook.model?.cells ?? []) {
    for (let index = 0; index < (outputs?.length ?? 0); index++) {
      const { trusted, data } = outputs.get(index);
      if (trusted) yield { outputs, index, html: [data['text/html']].flat().join('') };
    }
  }
}

/** Remembers the scripts that the notebook carries, and returns their hashes. */
function remember(notebook) {
  const carried = new Set();
  for (const { html } of trustedOutputs(notebook)) {
    for (const [line, hash] of html.matchAll(CARRIED)) {
      known.set(hash, line);
      carried.add(hash);
    }
  }
  return carried;
}

function restoreLostScripts(notebook) {
  const carried = remember(notebook);
  for (const { outputs, index, html } of trustedOutputs(notebook)) {
    const whole = html.replace(WAITING, (tag, hash) => {
      if (carried.has(hash) || !known.has(hash)) return tag;
      carried.add(hash);
      return tag + known.get(hash);
    });
    if (whole === html) continue;
    const output = outputs.get(index).toJSON();
    outputs.set(index, { ...output, data: { ...output.data, 'text/html': whole } });
  }
}

/** `tracker` is an INotebookTracker. If no notebook has had the script, the picture stays still until an output brings it. */
export function supplyScripts(tracker) {
  tracker.widgetAdded.connect(async (_, { context, content }) => {
    await context.ready;
    remember(content);
    context.saveState.connect((_, state) => state === 'started' && restoreLostScripts(content));
  });
  addEventListener('distsys-script-wanted', ({ detail: hash }) => {
    if (!known.has(hash)) tracker.forEach(({ content }) => remember(content));
    if (known.has(hash)) (0, eval)(known.get(hash));
  });
}
