// The element around an output that can ask its engine: a run to touch, a knob, a prediction. JupyterLab and the site both use this file.
// The engine's first answer holds the script that brings the output to life.
// The package-info.java of distsys.see.touch describes the messages.

/** By cell, what its outputs want to keep when it runs again. */
const memories = new WeakMap();

export const memoryOf = cell => memories.get(cell) ?? memories.set(cell, {}).get(cell);

/**
 * Says hello, and starts the output's script. Resolves to whether the engine knew the output; rejects if the engine failed.
 * `send(question)` takes and promises JSON as text. `cell` is any object that lasts as long as the output's cell.
 */
export async function connect(output, send, cell) {
  const engine = async (question) => JSON.parse(await send(JSON.stringify({ ...question, name: output.getAttribute('name') })));
  const hello = await engine({ hello: true });
  if ('problem' in hello) throw new Error(hello.problem);
  if (hello.unknown) return false;
  if (!output.isLive) (0, eval)(hello.script)(output, engine, hello, memoryOf(cell));
  return output.isLive = true;
}

/** A click in the picture of a run to touch calls `wake`, and its message is chosen once the run is live: see/touch/touch.js. */
export function wakeOnTouch(output, cell, wake) {
  if (!output.getAttribute('name').startsWith('touch-') || !output.getAttribute('action')) return;
  output.addEventListener('ds-touched', ({ detail }) => {
    if (output.isLive) return;
    memoryOf(cell).touched = detail;
    wake();
  });
}

/** Calls `found(element)` whenever one that is not live yet is put into the page. */
export function watch(found) {
  customElements.define('distsys-live', class extends HTMLElement {
    isLive = false;

    connectedCallback() { if (!this.isLive) found(this); }
  });
}
