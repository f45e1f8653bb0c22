// Starts JupyterLab as a learner does, and opens notebooks in it.
import { spawn } from 'node:child_process';
import { join } from 'node:path';

const root = process.env.COURSE_ROOT;

/** `desk` is relative to the project. A script has its own, because whoever runs it may have worked on theirs. */
export function startLab(desk) {
  const lab = spawn(join(root, 'course'), ['lab', '--no-browser', '--json'], {
    stdio: ['ignore', 'pipe', 'inherit'], env: { ...process.env, DISTSYS_DESK: join(root, desk) },
  });
  process.on('exit', () => lab.kill());  // also after an error
  const address = new Promise((resolve, reject) => {
    let text = '';
    lab.stdout.on('data', (part) => {
      text += part;
      if (text.includes('\n')) resolve(JSON.parse(text.split('\n')[0]));
    });
    lab.on('exit', (code) => reject(new Error(`./course lab ended with ${code}`)));
  });
  return { lab, address };
}

/**
 * Waits for the kernel's connection, because JupyterLab drops a cell that is run before that: CodeCell.execute in @jupyterlab/cells.
 * The toolbar names the kernel sooner, as soon as it has been asked for.
 */
export async function openNotebook(page, { port, token }, path, workspace) {
  await Promise.all([
    page.waitForEvent('websocket', { predicate: (socket) => socket.url().includes('/api/kernels/'), timeout: 120_000 }),
    page.goto(`http://127.0.0.1:${port}/lab/workspaces/${workspace}/tree/${path}?reset&token=${token}`)]);
  await page.waitForSelector('.jp-Notebook .jp-Cell', { timeout: 60_000 });
  await page.waitForFunction(() => !document.querySelector('#jupyterlab-splash'), null, { timeout: 30_000 });
}
