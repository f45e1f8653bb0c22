// The page on which written answers are marked, from ./course grade and back into its gradebook.
import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, expectAccessible, expectSeen, root, test } from '../fixtures.mjs';

/** Runs in the page. Simulates the rare race that `loadDrafts` in marking.js avoids. */
function loseStorageIfOpenedEarly() {
  const { get } = Object.getOwnPropertyDescriptor(window, 'localStorage');
  const query = navigator.locks.query.bind(navigator.locks);
  let isCommitted = false, isLost = false;
  const commit = new Promise((resolve) => { window.commit = resolve; });
  navigator.locks.query = () => commit.then(query).finally(() => { isCommitted = true; });
  Object.defineProperty(window, 'localStorage', {
    get() {
      isLost ||= !isCommitted;
      return isLost ? null : get.call(window);
    },
  });
}

test('marks survive a reload, are checked, and reach the gradebook', async ({ page }, info) => {
  const folder = info.outputPath();
  const grade = (...words) =>
    execFileSync(join(root, 'course'), ['grade', ...words], { cwd: folder, stdio: 'pipe' });
  for (const student of ['=ann', 'bob', 'cyd']) {
    mkdirSync(join(folder, 'in', student), { recursive: true });
    writeFileSync(join(folder, 'in', student, '15-reading.md'),
      `By ${student} <img src=x onerror=alert(1)>`);
  }
  grade('in', '--exercise', '15-reading');
  await page.addInitScript(loseStorageIfOpenedEarly);
  await page.goto(pathToFileURL(join(folder, 'in-graded/written/15-reading.html')).href);
  const commit = () => page.evaluate(() => window.commit());
  await commit();
  page.on('dialog', (dialog) => dialog.accept());
  const save = page.getByRole('button'), count = page.getByRole('status');
  await expectSeen(page.getByText('Even without clocks'));
  await expect(page.locator('img')).toHaveCount(0);
  await expect(save).toBeDisabled();
  await expectAccessible(page);

  await page.getByLabel('Points for =ann').fill('2');
  await page.getByLabel('Comment for =ann').fill('- "partial", да');
  await page.getByLabel('Points for =ann').press('Enter');
  await page.keyboard.type('40');
  await save.click();
  await expect(page.getByLabel('Points for bob')).toBeFocused();
  await expectSeen(page.getByText('Enter a number from 0 to 5.'));
  await expect(page.locator('#next')).toBeHidden();
  await page.getByLabel('Points for bob').fill('0');
  await page.reload();
  // Typed before the drafts are loaded, so it must replace the points and keep the comment.
  await page.getByLabel('Points for =ann').fill('3,5');
  await commit();
  await expect(count).toHaveText('2 of 3 marked · 2 not in the gradebook yet');

  const [download] = await Promise.all([page.waitForEvent('download'), save.click()]);
  await expect(page.locator('#next code'))
    .toHaveText(`./course grade in-graded --marks ~/Downloads/${download.suggestedFilename()}`);
  await page.getByLabel('Points for bob').fill('1');
  grade('in-graded', '--marks', await download.path());
  const gradebook = readFileSync(join(folder, 'in-graded/gradebook.csv'), 'utf8');
  expect(gradebook.split('\n').slice(1)).toEqual([
    '"\'=ann",3.5,3.5,"15-reading: - ""partial"", да"', 'bob,0,0,', 'cyd,,,', '']);
  await page.reload();
  await commit();
  await expect(count).toHaveText('2 of 3 marked · 1 not in the gradebook yet');
  await expect(page.getByLabel('Points for bob')).toHaveValue('1');
});
