// The page's planner, for tests in Node. It imports its grammar from editor/, so it is loaded from a folder that is laid out like a site's.
// `./course test` and `./course site` download that grammar to .course/tab/editor/.
import { cpSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { root } from './settings.mjs';

async function load(...modules) {
  const folder = mkdtempSync(join(tmpdir(), 'planner-'));
  try {
    for (const scripts of ['web/shared', 'web/lab/static']) cpSync(join(root, scripts), folder, { recursive: true });
    // tools/course/install/editor.py has downloaded these.
    const filter = (file) => /^(editor$|lezer-)/.test(basename(file));
    cpSync(join(root, '.course/tab/editor'), join(folder, 'editor'), { recursive: true, filter });
    writeFileSync(join(folder, 'package.json'), '{"type": "module"}');
    return await Promise.all(modules.map((name) => import(pathToFileURL(join(folder, name)).href)));
  } finally {
    rmSync(folder, { recursive: true });
  }
}

export const [{ analyze }, { divided, parse }, { snippetsOf }, { Ledger }, { planAroundRealSystems }, edits] = await load(
  'needs.js', 'snippets.js', 'syntax.js', 'ledger.js', 'real-systems.js', 'edits.js');
