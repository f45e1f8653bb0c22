// Keeps a kernel's files and the notebook's file browser in step.
import { merge } from './merge.js';
import { DESK } from './session.js';
import { PROGRESS, bytesOf, stored } from './storage.js';

const folderOf = path => path.slice(0, Math.max(0, path.lastIndexOf('/')));
const encoded = text => new TextEncoder().encode(text), decoded = bytes => new TextDecoder().decode(bytes);

export class Files {
  /** progress.json as the kernel last had it from here; null if there was none. */
  base = null;

  /** `contents` is JupyterLab's Contents.IManager; `warn(sentence)` tells the learner about a file that could not be copied. */
  constructor(contents, session, warn) {
    Object.assign(this, { contents, session, warn });
  }

  /** In the format in which it is stored: JupyterLite 0.8 converts text to base64 with btoa, which fails beyond Latin-1. */
  async read(path) { return bytesOf(await this.contents.get(path, { content: true })); }

  /** The files in a folder, without notebooks; with `deep`, those in its subfolders too. */
  async list(folder, deep) {
    const { content } = await this.contents.get(folder, { content: true });
    const below = content.filter(entry => deep && entry.type === 'directory').map(entry => this.list(entry.path, true));
    return [...content.filter(entry => entry.type === 'file'), ...(await Promise.all(below)).flat()];
  }

  async progressEntry() { return (await this.list('', false)).filter(entry => entry.name === PROGRESS); }

  /** What has changed since the last call, among the learner's progress and the files in the notebook's folder. */
  async changed() {
    const { known, path: notebook } = this.session, changes = [];
    const beside = await this.list(folderOf(notebook), true).catch(() => []);  // the folder may have been renamed
    const now = new Map([...await this.progressEntry(), ...beside].map(entry => [entry.path, entry.last_modified]));
    for (const path of new Set([...known.keys(), ...now.keys()])) {
      if (known.get(path) === now.get(path)) continue;
      try {
        const bytes = now.has(path) ? await this.read(path) : null;
        changes.push([`${DESK}/${path}`, bytes]);
        known.set(path, now.get(path));
        if (path === PROGRESS) this.base = bytes && decoded(bytes);
      } catch (problem) {
        this.warn(`${path} could not be read (${problem.message})`);
      }
    }
    return changes;
  }

  /** `written` maps the kernel's paths to bytes, or to null for a deleted file. Hidden files are locks and drafts. */
  async save(written) {
    for (const [absolute, bytes] of written) {
      const path = absolute.slice(DESK.length + 1);
      try {
        if (absolute.includes('/.')) continue;
        if (!bytes) await this.contents.delete(path).catch(() => {});  // the same cell may have created it
        else if (path === PROGRESS) await this.exclusively(() => this.saveProgress(decoded(bytes)));
        else await this.write(path, bytes);
        // So the next cell gets the file as it is then, or hears that the learner has deleted it.
        if (path === PROGRESS || path.startsWith(folderOf(this.session.path))) this.session.known.set(path, 'written');
      } catch (problem) {
        this.warn(`${path} could not be saved (${problem.message})`);
      }
    }
  }

  /** Among all tabs of this site. Browsers have locks only with HTTPS or on localhost. */
  exclusively(action) { return navigator.locks ? navigator.locks.request(PROGRESS, action) : action(); }

  async saveProgress(mine) {
    const theirs = (await this.progressEntry()).length ? decoded(await this.read(PROGRESS)) : this.base;
    const merged = () => JSON.stringify(merge(JSON.parse(this.base ?? '{}'), JSON.parse(mine), JSON.parse(theirs)), null, 2);
    await this.write(PROGRESS, encoded(theirs === this.base ? mine : merged()));
  }

  async write(path, bytes) {
    await this.createFolder(folderOf(path));
    await this.contents.save(path, { type: 'file', ...stored(bytes) });
  }

  async createFolder(path) {
    if (!path || await this.contents.get(path, { content: false }).catch(() => null)) return;
    await this.createFolder(folderOf(path));
    await this.contents.rename((await this.contents.newUntitled({ path: folderOf(path), type: 'directory' })).path, path);
  }
}
