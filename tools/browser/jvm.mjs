// Runs the same cells in the site's kernel and in the installed one, and expects the same outputs: the JVM in web/jvm/ against HotSpot.
// Prints one line "ok NAME" or "not ok NAME: why" a check.
import { readFileSync } from 'node:fs';
import { check, demand, exitCode, launch } from './checks.mjs';
import { installed, openKernel } from './kernel.mjs';
import { difference, shown } from './outputs.mjs';

/** Each cell follows a line "//// what it tests". */
const cells = ['java-cells.txt', 'course-cells.txt'].flatMap((file) => readFileSync(new URL(file, import.meta.url), 'utf8')
  .split(/^\/\/\/\/ /m).slice(1).map((cell) => ({ name: cell.slice(0, cell.indexOf('\n')), source: cell.slice(cell.indexOf('\n') + 1) })));

const expected = await installed(cells.map((cell) => cell.source));
const browser = await launch(), kernel = await openKernel(browser, 'cells.ipynb');

for (const [i, { name, source }] of cells.entries()) {
  await check(`as on HotSpot: ${name}`, async () => {
    const fault = difference(expected[i], await kernel.run(source));
    if (fault) console.log(fault);
    demand(shown(expected[i]).includes('[error]') === name.startsWith('error:'), `HotSpot says ${shown(expected[i]).slice(0, 200)}`);
    demand(!fault, 'the outputs differ');
  });
}

async function says(source, words, stops) {
  const text = shown(await kernel.run(source, stops));
  demand(words.test(text), `it says ${JSON.stringify(text)}`);
}

const saysWhenStopped = (statement, words) => says(`{ System.out.println(); ${statement} }`, words, true);

await check('stop ends a sweep and a sleep, and the variables stay', async () => {
  await says('int kept = 42;', /^$/);
  await saysWhenStopped('Thread.sleep(1_000_000);', /stopped/);
  await saysWhenStopped('cluster(1, Store::new).with(2, Adder::new).seeds(1, 100_000).count("never", run -> false);', /stopped/);
  await says('kept', /42/);
});

await check('what a browser cannot do is said in one sentence', async () => {
  const sentence = /^\n\[error]\n[^\n]+ needs the installed course[^\n]+$/;
  await says('new ProcessBuilder("true").start()', sentence);
  await says('cluster(1, Store::new).liveInProcesses(ms(10))', sentence);
  await says('cluster(1, Store::new).run().spaceTime().png()', sentence);
});

await check('every method that is implemented in JavaScript exists, and one that does not is reported', async () => {
  const found = await kernel.misfits({ 'java/util/concurrent/Exchanger': 'renamed' });  // a class that no cell above has loaded
  demand(found.length === 1 && found[0].includes('Exchanger.renamed'), found.join('; ') || 'nothing is reported');
});

await check('a loop that never looks at the stop button ends the worker, and the next cell runs', async () => {
  await saysWhenStopped('LongStream.range(0, Long.MAX_VALUE).sum();', /did not stop, so the kernel was restarted/);
  await says('6 * 7', /42/);
});

await browser.close();
process.exit(exitCode());
