import { availableParallelism } from 'node:os';
import { defineConfig } from 'vitest/config';
import { isFull } from './tests/support/full.ts';

const INTEGRATION = 'tests/integration/**/*.test.ts';
/** Tests that mock or reload modules. Each file gets its own worker, so that no other file sees its mocks. */
const ISOLATED = '{src,lab,tests}/**/*.isolated.test.ts';

/** Integration tests that start daemons on several hosts and mostly wait for them. They run beside the others. */
const DAEMONS = [
  'anyVolume',
  'corosync',
  'corosyncPlan',
  'corosyncReload',
  'glusterClients',
  'glusterPlan',
  'glusterRunbook',
  'glusterVolume',
  'runbookCluster',
].map((name) => `tests/integration/${name}.test.ts`);

/** Files that only the full run has. Other tests of the default run use the same tools. */
const FULL_ONLY = isFull ? [] : ['anyVolume', 'glusterClients'].map((name) => `tests/integration/${name}.test.ts`);

/**
 * The engine has no state, so the files of one worker share one load of it; loading it for each file would take most of the
 * time. Vitest's default for maxWorkers leaves one core idle.
 */
const common = {
  environment: 'node',
  isolate: false,
  expect: { requireAssertions: true },
  setupFiles: ['tests/support/seed.ts'],
  maxWorkers: Math.min(availableParallelism(), 4),
  // The engine allocates many short-lived objects. A larger young generation saves most of their collections.
  execArgv: ['--max-semi-space-size=64'],
  // These only end tests that hang, so they leave room for a slow or busy machine.
  testTimeout: isFull ? 3_600_000 : 600_000,
  hookTimeout: 600_000,
};

export default defineConfig({
  test: {
    projects: [
      {
        test: {
          name: 'unit',
          include: ['src/**/*.test.ts', 'lab/**/*.test.ts', 'tests/**/*.test.ts'],
          exclude: [ISOLATED, INTEGRATION, '**/node_modules/**'],
          ...common,
        },
      },
      { test: { name: 'unit-isolated', include: [ISOLATED], ...common, isolate: true } },
      {
        test: {
          name: 'integration',
          include: [INTEGRATION],
          exclude: [...DAEMONS, ISOLATED, '**/node_modules/**'],
          ...common,
        },
      },
      { test: { name: 'daemons', include: DAEMONS, exclude: FULL_ONLY, ...common } },
    ],
  },
});
