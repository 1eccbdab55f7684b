// The parts of `npm run test:full`, which can run one at a time.

import { readdirSync } from 'node:fs';

/** Filters for the other entries of a folder. Vitest does not apply `--exclude` to projects. */
function allExcept(folder, prefixes) {
  return readdirSync(new URL(`../${folder}`, import.meta.url), { withFileTypes: true })
    .map((entry) => (entry.isDirectory() ? `${entry.name}/` : entry.name))
    .filter((name) => !prefixes.some((prefix) => name.startsWith(prefix)))
    .map((name) => `${folder}/${name}`);
}

/** Folders in tests that have parts of their own. */
const LONG_UNIT = ['import/', 'invariants/', 'laws/'];

/** Paths in tests/integration that have parts of their own, with the number of slices. A sliced file uses `isInSlice`. */
const LONG = {
  'plan/': 1,
  'pacemaker/': 1,
  'reactor.test': 1,
  'variants.test': 1,
  'injection.test': 1,
  'anyDesign.test': 2,
};

/** By name: the plan of scripts/test.mjs, the arguments for its runner, and the value of QUORATE_SLICE. */
export const PARTS = {
  src: { plan: 'unit', args: ['src/', 'lab/'] },
  unit: { plan: 'unit', args: allExcept('tests', LONG_UNIT) },
  ...Object.fromEntries(LONG_UNIT.map((path) => [path.slice(0, -1), { plan: 'unit', args: [`tests/${path}`] }])),
  e2e: { plan: 'e2e', args: [] },
  daemons: { plan: 'daemons', args: [] },
  tools: { plan: 'tools', args: allExcept('tests/integration', Object.keys(LONG)) },
  ...Object.fromEntries(
    Object.entries(LONG).flatMap(([path, count]) =>
      Array.from({ length: count }, (_, at) => [
        path.replace(/\W.*/, count > 1 ? `-${at + 1}` : ''),
        { plan: 'tools', args: [`tests/integration/${path}`], slice: `${at + 1}/${count}` },
      ]),
    ),
  ),
};
