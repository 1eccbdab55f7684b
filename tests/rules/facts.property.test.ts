import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { patchElement } from '../../src/core/edits/edit.ts';
import { engine } from '../../src/engine/engine.ts';
import { nearDesign } from '../arbitraries/nearDesign.ts';
import { deepFreeze } from '../support/deepFreeze.ts';
import { sampleRuns } from '../support/full.ts';
import { template } from './designs.ts';
import { factsOf, rewrittenFacts } from './rewrittenFacts.ts';

const RUNS = { numRuns: sampleRuns(3_000, 50) };

test('a fix never changes a field that describes existing hardware or data', async () => {
  await fc.assert(
    fc.property(nearDesign, (design) => {
      for (const { ruleId, fix } of engine.analyze(deepFreeze(design)).findings) {
        if (!fix) continue;
        let count = Object.keys(design.elements).length;
        const fixed = fix.edit(design, (type) => `${type}-new-${(count += 1)}`);
        expect({ ruleId, facts: rewrittenFacts(design, fixed) }).toEqual({ ruleId, facts: [] });
      }
    }),
    RUNS,
  );
});

test('fields that describe existing hardware or data are marked as facts, and listed here', () => {
  expect(
    Object.fromEntries([...factsOf].filter(([, facts]) => facts.length > 0)),
    'Add a new fact to this list',
  ).toEqual({
    server: ['memory', 'timeSync', 'nameSource', 'monitoring'],
    network: ['speed', 'roundTrip', 'mtu', 'trust'],
    disk: ['media', 'raid', 'raidDisks', 'cache', 'thinPool', 'thinPoolSize', 'content'],
    filesystem: ['size'],
    subnet: ['speed', 'roundTrip'],
    standby: ['lagSeconds', 'takeoverMinutes'],
    'drbd-remote-copy': ['lagSeconds', 'takeoverMinutes'],
    mount: ['backup'],
    box: ['availabilityPercent'],
    'floating-address': ['takeoverSeconds'],
    service: ['takeoverSeconds', 'callsBy', 'users', 'quota', 'files', 'memory', 'writeRate', 'userId'],
    'drbd-resource': ['release'],
    'fence-device': ['plugs', 'watchdogDevice'],
    'gluster-peer': ['release'],
    'gluster-volume': ['geoReplication'],
    'san-array': [
      'failoverSeconds',
      'platform',
      'raid',
      'raidDisks',
      'diskSize',
      'spares',
      'cache',
      'capacity',
      'poolAlert',
      'access',
    ],
    'san-controller': ['mtu'],
    'san-switch': ['mtu'],
    filer: ['lockState', 'raid'],
    export: ['extent', 'below'],
  });
});

test('a fact that is changed, added or removed is detected, and an option is not', () => {
  const design = template('drbd-single-primary')();
  const patched = (fields: Readonly<Record<string, unknown>>) => patchElement(design, 'server-alice', fields);
  expect(rewrittenFacts(design, patched({ timeSync: 'ntp' }))).toEqual(['server.timeSync']);
  expect(rewrittenFacts(patched({ timeSync: 'none' }), patched({ timeSync: 'ntp' }))).toEqual(['server.timeSync']);
  expect(rewrittenFacts(patched({ timeSync: 'none' }), design)).toEqual(['server.timeSync']);
  expect(rewrittenFacts(design, patched({ hostName: 'other' }))).toEqual([]);
  expect(rewrittenFacts(design, engine.remove(design, ['server-alice']))).toEqual([]);
});
