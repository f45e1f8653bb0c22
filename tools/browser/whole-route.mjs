// What the two tests of the whole main route share: its stops, and their exercises with the reference answers.
// A failed exercise does not end those tests, so one run reports them all.
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@playwright/test';
import { parse } from './planner.mjs';
import { root } from './settings.mjs';

export const LAPTOP = { width: 1366, height: 768 }, TIMEOUT_MS = 3_600_000;
/** Lab 60's page, which must find the Raft that passed in lab 46. */
export const OWN_PAGE = { lesson: '60-lab-kv', file: 'my-store.html', title: 'on my own Raft, survives a crashed leader and a partition' };

const read = (...path) => readFileSync(join(...path), 'utf8');

/** `./course progress --help` lists the fields. */
export const progressOn = (desk) =>
  JSON.parse(execFileSync(join(root, 'course'), ['progress', '--json'], { env: { ...process.env, DISTSYS_DESK: desk } }));

function codeCells(notebook) {
  return JSON.parse(read(notebook)).cells.flatMap(({ cell_type, id, source, metadata: { tags = [] } }, index) =>
    cell_type === 'code' ? [{ id, index, tags, source: [source].flat().join(''), isSetup: tags.includes('setup') }] : []);
}

/** `cell` declares the learner's class, and `check` is the first cell that grades it. */
function exerciseIn(cells, { exercise: id, stages }) {
  const check = cells.find(({ source }) => source.startsWith(`grade("${id}"`)), [, className] = /(\w+)\.class/.exec(check.source);
  const cell = cells.findLast(({ index, source }) => index < check.index && parse(source).names.includes(className));
  return { id, stages, cell, check, answer: read(root, 'solutions', id, 'feedback/answer.java') };
}

/** A new learner's stops, each with the code `cells` of its notebook in `folder`, and its core's `exercises`. */
export function mainRoute(folder = join(root, 'notebooks')) {
  const { route, lessons } = progressOn(test.info().outputPath('empty-desk'));
  return route.stops.map((name) => {
    const lesson = lessons.find((one) => one.lesson === name), cells = codeCells(join(folder, lesson.notebook));
    return { ...lesson, cells, exercises: lesson.exercises.filter(({ core }) => core).map((one) => exerciseIn(cells, one)) };
  });
}

export const publishingCell = ({ cells }) => cells.find(({ source }) => source.startsWith('publish('));

/** A failure here fails the test but does not end it, so that one long run reports every stop's problems. */
export const softStep = (title, body) => test.step(title, body).catch((error) => expect.soft(error.stack, title).toBeUndefined());
