// The page "Your progress": today's review, and the results of each unit. It needs no Java.
import { element } from './element.js';
import { STYLES, reviewCard, today } from './practice.js';
import { part } from './progress.js';
import { progress, standing } from './record.js';
import { allItems, round } from './review.js';
import { chosenRoute } from './route.js';
import { memory } from './schedule.js';
import { countOf, pageOf, tick } from './standing.js';
import { exerciseTitle, lessonTitle } from './titles.js';
import { resultOf } from './unit-end.js';

const [review, outlook, results] = ['.ds-problem', '.outlook', '.results'].map(selector => document.querySelector(selector));
const counted = (count, noun) => `${count} ${noun}${count === 1 ? '' : 's'}`;
/** Whether the learner has touched a question. The review must then not be replaced. */
let isReviewing = false;

function exerciseLine(lesson, { exercise, title, points, of, stages, core, solutionSeen }) {
  const facts = [
    points === null ? '' : `${points} of ${counted(of, 'point')}`,
    stages.length ? `${stages.filter(stage => stage.passed).length} of ${counted(stages.length, 'stage')}` : '',
    solutionSeen ? 'solution seen' : '',
  ].filter(Boolean);
  return element('small', {}, core ? '' : 'Optional: ',
    element('a', { href: `${pageOf(lesson)}#exercise-${exercise}` }, exerciseTitle({ title })),
    `: ${facts.join(', ') || 'not checked yet'}`);
}

function lessonRow(lesson) {
  const link = element('a', { href: pageOf(lesson) }, lessonTitle(lesson));
  const exercises = lesson.state === 'new' ? [] : lesson.exercises.filter(one => one.core || one.points !== null || one.solutionSeen);
  tick(link, lesson);
  const practice = lesson.problems && lesson.state !== 'new' ? `${lesson.tried} of ${counted(lesson.problems, 'problem')} tried` : '';
  return element('li', {}, link, ...exercises.map(one => exerciseLine(lesson, one)), element('small', {}, practice));
}

function section(title, lessons, hasEnd = true) {
  const done = lessons.filter(one => one.done).length, isFinished = hasEnd && done === lessons.length;
  const state = element('span', { className: isFinished ? 'finished' : '' }, isFinished ? '✓ finished' : `${done} of ${lessons.length}`);
  return element('section', {}, element('h3', {}, title, ' ', state), element('ul', {}, ...lessons.map(lessonRow)));
}

async function showResults() {
  const { route, lessons, levels, next } = await standing(chosenRoute()), named = name => lessons.find(one => one.lesson === name);
  const others = lessons.filter(one => one.state !== 'new' && !route.stops.includes(one.lesson));
  const points = lessons.flatMap(one => one.exercises).reduce((sum, one) => sum + (one.points ?? 0), 0);
  const content = element('div', {}, element('h2', {}, route.title),
    element('p', {}, `${countOf(route)}, ${counted(points, 'point')} in exercises, ${counted(levels.length, 'level')} solved.`),
    next ? element('p', {}, element('a', { className: 'start', href: pageOf(next) }, `Next: ${lessonTitle(next)}`)) : '',
    ...route.units.map(unit => section(unit.title || route.title, unit.stops.map(named))),
    others.length ? section('Other lessons that you have begun', others, false) : '');
  if (!content.isEqualNode(results.firstChild)) results.replaceChildren(content);  // a link must keep the focus
}

/** Null if there is none. As in the review (`planned` in schedule.js), a guess in a lesson counts until the review asks it again. */
function lastAnswer({ id, lesson, key, wrong }, all) {
  const known = memory(part(part(all, 'review'), id));
  if (known) return { id, due: known.due, isMissed: known.step === 0 };
  const guess = key && part(part(part(all, 'lessons'), lesson), 'guesses')[key];
  return guess ? { id, isMissed: wrong.includes(guess) } : null;
}

async function showOutlook() {
  const all = await progress(), items = new Map((await allItems()).map(item => [item.id, item]));
  const known = [...items.values()].map(item => lastAnswer(item, all)).filter(Boolean);
  const [next] = known.map(one => one.due).filter(Boolean).sort(), misses = known.filter(one => one.isMissed);
  const corrected = misses.filter(({ id }) => resultOf(id, all) === 'corrected').length;
  const date = next > today() && new Date(`${next}T00:00`).toLocaleDateString('en', { weekday: 'long', month: 'long', day: 'numeric' });
  outlook.textContent = !known.length ? '' : `You have answered ${counted(known.length, 'question')} so far, `
    + `and missed ${misses.length || 'none'} when you were last asked.`
    + (corrected ? ` You then solved ${corrected} at a later try.` : '')
    + (date ? ` The next one comes back on ${date}.` : '');
}

async function showReview() {
  const { lessons } = await standing(), items = await round();
  const linkTo = item =>
    element('a', { href: pageOf(lessons.find(one => one.lesson === item.lesson)), target: '_blank' }, lessonTitle(item));
  const key = String(items.map(item => item.id));
  if (isReviewing || review.dataset.items === key) return;
  review.dataset.items = key;
  review.replaceChildren(element('style', {}, STYLES), reviewCard(items, { linkTo, more: round }));
}

function show() {
  showResults();
  Promise.all([isReviewing || showReview(), showOutlook()]).catch(problem => { outlook.textContent = problem.message; });
}

for (const type of ['click', 'input']) {
  review.addEventListener(type, () => { isReviewing ||= Boolean(review.querySelector('form, .pr-question')); }, { capture: true });
}
for (const type of ['distsys-progress', 'focus', 'pageshow']) addEventListener(type, show);
show();
