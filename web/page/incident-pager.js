// The pager on an incident's page. It looks like the library's (see/room/controls.js), but works before Java has started.
import { element } from './element.js';

/** In seconds, as in distsys.outage.Timetable. */
const PAGED = 60, STEP = 15;

const part = (tag, name, ...children) => element(tag, { className: `ds-${name}` }, ...children);
const clock = second => `${Math.floor(second / 60)}:${String(second % 60).padStart(2, '0')}`;
const whose = name => name ? `${name}’s shift` : 'the unnamed shift';
/** As OwnRun.plain: names that are equal in this form share a shift. */
const plain = name => [...new Set(name.normalize('NFKD').replace(/\p{M}/gu, '').toLowerCase().match(/[\p{L}\p{N}]+/gu))].sort().join(' ');

/** Reads the entries that distsys.incident.Journal writes. Older shifts have only the plain name, so `known` supplies its spelling. */
export function savedShifts(progress, incident, known) {
  const entries = new Map(Object.values(progress.lessons ?? {}).flatMap(lesson => Object.entries(lesson?.guesses ?? {})));
  const names = new Set([...entries.keys()].filter(key => key.startsWith(`${incident} | `)).map(key => key.split(' | ')[1]));
  return [...names].map(name => {
    const actions = [], entry = key => String(entries.get(`${incident} | ${name} | ${key}`) ?? '');
    const next = () => entry(`[${actions.join(', ')}]`);
    while (next() && !next().startsWith('diagnose ')) actions.push(next());
    return { who: entry('name') || (plain(known) === name ? known : name), now: PAGED + STEP * actions.length, isOver: Boolean(next()) };
  });
}

/**
 * `challenger` is the name in a colleague's link, or null; `name` fills the field.
 * `takeCall(who, say)` opens a shift, or rejects with a sentence for the reader.
 */
export function pagerOf({ alert, saved, challenger, name, takeCall }) {
  const status = element('div', { role: 'status' }), say = text => { status.textContent = text; };
  let isBusy = false;

  async function take(who) {
    if (isBusy) return;
    isBusy = true;
    say('Opening the console…');
    await takeCall(who, () => say('Starting the system in your browser…')).catch(problem => say(problem.message));
    isBusy = false;
  }

  const isChallenge = challenger !== null, shifts = saved.filter(({ who }) => !isChallenge || plain(who) === plain(challenger));
  const field = element('input', { type: 'text', maxLength: 100, autocomplete: 'name', value: name });
  const form = element('form', {}, isChallenge ? '' : element('label', {}, 'Your name', field), part('button', 'primary', 'Take the call'));
  form.onsubmit = event => {
    event.preventDefault();
    take(challenger ?? field.value);
  };
  const resume = ({ who, now, isOver }) => element('button', { className: 'ds-resume', onclick: () => take(who) },
    isOver ? `Review ${whose(who)}` : `Resume ${whose(who)}, ${clock(now)}`);
  const strip = part('div', 'strip', part('b', 'alarm', '▲ Firing'),
    part('div', 'alert', element('b', {}, alert), element('small', {}, `Paged at ${clock(PAGED)}. You are on call.`)));
  const call = part('div', 'call', ...shifts.map(resume),
    element('div', {}, 'Restore the service, then explain the outage. The clock runs only when you act.'),
    isChallenge && shifts.length ? '' : form,
    element('small', {}, isChallenge ? `You get the same outage as in ${whose(challenger)}, and your shift is saved under that name.`
      : 'Your name chooses the cause of the outage, and your shift is saved under it.'), status);
  return element('div', { className: 'pager shown ds-oncall' }, part('div', 'pager', strip, call));
}
