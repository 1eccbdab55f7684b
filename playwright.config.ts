import { defineConfig } from '@playwright/test';
import { findBrowser } from './scripts/findBrowser.mjs';
import { isFull } from './tests/support/full.ts';

/** Another one where several checkouts are tested at once. */
const PORT = Number(process.env['QUORATE_PORT'] ?? 4173);

/** `npm test` leaves out the tests with this tag in their title. The second part of `.ci/run` runs only them. */
const FULL = /@full\b/;
const isRemaining = process.env['QUORATE_REMAINING'] === 'true';
/** Playwright empties its output folder, and the screenshots of the first part have to stay. */
const RESULTS = isRemaining ? 'test-results/e2e-remaining' : 'test-results/e2e';

/** Stories in a real Chromium, against the build that users get. */
export default defineConfig({
  testDir: 'e2e',
  testMatch: '**/*.spec.ts',
  ...(isRemaining ? { grep: FULL } : isFull ? {} : { grepInvert: FULL }),
  fullyParallel: true,
  workers: 2,
  // These only end tests that hang, so they leave room for a slow or busy machine.
  timeout: 120_000,
  expect: { timeout: 30_000 },
  forbidOnly: process.env['CI'] === 'true',
  outputDir: RESULTS,
  reporter: [['list'], ['json', { outputFile: `${RESULTS}.json` }]],
  use: {
    baseURL: `http://127.0.0.1:${PORT}`,
    viewport: { width: 1440, height: 900 },
    // Each story would load the whole build anew; those about it allow the worker.
    serviceWorkers: 'block',
    // Stories wait for what they see to hold still; the one about motion asks for it.
    contextOptions: { reducedMotion: 'reduce' },
    screenshot: 'only-on-failure',
    launchOptions: { executablePath: findBrowser() ?? '' },
  },
  webServer: {
    command: `"${process.execPath}" dist/cli/quorate.js serve --port ${PORT}`,
    url: `http://127.0.0.1:${PORT}`,
    reuseExistingServer: process.env['CI'] !== 'true',
    timeout: 60_000,
  },
});
