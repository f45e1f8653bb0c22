// A benchmark: a sweep and an exploration of a cell's class in the tab's JVM, on this site and on an earlier build, taking turns.
// The argument is the folder of the earlier site.
import { chromium } from '@playwright/test';
import { median } from './median.mjs';
import { serve } from './servers.mjs';
import { launchOptions } from './settings.mjs';
import { openKernel } from './tab/kernel.mjs';
import { shown } from './tab/outputs.mjs';

const WARM_UPS = 3, ROUNDS = 9;
const NODE = `class Gossip extends Node<Object> {
    record Rumor(int hops, int value) {}
    final int hops;
    int highest, heard;
    Gossip(int hops) { this.hops = hops; }
    @Override protected void start() { broadcast(new Rumor(hops, id().index())); }
    @Override protected void receive(NodeId from, Object message) {
        if (!(message instanceof Rumor rumor)) return;
        heard++;
        if (rumor.value() > highest) highest = rumor.value();
        if (rumor.hops() > 0 && heard < 1_000) send(from, new Rumor(rumor.hops() - 1, highest));
    }
}`;
const WORK = {
  sweep: 'cluster(5, () -> new Gossip(40)).seeds(1, 60).count("spread", run -> run.node(0).highest == 4).toString()',
  exploration: 'explore(3, () -> new Gossip(2)).always("anything", state -> true).states()',
};

/** In milliseconds, without the time to compile the cell. */
async function time(kernel, name) {
  const text = shown(await kernel.run(`${name}Time()`)), took = /took (\d+)/.exec(text);
  if (!took) throw new Error(text);
  return Number(took[1]);
}

if (process.argv.length !== 3) {
  console.error('Give one argument: the folder of the site to compare with.');
  process.exit(2);
}
const browser = await chromium.launch(launchOptions), servers = [await serve(process.argv[2]), await serve()];
const methods = Object.entries(WORK).map(([name, work]) =>
  `String ${name}Time() { long start = System.nanoTime(); ${work}; return "took " + (System.nanoTime() - start) / 1_000_000; }`);
const kernels = await Promise.all(servers.map(async ({ url }) => {
  const kernel = await openKernel(browser, url, 'pace.ipynb'), problem = shown(await kernel.run([NODE, ...methods].join('\n')));
  if (problem) throw new Error(problem);
  for (const name of Object.keys(WORK)) for (let i = 0; i < WARM_UPS; i++) await time(kernel, name);
  return kernel;
}));
for (const name of Object.keys(WORK)) {
  const times = [[], []], [before, now] = times;
  for (let round = 0; round < ROUNDS; round++) for (const i of round % 2 ? [0, 1] : [1, 0]) times[i].push(await time(kernels[i], name));
  const ratio = median(now.map((one, round) => one / before[round])).toFixed(2);
  console.log(`${name}: median ratio ${ratio}; before ${before.join(' ')} ms; now ${now.join(' ')} ms`);
}
await browser.close();
for (const server of servers) await server.stop();
