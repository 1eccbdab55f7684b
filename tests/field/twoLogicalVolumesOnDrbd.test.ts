import { expect, test } from 'vitest';
import { engine } from '../../src/engine/engine.ts';
import { logicalVolumesOn } from '../../src/kinds/common/model/storage/logicalVolumes.ts';
import { createBuilder } from '../../src/templates/builder.ts';
import { change, template } from '../rules/designs.ts';
import { guestsOnSan, twoVolumesOnDrbd } from '../variants/volumeVariants.ts';

const errorsOf = (design) =>
  engine
    .analyze(design)
    .findings.filter(({ severity }) => severity === 'error')
    .map(({ ruleId }) => ruleId);
const devicesOf = (design) =>
  engine
    .analyze(design)
    .managed.flatMap(({ parameters, isAuxiliary }) => (isAuxiliary ? [] : (parameters.device ?? [])));

test('the cluster mounts two logical volumes of one group, which move together', () => {
  const design = twoVolumesOnDrbd();
  expect(errorsOf(design)).toEqual([]);
  expect(devicesOf(design)).toEqual(['/dev/vg_shares/data', '/dev/vg_shares/projects']);
  const { managed, simulation } = engine.analyze(design, [{ type: 'fail', elementId: 'server-alice' }]);
  const members = managed.filter(
    ({ agent, isAuxiliary }) => !isAuxiliary && ['Filesystem', 'LVM-activate'].includes(agent.type),
  );
  expect(members.map(({ id, form }) => [form.group, simulation.placements.get(id).startedOn])).toEqual(
    Array.from({ length: 3 }, () => ['g_kolab', ['server-bob']]),
  );
});

test('two filesystems on a device without a volume group are still an error', () => {
  expect(errorsOf(change(twoVolumesOnDrbd, { 'drbd-kolab-volume-0': { volumeGroup: undefined } })())).toContain(
    'common/storage-used-twice',
  );
});

test('the editor adds the volume group, the logical volume and its mount in one step', () => {
  let count = 0;
  const build = createBuilder(engine, template('drbd-single-primary')(), (type) => `${type}-${(count += 1)}`);
  build.act('drbd-kolab-volume-0', 'add-logical-volume');
  build.act('drbd-kolab-volume-0', 'add-logical-volume');
  build.act('drbd-kolab-volume-0', 'add-guest');
  expect(errorsOf(build.design)).toEqual([]);
  expect(devicesOf(build.design).toSorted()).toEqual(
    ['data', 'vol02', 'volume'].map((name) => `/dev/vg_kolab_0/${name}`),
  );
  const groups = engine.analyze(build.design).managed.flatMap(({ form }) => form.group ?? []);
  expect(new Set(groups).size).toBe(1);
});

test.each([
  ['one unnamed filesystem', {}],
  ['two unnamed filesystems', { logicalVolume: undefined }],
])('with %s, the order of the filesystems does not change their devices', (_, fields) => {
  const withOrder = (order) => change(twoVolumesOnDrbd, { 'filesystem-projects': { ...fields, order } })();
  expect(devicesOf(withOrder(-1)).toSorted()).toEqual(devicesOf(withOrder(99)).toSorted());
});

test('deleting a guest does not give its unnamed volume to another', () => {
  const rawVolumes = [{ storageId: 'lun-guests' }];
  const namesOf = (web) => {
    const { index } = engine.analyze(change(guestsOnSan, { 'guest-web': web, 'guest-mail': { rawVolumes } })());
    return logicalVolumesOn('lun-guests', index).find(({ ownerId }) => ownerId === 'guest-mail').name;
  };
  expect(namesOf(null)).toBe(namesOf({ rawVolumes }));
});
