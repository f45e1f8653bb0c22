// What a test does in JupyterLab. Paths are relative to the desk.
import { randomUUID } from 'node:crypto';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { expect } from '@playwright/test';
import { root } from './settings.mjs';

export class JupyterLab {
  constructor(page, { origin, token, desk, top = root }) {
    Object.assign(this, { page, origin, token, desk, top });
  }

  write(path, notebook) {
    mkdirSync(dirname(join(this.desk, path)), { recursive: true });
    writeFileSync(join(this.desk, path), JSON.stringify(notebook));
  }

  read(path) {
    return JSON.parse(readFileSync(join(this.desk, path), 'utf8'));
  }

  async trust(path) {
    await this.#request('POST', `contents/${this.#onServer(path)}/trust`);
  }

  /** Shows a notebook in a new workspace. */
  async show(path) {
    await this.page.goto(`${this.origin}/lab/workspaces/${randomUUID()}/tree/${this.#onServer(path)}?token=${this.token}`);
    await this.page.locator('.jp-Notebook .jp-Cell').first().waitFor();
    await this.page.locator('#jupyterlab-splash').waitFor({ state: 'detached' });
  }

  /**
   * Also waits for the kernel's connection, because JupyterLab drops a cell that is run before that: CodeCell.execute in
   * @jupyterlab/cells. The toolbar names the kernel sooner, as soon as it has been asked for.
   */
  async open(path) {
    await Promise.all([this.kernelConnection(), this.show(path)]);
  }

  kernelConnection() {
    return this.page.waitForEvent('websocket', (socket) => socket.url().includes('/api/kernels/'));
  }

  /** Leaves the request for a kernel unanswered: saved outputs must work without one, and a JVM takes seconds to start. */
  async withholdKernels() {
    await this.page.route(/\/api\/sessions\?/, (route) => route.request().method() === 'POST' || route.continue());
  }

  /** Makes these code cells count as the course's own in every lesson. */
  async addToLesson(cells) {
    const built = cells.map(({ id, source }) => ({ id, source, role: '', outputs: [], awaits: [], withholds: [] }));
    await this.page.route(/\/distsys\/lessons\//, async (route) => {
      const json = await (await route.fetch()).json();
      await route.fulfill({ json: { ...json, cells: [...json.cells, ...built] } });
    });
  }

  async showWithoutKernel(path) {
    await this.withholdKernels();
    await this.show(path);
  }

  async menu(title, item) {
    await this.page.locator('.lm-MenuBar-itemLabel').getByText(title, { exact: true }).click();
    await this.page.locator('.lm-Menu-itemLabel').getByText(item, { exact: true }).click();
  }

  /** Saves the open notebook, and returns what is then on disk. */
  async save(path) {
    const [response] = await Promise.all([
      this.page.waitForResponse((one) => one.request().method() === 'PUT' && one.url().includes(this.#onServer(path))),
      this.menu('File', 'Save Notebook')]);
    expect(response.status(), 'the response to saving').toBe(200);
    return this.read(path);
  }

  /** Stops one notebook's kernel, or without a path, all of them. */
  async stopKernels(path = '') {
    const sessions = await (await this.#request('GET', 'sessions')).json();
    for (const { id } of sessions.filter((session) => session.path.endsWith(path))) await this.#request('DELETE', `sessions/${id}`);
  }

  #onServer(path) {
    return relative(this.top, join(this.desk, path));
  }

  /** https://jupyter-server.readthedocs.io/en/latest/developers/rest-api.html */
  async #request(method, path) {
    const response = await fetch(`${this.origin}/api/${path}?token=${this.token}`, { method });
    expect(response.ok, `${method} ${path}: ${response.status}`).toBe(true);
    return response;
  }
}
