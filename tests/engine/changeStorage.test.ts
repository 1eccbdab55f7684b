import { describe, expect, test } from 'vitest';
import { changeStorage } from '#convert/changeStorage.ts';
import { patchElement } from '#core/edits/edit.ts';
import { sequentialIds } from '#core/edits/sequentialIds.ts';
import { printDesign } from '#core/model/printDesign.ts';
import { engine } from '#engine/engine.ts';
import { storageTypes } from '#templates/wizards/index.ts';
import { elementsOf } from '../import/findingsOf.ts';
import { bundleFiles } from '../integration/offline/validateBundle.ts';
import { converted, CONVERSIONS } from '../support/converted.ts';
import { drawnDesign } from '../support/caseDesigns.ts';
import { designOf } from '../support/designOf.ts';
import { startEditor } from '../support/editor.ts';

const typesIn = (design) =>
  Object.values(design.elements)
    .map(({ type }) => type)
    .sort((a, b) => a.localeCompare(b));

function expectConverts(design, from, to) {
  const after = converted(design, to);
  expect(engine.analyze(after).findings.filter(({ severity }) => severity === 'error')).toEqual([]);
  expect(engine.load(printDesign(after)).error).toBeUndefined();
  expect(bundleFiles(after).map(({ path }) => path)).toContain('cluster/cib.xml');
  const kept = (one) =>
    ['member', 'service', 'floating-address']
      .flatMap((type) => elementsOf(one, type))
      .map(({ id, name, dataPath, ip }) => [id, name, dataPath, ip]);
  expect(kept(after)).toEqual(kept(design));
  expect(elementsOf(after, 'service').filter(({ standbyIds }) => standbyIds.length !== 1)).toEqual([]);
  expect(() => converted(after, to)).toThrow(/already/);
  // The template has two GlusterFS servers, and a new pool has three.
  const third = from === 'glusterfs' ? ['server', 'address', 'disk', 'disk', 'gluster-peer', 'brick'] : [];
  expect(typesIn(converted(after, from))).toEqual([...typesIn(design), ...third].sort((a, b) => a.localeCompare(b)));
}

test.each(CONVERSIONS)('%s becomes %s and back, and nothing unused is left', (from, to) =>
  expectConverts(designOf(from), from, to),
);

test('the mounts of a cluster share one new array', () => {
  const design = converted(designOf('drbd-cross-link'), 'san');
  expect(['san-array', 'lun', 'drbd-resource'].map((type) => elementsOf(design, type).length)).toEqual([1, 2, 0]);
});

test.each(['nas', 'glusterfs', 'san'])('the backup and the note of the data stay on %s', (to) => {
  const design = designOf('postgresql-drbd');
  const [{ id }] = elementsOf(design, 'filesystem');
  const backedUp = patchElement(design, elementsOf(design, 'mount')[0].id, { backup: 'other-site' });
  const after = converted(patchElement(backedUp, id, { note: 'Orders' }), to);
  const { backup, sourceId } = elementsOf(after, 'mount').at(-1);
  expect([backup, after.elements[sourceId].note]).toEqual(['other-site', 'Orders']);
});

test('an arrow and a view follow the storage that replaces theirs', () => {
  const editor = startEditor(designOf('nas'));
  const [filer] = editor.all('filer');
  editor.drop('box-backup');
  editor.link(filer.name, 'Backup');
  const after = converted({ ...editor.design, view: { ...editor.design.view, selection: [filer.id] } }, 'san');
  const [{ id }] = elementsOf(after, 'san-array');
  expect(elementsOf(after, 'arrow')).toMatchObject([{ fromId: id }]);
  expect(after.view.selection).toEqual([id]);
});

test('a conversion keeps the mount options that every filesystem has, and drops those of NFS', () => {
  const design = elementsOf(designOf('nas'), 'mount').reduce(
    (changed, { id }) => patchElement(changed, id, { options: ['ro', 'timeo=600', 'nosuid'] }),
    designOf('nas'),
  );
  expect(elementsOf(converted(design, 'san'), 'mount').map(({ options }) => options)).toEqual([['ro', 'nosuid']]);
});

describe('a drawn design', () => {
  test.each(storageTypes.slice(1))('becomes $id and back', ({ id }) =>
    expectConverts(drawnDesign('pair'), 'drbd-single-primary', id),
  );

  test('keeps its disks and its resource between the modes of DRBD', () => {
    const design = drawnDesign('pair');
    const after = converted(design, 'drbd-dual-primary');
    expect(elementsOf(after, 'disk')).toEqual(elementsOf(design, 'disk'));
    expect(elementsOf(after, 'drbd-resource')[0].id).toBe(elementsOf(design, 'drbd-resource')[0].id);
  });

  test('says why a type does not apply', () => {
    const design = drawnDesign('linode');
    const [{ id: elementId }] = elementsOf(design, 'mount');
    const errors = storageTypes
      .slice(0, 2)
      .map((type) => changeStorage(engine, design, { elementId, type }, sequentialIds(design.elements)).error);
    expect(errors).toEqual([
      expect.stringContaining('at the same time'),
      expect.stringContaining('two servers, but 3'),
    ]);
  });
});
