// What `./course progress --json` prints, for `progress()` in a tab, where there is no Python. tools/tests/test_tab.py keeps the two equal.

/** The object under a name; an empty one if the file, which learners may edit, has something else there. */
const part = (of, name) => of[name]?.constructor === Object ? of[name] : {};
const number = value => Number.isInteger(value) ? value : null;
const isEmpty = object => Object.keys(object).length === 0;
const isSolved = ({ points, of }) => points !== null && points === of;

function resultOf(exercise, found, declared = []) {
  const best = { points: number(found.points), of: number(found.of) };
  const stages = declared.map(stage => ({ ...stage, passed: isSolved(best) || Object.hasOwn(part(found, 'stages'), stage.id) }));
  return { exercise, ...best, stages, solutionSeen: !isEmpty(part(found, 'solutions')) };
}

function standing(progress, lesson) {
  const own = part(part(progress, 'lessons'), lesson.name), results = lesson.exercises.map(name => part(part(progress, 'exercises'), name));
  const exercises = lesson.exercises.map((name, i) => resultOf(name, results[i], lesson.stages[name]));
  const guessed = Math.min(Object.keys(part(own, 'guesses')).length, lesson.predictions);
  const worked = exercises.length ? exercises.every(isSolved) : lesson.last.startsWith(own.cell ?? '\n');
  const state = guessed === lesson.predictions && worked ? 'done' : [own, ...results].every(isEmpty) ? 'new' : 'begun';
  const remains = {
    guess: task => guessed < lesson.predictions && !Object.hasOwn(part(own, 'guesses'), task.first ?? task.name),
    exercise: task => !isSolved(exercises.find(one => one.exercise === task.name)),
    end: () => !worked,
  };
  const remaining = lesson.tasks.filter(task => remains[task.kind](task)).map(({ kind, name, cell }) => ({ kind, name, cell }));
  const { name, title, part: unit, notebook, predictions } = lesson;
  return { lesson: name, title, part: unit, notebook, state, guessed, predictions, exercises, remaining };
}

/** `lessons` are those of tools/course/contents.py. Unlike the command, this does not name the section in which the learner was. */
export function overview(progress, lessons) {
  const all = lessons.map(lesson => standing(progress, lesson));
  const at = ({ lesson }) => String(part(part(progress, 'lessons'), lesson).at ?? '');
  const where = all.reduce((latest, one) => at(one) > (latest ? at(latest) : '') ? one : latest, null);
  const from = Math.max(0, all.indexOf(where));
  const next = [...all.slice(from), ...all.slice(0, from)].find(one => one.state !== 'done');
  const place = ({ lesson, title, notebook }) => ({ lesson, title, notebook });
  const exercise = next?.state === 'begun' ? next.exercises.find(one => !isSolved(one))?.exercise ?? null : null;
  return { where: where && place(where), next: next ? { ...place(next), exercise } : null, lessons: all };
}
