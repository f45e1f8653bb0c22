// Lints every script that git does not ignore. A misspelled name would otherwise show only when a reader reaches it.
import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { ESLint } from 'eslint';
import { expect, root, test } from './fixtures.mjs';
import { OUTLINES, outlines } from './icons.mjs';
import { lintConfig, PICTURES } from './lint-config.mjs';

let scripts, eslint;

test.beforeAll(() => {
  const args = ['ls-files', '-z', '--cached', '--others', '--exclude-standard', '*.js', '*.mjs', '*.cjs'];
  // git still lists a deleted file until the deletion is staged.
  scripts = execFileSync('git', args, { cwd: root, encoding: 'utf8' }).split('\0').filter((file) => file && existsSync(join(root, file)));
  eslint = new ESLint({ cwd: root, overrideConfigFile: true, overrideConfig: lintConfig(scripts) });
});

test('ESLint accepts every script', async () => {
  const results = await eslint.lintFiles(scripts);
  expect(results.flatMap(({ filePath, messages }) =>
    messages.map(({ line, message }) => `${relative(root, filePath)}:${line}: ${message}`))).toEqual([]);
});

test('the committed icons are those of the pinned package', () => {
  expect(readFileSync(OUTLINES, 'utf8'), 'run node tools/browser/icons.mjs').toBe(outlines());
});

async function findings(filePath, text) {
  const [{ messages }] = await eslint.lintText(text, { filePath });
  return messages.map(({ message }) => message);
}

test('a misspelled name fails in a new folder', async () => {
  expect(await findings('new/folder/script.js', 'documnet.close();')).toEqual(["'documnet' is not defined."]);
});

for (const part of ['code/pane.js', 'room/console.js', 'atlas.js']) {
  test(`a misspelled name fails in ${part}`, async () => {
    const file = `${PICTURES}/${part}`;
    expect(scripts).toContain(file);
    const misspelled = readFileSync(join(root, file), 'utf8').replace('make("', 'maek("');
    expect(await findings(file, misspelled)).toContain("'maek' is not defined.");
  });
}

test("a part may neither use an unrelated folder's names nor declare one that no part uses", async () => {
  expect(await findings(`${PICTURES}/room/room.js`, 'const spare = Tape(make);'))
    .toEqual(["'spare' is assigned a value but never used.", "'Tape' is not defined."].map((words) => expect.stringContaining(words)));
});
