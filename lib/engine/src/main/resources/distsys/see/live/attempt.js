// Asks the page around a problem, a level or a console to keep what the learner has done.
// docs/progress.md explains the fields, and web/shared/merge.js merges them.

/**
 * Returns `save(state, replaced)`, which returns the state as it is saved. A state stays until a
 * later one names it among those that it has `replaced`, so that two tabs lose nothing.
 * `show(states, progress)` gets all that stay, the latest first: once the page has read the
 * learner's progress, and again when another tab or an import has changed them. Those that were
 * saved here are marked `isOwn`.
 */
function Attempt(key, show) {
  const tell = (type, detail) => dispatchEvent(new CustomEvent(type, {detail}));
  const writerOf = state => state.by ?? state.at;
  const isReplaced = (state, others) =>
    others.some(other => other.replaces?.[writerOf(state)] >= state.at);
  /** By writer, the latest state that was saved here. */
  const own = new Map();
  let shown = null;

  function hear(progress) {
    const saved = progress.attempts?.[key];
    if (!saved && shown !== null) return;
    const listed = [saved?.all].flat().filter(state => state && typeof state === "object");
    const others = (listed.length ? listed : [saved])
      .filter(state => state && !own.has(state.by) && !isReplaced(state, [...own.values()]));
    const signature = others.map(state => [writerOf(state), state.at]).join();
    if (signature === shown) return;
    shown = signature;
    const mine = [...own.values()].filter(state => !isReplaced(state, [...others, ...own.values()]))
      .map(state => ({...state, isOwn: true}));
    show([...others, ...mine].sort((a, b) => String(b.at).localeCompare(a.at)), progress);
  }

  function save(state, replaced) {
    const before = replaced.find(old => own.has(old.by));
    const by = before?.by ?? Math.random().toString(36).slice(2), replaces = {};
    for (const old of replaced) {
      for (const [writer, at] of [...Object.entries(old.replaces ?? {}), [writerOf(old), old.at]]) {
        if (writer !== by && !(replaces[writer] > at)) replaces[writer] = at;
      }
    }
    // One writer's times must increase, even if the clock is set back.
    const time = Math.max(Date.now(), Date.parse(own.get(by)?.at ?? 0) + 1);
    own.set(by, {...state, by, replaces, at: new Date(time).toISOString()});
    tell("distsys-record", {attempts: {[key]: own.get(by)}});
    return own.get(by);
  }

  // The window must keep no card alive after its output has been cleared.
  save.ask = () => tell("distsys-attempt-wanted", hear);
  Attempt.follow(new WeakRef(save));
  save.ask();
  return save;
}

Attempt.follow = (saver) => {
  const listener = ({type}) => saver.deref() ? saver.deref().ask()
    : removeEventListener(type, listener);
  for (const type of ["distsys-progress", "focus"]) addEventListener(type, listener);
};
