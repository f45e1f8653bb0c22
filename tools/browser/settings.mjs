// Where things are, and how deep to test. tools/course/checks/browser.py sets the variables; the defaults let Playwright run without it.
import { existsSync } from 'node:fs';
import { delimiter, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';

const { env } = process;

export const root = resolve(fileURLToPath(new URL('../..', import.meta.url)));
export const python = env.COURSE_PYTHON ?? join(root, '.course/venv/bin/python');
/** What distsys.BrowserPages has written. */
export const pages = env.COURSE_PAGES ?? join(root, 'lib/course/target/browser-pages');
/** What `./course site` has written. */
export const siteFolder = env.COURSE_SITE ?? join(root, 'target/browser-site/copy');
export const isFull = env.COURSE_TEST_DEPTH === 'full';

const DISABLED_FEATURES = [
  // For each new profile, even headless Chromium would render its address bar's pop-ups and start a spare process.
  'WebUIOmniboxPopup', 'WebUIOmniboxAimPopup', 'WebUIOmniboxFullPopup', 'SpareRendererForSitePerProcess',
  // Only the last --disable-features counts, so these repeat Playwright's: `disabledFeatures` in playwright-core/lib/coreBundle.js.
  'AvoidUnnecessaryBeforeUnloadCheckSync', 'DestroyProfileOnBrowserClose', 'HttpsUpgrades', 'HttpsFirstBalancedModeAutoEnable',
  'LensOverlay', 'MediaRouter', 'PaintHolding', 'ThirdPartyStoragePartitioning', 'AvoidCorsURLLoaderRestartOnRedirect',
  'OptimizationHints', 'NetworkTimeServiceQuerying', 'AimEnabled', 'PreconnectToSearch',
];

export const launchOptions = {
  executablePath: env.CHROMIUM || ['chromium', 'chromium-browser', 'google-chrome', 'google-chrome-stable']
    .flatMap((name) => env.PATH.split(delimiter).map((folder) => join(folder, name))).find(existsSync),
  args: ['--disable-gpu', '--disable-quic', `--disable-features=${DISABLED_FEATURES.join()}`],
};
