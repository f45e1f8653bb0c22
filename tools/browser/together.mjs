// Writes web/together.txt from the files that lessons read in a tab. With the argument 00, it runs only the first lesson.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { chromium } from '@playwright/test';
import { serve } from './servers.mjs';
import { launchOptions, root } from './settings.mjs';
import { isOfDebugger, touchView } from './tab/debugging.mjs';
import { openKernel } from './tab/kernel.mjs';
import { codeCells, lessons } from './tab/outputs.mjs';

const HEAD = `# Which files are packed together, so that a lesson downloads little that it does not use. Names without a dot are classes.
# Written by tools/browser/together.mjs (see docs/tab.md). If it is out of date, more is downloaded, but nothing breaks.`;
/** The code cell of the first lesson that draws its first picture. */
const FIRST_PICTURE = 2;
const WIDTH = 140;
/** A file that this many lessons read is downloaded for all that read any such file. */
const MANY = 8;
const COMMON = 'many lessons', OTHERS = 'other parts of the JDK and of libraries that lessons use';

function lines(names) {
  const all = [];
  for (const name of names.sort()) {
    const cut = name.lastIndexOf('/') + 1, folder = `/${name.slice(0, cut)} `, word = name.slice(cut).replace(/\.class$/, '');
    if (!name.includes('.', cut)) continue;
    if (all.at(-1)?.startsWith(folder) && all.at(-1).length + word.length < WIDTH) all.push(`${all.pop()} ${word}`);
    else all.push(folder + word);
  }
  return all;
}

/** The names in a group of the file. */
function namesIn(file, title) {
  const group = readFileSync(file, 'utf8').split(`[${title}]\n`)[1].split('\n\n')[0];
  return group.trim().split('\n').map(line => line.split(' '))
    .flatMap(([folder, ...words]) => words.map(word => folder.slice(1) + (word.includes('.') ? word : `${word}.class`)));
}

/**
 * `reads` has one list for each lesson, the first lesson first: [name, the number of code cells that had begun when it was read]. If it
 * has only the first, the groups for the others keep what they have. `debugging` has the names that a click on Code adds.
 */
function writeTogether(file, reads, debugging) {
  const counts = new Map(), groups = new Map();
  for (const [name] of reads.flat()) counts.set(name, (counts.get(name) ?? 0) + 1);
  // The debugger's own files stay apart, however many lessons use them.
  const apart = new Set(debugging.filter(isOfDebugger));
  const take = (title, names) => groups.set(title, names.filter(name => !apart.has(name) && counts.delete(name)));
  const ofFirst = test => reads[0].filter(([, cell]) => test(cell)).map(([name]) => name);
  take('starting the kernel', ofFirst(cell => cell === 0));
  take('up to the first picture', ofFirst(cell => cell <= FIRST_PICTURE));
  take('the rest of the first lesson', ofFirst(() => true));
  if (reads.length === 1) {
    for (const name of namesIn(file, OTHERS)) counts.set(name, 1);
    for (const name of namesIn(file, COMMON)) counts.set(name, MANY);
    for (const [name] of reads[0]) counts.delete(name);
  }
  take(COMMON, [...counts].filter(([, count]) => count >= MANY).map(([name]) => name));
  take(OTHERS, [...counts.keys()].filter(name => !name.startsWith('distsys/')));
  const taken = new Set([...groups.values()].flat());
  groups.set('the debugger', debugging.filter(name => !taken.has(name)));  // distsys.tab.Packer knows this title
  writeFileSync(file, `${[HEAD, ...[...groups].flatMap(([title, names]) => [`\n[${title}]`, ...lines(names)])].join('\n')}\n`);
}

async function filesRead(kernel, lesson) {
  const read = new Map((await kernel.used()).map(name => [name, 0]));
  for (const [i, cell] of codeCells(lesson).entries()) {
    await kernel.greet(await kernel.run(cell.source));
    for (const name of await kernel.used()) read.set(name, read.get(name) ?? i + 1);
  }
  return [...read];
}

const only = process.argv.slice(2).join(' ');
if (only && only !== '00') {
  console.error('Give no argument to run all lessons, or 00 to run only the first.');
  process.exit(2);
}
const server = await serve(), browser = await chromium.launch(launchOptions), reads = [];
for (const lesson of only ? lessons().slice(0, 1) : lessons()) {
  console.log(lesson);
  // The first lesson keeps progress, as it does for a learner.
  const kernel = await openKernel(browser, server.url, lesson, reads.length === 0 ? {} : undefined);
  reads.push(await filesRead(kernel, lesson));
  await kernel.close();
}
const showCode = await touchView(await openKernel(browser, server.url, 'debugging.ipynb'));
writeTogether(join(root, 'web', 'together.txt'), reads, await showCode());
await browser.close();
await server.stop();
