// Tells Java code from its comments and literals. It is apart from syntax.js, which would make
// its users download the grammar. tools/course/content/java_text.py has the same patterns.

/** https://docs.oracle.com/javase/specs/jls/se25/html/jls-3.html#jls-3.5 */
const COMMENT = /\/\/.*|\/\*[^]*?\*\//;
const QUOTED = /"""(?:\\[^]|[^\\])*?"""|"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])+'/;
export const NO_CODE = new RegExp(`${COMMENT.source}|${QUOTED.source}`, 'g');

/** With a space for each comment and literal. */
export const onlyCode = source => source.replace(NO_CODE, ' ');

export const withoutComments = source =>
  source.replace(NO_CODE, found => found.startsWith('/') ? '' : found);
