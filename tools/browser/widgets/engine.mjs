// Runs distsys.BrowserEngine, which stands in for a kernel, and shows its outputs on a bare page.
import { spawn } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { pages, root } from '../fixtures.mjs';

let engine, answers;
/** The folder with the engine's progress.json. */
export let desk;

export function startEngine() {
  const [java, ...args] = JSON.parse(readFileSync(join(pages, 'engine.json'), 'utf8'));
  desk = mkdtempSync(join(tmpdir(), 'desk-'));
  engine = spawn(java, [`-Ddistsys.desk=${desk}`, ...args],
    { stdio: ['pipe', 'pipe', 'inherit'], env: { ...process.env, DISTSYS_SOLUTIONS: join(root, 'solutions') } });
  answers = createInterface(engine.stdout)[Symbol.asyncIterator]();
}

export function stopEngine() {
  engine.kill();
  rmSync(desk, { recursive: true });
}

export async function ask(line) {
  engine.stdin.write(`${line}\n`);
  const { value, done } = await answers.next();
  if (done) throw new Error(`BrowserEngine exited instead of answering ${line}`);
  return value;
}

/** Shows an output, connects it as a notebook would, and returns its first live element other than a report's card. */
export async function show(page, name) {
  await page.exposeFunction('askEngine', ask);
  await page.setContent(`<!doctype html><html lang="en"><title>An output</title><main>${JSON.parse(await ask(name))}</main></html>`);
  const live = readFileSync(join(root, 'tools/labextension/static/live.js'), 'utf8');
  await page.addScriptTag({ type: 'module', content: `${live}\nwatch((element) => connect(element, askEngine, document));` });
  return page.locator('distsys-live:not([name^=report])').first();
}
