// Reads a committed notebook as learners get it, with the HTML of its pictures.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from './settings.mjs';

/** As in tools/course/content/stills.py. */
const INTERACTIVE = 'application/vnd.distsys.picture.v1+json';

function withHtml(key, value) {
  if (key !== 'data' || !value?.[INTERACTIVE]) return value;
  const { [INTERACTIVE]: picture, ...others } = value;
  return { ...others, 'text/html': picture.html };
}

/** `path` is below notebooks/. */
export const built = (path) =>
  JSON.parse(readFileSync(join(root, 'notebooks', path), 'utf8'), withHtml);
