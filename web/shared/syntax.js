// Splits a cell into JShell's snippets, and parses each with the editor's grammar: https://lezer.codemirror.net/docs/ref/#lr.LRParser
// That grammar (src/java.grammar in @lezer/java 1.2.2) lacks parts of Java 25, so those are first rewritten into forms that it has.
import { parser } from './editor/lezer-java.js';
import { NO_CODE } from './java-text.js';

/** In strict mode, the parser throws instead of guessing. The grammar has methods only in a class, and statements only outside one. */
const MEMBERS = parser.configure({ top: 'ClassContent', strict: true });
const STATEMENTS = parser.configure({ top: 'Program', strict: true });

/** https://docs.oracle.com/javase/specs/jls/se25/html/jls-3.html#jls-3.5 */
const NUMBER = /\.?\d(?:[eEpP][-+]\d|[\w.])*/;
const WORD = /[\p{ID_Start}\p{Sc}_][\p{ID_Continue}\p{Sc}]*/u;
const OPERATOR = /->|::|\.\.\.|\+\+|--|&&|\|\||(?:<<|>>>?|[-+*/%&|^!=<>])=?/;
const TOKEN = new RegExp(
  [NO_CODE, NUMBER, WORD, OPERATOR, /@interface\b|\S/].map(part => part.source).join('|'), 'gu');
const STARTS_WITH_WORD = new RegExp(`^${WORD.source}`, 'u');

/** The grammar reserves the words of module declarations everywhere. They get a suffix that no Java name can have. */
const RESERVED = new Set(['exports', 'opens', 'provides', 'requires', 'to', 'transitive', 'uses', 'with']);
const SUFFIX = '′';
const CONTINUES_STATEMENT = new Set(['else', 'catch', 'finally', 'instanceof']);
const AFTER_BRACE = new Set(['@', '@interface', '<', '{', '(', '!', '++', '--', '""']);
const IN_TYPE = new Set(['.', ',', '?', '&', '[', ']', '@']);
const DECLARATION = /^(?:Field|Method|Class|Record|Interface|Enum|AnnotationType)Declaration$/;
/** Lezer cuts very deep trees short, even in strict mode, and they would overflow the stack here. */
const DEEPEST = 250;

export const isWord = (token = '') => STARTS_WITH_WORD.test(token);

/** 1 for an opening bracket, -1 for a closing one, and otherwise 0. */
export const nesting = token => ['(', '[', '{'].includes(token) - [')', ']', '}'].includes(token);

