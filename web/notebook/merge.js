// Two open notebooks each change their own copy of progress.json, so what one saves is merged with what the other has saved meanwhile.

const isObject = value => value?.constructor === Object;

/** `mine` and `theirs` both began as `base`. Where both changed the same value, mine wins; `undefined` is a value that is not there. */
export function merge(base, mine, theirs) {
  if (!isObject(mine) || !isObject(theirs)) return JSON.stringify(mine) === JSON.stringify(base) ? theirs : mine;
  const own = (object, name) => isObject(object) && Object.hasOwn(object, name) ? object[name] : undefined;
  return Object.fromEntries([...new Set([...Object.keys(theirs), ...Object.keys(mine)])]
    .map(name => [name, merge(own(base, name), own(mine, name), own(theirs, name))]).filter(([, value]) => value !== undefined));
}

/** For an import: everything that either file records. Where they differ mine is kept, but the better result of an exercise counts. */
export function joined(mine, theirs) {
  if (!isObject(mine) || !isObject(theirs)) return mine;
  const points = one => Number.isInteger(one.points) ? one.points : 0;
  const [first, second] = points(theirs) > points(mine) ? [theirs, mine] : [mine, theirs];
  return { ...second, ...Object.fromEntries(Object.entries(first).map(([name, value]) => [name, joined(value, second[name])])) };
}
