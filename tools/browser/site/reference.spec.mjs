// The manual leaves the details of calls to the Javadoc, which a separate build step adds to the site.
import { expect, expectSeen } from '../fixtures.mjs';
import { test } from './changing-site.mjs';

test('the manual leads to a call’s Javadoc, and that leads back', async ({ page }) => {
  await page.goto('docs/cluster.html');
  await page.locator('article').getByRole('link', { name: 'Cluster', exact: true }).click();
  await expect(page.locator('[id="loss(double)"]')).toContainText('.loss(0.1)');
  const back = page.getByRole('link', { name: 'The manual' });
  await expectSeen(back);
  await back.click();
  await expect(page).toHaveURL(/docs\/index\.html$/);
});
