import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { BOOTED_STORAGE } from '../../src/bundle/runbook/printLabStatus.ts';
import { engine } from '../../src/engine/engine.ts';
import { labDesign } from '../plan/labDesign.ts';
import { planLab } from '../plan/planLab.ts';
import { RELEASE_OS, RELEASE_RUNS } from './releaseRuns.ts';
import { printRow, readRows, withRow } from './resultTable.ts';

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
  ];
  expect(printRow('drbd-single-primary', results, 'abc12345')).toBe(
    '| `drbd-single-primary` | `--update` | 31 s | – | – | 9 s | 0 of 1,234 | 10 | abc12345 |',
  );
});

test('a new row replaces that of its template, and leaves the rest of the page alone', () => {
  const once = withRow(withRow(page, 'nas', '| `nas` | old |'), 'san', '| `san` | new |');
  const twice = withRow(once, 'nas', '| `nas` | new |');
  expect(twice).toBe(once.replace('| old |', '| new |'));
  expect(twice).toContain('| `san` | new |\n| `nas` | new |\n');
  expect(readRows(twice).get('nas')).toBe('| `nas` | new |');
  expect(twice.slice(twice.indexOf('## What a run does'))).toBe(page.slice(page.indexOf('## What a run does')));
});

test('a release runs all basic templates', () => {
  expect(engine.templates.map(({ id }) => id)).toEqual(expect.arrayContaining(Object.keys(RELEASE_RUNS)));
  expect(Object.keys(RELEASE_RUNS)).toHaveLength(6);
});

test('bundles call only those storage types booted that the lab page has a run for', () => {
  const others = [...page.matchAll(/^\| `([\w/-]+)`[^|]*\| Debian (\d+) \|/gm)].map(([, name, version]) => [
    name.includes('/') ? `${name}.quorate.json` : name,
    `debian-${version}`,
  ]);
  const runs = [...[...readRows(page).keys()].map((name) => [name, RELEASE_OS]), ...others];
  const booted = {};
  for (const [source, os] of runs) {
    const { storageTypes } = planLab(labDesign({ source, os, services: undefined })).deployment;
    booted[os] = [...new Set([...(booted[os] ?? []), ...storageTypes])].sort((a, b) => (a < b ? -1 : 1));
  }
  expect(BOOTED_STORAGE).toEqual(booted);
});
