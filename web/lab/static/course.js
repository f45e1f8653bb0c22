// The installed course, as tools/course/lab_server.py tells it. JupyterLite has no server, and so none of this.
import { today } from './practice.js';

export const UNREACHABLE = 'The server does not respond. Is JupyterLab still running in its terminal?';
const NOT_SET_UP = 'Java was not ready. Once set-up has finished, open the exercise again.';

export class Course {
  /** The Facts that are on their way to progress.json. */
  facts = null;
  #built = new WeakMap();
  #catalog;
  #questions;
  #standing = null;
  #listeners = new Set();

  /** `paths` has each lesson's path on this server, by its path on the desk. */
  constructor(paths, ServerConnection) {
    Object.assign(this, { paths, ServerConnection });
  }

  /** The path on the desk; undefined for any notebook but the desk's own copy of a lesson. */
  lessonIn(panel) { return Object.keys(this.paths).find((notebook) => this.paths[notebook] === panel?.context.path); }

  /** Such as 13-rpc-and-threads. */
  nameOf(panel) { return /([^/]*)\.ipynb$/.exec(this.lessonIn(panel))?.[1]; }

  async #ask(path, method = 'GET', body = undefined) {
    const { makeRequest, makeSettings } = this.ServerConnection, settings = makeSettings();
    const response = await makeRequest(`${settings.baseUrl}distsys/${path}`, { method, body }, settings);
    if (!response.ok) throw new Error(`${path}: ${response.status}`);
    return response.json();
  }

  /** Promises the lesson's code `cells` (tools/course/content/previews.py) and their `scripts`; none if the request fails. */
  built(panel) {
    if (!this.#built.has(panel)) {
      this.#built.set(panel, this.#ask(`lessons/${encodeURI(this.lessonIn(panel))}`).catch(() => ({ cells: [], scripts: {} })));
    }
    return this.#built.get(panel);
  }

  /**
   * Outlasts a failed set-up and the restart that follows it; meanwhile, it keeps calling `report(hasStopped)`.
   * It polls, since a waiting request would take up one of the browser's few connections.
   */
  async untilReady(report = () => {}) {
    let state = await this.#ask('ready').catch(() => ({ isReady: true })); // no sign of a set-up, so let the caller's request fail
    while (!state.isReady) {
      report(Boolean(state.hasFailed));
      await new Promise((resolve) => { setTimeout(resolve, 500); });
      state = await this.#ask('ready').catch(() => ({ hasFailed: true }));
    }
  }

  /** Promises the exercises by id, each with its `stages`. Rejects with a sentence. */
  async catalog() {
    if (this.#catalog) return this.#catalog;
    await this.untilReady((hasStopped) => { if (hasStopped) throw new Error(NOT_SET_UP); });
    const catalog = await this.#ask('exercises/catalog').catch(() => ({ problem: UNREACHABLE }));
    if (catalog.problem) throw new Error(catalog.problem);
    return this.#catalog = catalog;
  }

  /** Promises the parts of progress.json. If it is unreadable, checks still work, and the course panel says why. */
  saved() { return this.#ask('exercises/saved').catch(() => ({})); }

  /** Promises what `./course progress --json` prints, or else a `problem`. It first switches to `route`, if given. */
  async standing(route) {
    const standing = await (route ? this.#ask(`progress?route=${encodeURIComponent(route)}`, 'POST') : this.#ask('progress'))
      .catch(() => ({ problem: UNREACHABLE }));
    if (standing.problem) return standing;
    this.#standing = standing;
    for (const listener of this.#listeners) listener(standing);
    return standing;
  }

  /** Tells the listener the latest standing, and each later one until the notebook is closed. The course panel keeps asking for it. */
  onStanding(panel, listener) {
    this.#listeners.add(listener);
    panel.disposed.connect(() => this.#listeners.delete(listener));
    if (this.#standing) listener(this.#standing);
  }

  /** Promises all that a review can ask, without the decks' problems; nothing if the request fails. */
  async questions() {
    this.#questions ??= (await this.#ask('exercises/questions').catch(() => ({}))).items;
    return this.#questions ?? [];
  }

  /** Adds facts to progress.json, in its own format, or rejects. Others go through `facts`, which keeps them until then. */
  async record(facts) {
    const { problem } = await this.#ask('record', 'POST', JSON.stringify(facts));
    if (problem) throw new Error(problem);
  }

  /** Promises what `./course review --json` prints; with the ids that were `seen`, a further round. Rejects with a sentence. */
  async review(seen) {
    const query = new URLSearchParams({ day: today(), ...seen && { seen: seen.join(' ') } });
    const { items, problem } = await this.#ask(`review?${query}`).catch(() => ({ problem: UNREACHABLE }));
    if (problem) throw new Error(problem);
    return items;
  }
}
