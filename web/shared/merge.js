// Merges two versions of progress.json: those of two tabs, of a tab and its kernel, or of a browser and an import.

const isObject = value => value?.constructor === Object;

const timeOf = state => String(state.at ?? '');
const writerOf = state => String(state.by ?? timeOf(state));

function isReplacedBy(state, other) {
  const seen = isObject(other.replaces) ? other.replaces[writerOf(state)] : null;
  return writerOf(other) === writerOf(state) ? timeOf(other) > timeOf(state) : typeof seen === 'string' && seen >= timeOf(state);
}

/** A file that was edited by hand may list none. */
function statesIn({ all, ...own }) {
  const listed = Array.isArray(all) ? all.filter(isObject) : [];
  return listed.length ? listed : [own];
}

/** The later state, with the better result, and `all` states that no other has replaced. */
function attemptOf(mine, theirs) {
  const both = [mine, theirs].flatMap(statesIn);
  const kept = both.filter((state, at) => !both.some(other => isReplacedBy(state, other))
    && both.findIndex(other => writerOf(other) === writerOf(state) && timeOf(other) === timeOf(state)) === at);
  const all = kept.sort((a, b) => (timeOf(a) < timeOf(b)) - (timeOf(a) > timeOf(b)));
  const solved = [mine, theirs].filter(one => ['right', 'corrected'].includes(one.result)).map(one => one.result).sort()[0];
  const solvedAt = [mine.solvedAt, theirs.solvedAt].filter(time => typeof time === 'string').sort().at(-1);
  return { ...all[0], ...solved && { result: solved }, ...solvedAt && { solvedAt }, ...all.length > 1 && { all } };
}

/** What counts of two values at this place in the file, if it has a rule of its own (docs/progress.md); otherwise undefined. */
function settled([top, name, field, ...keys], mine, theirs) {
  if (top === 'review' && [mine, theirs].every(isRight => typeof isRight === 'boolean')) return mine && theirs;
  if (top === 'attempts' && name && !field && [mine, theirs].every(isObject)) return attemptOf(mine, theirs);
  if (top !== 'exercises' || keys.length !== (field === 'submitted' ? 0 : 1)) return undefined;
  const both = [mine, theirs];
  if (['stages', 'submitted'].includes(field) && both.every(isObject)) {
    return String(theirs.at ?? '') > String(mine.at ?? '') ? { ...mine, ...theirs } : { ...theirs, ...mine };
  }
  if (field === 'asked' && both.every(Number.isInteger)) return Math.max(...both);
  return field === 'solutions' && both.every(time => typeof time === 'string') ? both.sort()[0] : undefined;
}

/** `mine` and `theirs` both began as `base`. Where both changed the same value, mine wins; `undefined` is a value that is not there. */
export function merge(base, mine, theirs, path = []) {
  const hasChanged = value => JSON.stringify(value) !== JSON.stringify(base), ruled = settled(path, mine, theirs);
  if (ruled !== undefined && [mine, theirs].every(hasChanged)) return ruled;
  if (!isObject(mine) || !isObject(theirs)) return hasChanged(mine) ? mine : theirs;
  const own = (object, name) => isObject(object) && Object.hasOwn(object, name) ? object[name] : undefined;
  return Object.fromEntries([...new Set([...Object.keys(theirs), ...Object.keys(mine)])]
    .map(name => [name, merge(own(base, name), own(mine, name), own(theirs, name), [...path, name])])
    .filter(([, value]) => value !== undefined));
}

/** For an import: everything that either file records. Where they differ mine is kept, but the better result of an exercise counts. */
export function joined(mine, theirs, path = []) {
  const ruled = settled(path, mine, theirs);
  if (ruled !== undefined) return ruled;
  if (!isObject(mine) || !isObject(theirs)) return mine;
  const points = one => Number.isInteger(one.points) ? one.points : 0;
  const [first, second] = points(theirs) > points(mine) ? [theirs, mine] : [mine, theirs];
  const entries = Object.entries(first).map(([name, value]) => [name, joined(value, second[name], [...path, name])]);
  const both = { ...second, ...Object.fromEntries(entries) };
  // Full points that have passed all stages in either file still do.
  if ([mine, theirs].some(one => Number.isInteger(one.points) && one.points === one.of && !one.stagesOpen)) delete both.stagesOpen;
  return both;
}
