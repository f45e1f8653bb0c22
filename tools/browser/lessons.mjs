// Runs lessons in the site's kernel and compares each cell with the committed notebook: one line "ok NAME" or "not ok NAME: why" a lesson.
// The arguments are numbers of lessons; without any, all are run. With --rewrite, web/together.txt is written anew: from all, or from 00.
import { readdirSync } from 'node:fs';
import { basename, join } from 'node:path';
import { check, demand, exitCode, launch } from './checks.mjs';
import { openKernel } from './kernel.mjs';
import { codeCells, difference, shown } from './outputs.mjs';
import { root } from './served.mjs';
import { writeTogether } from './together.mjs';

const wanted = process.argv.slice(2).filter((word) => word !== '--rewrite'), rewrites = process.argv.includes('--rewrite');
const lessons = readdirSync(join(root, 'notebooks'), { recursive: true }).filter((file) => /^\d[^/]*\/\d[^/]*\.ipynb$/.test(file)).sort()
  .filter((file) => wanted.length === 0 || wanted.includes(basename(file).split('-')[0]));
const browser = await launch();
const reads = [], total = { equal: 0, live: 0, different: 0 };

async function run(lesson, environment) {
  const kernel = await openKernel(browser, lesson, environment), read = new Map(), faults = [], times = [];
  const note = async (begun) => { for (const name of rewrites ? await kernel.used() : []) read.set(name, read.get(name) ?? begun); };
  await note(0);
  for (const cell of codeCells(join(root, 'notebooks', lesson))) {
    const start = Date.now(), outputs = await kernel.run(cell.source), text = shown(outputs);
    times.push(Date.now() - start);
    faults.push(...await kernel.greet(outputs));
    await note(times.length);
    // What a live cell shows is not committed. In a tab it must say that it needs an installation, or go on without the real system.
    const fault = !cell.isLive ? difference(cell.outputs, outputs) : text.includes('[error]') && !text.includes('installed course') && text;
    total[fault ? 'different' : cell.isLive ? 'live' : 'equal']++;
    if (cell.isLive) console.log(`cell ${cell.number} is live, and says ${JSON.stringify(text.slice(0, 240))}`);
    if (fault) faults.push(`cell ${cell.number}: ${fault}`);
  }
  await kernel.close();
  console.log(`${basename(lesson)}: milliseconds for each cell: ${times.join(' ')}`);
  return { faults, read: [...read] };
}

const todo = lessons.toReversed();  // the long ones are mostly late, and two tabs should end together
await Promise.all(Array.from({ length: Number(process.env.COURSE_TABS ?? 1) }, async () => {
  for (let lesson; (lesson = todo.shift());) {
    await check(`${basename(lesson)} shows in a tab what it shows in the notebook`, async () => {
      const { faults, read } = await run(lesson);
      reads[lessons.indexOf(lesson)] = read;
      faults.forEach((fault) => console.log(fault));
      demand(faults.length === 0, faults.map((fault) => fault.split(':')[0]).join(', '));
    });
  }
}));
console.log(`# in a tab, ${total.equal} cells are equal, ${total.live} need an installation or real time, ${total.different} differ`);
if (rewrites) {
  reads[0] = (await run(lessons[0], {})).read;  // again, with progress kept, as a learner runs it
  writeTogether(join(root, 'web', 'together.txt'), reads);
}
await browser.close();
process.exit(exitCode());
