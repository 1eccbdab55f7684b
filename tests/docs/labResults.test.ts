import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { expect, test } from 'vitest';
import { labDesign } from '../../lab/plan/labDesign.ts';
import { planLab } from '../../lab/plan/planLab.ts';
import { readRows } from '../../lab/release/resultTable.ts';
import { readOptions } from '../../lab/support/options.ts';
import { TARGET_OS } from '../../src/core/model/design.ts';
import { groupBy } from '../../src/core/model/groupBy.ts';
import { joinNames } from '../../src/core/rules/formatNames.ts';
import { engine } from '../../src/engine/engine.ts';
import { analyzeResilience } from '../../src/engine/resilience/analyzeResilience.ts';
import { expectGeneratedPart } from './manual.ts';

const runs = readRows(readFileSync('docs/reference/lab.md', 'utf8')).map((row) => {
  const os = Object.keys(TARGET_OS).find((id) => TARGET_OS[id] === row.system);
  const source = row.design.includes('/') ? `${row.design}.quorate.json` : row.design;
  const chosen = row.options.match(/--(?:services|without) \S+/g)?.flatMap((option) => option.split(' ')) ?? [];
  return { ...row, os, deployed: labDesign(readOptions([source, '--os', os, ...chosen], {})) };
});
const failovers = runs.filter(({ kill }) => kill !== undefined);

test('bundles and the app list the storage types that have failed over; npm run docs updates them', async () => {
  const booted = [...groupBy(failovers, ({ os }) => os)].map(([os, own]) => [
    os,
    [...new Set(own.flatMap(({ deployed }) => planLab(deployed).deployment.storageTypes))].toSorted((a, b) =>
      a < b ? -1 : 1,
    ),
  ]);
  await expect(`// Generated from docs/reference/lab.md by \`npm run docs\`.
import type { TargetOs } from './design.ts';

/** The storage types that the lab has deployed and failed over. */
export const BOOTED_STORAGE: Readonly<Partial<Record<TargetOs, readonly string[]>>> = ${JSON.stringify(Object.fromEntries(booted), null, 2)};
`).toMatchFileSnapshot('../../src/core/model/bootedStorage.ts');
});

test('the README has the results of the lab and the benchmark; npm run docs updates it', async () => {
  const booted = failovers.map(({ design }) => `\`${basename(design)}\``);
  const systems = joinNames([...new Set(failovers.map(({ system }) => system))]);
  await expectGeneratedPart(
    '../README.md',
    `- The scripts of this release [have been deployed on virtual machines, and have survived the loss of a server](docs/reference/lab.md#results), on ${systems} with ${joinNames([...new Set(booted)])}. The files for other designs and systems, and for SELinux, have only been checked offline.
- On two cores, an edit of the template \`groupware\` is [drawn](docs/reference/performance.md) in ${editTimesOf(/^groupware, Graphviz/)} ms in the Graphviz style, and in ${editTimesOf(/^groupware$/)} ms in Workbench. With 100 servers, the Graphviz style takes ${editTimesOf(/^100 servers.*Graphviz/)} ms, and Workbench ${editTimesOf(/^100 servers[^,]*$/)} ms.`,
  );
});

/** The range of the times to add, delete, fail and rename, over the designs whose titles match. */
function editTimesOf(title) {
  const times = readFileSync('docs/reference/performance.md', 'utf8')
    .split('\n')
    .map((line) => line.slice(2).split(' | '))
    .flatMap(([design, ...cells]) => (title.test(design) ? cells.slice(0, 4) : []))
    .map((cell) => Number(cell.replace(',', '')));
  return `${Math.min(...times)} to ${Math.max(...times)}`;
}

test('each outage after a kill is within a third of its estimate, or the manual gives both times', () => {
  const misses = failovers.flatMap(({ design, deployed, kill }) => {
    const [worst] = analyzeResilience(engine.analyze(deployed), 1)
      .services.filter(({ rtoSeconds }) => rtoSeconds !== null)
      .toSorted((a, b) => b.rtoSeconds - a.rtoSeconds);
    if (!worst) return [];
    const storage = worst.rtoPhases.filter(({ phase }) => !/^(?:start|locks)$/.test(phase));
    expect(kill, design).toBeGreaterThanOrEqual((storage.reduce((sum, { seconds }) => sum + seconds, 0) * 2) / 3);
    expect(kill, `${design}: a slow survivor can nearly double the outage`).toBeLessThan(worst.rtoSeconds * 2);
    if (kill <= (worst.rtoSeconds * 4) / 3) return [];
    return `\`${design}\` took ${kill} s against an RTO of ${Math.round(worst.rtoSeconds)} s`;
  });
  const manual = readFileSync('docs/reference/resilience.md', 'utf8');
  expect(manual.match(/`\S+` took \d+ s against an RTO of \d+ s/g) ?? []).toEqual(misses);
});
