import { join } from 'node:path';
import { expect, test } from 'vitest';
import { patchElement } from '../../../src/core/edits/edit.ts';
import type { Design } from '../../../src/core/model/design.ts';
import type { ScenarioEvent } from '../../../src/core/model/simulationState.ts';
import { engine } from '../../../src/engine/engine.ts';
import { generator } from '../../../src/engine/generator.ts';
import { Cluster, Member } from '../../../src/kinds/cluster/index.ts';
import { change } from '../../rules/designs.ts';
import { templateDesign, threeReplicaDesign } from '../../support/drbdVariants.ts';
import { addsFeature, everyNth, sample } from '../../support/full.ts';
import { SHARED_VOLUME_DESIGNS } from '../../support/sharedVolumeDesigns.ts';
import { withFolder, writeBundleTo } from '../../support/writeBundle.ts';
import { variants } from '../../variants/index.ts';
import { linkVariants } from '../../variants/linkVariants.ts';
import { placementVariants } from '../../variants/placementVariants.ts';
import { hasTools } from '../hasTools.ts';
import { appRoles, appScores, nodeIds } from './appRoles.ts';
import { followCourse } from './followCourse.ts';
import { openSimulator } from './simulator.ts';

/** The variants that the judges see and the designs of shared volumes, as far as Pacemaker moves anything in them. */
const designs: Readonly<Record<string, () => Design>> = {
  ...Object.fromEntries(variants.map(({ title, design }) => [title, design])),
  'three replicas': threeReplicaDesign,
  ...SHARED_VOLUME_DESIGNS,
};

const fail = (elementId: string): ScenarioEvent => ({ type: 'fail', elementId });
const recover = (elementId: string): ScenarioEvent => ({ type: 'recover', elementId });

const cases = Object.keys(designs).flatMap((name) => {
  const design = designs[name]?.();
  if (!design) return [];
  const { index, managed } = engine.analyze(design);
  if (managed.length === 0 || index.all(Cluster).some(({ manager }) => manager === 'drbd-reactor')) return [];
  const serverIds = index.all(Member).map((member) => member.serverId);
  return serverIds.map((serverId) => ({
    name,
    serverId,
    other: serverIds.find((id) => id !== serverId) ?? '',
    design,
  }));
});

// An odd step, so that the sample includes failures of either member of a pair.
test.skipIf(!hasTools('crm_simulate')).each(sample(cases, everyNth(101)))(
  '$name: $serverId fails, comes back, then $other fails',
  ({ design, serverId, other }) => {
    const { app, pacemaker } = followCourse(design, [fail(serverId), recover(serverId), fail(other), recover(other)]);
    expect(pacemaker).toEqual(app);
  },
);

const constrained = cases.filter(({ name }) => placementVariants.some(({ title }) => title === name));

test.skipIf(!hasTools('crm_simulate')).each(
  sample(
    constrained,
    addsFeature(({ name }) => [name]),
  ),
)('$name: $serverId fails', ({ design, serverId }) => {
  const { app, pacemaker } = followCourse(design, [fail(serverId), recover(serverId)]);
  expect(pacemaker).toEqual(app);
});

test.skipIf(!hasTools('crm_simulate')).each(sample(linkVariants, everyNth(3)))(
  '$title: links fail and recover',
  ({ design }) => {
    const [alice, bob] = ['address-alice-client', 'address-bob-client'];
    const { app, pacemaker } = followCourse(design(), [fail(alice), fail(bob), recover(alice), recover(bob)]);
    expect(pacemaker).toEqual(app);
    expect(app.map((roles) => roles['p_postgresql']?.started)).toEqual([['alice'], ['bob'], [], ['alice'], ['alice']]);
  },
);

test.skipIf(!hasTools('crm_simulate'))('a primary that loses its disk gives way to the secondary', () => {
  const { app, pacemaker } = followCourse(templateDesign('drbd-single-primary'), [
    fail('disk-alice-kolab'),
    recover('disk-alice-kolab'),
  ]);
  expect(pacemaker).toEqual(app);
});

