import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { Payload } from '../../src/core/edits/verdict.ts';
import type { Design } from '../../src/core/model/design.ts';
import { checkIntegrity } from '../../src/core/model/integrity.ts';
import { engine } from '../../src/engine/engine.ts';
import { startEditor } from '../support/editor.ts';

/** Every way in which a design breaks its own grammar. */
function faultsOf(design: Design): string[] {
  const faults = Object.values(design.elements).flatMap((element) => {
    const read = engine.catalog.get(element.type)?.schema.safeParse(element);
    return read?.success ? [] : [`${element.id}: ${read?.error.message ?? 'unknown type'}`];
  });
  const dangling = checkIntegrity(design, engine.catalog, (type) => Object.hasOwn(engine.layers, type));
  return [...faults, ...dangling.map((problem) => `${problem.place}: ${problem.message}`)];
}

function counting(): (type: string) => string {
  let count = 0;
  return (type) => `${type}-n${(count += 1)}`;
}

interface Step {
  readonly kind: number;
  readonly a: number;
  readonly b: number;
}

/** Carries out one step if its verdict allows it; the numbers pick items and elements. */
function takeStep(design: Design, { kind, a, b }: Step, newId: (type: string) => string): Design {
  const ids = Object.keys(design.elements);
  const pick = (at: number): string | undefined => ids[at % (ids.length + 1)];
  const from = pick(a);
  const to = pick(b);
  if (kind === 0 && from !== undefined) {
    const actions = engine.actions(design, from);
    return actions[b % Math.max(1, actions.length)]?.edit(design, newId) ?? design;
  }
  if (kind === 1 && from !== undefined && to !== undefined) {
    const verdict = engine.connectVerdict(design, from, to);
    return verdict.ok ? verdict.edit(design, newId) : design;
  }
  if (kind === 2 && from !== undefined && a % 5 === 0) return engine.remove(design, [from]);
  const item = engine.palette[a % engine.palette.length];
  const payload: Payload | undefined = kind === 3 && from !== undefined ? { move: from } : item && { new: item.id };
  const verdict = payload && engine.dropVerdict(design, payload, to);
  return verdict?.ok ? verdict.edit(design, newId) : design;
}

const steps = fc.array(fc.record({ kind: fc.nat({ max: 6 }), a: fc.nat({ max: 997 }), b: fc.nat({ max: 997 }) }), {
  maxLength: 40,
});

test('no sequence of drops, links, actions and deletions breaks the grammar of the design', async () => {
  await fc.assert(
    fc.property(steps, fc.nat({ max: 6 }), (taken, at) => {
      const newId = counting();
      const template = engine.templates[at];
      const start = (template && engine.fromTemplate(template.id)) ?? engine.newDesign('x');
      const end = taken.reduce((design, step) => takeStep(design, step, newId), start);
      expect(faultsOf(end)).toEqual([]);
    }),
    { numRuns: 120 },
  );
});

test('edits do not modify their input', () => {
  const design = engine.fromTemplate('drbd-single-primary') ?? engine.newDesign('x');
  const before = JSON.stringify(design);
  for (const id of Object.keys(design.elements)) {
    for (const action of engine.actions(design, id)) action.edit(design, counting());
  }
  expect(JSON.stringify(design)).toBe(before);
});

describe('every item of the palette can be dropped somewhere', () => {
  test.each(engine.palette.map((item) => [item.id]))('%s', (item) => {
    const design = engine.fromTemplate('san') ?? engine.newDesign('x');
    const filer = engine.dropVerdict(design, { new: 'filer' }, undefined);
    const full = filer.ok ? filer.edit(design, counting()) : design;
    const editor = startEditor(full);
    editor.drop('disk-data', 'Kolab Server 1');
    editor.drop('disk-data', 'Kolab Server 2');
    editor.drop('server');
    editor.drop('gluster-volume');
    const targets = [undefined, ...Object.keys(editor.design.elements)];
    expect(targets.some((id) => engine.dropVerdict(editor.design, { new: item }, id).ok)).toBe(true);
  });
});

