// What has been typed for one student on the marking page, as a JSON value that tabs can merge.
//
// A mark is `[points, comment]`. An entry has these parts, with times in milliseconds since 1970:
// - `points` and `comment`: by tab, its last write `{ time, text }`, whose text is null once it has
//   been typed over. Two texts remain only if neither tab had seen the other's;
// - `known`: each `{ time, mark }` that the gradebook may have by now, the oldest first. These are
//   the page's own mark and those that were downloaded;
// - `answer`: the digest of the answer that was shown;
// - `isConfirmed`: whether anything was typed while that answer was shown.

export const FIELDS = ['points', 'comment'];

export const number = (text) => (text.trim() === '' ? '' : Number(text.trim().replace(',', '.')));
export const markOf = (points, comment) => [number(points), comment.trim()];
export const same = (one, other) => JSON.stringify(one) === JSON.stringify(other);

export const newEntry = (mark, answer) =>
  ({ points: {}, comment: {}, known: [{ time: 0, mark }], answer, isConfirmed: false });

/** A write that no tab has made. Whichever tab takes it in, it gets the same key. */
const found = (text) => ({ [`found ${text}`]: { time: 0, text } });

/** From a draft that release 2c00e5c0 has left in localStorage. */
export const migrated = ({ bases, answer, points, comment }) => ({
  points: found(points), comment: found(comment), answer, isConfirmed: true,
  known: bases.map((mark, time) => ({ time, mark })),
});

/** The writes after `tab` has typed over all of them. */
export function typedOver(writes, tab, text) {
  const time = Math.max(Date.now(), ...Object.values(writes).map((write) => write.time + 1));
  const replaced = Object.entries(writes).map(([key, write]) => [key, { ...write, text: null }]);
  return { ...Object.fromEntries(replaced), [tab]: { time, text } };
}

function mergedWrites(ours, theirs) {
  const isNewer = ([tab, { time, text }]) =>
    !ours[tab] || time > ours[tab].time || time === ours[tab].time && text === null;
  return { ...ours, ...Object.fromEntries(Object.entries(theirs).filter(isNewer)) };
}

/** Both must be for the same answer. */
export const merged = (ours, theirs) => ({
  points: mergedWrites(ours.points, theirs.points),
  comment: mergedWrites(ours.comment, theirs.comment),
  known: [...ours.known, ...theirs.known.filter((one) => !ours.known.some((o) => same(o, one)))]
    .sort((one, other) => one.time - other.time),
  answer: ours.answer,
  isConfirmed: ours.isConfirmed || theirs.isConfirmed,
});

/** The last points typed, or all comments in turn; undefined if nothing was typed in that field. */
export function textOf(entry, field) {
  const texts = Object.entries(entry[field]).filter(([, { text }]) => text !== null)
    .sort(([tab, one], [otherTab, other]) => one.time - other.time || (tab < otherTab ? -1 : 1))
    .map(([, { text }]) => text);
  if (field === 'points' || texts.length === 0) return texts.at(-1);
  const isContinued = (text) => texts.some((other) => other !== text && other.startsWith(text));
  return [...new Set(texts)].filter((text) => !isContinued(text)).join('\n');
}

/** The gradebook has got a mark from somewhere else. That replaces only what it conflicts with. */
function afterOtherMark(entry, [points, comment]) {
  const marks = entry.known.map(({ mark }) => mark);
  const hasPoints = (value) => marks.some((mark) => mark[0] === value);
  const hasComment = (text) => marks.some((mark) => mark[1] === text.trim());
  const kept = newEntry([points, comment], entry.answer);
  if (hasPoints(points) && !hasPoints(number(textOf(entry, 'points') ?? ''))) {
    kept.points = entry.points;
  }
  const typed = textOf(entry, 'comment');
  if (typed && !hasComment(typed)) {
    kept.comment = { ...entry.comment, ...hasComment(comment) ? {} : found(comment) };
  }
  return kept;
}

/**
 * Fits an entry from a closed tab to the page as it is now, which has this `mark` and `answer` and
 * was written by the time `writtenBy`. Points for another version of the answer are dropped.
 */
export function rebased(entry, { mark, answer, writtenBy }) {
  const isShown = (known) => same(known.mark, mark);
  // A mailed page never changes, so its mark says nothing about the downloads that came later.
  const entered = entry.known.findLastIndex((known) => isShown(known) && known.time < writtenBy);
  const fitted = entry.known.some(isShown)
    ? { ...entry, known: entry.known.slice(Math.max(entered, 0)) } : afterOtherMark(entry, mark);
  return entry.answer === answer ? fitted : { ...newEntry(mark, answer), comment: fitted.comment };
}
