import { setFlagsFromString } from 'node:v8';
import { defineConfig } from '@playwright/test';
import { findFreePort } from './e2e/support/freePort.ts';
import { findBrowser } from './scripts/findBrowser.mjs';
import { isFull } from './tests/support/full.ts';
import { LONGEST_WAIT_MS } from './tests/support/longestWait.ts';
import { OPTIMIZE_LESS } from './tests/support/v8Flags.ts';

// The workers mostly wait for the browser, and optimizing their code would take a core from it.
setFlagsFromString(OPTIMIZE_LESS.join(' '));

/** Each run has its own server on a free port, so that it never tests another build. The workers inherit the variable. */
const PORT = (process.env['QUORATE_PORT'] ??= String(await findFreePort()));
/** Playwright empties its output folder, so each run of `.ci/run` has its own. */
const RESULTS = process.env['QUORATE_RESULTS'] ?? 'test-results/e2e';

/** Less compiling and collecting in the background, which takes time from the other workers. */
const V8_FLAGS =
  '--no-turbofan --no-maglev-inlining --liftoff-only --min-semi-space-size=32 --no-flush-bytecode --single-threaded-gc';

/** Tests of the production build in a browser. */
export default defineConfig({
  testDir: 'e2e',
  testMatch: '**/*.spec.ts',
  projects: [
    // `npm test` runs these: the way from the empty page to the bundle, and data loss.
    { name: 'core', grep: /@core/ },
    { name: 'extended', grepInvert: isFull ? /@core/ : /@core|@full/ },
  ],
  fullyParallel: true,
  // One more than the cores of CI, because tests of gestures wait for frames.
  workers: 3,
  timeout: 5 * LONGEST_WAIT_MS,
  expect: { timeout: LONGEST_WAIT_MS },
  forbidOnly: process.env['CI'] === 'true',
  outputDir: RESULTS,
  reporter: [['list'], ['json', { outputFile: `${RESULTS}.json` }]],
  use: {
    baseURL: `http://127.0.0.1:${PORT}`,
    actionTimeout: LONGEST_WAIT_MS,
    viewport: { width: 1440, height: 900 },
    // The service worker would fetch the whole build in each test. The tests of offline use allow it.
    serviceWorkers: 'block',
    // Tests wait for animations to end. The test of motion turns them on.
    contextOptions: { reducedMotion: 'reduce' },
    screenshot: 'only-on-failure',
    launchOptions: { executablePath: findBrowser() ?? '', args: isFull ? [] : [`--js-flags=${V8_FLAGS}`] },
  },
  webServer: {
    command: `"${process.execPath}" dist/cli/quorate.js serve --port ${PORT}`,
    url: `http://127.0.0.1:${PORT}`,
    timeout: LONGEST_WAIT_MS,
  },
});
