// What `./course progress --json` prints, for `progress()` in a tab, where there is no Python. tools/tests/test_tab.py keeps the two equal.

/** The object under a name; an empty one if the file, which learners may edit, has something else there. */
const part = (of, name) => of[name]?.constructor === Object ? of[name] : {};
const number = value => Number.isInteger(value) ? value : null;
const isEmpty = object => Object.keys(object).length === 0;
const isSolved = ({ points, of }) => points !== null && points === of;

function standing(progress, lesson) {
  const own = part(part(progress, 'lessons'), lesson.name), results = lesson.exercises.map(name => part(part(progress, 'exercises'), name));
  const exercises = results.map((found, i) => ({ exercise: lesson.exercises[i], points: number(found.points), of: number(found.of) }));
  const guessed = Math.min(Object.keys(part(own, 'guesses')).length, lesson.predictions);
  const worked = exercises.length ? exercises.every(isSolved) : lesson.last.startsWith(own.cell ?? '\n');
  const state = guessed === lesson.predictions && worked ? 'done' : [own, ...results].every(isEmpty) ? 'new' : 'begun';
  const { name, title, part: unit, notebook, predictions } = lesson;
  return { lesson: name, title, part: unit, notebook, state, guessed, predictions, exercises };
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
