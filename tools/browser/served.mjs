// Serves the site in the folder COURSE_SITE below a path, as GitHub Pages does.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { basename, dirname } from 'node:path';

export const root = process.env.COURSE_ROOT;
export const folder = process.env.COURSE_SITE;

export const server = spawn(process.env.COURSE_PYTHON,
  ['-u', '-m', 'http.server', '0', '--bind', '127.0.0.1', '--directory', dirname(folder)],
  { stdio: ['ignore', 'pipe', 'ignore'] });
process.on('exit', () => server.kill());
export const site = `http://127.0.0.1:${/port (\d+)/.exec((await once(server.stdout, 'data'))[0])[1]}/${basename(folder)}/`;
