// A run as a link: the code that makes it, and what the reader has done to its pictures. docs/site.md describes the format.
import { element } from './element.js';
import { offerDownload } from './notice.js';

const PREFIX = 'run1:';
/** RFC 9110, section 4.1, asks for support of at least 8,000 bytes in an address; beyond that, mail and chat programs may cut it. */
const LONGEST_LINK = 8_000;
const MOST_BYTES = 1_000_000, MOST_CELLS = 200;

async function encoded(run) {
  const packed = new Blob([JSON.stringify(run)]).stream().pipeThrough(new CompressionStream('deflate'));
  const bytes = new Uint8Array(await new Response(packed).arrayBuffer());
  const base64 = btoa(Array.from(bytes, byte => String.fromCharCode(byte)).join(''));
  return PREFIX + base64.replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
}

/** Promises `{ lesson, cells, steps, packs }`, or rejects with a sentence for the reader. */
export async function decoded(word) {
  const tooLarge = new Error(`This run has more than ${MOST_BYTES / 1e6} MB of code or more than ${MOST_CELLS} cells, which is too much.`);
  if (word.length > 2 * MOST_BYTES) throw tooLarge;
  if (/^run\d+:/.test(word) && !word.startsWith(PREFIX)) throw new Error('This run was saved by a later version of the course.');
  let size = 0;
  const counter = new TransformStream({
    transform: (chunk, out) => (size += chunk.length) > MOST_BYTES ? out.error() : out.enqueue(chunk),
  });
  try {
    const bytes = Uint8Array.from(atob(word.slice(PREFIX.length).replaceAll('-', '+').replaceAll('_', '/')), one => one.charCodeAt(0));
    const unpacked = new Blob([bytes]).stream().pipeThrough(new DecompressionStream('deflate')).pipeThrough(counter);
    const { lesson, cells, steps, packs = [] } = await new Response(unpacked).json();
    if (cells.length > MOST_CELLS) size = Infinity;
    else if (cells.length && [lesson, ...cells, ...packs].every(one => typeof one === 'string') && steps.every(Array.isArray)) {
      return { lesson, cells, steps, packs };
    }
  } catch {
    // said below
  }
  throw size > MOST_BYTES ? tooLarge : new Error('This run is damaged or incomplete. Ask the sender for the whole link or file.');
}

/** Copies the link, or offers a file if it would be too long. `status` is the element that says so. */
export async function copyLink(run, status) {
  const word = await encoded(run), page = new URL('../shared.html', import.meta.url), link = `${page}#${word}`;
  if (link.length > LONGEST_LINK) {
    const download = element('button', { onclick: () => offerDownload('run.txt', new Blob([word])) }, 'Download it as a file');
    return status.replaceChildren('This run is too long for a link. ', download, ` It can be opened at ${page}`);
  }
  return offerLink(link, 'Link to this run', status);
}

/** Copies a link if the browser allows it, and shows it in a field. */
export async function offerLink(link, ariaLabel, status) {
  const isCopied = await navigator.clipboard?.writeText(link).then(() => true, () => false);
  const field = element('input', { value: link, readOnly: true, ariaLabel, onfocus: () => field.select() });
  status.replaceChildren(isCopied ? 'Link copied. ' : 'Copy this link: ', field);
  return isCopied || field.focus();
}
