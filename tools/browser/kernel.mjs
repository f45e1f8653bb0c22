// The kernel of the site, in its worker, without the notebook around it; and the installed kernel, to compare it with.
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { asOutput } from './outputs.mjs';
import { root, site } from './served.mjs';

/** No cell of a lesson should take this long, even on a busy machine. */
const PATIENCE = 240_000;
/** As when the notebooks are built (tools/course/execute.py). */
export const AS_BUILT = { DISTSYS_DESK: '', DISTSYS_PROGRESS: 'off' };

export async function openKernel(browser, path, environment = AS_BUILT) {
  const page = await browser.newPage({ serviceWorkers: 'block' });
  await page.goto(`${site}docs/tab.html`);
  await page.evaluate(async ([address, ...args]) => {
    window.session = new (await import(address)).Session(...args);
    window.saved = {};
    await window.session.ready;
  }, [`${site}run/session.js`, path, environment]);
  return {
    /** The cell's outputs. With `stops`, the stop button is pressed as soon as it prints something. */
    async run(source, stops = false) {
      const heard = await page.evaluate(async ([code, limit, atOnce]) => {
        const all = [], timer = setTimeout(() => window.session.interrupt(), limit);
        await window.session.execute(code, [], (type, content) => {
          if (type === 'stream' && atOnce) window.session.interrupt();
          else if (type === 'saved') window.saved[content.path] = content.content;
          else all.push([type, content]);
        });
        clearTimeout(timer);
        return all;
      }, [source, PATIENCE, stops]);
      return heard.map((message) => asOutput(...message));
    },
    /** Says hello to each run to touch, knob and prediction among these outputs. Returns the answers that bring no script. */
    greet: (outputs) => page.evaluate(async (names) => {
      const answers = await Promise.all(names.map((name) => window.session.answer(JSON.stringify({ name, hello: true }))));
      return answers.filter((answer) => !JSON.parse(answer).script);
    }, [...JSON.stringify(outputs).matchAll(/<distsys-live name=\\"(poll-\w+|\S+(?=\\" action=\\"\w))/g)].map((match) => match[1])),
    /** The bytes that it last handed to the file browser for this path, with commas between them. */
    saved: (file) => page.evaluate((name) => String(window.saved[name]), file),
    /** The names of the files that it has read from the packs. */
    used: () => page.workers()[0].evaluate(async (address) => [...(await import(address)).world.packs.used], `${site}run/jvm/classes.js`),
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
  const running = promisify(execFile)(process.env.COURSE_PYTHON, [join(root, 'tools', 'browser', 'installed.py')],
    { env: { ...process.env, PYTHONPATH: join(root, 'tools') }, maxBuffer: 1 << 28 });
  running.child.stdin.end(JSON.stringify(sources));
  return JSON.parse((await running).stdout);
}
