import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { engine } from '../../src/engine/engine.ts';
import { fileRuleOf, readRows, rulesOf } from './catalogueRows.ts';
import { expectGeneratedPart } from './manual.ts';
import { printManualChecks } from './printRows.ts';

const project = join(import.meta.dirname, '../..');
const rows = readRows();

test('each known mistake has one answer', () => {
  expect(rows.length).toBeGreaterThan(360);
  expect(new Set(rows.map(({ id }) => id)).size).toBe(rows.length);
});

test('answers name existing rules', () => {
  const known = new Set(engine.rules.map(({ id }) => id));
  const unknown = rows.flatMap(({ id, answer }) =>
    [rulesOf(answer), fileRuleOf(answer) ?? []].flat().flatMap((rule) => (known.has(rule) ? [] : [`${id}: ${rule}`])),
  );
  expect(unknown).toEqual([]);
});

test('answers name existing tests', () => {
  const missing = rows.flatMap(({ id, answer }) =>
    'test' in answer && !existsSync(join(project, answer.test)) ? [`${id}: ${answer.test}`] : [],
  );
  expect(missing).toEqual([]);
});

test('docs/reference/rules/manual-checks.md lists what a design cannot show; npm run docs updates it', async () => {
  await expectGeneratedPart('reference/rules/manual-checks.md', printManualChecks(rows));
});