/** Without comments. */
const matchesIn = source => [...source.matchAll(TOKEN)].filter(([token]) => !/^\/[/*]/.test(token));
/** Every string or character becomes an empty string. */
const tokenOf = ([token]) => /^["']./s.test(token) ? '""' : token;

/** Whether a snippet ends with its last token, which is outside all brackets. */
function isComplete(snippet, next) {
  if (CONTINUES_STATEMENT.has(next) || next === 'while' && snippet.includes('do')) return false;
  if (snippet.at(-1) === ';') return true;
  return snippet.at(-1) === '}' && (isWord(next) || AFTER_BRACE.has(next) || /^\d/.test(next));
}

function split(tokens) {
  const snippets = [[]];
  let depth = 0;
  for (const [at, token] of tokens.entries()) {
    snippets.at(-1).push(token);
    depth = Math.max(0, depth + nesting(token));
    if (!depth && isComplete(snippets.at(-1), tokens[at + 1])) snippets.push([]);
  }
  return snippets;
}

/** The grammar reads the end of `List<List<A>>` as a shift. */
function withSeparateAngles(tokens) {
  let open = 0;
  return tokens.flatMap(token => {
    if (/^>+$/.test(token) && token.length <= open) {
      open -= token.length;
      return [...token];
    }
    if (token === '<') open++;
    else if (!isWord(token) && !IN_TYPE.has(token)) open = 0;
    return token;
  });
}

/** The position after the type that starts at `from`. */
function endOfType(tokens, from) {
  let at = from + (tokens[from] === 'final' ? 2 : 1);
  for (let open = 0; at < tokens.length; at++) {
    const token = tokens[at];
    if (token === '<') open++;
    else if (open && token === '>') open--;
    else if (!open && !['.', '[', ']'].includes(token) && tokens[at - 1] !== '.') break;
  }
  return at;
}

/**
 * The grammar's only pattern is `instanceof Type name`. So `Pair(var a, Box(B b))` becomes the `test`
 * `Pair && 0 instanceof var a && 0 instanceof Box && 0 instanceof B b`, which binds the same names. The pattern stops before `end`.
 * https://docs.oracle.com/javase/specs/jls/se25/html/jls-14.html#jls-14.30.1
 */
function patternAt(tokens, from) {
  let end = endOfType(tokens, from);
  const test = tokens.slice(from, end);
  if (isWord(tokens[end])) return { test: [...test, tokens[end]], end: end + 1, isPattern: true };
  if (tokens[end] !== '(') return { test, end, isPattern: false };
  do {
    if (tokens[++end] === ')') break;
    const component = patternAt(tokens, end);
    test.push('&&', '0', 'instanceof', ...component.test);
    end = component.end;
  } while (tokens[end] === ',');
  if (tokens[end] !== ')') throw new SyntaxError('a record pattern is not closed');
  return { test, end: end + 1, isPattern: true };
}

/** The position of the arrow or colon that ends a case's label. */
function endOfLabel(tokens, from) {
  let at = from;
  for (let depth = 0; at < tokens.length && (depth || !['->', ':'].includes(tokens[at])); at++) {
    depth += nesting(tokens[at]);
  }
  return at;
}

/** `A a when a.ok()` becomes `(0 instanceof A a && (a.ok()))`, and `null, default` becomes `null`. */
function plainLabel(label) {
  if (label.at(-1) === 'default') return label.slice(0, -2);
  if (!isWord(label[0]) || !patternAt(label, 0).isPattern) return label;
  const tests = [];
  let at = -1;
  do {
    const { test, end } = patternAt(label, at + 1);
    tests.push('&&', '0', 'instanceof', ...test);
    at = end;
  } while (label[at] === ',');
  const rest = withPlainPatterns(label.slice(at));
  return ['(', ...tests.slice(1), ...rest[0] === 'when' ? ['&&', '(', ...rest.slice(1), ')'] : rest, ')'];
}

function withPlainPatterns(tokens) {
  const plain = [];
  for (let at = 0; at < tokens.length;) {
    const token = tokens[at++];
    plain.push(token);
    if (token === 'instanceof') {
      const { test, end } = patternAt(tokens, at);
      plain.push(...test);
      at = end;
    } else if (token === 'case') {
      const end = endOfLabel(tokens, at);
      plain.push(...plainLabel(tokens.slice(at, end)));
      at = end;
    }
  }
  return plain;
}

/** A copy of the cursor's node, in plain objects. Only a leaf has a `text`. */
function copied(cursor, code, depth = 0) {
  if (cursor.type.isError || depth > DEEPEST) throw new SyntaxError('the code is nested too deeply');
  const node = { type: cursor.name, text: '', children: [] };
  if (cursor.firstChild()) {
    do node.children.push(copied(cursor, code, depth + 1)); while (cursor.nextSibling());
    cursor.parent();
  } else {
    node.text = code.slice(cursor.from, cursor.to).replace(SUFFIX, '');
  }
  return node;
}

/** The result of `parse`, or null if it finds a syntax error. */
function attempt(parse) {
  try {
    return parse();
  } catch (problem) {
    if (problem instanceof SyntaxError) return null;
    throw problem;
  }
}

/** The grammar has no node for `...`, so it is written as the array that it means. */
const spelled = token => RESERVED.has(token) ? token + SUFFIX : token.replace('...', '[]');

function treeOf(tokens) {
  const plain = withPlainPatterns(withSeparateAngles(tokens));
  // JShell adds a missing semicolon. Line breaks keep two stray quotes from making a string.
  const code = [...plain, ';'].map(spelled).join('\n');
  const parsedBy = one => copied(one.parse(code).cursor(), code);
  const partsOf = tree => tree?.children.filter(({ type }) => type !== ';') ?? [];
  const members = partsOf(attempt(() => parsedBy(MEMBERS)));
  if (members.length === 1 && DECLARATION.test(members[0].type)) return members[0];
  const program = parsedBy(STATEMENTS), statements = partsOf(program);
  if (statements.length === 1 && statements[0].type === 'ImportDeclaration') return statements[0];
  // A declaration among statements means that the cell was split in the wrong place.
  return statements.some(({ type }) => type.endsWith('Declaration')) ? null : program;
}

/**
 * A cell's snippets, each with its `tokens` and its `tree`: a declaration, a "Program" of statements, or null if it cannot be parsed.
 * It stands in the source `from` one offset `to` another.
 * A node has a `type`, which is its name in the grammar, its `children`, and its `text` if it has none.
 */
export function snippetsOf(source) {
  const matches = matchesIn(source);
  let taken = 0;
  return split(matches.map(tokenOf)).flatMap(tokens => {
    const first = matches[taken], last = matches[(taken += tokens.length) - 1];
    if (tokens.every(token => token === ';')) return [];
    return [{ tokens, tree: attempt(() => treeOf(tokens)), from: first.index, to: last.index + last[0].length }];
  });
}

export const childrenOf = (node, ...types) => node?.children.filter(one => types.includes(one.type)) ?? [];

export const childOf = (node, ...types) => childrenOf(node, ...types)[0];

/** The node and all below it, parents first. */
export function descendants(node, found = []) {
  found.push(node);
  for (const child of node.children) descendants(child, found);
  return found;
}

/** Without spaces, as in "List<int[]>". */
export const textOf = node => descendants(node).map(one => one.text).join('');
