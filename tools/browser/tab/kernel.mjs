// The kernel of the site, in its worker, without the notebook around it; and the installed kernel, to compare it with.
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { python, root } from '../settings.mjs';
import { asOutput } from './outputs.mjs';

/** As when the notebooks are built (tools/course/authoring/execute.py). */
const AS_BUILT = { DISTSYS_DESK: '', DISTSYS_PROGRESS: 'off' };

/**
 * Keeps the page's timers from firing by themselves, as page.clock would if Puppeteer had it. So no service worker starts, and a cell
 * that is slow to stop on a busy host does not lose its kernel. The worker's clock is not affected.
 */
function holdTimers() {
  window.timers = [];
  window.setTimeout = (callback) => window.timers.push(callback);
}

/** Starts a kernel in a new page of `profile`, for the notebook at `path`. */
export async function openKernel(profile, site, path, environment = AS_BUILT) {
  const page = await profile.newPage();
  await page.addInitScript(holdTimers);
  await page.goto(`${site}docs/tab.html`);
  await page.evaluate(async ([address, ...args]) => {
    window.session = new (await import(address)).Session(...args);
    window.saved = {};
    await window.session.ready;
  }, [`${site}run/session.js`, path, environment]);
  return {
    /** The cell's outputs. `stop` presses the stop button as soon as it prints, and `timeOut` then ends the time that it has to stop. */
    async run(source, { stop = false, timeOut = false } = {}) {
      const heard = await page.evaluate(async ({ source, stop, timeOut }) => {
        const all = [];
        await window.session.execute(source, [], (type, content) => {
          if (type === 'stream' && stop) window.session.interrupt().then(() => timeOut && window.timers.pop()());
          else if (type === 'saved') window.saved[content.path] = content.content;
          else all.push([type, content]);
        });
        return all;
      }, { source, stop, timeOut });
      return heard.map((message) => asOutput(...message));
    },
    /** Says hello to each run to touch, knob and prediction among these outputs. Returns the answers that bring no script. */
    greet: (outputs) => page.evaluate(async (names) => {
      const answers = await Promise.all(names.map((name) => window.session.answer(JSON.stringify({ name, hello: true }))));
      return answers.filter((answer) => !JSON.parse(answer).script);
    }, [...JSON.stringify(outputs).matchAll(/<distsys-live name=\\"(poll-\w+|\S+(?=\\" action=\\"\w))/g)].map((match) => match[1])),
    /** Puts a question to the first of these outputs that takes any (docs/touch.md), and returns the answer. */
    ask: (outputs, question) => page.evaluate(async (text) => JSON.parse(await window.session.answer(text)),
      JSON.stringify({ ...question, name: /<distsys-live name=\\"([^\\]+)/.exec(JSON.stringify(outputs))[1] })),
    /** The bytes that it last handed to the file browser for this path. */
    saved: (file) => page.evaluate((name) => [...window.saved[name] ?? []], file),
    /** The names of the files that it has read from the packs. */
    used: () => page.workers()[0].evaluate(async (address) => [...(await import(address)).world.packs.used], `${site}run/jvm/classes.js`),
    /** The names of all files in the packs that it has opened. */
    downloaded: () => page.workers()[0].evaluate(async (address) =>
      [...(await import(address)).world.packs.opened.values()].flatMap((pack) => [...pack.files.keys()]), `${site}run/jvm/classes.js`),
    /** What is wrong with the methods implemented in JavaScript, of classes that no cell has loaded, too. `planted` adds one. */
    misfits: (planted = {}) => page.workers()[0].evaluate(async ([jvm, more]) => {
      const { named, load } = await import(`${jvm}classes.js`), { natives, implement } = await import(`${jvm}natives/registry.js`);
      for (const [name, method] of Object.entries(more)) implement(name, { [method]: () => {} });
      return [...natives.keys()].flatMap((name) => {
        try {
          load(named(name));
          return [];
        } catch (problem) {
          return [problem.message ?? `there is no class ${name}`];
        }
      });
    }, [`${site}run/jvm/`, planted]),
    close: () => page.close(),
  };
}

/** The outputs of each of these cells in the installed kernel. */
export async function installed(sources) {
  const running = promisify(execFile)(python, [join(root, 'tools/browser/tab/installed.py')],
    { env: { ...process.env, PYTHONPATH: join(root, 'tools') }, maxBuffer: 1 << 28 });
  running.child.stdin.end(JSON.stringify(sources));
  return JSON.parse((await running).stdout);
}
