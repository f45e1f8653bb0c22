// ESLint's settings for all of our JavaScript: its recommended rules, and the names that each script may use. See docs/checks.md.
import { readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import js from '@eslint/js';
import { Linter } from 'eslint';
import globals from 'globals';
import { root } from './settings.mjs';

export const PICTURES = 'lib/engine/src/main/resources/distsys/see';

/** distsys.see.html.Scripts joins the parts of a picture's script into the body of a strict function. */
const FUNCTION_BODY = { sourceType: 'script', parserOptions: { ecmaFeatures: { globalReturn: true, impliedStrict: true } } };
const PARAMETERS = ['ICONS', 'id', 'word', 'options', 'host', 'engine', 'hello', 'memory'];

/** Whether a part may use the names of another: one in its folder, a common helper, or the diagram that touch/ builds on. */
function sees(part, other) {
  return part.folder === other.folder || /\/(live\/(elements|attempt)|touch\/asking)\.js$/.test(other.file)
    || part.folder === 'touch' && other.folder === 'live';
}

/** The names that a part declares at its top level, and those that it needs from elsewhere. */
function readPart(file) {
  const linter = new Linter();
  const error = linter.verify(readFileSync(join(root, file), 'utf8'), { languageOptions: FUNCTION_BODY }).find(({ fatal }) => fatal);
  if (error) throw new Error(`${file}:${error.line}: ${error.message}`);
  const [body] = linter.getSourceCode().scopeManager.globalScope.childScopes;
  return {
    file,
    folder: posix.relative(PICTURES, posix.dirname(file)),
    declared: body.variables.filter(({ defs }) => defs.length > 0)
      .map(({ name, defs }) => [name, defs[0].parent?.kind === 'let' ? 'writable' : 'readonly']),
    needed: body.through.map(({ identifier }) => identifier.name),
  };
}

function configOfPart(part, parts) {
  const shared = parts.filter((other) => sees(part, other)).flatMap(({ declared }) => declared);
  const wanted = parts.filter((other) => sees(other, part)).flatMap(({ needed }) => needed);
  const usedElsewhere = part.declared.map(([name]) => name).filter((name) => wanted.includes(name));
  return {
    files: [part.file],
    languageOptions: { ...FUNCTION_BODY, globals: Object.fromEntries([...PARAMETERS.map((name) => [name, 'readonly']), ...shared]) },
    rules: { 'no-unused-vars': ['error', { varsIgnorePattern: `^(${usedElsewhere.join('|').replaceAll('$', '\\$')})$` }] },
  };
}

/** A processor for a file that is valid JavaScript only after the build has completed it. */
const completedBy = (complete) => ({ preprocess: (text) => [complete(text)], postprocess: (messages) => messages.flat() });

const GENERAL = [js.configs.recommended, {
  languageOptions: { globals: { ...globals.browser, ...globals.worker } },
  // Class files mark the parts of a concatenation with control characters, and a method that never blocks is still a generator.
  rules: { 'max-len': ['error', 140], 'no-control-regex': 'off', 'require-yield': 'off' },
}, {
  files: ['**/*.mjs'],
  ignores: ['web/**'],
  languageOptions: { globals: globals.nodeBuiltin },
}, {
  files: ['**/*.cjs', 'lib/engine/src/test/resources/nodes/**/*.js'],
  languageOptions: { globals: globals.node },
}, {
  files: ['tools/browser/**/*.mjs'],
  // Playwright reads a fixture's dependencies from its first parameter, which must be a pattern even if it is empty.
  rules: { 'no-empty-pattern': ['error', { allowObjectPatternsAsParameters: true }] },
}, {
  files: ['tools/browser/*/*.mjs'],
  rules: { 'no-restricted-properties': ['error', { property: 'waitForTimeout', message: 'Wait for a condition, or use page.clock.' }] },
}, {
  files: ['tools/templates/site/service-worker.js'],
  languageOptions: { globals: globals.serviceworker },
  processor: completedBy((text) => text.replace('{{ java }}', '[]')),
}, {
  files: [`${PICTURES}/atlas.js`],
  processor: completedBy((text) => `(${text})`),
  rules: { 'no-useless-escape': 'off' }, // older than the checks (d082d9f1)
}];

/** Wrapping a line of these scripts can change the notebooks that embed them. Never add to either list. */
const LONG_LINES = [
  // Older than the checks (d082d9f1).
  { files: [`${PICTURES}/{atlas,live/{drawing,reading,viewer}}.js`], rules: { 'max-len': 'off' } },
  // Newer, so each is held to the length of its longest line.
  ...Object.entries({
    'live/beliefs': 149, 'live/captions': 149, 'live/labels': 153, 'live/routes': 155, 'live/story': 147, 'touch/actions': 142,
  }).map(([part, longest]) => ({ files: [`${PICTURES}/${part}.js`], rules: { 'max-len': ['error', longest] } })),
];

/** `scripts` are the paths of all scripts, relative to the root. Those in the subfolders of PICTURES are parts. */
export function lintConfig(scripts) {
  const parts = scripts.filter((file) => posix.dirname(file).startsWith(`${PICTURES}/`)).map(readPart);
  return [...GENERAL, ...parts.map((part) => configOfPart(part, parts)), ...LONG_LINES];
}
