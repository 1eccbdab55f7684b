import { readFileSync } from 'node:fs';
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
import { TEMPLATES } from '../diagrams/drawingOf.ts';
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

test('the README counts the templates that have failed over; npm run docs updates it', async () => {
  const templates = failovers.filter(({ design }) => !design.includes('/'));
  const booted = new Set();
  const counts = [...groupBy(templates, ({ system }) => system)].map(([system, own]) => {
    const before = booted.size;
    for (const { design } of own) booted.add(design);
    return `${booted.size - before}${before > 0 ? ' more' : ''} on ${system}`;
  });
  await expectGeneratedPart(
    '../README.md',
    `- Of the ${TEMPLATES.length} templates, ${booted.size} [have been deployed on virtual machines and failed over](docs/reference/lab.md#results): ${joinNames(counts)}. The files for the other templates and systems, and for SELinux, have only been checked offline.`,
  );
});

/** Why a design took longer than its estimate. */
const LEFT_OUT = {
  'drbd-iscsi': 'the iSCSI agents, which took 25 s to start, and an initiator that retries every 6 s',
};

test('each outage after a kill is within a third of its estimate, or the manual says what that leaves out', async () => {
  const rows = failovers.flatMap(({ design, deployed, kill }) => {
    const [worst] = analyzeResilience(engine.analyze(deployed), 1)
      .services.filter(({ rtoSeconds }) => rtoSeconds !== null)
      .toSorted((a, b) => b.rtoSeconds - a.rtoSeconds);
    if (!worst) return [];
    const storage = worst.rtoPhases.filter(({ phase }) => !/^(?:start|locks)$/.test(phase));
    const [low, high] = [storage.reduce((sum, { seconds }) => sum + seconds, 0), worst.rtoSeconds];
    expect(kill, design).toBeGreaterThanOrEqual((low * 2) / 3);
    expect(kill > (high * 4) / 3, `${design}: ${kill} s against ${high} s`).toBe(design in LEFT_OUT);
    return design in LEFT_OUT ? `| \`${design}\` | ${Math.round(high)} s | ${kill} s | ${LEFT_OUT[design]} |` : [];
  });
  expect(rows).toHaveLength(Object.keys(LEFT_OUT).length);
  await expectGeneratedPart(
    'reference/resilience.md',
    `| Design | RTO | Measured | Left out |\n|---|--:|--:|---|\n${rows.join('\n')}`,
  );
});
