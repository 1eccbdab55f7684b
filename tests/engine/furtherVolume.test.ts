import { describe, expect, test } from 'vitest';
import { engine } from '#engine/engine.ts';
import { Disk } from '#kinds/common/index.ts';
import { Resource, Volume } from '#kinds/drbd/index.ts';
import { resilience } from '#kinds/drbd/resilience/index.ts';
import { describeState } from '#kinds/drbd/simulation/describeState.ts';
import { volumeFacts } from '#kinds/drbd/simulation/facts.ts';
import { primariesOf } from '#kinds/drbd/simulation/primaries.ts';
import { renderDesign } from '#api/renderDesign.ts';
import { productionExamples } from '#templates/production/index.ts';
import { designOf } from '../support/designOf.ts';
import { startEditor, type TestEditor } from '../support/editor.ts';
import { sequentialIds } from '#core/edits/sequentialIds.ts';
import type { Payload } from '#core/edits/verdict.ts';
import { describeScenario } from '#core/model/describeScenario.ts';
import type { Design } from '#core/model/design.ts';

const RESOURCES = [...engine.templates, ...productionExamples].flatMap(({ id }) => {
  const design = designOf(id);
  return engine
    .analyze(design)
    .index.all(Resource)
    .map((resource) => ({ id, design, resource }));
});

function drop(design: Design, payload: Payload, targetId: string): Design {
  const verdict = engine.dropVerdict(design, payload, targetId);
  if (!verdict.ok) throw new Error(verdict.why);
  return verdict.edit(design, sequentialIds(design.elements));
}

describe.each(RESOURCES)('a disk on the line of $resource.name in $id', ({ design, resource }) => {
  const holdersIn = (one: Design) =>
    engine
      .analyze(one)
      .index.children(resource.id)
      .filter((part) => part['disks']?.length > 0);
  const expectVolume = (after: Design): Disk[] => {
    const { index } = engine.analyze(after);
    const volumes = index.by(Volume, 'resourceId', resource.id);
    expect(volumes.map(({ name }) => name)).toEqual(volumes.map((_, at) => `${resource.resourceName}/${at}`));
    const disks = holdersIn(after).map((holder) => {
      expect(holder['disks'].map(({ volumeId }) => volumeId)).toEqual(volumes.map(({ id }) => id));
      return index.find(Disk, holder['disks'].at(-1).backingId)!;
    });
    expect(disks.filter(({ id }) => design.elements[id])).toEqual([]);
    expect(new Set(disks.map(({ size }) => size)).size).toBe(1);
    expect(startEditor(after).errors()).toEqual(startEditor(design).errors());
    return disks;
  };

  test('becomes a volume, if it is from the palette', () => {
    expectVolume(drop(design, { new: 'disk-data' }, resource.id));
  });

  test('becomes a volume, if any of its servers has it', () => {
    for (const holder of holdersIn(design)) {
      const before = drop(design, { new: 'disk-data' }, holder['serverId']);
      const id = Object.keys(before.elements).find((one) => !design.elements[one])!;
      expect(expectVolume(drop(before, { move: id }, resource.id))).toContainEqual(before.elements[id]);
    }
  });
});

function withDiskOn(server: string): TestEditor {
  const editor = startEditor(designOf('drbd-cross-link'));
  if (server === 'charlie') editor.drop('server');
  editor.drop('disk-data', server);
  return editor;
}

test('a mounted disk of the primary keeps its filesystem, which can then fail over', () => {
  const editor = withDiskOn('bob');
  editor.drop('mount', 'vdb on bob');
  editor.move('vdb on bob', 'imap');
  expect(editor.all('filesystem').at(-1)).toMatchObject({ backingId: editor.find('imap/1').id });
  expect(editor.all('mount').at(-1)).toMatchObject({ standbyIds: [editor.find('alice').id] });
  expect(editor.errors()).toEqual([]);
});

test('a disk that cannot become a volume is refused with what works instead', () => {
  const editor = withDiskOn('charlie');
  const instead = 'Drop a data disk from the palette onto the line instead.';
  expect(editor.whyNotMove('vdb on charlie', 'imap')).toBe(
    `imap is stored on bob and alice, not on charlie. ${instead}`,
  );
  expect(editor.whyNotMove('Data Disk on bob', 'imap')).toMatch(/is already replicated by \w+\. Drop a data disk/);
  expect(editor.whyNotMove('OS Disk on bob', 'imap')).toContain('contains the operating system');
});

test('a volume that gets another number or resource is named after them', () => {
  const editor = withDiskOn('alice');
  editor.fill('imap/0', 'number', 1);
  editor.fill('imap/1', 'resourceId', editor.all('drbd-resource').find(({ name }) => name === 'ldap')!.id);
  expect(
    editor
      .all('drbd-volume')
      .map(({ name }) => name)
      .sort(),
  ).toEqual(['ldap/0', 'ldap/1']);
});