test('an architect drags two servers into a cluster, adds data disks and drags disk to disk', () => {
  const editor = startEditor();
  editor.drop('cluster');
  editor.drop('server', 'Cluster 1');
  editor.drop('server', 'Cluster 1');
  editor.drop('disk-data', 'alice');
  editor.drop('disk-data', 'bob');
  editor.link('vdb on alice', 'vdb on bob');
  editor.act('r0', 'mount');
  editor.drop('service-imap', '/srv/r0');
  editor.drop('service-ldap', '/srv/r0');
  editor.drop('floating-address', '/srv/r0');

  expect(editor.all('server').map((server) => server.name)).toEqual(['alice', 'bob']);
  expect(editor.all('fence-device').map((device) => device.name)).toEqual(['fence_alice', 'fence_bob']);
  expect(
    editor
      .all<{ ip: string }>('address')
      .map((address) => address.ip)
      .toSorted(),
  ).toEqual(['10.1.1.31', '10.1.1.32', '10.2.1.31', '10.2.1.32', '192.0.2.31', '192.0.2.32']);
  expect(editor.all('mount')[0]).toMatchObject({ path: '/srv/r0', standbyIds: [editor.find('bob').id] });
  expect(editor.find('IMAP')).toMatchObject({ dataPath: '/srv/r0/imap', standbyIds: [editor.find('bob').id] });
  expect(editor.errors()).toEqual([]);
});

test('an architect builds GlusterFS: a pool, three servers dragged into it, and two clients', () => {
  const editor = startEditor();
  editor.drop('gluster-volume');
  for (let count = 0; count < 3; count += 1) editor.drop('server', 'GlusterFS');
  editor.drop('cluster');
  editor.drop('server', 'Cluster 1');
  editor.drop('server', 'Cluster 1');
  editor.move('gv0', 'alice');
  editor.move('gv0', 'bob');
  editor.drop('service-imap', '/srv/gv0 on alice');
  editor.drop('floating-address', 'IMAP');
  expect(editor.find('gv0')).toMatchObject({ form: 'replicate', setSize: 3 });
  expect(editor.find('IMAP')).toMatchObject({ standbyIds: [editor.find('bob').id] });
  expect(editor.errors()).toEqual([expect.stringContaining('gluster/volume-under-mail')]);
});

test('an architect builds a SAN: an array, a LUN dragged to both members of a cluster', () => {
  const editor = startEditor();
  editor.drop('cluster');
  editor.drop('server', 'Cluster 1');
  editor.drop('server', 'Cluster 1');
  editor.drop('san-array');
  editor.drop('lun', 'SAN Array');
  editor.move('LUN 0', 'alice');
  editor.move('LUN 0', 'bob');
  editor.drop('service-imap', '/srv/data0');
  editor.drop('floating-address', 'IMAP');
  expect(editor.all('mount')).toHaveLength(1);
  expect(editor.all('mount')[0]).toMatchObject({ standbyIds: [editor.find('bob').id] });
  expect(editor.all('san-path')).toHaveLength(4);
  expect(editor.errors()).toEqual([]);
});

test('an architect builds a NAS: a filer, an export dragged to both members of a cluster', () => {
  const editor = startEditor();
  editor.drop('cluster');
  editor.drop('server', 'Cluster 1');
  editor.drop('server', 'Cluster 1');
  editor.drop('filer');
  editor.drop('export', 'NAS');
  editor.move('/export/data', 'alice');
  editor.move('/export/data', 'bob');
  editor.drop('service-imap', '/srv/data on alice');
  editor.drop('floating-address', 'IMAP');
  expect(editor.all('mount')).toHaveLength(2);
  expect(editor.find('/export/data')).toMatchObject({ clientIds: [editor.find('alice').id, editor.find('bob').id] });
  expect(editor.errors()).toEqual([expect.stringContaining('nas/export-under-mail')]);
});