test.skipIf(!hasTools('crm_simulate'))(
  'after a cut of the replication the secondary does not take over with old data',
  () => {
    const design = templateDesign('drbd-single-primary');
    const { app, pacemaker } = followCourse(design, [fail('network-replication'), fail('server-alice')]);
    expect(pacemaker).toEqual(app);
    const { simulation } = engine.analyze(design, [fail('network-replication'), fail('server-alice')]);
    expect(simulation.placements.get('p_drbd_kolab')?.promotedOn).toEqual([]);
  },
);

test.skipIf(!hasTools('crm_simulate'))(
  'with resource-only, a rival primary that loses the replication link is demoted, and its services move',
  () => {
    const design = patchElement(templateDesign('drbd-dual-primary'), 'drbd-data', {
      networkIds: ['network-replication'],
      fencing: 'resource-only',
    });
    const { app, pacemaker } = followCourse(design, [fail('network-replication'), recover('network-replication')]);
    expect(pacemaker).toEqual(app);
  },
);

test.skipIf(!hasTools('crm_simulate'))(
  'a rival primary whose suspended filesystem cannot be unmounted is fenced',
  () => {
    const design = patchElement(templateDesign('drbd-dual-primary'), 'drbd-data', {
      networkIds: ['network-replication'],
    });
    withFolder((folder) => {
      const healthy = engine.analyze(design);
      const cut = engine.analyze(design, [fail('network-replication')]);
      writeBundleTo(folder, generator.configs(healthy));
      const simulator = openSimulator(join(folder, 'cluster/cib.xml'), nodeIds(healthy), folder);
      simulator.settle(appScores(healthy));
      simulator.settle(appScores(healthy));
      simulator.failStop(appScores(cut), 'p_fs_data', 'bob');
      const roles = simulator.settle(appScores(cut));
      expect(simulator.fenced()).toEqual(['bob']);
      expect(roles).toMatchObject(appRoles(cut));
    });
  },
);

test.skipIf(!hasTools('crm_simulate'))('the last of three members has no quorum and stops everything', () => {
  const design = threeReplicaDesign();
  const events = [fail('server-alice'), fail('server-bob')];
  withFolder((folder) => {
    const healthy = engine.analyze(design);
    writeBundleTo(folder, generator.configs(healthy));
    const simulator = openSimulator(join(folder, 'cluster/cib.xml'), nodeIds(healthy), folder);
    simulator.settle(appScores(healthy));
    simulator.crash('alice');
    simulator.setQuorum(false);
    const last = appRoles(engine.analyze(design, events));
    // Pacemaker cannot know that bob is dead, as it may not fence him; what ran there stays in its books.
    const onCharlie = Object.values(simulator.crash('bob')).flatMap(({ started }) =>
      started.filter((h) => h === 'charlie'),
    );
    expect(onCharlie).toEqual([]);
    expect(simulator.fenced()).toEqual([]);
    expect(Object.values(last).flatMap(({ started }) => started)).toEqual([]);
  });
});

test.skipIf(!hasTools('crm_simulate'))('a service stays with its log on a second DRBD resource', () => {
  const design = change('drbd-cross-link', {
    'service-database': { logPath: '/srv/imap/binlog' },
    'mount-bob-srv-imap': { serverId: 'server-alice', standbyIds: ['server-bob'] },
    'drbd-imap-alice': { role: 'primary' },
    'drbd-imap-bob': { role: 'secondary' },
    'service-imap': null,
    'service-smtp': null,
  })();
  const events = [fail('disk-alice-imap'), recover('disk-alice-imap'), fail('server-bob')];
  const { app, pacemaker } = followCourse(design, events);
  expect(pacemaker).toEqual(app);
  for (const roles of app) {
    expect(roles['p_database']?.started).toHaveLength(1);
    expect(roles['p_drbd_imap']?.promoted).toEqual(roles['p_database']?.started);
  }
});