test('a scenario says which of two disks of one name fails', () => {
  const pair = designOf('drbd-single-primary');
  const titlesIn = (design) => {
    const { index } = engine.analyze(design);
    const disks = index.by(Disk, 'serverId', 'server-alice').filter(({ purpose }) => purpose === 'data');
    return disks.map(({ id }) => describeScenario([{ type: 'fail', elementId: id }], index)).toSorted();
  };
  expect(titlesIn(pair)).toEqual(['Data Disk (alice) fails']);
  expect(titlesIn(drop(pair, { new: 'disk-data' }, 'drbd-kolab'))).toEqual([
    'Data Disk /dev/vdb (alice) fails',
    'Data Disk /dev/vg0/kolab (alice) fails',
  ]);
});

describe('a failed disk affects only its own volume', () => {
  const design = drop(designOf('drbd-single-primary'), { new: 'disk-data' }, 'drbd-kolab');
  const { index } = engine.analyze(design);
  const volumes = index.by(Volume, 'resourceId', 'drbd-kolab');
  const servers = ['server-alice', 'server-bob'];
  const diskOf = (server, volume) =>
    index.children('drbd-kolab').find((one) => one['serverId'] === servers[server])['disks'][volume].backingId;
  const fail = (elementId) => ({ type: 'fail', elementId });
  const statesIn = ({ simulation }) =>
    volumes.map(({ id }) => servers.map((server) => volumeFacts(simulation, 'drbd-kolab', id).replicas[server].disk));
  const dataIn = ({ view, simulation }) =>
    volumes.map((one) =>
      resilience.dataStatus(one, view, (id) => (simulation.failed.has(id) ? 'data-lost' : 'available')),
    );

  test('in the state, the events and both pictures', async () => {
    const after = engine.analyze(design, [fail(diskOf(1, 0))]);
    expect(statesIn(after)).toEqual([
      ['UpToDate', 'Diskless'],
      ['UpToDate', 'UpToDate'],
    ]);
    expect(dataIn(after)).toEqual(['degraded', 'available']);
    expect(after.simulation.steps.map(({ text }) => text)).toContain('bob has lost its backing disk for kolab/0.');
    for (const style of ['docs', 'workbench']) {
      const svg = await renderDesign(design, { format: 'svg', style, fail: [diskOf(1, 0)] });
      expect(svg).toMatch(/>(Secondary|copy, no access)</);
    }
  });

  test('so that disks of two volumes on two servers lose no data, although the agent promotes neither server', () => {
    const after = engine.analyze(design, [fail(diskOf(0, 0)), fail(diskOf(1, 1))]);
    expect(statesIn(after)).toEqual([
      ['Diskless', 'UpToDate'],
      ['UpToDate', 'Diskless'],
    ]);
    expect(dataIn(after)).toEqual(['degraded', 'degraded']);
    expect(primariesOf(index.get('drbd-kolab'), after.simulation)).toEqual([]);
  });

  test('and both disks of one volume lose only that', () => {
    expect(dataIn(engine.analyze(design, [fail(diskOf(0, 1)), fail(diskOf(1, 1))]))).toEqual([
      'available',
      'data-lost',
    ]);
  });

  test('which the new primary then writes alone', () => {
    const { simulation, view } = engine.analyze(design, [fail(diskOf(0, 0))]);
    expect(simulation.steps.at(-1).text).toBe('bob writes to kolab/0 without replication.');
    expect(describeState(view)).toEqual([
      'bob is primary for kolab/0; alice has lost its disk.',
      'bob is primary for kolab/1; alice is secondary and cannot read its replica.',
    ]);
  });

  test('until it is replaced', () => {
    const after = engine.analyze(design, [fail(diskOf(0, 1)), { type: 'recover', elementId: diskOf(0, 1) }]);
    expect(dataIn(after)).toEqual(['available', 'available']);
  });

  test('and a failed server is told once', () => {
    const told = (one) => engine.analyze(one, [fail('server-alice')]).simulation.steps.map(({ text }) => text);
    expect(told(design)).toEqual(told(designOf('drbd-single-primary')));
  });
});

test.each(RESOURCES)(
  'with a further volume, $resource.name in $id survives failed servers and links as before',
  ({ design, resource }) => {
    const larger = drop(design, { new: 'disk-data' }, resource.id);
    const ids = Object.values(design.elements).flatMap(({ id, type }) =>
      ['server', 'network'].includes(type) ? id : [],
    );
    for (const elementId of ids) {
      const events = [
        { type: 'fail', elementId },
        { type: 'recover', elementId },
      ];
      for (const scenario of [events.slice(0, 1), events]) {
        const [before, after] = [design, larger].map((one) => {
          const { simulation, view } = engine.analyze(one, scenario);
          return [simulation.steps.map(({ text }) => text), describeState(view)];
        });
        expect(after).toEqual(before);
      }
    }
  },
);
