import { availableParallelism } from 'node:os';
import { setFlagsFromString } from 'node:v8';
import { defineConfig } from 'vitest/config';
import { isFull } from './tests/support/full.ts';
import { LONGEST_WAIT_MS } from './tests/support/longestWait.ts';
import { plainExports } from './tests/support/plainExports.ts';
import { COLLECT_LESS, OPTIMIZE_LESS } from './tests/support/v8Flags.ts';

setFlagsFromString(OPTIMIZE_LESS.join(' '));

const INTEGRATION = 'tests/integration/**/*.test.ts';
/** Tests that mock or reload modules. Each file gets its own worker, so that no other file sees its mocks. */
const ISOLATED = '{src,lab,tests}/**/*.isolated.test.ts';

/**
 * The unit tests of `npm test`, with the checks that name a forgotten step of a new rule or field. The other files of `tests` are the project `engine`.
 */
const UNIT = [
  '{src,lab}/**/*.test.ts',
  'tests/{browsers,compatibility,docs}/*.test.ts',
  'tests/engine/{golden,kindContract}.test.ts',
  'tests/rules/{catalogue,facts.property}.test.ts',
];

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

/** Files that only the full run has. Other tests of the default run use the same tools, except LibreOffice. */
const FULL_ONLY = isFull
  ? []
  : ['anyVolume', 'glusterClients', 'libreOffice', 'sharedCheckers'].map((name) => `tests/integration/${name}.test.ts`);

/**
 * The engine has no state, so the files of one worker share one load of it; loading it for each file would take most of the
 * time. Vitest's default for maxWorkers leaves one core idle.
 */
const common = {
  environment: 'node',
  isolate: false,
  // At level 0, Bash takes the socket that Node.js gives it for a remote login, and reads ~/.bashrc.
  env: { SHLVL: '1' },
  // Each module is compiled once for all projects and stages.
  fsModuleCache: true,
  expect: { requireAssertions: true, poll: { timeout: LONGEST_WAIT_MS } },
  setupFiles: ['tests/support/seed.ts'],
  maxWorkers: Math.min(availableParallelism(), 4),
  execArgv: [...OPTIMIZE_LESS, ...COLLECT_LESS],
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
          include: UNIT,
          exclude: [ISOLATED],
          ...common,
          setupFiles: [...common.setupFiles, 'tests/support/freshStores.ts'],
        },
      },
      {
        test: { name: 'engine', include: ['tests/**/*.test.ts'], exclude: [...UNIT, ISOLATED, INTEGRATION], ...common },
      },
      {
        test: {
          name: 'components',
          include: ['tests/components/*.test.tsx'],
          ...common,
          environment: './tests/components/environment.ts',
        },
      },
      { test: { name: 'isolated', include: [ISOLATED], ...common, isolate: true } },
      {
        test: {
          name: 'integration',
          include: [INTEGRATION],
          exclude: [...DAEMONS, ...FULL_ONLY, ISOLATED, '**/node_modules/**'],
          ...common,
          // The tools also wait.
          maxWorkers: common.maxWorkers + 1,
          sequence: { groupOrder: 1 },
        },
      },
      {
        test: {
          name: 'daemons',
          include: DAEMONS,
          exclude: FULL_ONLY,
          ...common,
          // Each poll starts processes on a host.
          expect: { ...common.expect, poll: { interval: 400 } },
          maxWorkers: 3,
          sequence: { groupOrder: 2 },
        },
      },
    ].map((project) => ({ ...project, plugins: [plainExports] })),
  },
});
