import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { engine } from '../../src/engine/engine.ts';
import { RELEASE_RUNS } from './releaseRuns.ts';
import { printRow, releaseRowOf, withRow } from './resultTable.ts';

const page = readFileSync('docs/reference/lab.md', 'utf8');

const group = (outage, records) => ({
  title: '',
  checks: [
    { subject: '', observed: '', figure: { name: 'outage', value: outage } },
    { subject: '', observed: '', figure: { name: 'records', value: records } },
  ],
});

test('a row has the longest outage of each stage, and counts each record once', () => {
  const results = [
    { name: '00-preflight.sh', seconds: 60, groups: [] },
    { name: 'Update of bob', seconds: 120, groups: [group(99, 10), group(1, 500)] },
    { name: 'Update of alice', seconds: 120, groups: [group(99, 10), group(9, 500)] },
    { name: 'Fault: kill alice', seconds: 300, groups: [group(99, 10), group(31, 100), group(2, 234)] },
    { name: 'Fault: storage', seconds: 0, groups: [group(99, 10), { title: '', checks: [] }] },
  ];
  expect(printRow('drbd-single-primary', results, '1.0.0')).toBe(
    '| `drbd-single-primary` | Debian 13 | `--update` | 31 s | – | blocks | – | 9 s | 0 of 1,234 | 10 | 1.0.0 |',
  );
});

test('a new row replaces that of its template, and leaves the rest of the page alone', () => {
  const [old, next] = ['1.0.0', '1.1.0'].map((release) => printRow('nas', [], release));
  const without = withRow(page, 'nas', old).replace(`${old}\n`, '');
  expect(releaseRowOf(without, 'nas')).toBeUndefined();
  const once = withRow(without, 'nas', old);
  expect(once.replace(`${old}\n`, '')).toBe(without);
  expect(releaseRowOf(once, 'nas')).toMatchObject({ line: old, kill: undefined });
  expect(withRow(once, 'nas', next)).toBe(once.replace(old, next));
});

test('a release runs all basic templates', () => {
  expect(engine.templates.map(({ id }) => id)).toEqual(expect.arrayContaining(Object.keys(RELEASE_RUNS)));
  expect(Object.keys(RELEASE_RUNS)).toHaveLength(6);
});
