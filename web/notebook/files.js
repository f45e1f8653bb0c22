// Keeps the kernel's files and the notebook's file browser in step. `contents` is JupyterLab's Contents.IManager.
import { DESK } from './session.js';

const PROGRESS = 'progress.json';
const folderOf = path => path.slice(0, Math.max(0, path.lastIndexOf('/')));

async function bytesOf(contents, path) {
  const { content } = await contents.get(path, { content: true, type: 'file', format: 'base64' });
  return Uint8Array.from(atob(content), character => character.charCodeAt(0));
}

/** What has changed since the last call, among the learner's progress and the files next to the notebook. */
export async function changedFiles(contents, session) {
  const list = async folder => (await contents.get(folder, { content: true })).content.filter(entry => entry.type === 'file');
  const [top, beside] = await Promise.all([list(''), list(folderOf(session.path)).catch(() => [])]);
  const now = new Map([...top.filter(entry => entry.name === PROGRESS), ...beside].map(entry => [entry.path, entry.last_modified]));
  const gone = [...session.known.keys()].filter(path => !now.has(path)).map(path => [`${DESK}/${path}`, null]);
  const changed = [...now.keys()].filter(path => session.known.get(path) !== now.get(path));
  session.known = now;
  return [...gone, ...await Promise.all(changed.map(async path => [`${DESK}/${path}`, await bytesOf(contents, path)]))];
}

async function createFolder(contents, path) {
  if (!path || await contents.get(path, { content: false }).catch(() => null)) return;
  await createFolder(contents, folderOf(path));
  await contents.rename((await contents.newUntitled({ path: folderOf(path), type: 'directory' })).path, path);
}

/** `written` maps the kernel's paths to bytes, or to null for a deleted file. Hidden files are locks and drafts. */
export async function saveFiles(contents, written) {
  for (const [absolute, bytes] of written) {
    const path = absolute.slice(DESK.length + 1);
    if (absolute.includes('/.')) continue;
    if (!bytes) {
      await contents.delete(path).catch(() => {});  // it may have been written and deleted by the same cell
      continue;
    }
    await createFolder(contents, folderOf(path));
    const content = btoa(Array.from(bytes, byte => String.fromCharCode(byte)).join(''));
    await contents.save(path, { type: 'file', format: 'base64', content });
  }
}
