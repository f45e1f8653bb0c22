// A written answer as the Markdown of its cell, where the grader finds it: docs/exercises.md.

const SCORE = /(?:^|\n+)\*My score: \d+ of \d+(?: \(points? ([\d, ]+)\))?\.\*\s*$/;
const MARKUP = /[\\`*_[\]<>&$#|~]|(?<=^ *)[-=](?=[-= \t]*$)/gm;
/** It would begin a code block, in which a backslash is shown: https://spec.commonmark.org, 4.4. */
const INDENT = /^(?= {4}| *\t)./gm;
const ESCAPED = /\\([-=\\`*_[\]<>&$#|~])|^&#(32|9);/gm;
const escaped = text =>
  text.replace(MARKUP, '\\$&').replace(INDENT, space => `&#${space.charCodeAt(0)};`);
const unescaped = text =>
  text.replace(ESCAPED, (_, sign, code) => sign ?? String.fromCharCode(code));

/**
 * `loose` is the only field, or beside others an earlier answer. What was not written in the form
 * `isMarkdown`, and stays so. `fields` has one text for each of the `labels`, and `ticks` has the
 * numbers of the points that the learner has given themselves; null before that.
 */
export function asText({ loose, isMarkdown, fields, ticks }, labels, points) {
  const filled = labels.map((label, at) =>
    fields[at].trim() && `**${label}.** ${escaped(fields[at].trim())}`);
  const which = ticks?.length ? ` (point${ticks.length > 1 ? 's' : ''} ${ticks.join(', ')})` : '';
  const score = ticks && `*My score: ${ticks.length} of ${points}${which}.*`;
  const first = labels.length || isMarkdown ? loose : escaped(loose.trimEnd());
  return [loose.trim() && first, ...filled, score].filter(Boolean).join('\n\n');
}

/** A cell's Markdown as the learner typed it. */
export const asTyped = text =>
  unescaped(text.replace(/^\*\*(.+?\.)\*\*|^\*(My score: .*)\*$/gm, '$1$2'));

/** Whatever comes before the first label is loose text, so an answer of any shape stays whole. */
export function fromText(text, labels) {
  const score = SCORE.exec(text), fields = labels.map(() => []), loose = [];
  let lines = loose;
  for (const line of text.slice(0, score?.index).split('\n')) {
    const at = labels.findIndex(label => line.startsWith(`**${label}.**`));
    if (at >= 0) lines = fields[at];
    lines.push(at < 0 ? line : line.slice(`**${labels[at]}.**`.length));
  }
  const saved = loose.join('\n').trimEnd();
  const isMarkdown = labels.length > 0 || escaped(unescaped(saved)) !== saved;
  return {
    loose: isMarkdown ? saved : unescaped(saved), isMarkdown,
    fields: fields.map(own => unescaped(own.join('\n').trim())),
    ticks: score && (score[1]?.match(/\d+/g) ?? []).map(Number),
  };
}
