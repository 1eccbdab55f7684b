import { describe, expect, test } from 'vitest';
import { patchElement } from '../../src/core/edits/edit.ts';
import type { Design } from '../../src/core/model/design.ts';
import type { ScenarioEvent } from '../../src/core/model/simulationState.ts';
import { engine } from '../../src/engine/engine.ts';
import { Server } from '../../src/kinds/common/index.ts';
import { productionExamples } from '../../src/templates/production/index.ts';
import { variants } from '../variants/index.ts';

const fail = (...ids: readonly string[]): ScenarioEvent[] => ids.map((elementId) => ({ type: 'fail', elementId }));

function designOf(id: string): Design {
  const template = [...engine.templates, ...productionExamples].find((candidate) => candidate.id === id);
  if (!template) throw new Error(`there is no design ${id}`);
  return engine.startFrom(template);
}

const statuses = (design: Design, events?: readonly ScenarioEvent[]): readonly string[] =>
  engine.describeState(engine.analyze(design, events)).find(({ title }) => title === 'Status')?.sentences ?? [];

const tell = (id: string, ...events: readonly ScenarioEvent[]): readonly string[] => statuses(designOf(id), events);

describe('the location of the data', () => {
  test.each([
    ['drbd-single-primary', 'alice is primary for kolab; bob is secondary and cannot read its replica.'],
    ['drbd-cross-link', 'bob is primary for imap; alice is secondary and cannot read its replica.'],
    ['drbd-dual-primary', 'alice and bob are primary for data simultaneously.'],
    [
      'drbd-tie-breaker',
      'alice is primary for mail; bob is secondary and cannot read its replica; charlie is a diskless tiebreaker.',
    ],
    ['san', 'Kolab Server 1 reaches LUN 0 over 2 of 2 paths.'],
    ['nas', 'Kolab Server 2 can access /export/kolab.'],
    ['glusterfs', 'gv0 stores a copy of its files on each of GlusterFS Node 1 and GlusterFS Node 2.'],
    [
      'gluster-arbiters',
      'files stores a copy of a subset of its files on each of GlusterFS Node 1 and GlusterFS Node 2, and metadata only on GlusterFS Node 3.',
    ],
  ])('%s: %s', (id, sentence) => expect(tell(id)).toContain(sentence));
});

test('a healthy pair is described from the data to the services', () => {
  expect(tell('drbd-single-primary')).toEqual([
    'alice is primary for kolab; bob is secondary and cannot read its replica.',
    'alice and bob have quorum in kolab.',
    'alice and bob are up.',
    'The filesystem on kolab/0 is mounted at /srv/kolab on alice; bob takes over if alice fails.',
    'LDAP, Database, IMAP, SMTP and Web are running on alice; bob takes over if alice fails.',
  ]);
});

test('after a failure it names the server that took over and the one that is down', () => {
  expect(tell('drbd-single-primary', ...fail('server-alice'))).toEqual([
    'bob is primary for kolab; alice is down.',
    'bob has quorum in kolab.',
    'alice is down.',
    'bob is up.',
    'The filesystem on kolab/0 is mounted at /srv/kolab on bob.',
    'LDAP, Database, IMAP, SMTP and Web are running on bob.',
  ]);
});

test('it reports when no server is left', () => {
  expect(tell('drbd-single-primary', ...fail('server-alice', 'server-bob'))).toEqual([
    'No server is primary for kolab; alice and bob are down.',
    'alice and bob are down.',
    'The filesystem on kolab/0 is not mounted.',
    'LDAP, Database, IMAP, SMTP and Web are stopped.',
  ]);
});

test.each<[string, ScenarioEvent[], string]>([
  ['lost its disk', fail('disk-bob-kolab'), 'bob has lost its disk.'],
  ['is missing writes', fail('network-replication'), 'bob has an outdated replica.'],
  [
    'caught up',
    [...fail('disk-bob-kolab'), { type: 'recover', elementId: 'disk-bob-kolab' }],
    'bob is secondary and cannot read its replica.',
  ],
])('a replica that %s is described as such', (_title, events, words) => {
  expect(tell('drbd-single-primary', ...events)[0]).toBe(`alice is primary for kolab; ${words}`);
});

