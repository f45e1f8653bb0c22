// Worked solutions are published only on request.
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, python, root, siteFolder, test } from '../fixtures.mjs';

const search = (...places) => execFileSync(python, ['-m', 'tests.solution_search', ...places], { cwd: join(root, 'tools') })
  .toString().split('\n').filter(Boolean);

test('no worked solution is in the site, its packs, the jar, a built notebook or an assignment', () => {
  expect(search(siteFolder, ...['lib/target/distsys.jar', 'notebooks', 'exercises'].map((path) => join(root, path)))).toEqual([]);
});

test('the same search finds every one in a site with solutions', () => {
  const folder = join(siteFolder, '../with-solutions/run/solutions'), listed = JSON.parse(readFileSync(join(folder, 'index.json')));
  expect(listed).toContain('15-lamport-clock/answer.java');
  expect(search(folder).sort()).toEqual(listed.map((name) => join(folder, name)).sort());
});
