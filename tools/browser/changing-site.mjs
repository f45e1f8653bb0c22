// Serves the site in the folder COURSE_SITE, like served.mjs, but a test can publish other files or take the server down.
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { extname, join } from 'node:path';

const TYPES = { '.html': 'text/html', '.js': 'text/javascript', '.css': 'text/css', '.json': 'application/json', '.svg': 'image/svg+xml' };

/** By their paths in the site. They hide those in the folder. */
export const published = new Map();
export const network = { isDown: false };
export const original = (path) => readFileSync(join(process.env.COURSE_SITE, path));

const server = createServer((request, response) => {
  if (network.isDown) return request.destroy();
  const path = new URL(request.url, 'http://site').pathname.replace(/^\/copy\//, '').replace(/(?<=^|\/)$/, 'index.html');
  try {
    const content = published.get(path) ?? original(path);
    return response.writeHead(200, { 'Content-Type': TYPES[extname(path)] ?? 'application/octet-stream' }).end(content);
  } catch {
    return response.writeHead(404).end();
  }
}).listen(0, '127.0.0.1');
await once(server, 'listening');
export const site = `http://127.0.0.1:${server.address().port}/copy/`;
