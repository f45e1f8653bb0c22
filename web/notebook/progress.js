// What `./course progress --json` prints, for `progress()` in a tab, where there is no Python.
// tools/tests/site/test_tab.py keeps the two equal.
import { withTicks } from './ticks.js';

/** The object under a name; an empty one if the file, which learners may edit, has something else there. */
export const part = (of, name) => of[name]?.constructor === Object ? of[name] : {};
const number = value => Number.isInteger(value) ? value : null;
const isEmpty = object => Object.keys(object).length === 0;
const isSolved = ({ points, of }) => points !== null && points === of;

/** Moves what was noted under a lesson's former name to its present one. Kernels may have written under both. */
export function withMoves(progress, lessons) {
  const noted = { ...part(progress, 'lessons') }, nameIn = path => path.replace(/^.*\/|\.ipynb$/g, '');
  const moved = lessons.filter(({ former }) => former && Object.hasOwn(noted, nameIn(former)));
  for (const { name, former } of moved) {
    const before = part(noted, nameIn(former)), now = part(noted, name);
    noted[name] = { ...before, ...now };
    for (const list of ['guesses', 'ran'].filter(one => one in before)) noted[name][list] = { ...part(now, list), ...part(before, list) };
    delete noted[nameIn(former)];
  }
  return moved.length ? { ...progress, lessons: noted } : progress;
}

function resultOf(exercise, title, found, core, declared = []) {
  const best = { points: number(found.points), of: number(found.of) };
  const isCovered = isSolved(best) && !found.stagesOpen;
  const stages = declared.map(stage => ({ ...stage, passed: isCovered || Object.hasOwn(part(found, 'stages'), stage.id) }));
  const passed = stages.length ? stages.every(stage => stage.passed) : isCovered || Object.hasOwn(part(found, 'stages'), 'all');
  return { exercise, title, ...best, stages, core, passed, solutionSeen: !isEmpty(part(found, 'solutions')) };
}

function standing(progress, lesson) {
  const own = part(part(progress, 'lessons'), lesson.name), results = lesson.exercises.map(name => part(part(progress, 'exercises'), name));
  const exercises = lesson.exercises.map((name, i) =>
    resultOf(name, lesson.titles[name] ?? name, results[i], !lesson.further_exercises.includes(name), lesson.stages[name]));
  const guessed = Math.min(Object.keys(part(own, 'guesses')).length, lesson.predictions);
  const required = exercises.filter(one => !lesson.optional_exercises.includes(one.exercise));
  const problems = lesson.problems.length, tried = lesson.problems.filter(id => !isEmpty(part(part(progress, 'review'), id))).length;
  const hasEnded = lesson.last.startsWith(own.cell ?? '\n') || Object.hasOwn(part(own, 'ran'), lesson.last);
  const worked = required.length ? required.every(one => one.passed) : hasEnded || tried > 0 && tried === problems;
  const state = guessed === lesson.predictions && worked ? 'done' : [own, ...results].every(isEmpty) ? 'new' : 'begun';
  const core = exercises.filter(one => one.core);
  const done = Object.hasOwn(part(progress, 'ticks'), lesson.name) || (core.length ? core.every(one => one.passed) : state === 'done');
  const remains = {
    guess: task => guessed < lesson.predictions && !Object.hasOwn(part(own, 'guesses'), task.first ?? task.name),
    exercise: task => !exercises.find(one => one.exercise === task.name).passed,
    end: () => !worked,
  };
  const remaining = lesson.tasks.filter(task => remains[task.kind](task)).map(({ kind, name, cell }) => ({ kind, name, cell }));
  const { name, title, part: unit, notebook, predictions } = lesson;
  return { lesson: name, title, part: unit, notebook, state, done, guessed, predictions, exercises, problems, tried, remaining };
}

/** The position of a stop, or of the one after which an elective fits; -1 for any other lesson. */
const positionOn = (route, name) => route.stops.findIndex(stop => stop === name || route.electives[stop]?.includes(name));

/** `lessons` and `routes` are those of settings.js. Unlike the command, this does not name the section in which the learner was. */
export function overview(saved, lessons, routes) {
  const progress = withMoves(withTicks(saved), lessons);
  const all = lessons.map(lesson => standing(progress, lesson));
  const at = ({ lesson }) => ['at', 'typedAt'].map(field => String(part(part(progress, 'lessons'), lesson)[field] ?? '')).sort()[1];
  const where = all.reduce((latest, one) => at(one) > (latest ? at(latest) : '') ? one : latest, null);
  const route = routes.find(one => progress.route ? one.id === progress.route : positionOn(one, where?.lesson) >= 0) ?? routes[0];
  const stops = route.stops.map(name => all.find(one => one.lesson === name)), from = Math.max(0, positionOn(route, where?.lesson));
  const next = [...stops.slice(from), ...stops.slice(0, from)].find(one => !one.done);
  const place = ({ lesson, title, notebook }) => ({ lesson, title, notebook });
  const exercise = next?.state === 'begun' ? next.exercises.find(one => one.core && !one.passed)?.exercise ?? null : null;
  return { where: where && place(where), next: next ? { ...place(next), exercise } : null, lessons: all,
    levels: Object.keys(part(progress, 'levels')).sort(), route: { ...route, done: stops.filter(one => one.done).length } };
}
