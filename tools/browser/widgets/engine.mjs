// Runs distsys.BrowserEngine, which stands in for a kernel, and shows its outputs on a bare page.
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pages, root } from '../fixtures.mjs';
import { LineServer } from '../servers.mjs';

let engine;
/** The folder with the engine's progress.json. */
export let desk;

export function startEngine() {
  const [java, ...args] = JSON.parse(readFileSync(join(pages, 'engine.json'), 'utf8'));
  desk = mkdtempSync(join(tmpdir(), 'desk-'));
  engine = new LineServer([java, `-Ddistsys.desk=${desk}`, ...args],
    { env: { ...process.env, DISTSYS_SOLUTIONS: join(root, 'solutions') } });
}

export function stopEngine() {
  engine.stop();
  rmSync(desk, { recursive: true });
}

export const ask = (line) => engine.ask(line);

/** Shows an output, connects it as a notebook would, and returns its first live element other than a report's card. */
export async function show(page, name, beforeConnecting = () => {}) {
  await page.exposeFunction('askEngine', ask);
  await page.setContent(`<!doctype html><html lang="en"><title>An output</title><main>${JSON.parse(await ask(name))}</main></html>`);
  await beforeConnecting();
  const live = readFileSync(join(root, 'web/shared/live.js'), 'utf8');
  await page.addScriptTag({ type: 'module', content: `${live}\nwatch((element) => connect(element, askEngine, document));` });
  return page.locator('distsys-live:not([name^=report])').first();
}
