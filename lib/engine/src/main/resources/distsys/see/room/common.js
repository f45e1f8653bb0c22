// What the parts of an incident's console share. Times are seconds of the run, and a `state` is the engine's answer about a shift.

const {slot: SLOT, step: STEP, steps: STEPS, paged: PAGED, end: END} = hello.timetable;

/** An element with the class "ds-" + kind. */
const part = (tag, kind, ...children) => make(tag, {"class": `ds-${kind}`}, ...children);
const small = words => make("small", {}, words);
const clock = second => `${Math.floor(second / 60)}:${String(Math.floor(second % 60)).padStart(2, "0")}`;
const FIGURES = new Intl.NumberFormat("en", {maximumFractionDigits: 1});
const figure = value => FIGURES.format(value >= 10 ? Math.round(value) : value);
const whose = name => name ? `${name}’s shift` : "the unnamed shift";

/** The service's health in the last slot that had ended by then. */
const healthAt = (state, second) => state.health[Math.floor(second / SLOT) - 1];

/** The changes and actions, oldest first. Those that fall within the charts have a `pin`: a letter, or an action's number. */
function eventsOf({changes, taken, failures}) {
  let letter = "A".charCodeAt(0);
  return [
    ...changes.map(change => ({...change, pin: change.second < 0 ? "" : String.fromCharCode(letter++)})),
    ...taken.map((text, i) => ({second: PAGED + i * STEP, when: clock(PAGED + i * STEP), text, pin: String(i + 1), isYours: true,
      failure: failures[i]})),
  ].sort((a, b) => a.second - b.second);
}