describe('where the data is, after failures', () => {
  const unfenced = patchElement(designOf('drbd-single-primary'), 'drbd-kolab', { fencing: 'dont-care' });
  const brickless = engine.remove(designOf('glusterfs'), ['brick-1', 'brick-2']);
  const variant = (id: string): Design => variants.find((candidate) => candidate.id === id)!.design();

  test.each<[string, Design, string[], string]>([
    [
      'a primary that has lost its disk',
      variant('reactor-tie-breaker'),
      ['disk-alice-r0'],
      'alice is primary for r0 but has lost its disk and uses the data on bob; bob is secondary and cannot read its replica; charlie is a diskless tiebreaker.',
    ],
    [
      'one of two primaries that has lost its disk',
      designOf('drbd-dual-primary'),
      ['disk-bob-data'],
      'alice and bob are primary for data simultaneously; bob has lost its disk and uses the data on alice.',
    ],
    [
      'a secondary that nobody told that it is behind',
      unfenced,
      ['network-replication'],
      'alice is primary for kolab; bob has a replica that is missing writes present on alice.',
    ],
    [
      'a primary on old data',
      unfenced,
      ['network-replication', 'server-alice'],
      'bob is primary for kolab but is missing writes present on alice; alice is down.',
    ],
    [
      'the only brick that is left, while nobody writes',
      designOf('glusterfs'),
      ['server-kolab1', 'server-kolab2', 'disk-gluster2-vdb'],
      'gv0 stores a copy of its files on GlusterFS Node 1 only; the brick on GlusterFS Node 2 is down.',
    ],
    [
      'bricks that are all down',
      designOf('glusterfs'),
      ['server-gluster2', 'server-gluster1'],
      'gv0 has no complete copy of its files online; the brick on GlusterFS Node 1 is down; the brick on GlusterFS Node 2 is down and is missing writes.',
    ],
    ['a volume without bricks', brickless, [], 'Kolab Server 1 cannot access gv0.'],
    [
      'a filer that is down',
      designOf('nas'),
      ['filer-nas1'],
      'LDAP, Database, IMAP, SMTP and Web are waiting for storage on Kolab Server 1.',
    ],
    [
      'a volume out of reach',
      designOf('glusterfs'),
      ['network-storage'],
      'LDAP, Database, IMAP, SMTP and Web are waiting for storage on Kolab Server 1.',
    ],
    [
      'an outdated replica, to which nothing moves',
      designOf('drbd-single-primary'),
      ['network-replication'],
      'The filesystem on kolab/0 is mounted at /srv/kolab on alice.',
    ],
  ])('%s', (_title, design, ids, sentence) => expect(statuses(design, fail(...ids))).toContain(sentence));
});

test('a secondary that received writes is not described as their source', () => {
  const { design } = variants.find(({ id }) => id === 'reactor-three-replicas')!;
  const back: ScenarioEvent = { type: 'recover', elementId: 'server-charlie' };
  expect(statuses(design(), [...fail('server-charlie', 'network-replication'), back])).toContain(
    'No server is primary for r0; alice and bob are secondary and cannot read their replicas; charlie has a replica that is missing writes present on alice and bob.',
  );
});

test('two replicas with diverged writes are described as a split brain', () => {
  const rings = ['network-ring', 'network-replication'];
  const unfenced = patchElement(designOf('drbd-single-primary'), 'cluster-kolab', { fencing: 'off' });
  const healed = rings.map((elementId): ScenarioEvent => ({ type: 'recover', elementId }));
  const told = statuses(unfenced, [...fail(...rings), ...healed]);
  expect(told).toContain('alice and bob have written to kolab independently and refuse to reconnect (split brain).');
});

test.each(variants.map((variant) => [variant.title, variant] as const))(
  '%s: no server is left out',
  (_title, { design }) => {
    const analysis = engine.analyze(design());
    const text = statuses(analysis.design).join('\n');
    for (const server of analysis.index.all(Server)) expect(text).toContain(server.name);
    expect(text).not.toMatch(/undefined|\[object|  |\.\./);
  },
);
