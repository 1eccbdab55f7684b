import { expect, test } from 'vitest';
import { changeStorage } from '../../src/convert/changeStorage.ts';
import { mountedStorageAt } from '../../src/convert/mountedStorageAt.ts';
import { sequentialIds } from '../../src/core/edits/sequentialIds.ts';
import { engine } from '../../src/engine/engine.ts';
import { planChange } from '../../src/plan/planChange.ts';
import { productionExamples } from '../../src/templates/production/index.ts';
import { storageTypes } from '../../src/templates/wizards/index.ts';
import { converted } from '../support/converted.ts';
import { designOf } from '../support/designOf.ts';
import { sample } from '../support/full.ts';
import { faultOf } from './faultOf.ts';
import { planOf, reloaded } from './planning.ts';
import { inOrder } from './repairs.ts';

/** The refusals that a conversion may get. Each says how to get a plan. */
const WAY_AROUND =
  /cannot become \w+\. Create a filesystem on new storage and make it the source of the mount\.|remove the cluster in a second plan\./;

/** On Debian 13, DRBD has a wrapper for its fence handler. */
const CASES = [...engine.templates, ...productionExamples].flatMap(({ id }) =>
  ['debian-12', 'debian-13'].flatMap((targetOs) => storageTypes.map((type) => [id, targetOs, type.id, type])),
);

const SAMPLED = new Set(
  [
    ['postgresql-drbd', 'debian-13', 'drbd-dual-primary'],
    ['drbd-dual-primary', 'debian-13', 'san'],
    ['ha-nfs', 'debian-13', 'nas'],
  ].map((one) => JSON.stringify(one)),
);

/** The results of "Change storage to…" for each different selection of mounts. */
function conversionsOf(design, type) {
  const state = engine.analyze(design);
  const selections = new Map(
    Object.keys(design.elements).map((id) => [mountedStorageAt(state, id).toSorted().join(), id]),
  );
  return [...selections.values()].flatMap(
    (elementId) => changeStorage(engine, design, { elementId, type }, sequentialIds(design.elements)).value ?? [],
  );
}

test.each(sample(CASES, ([id, targetOs, typeId]) => SAMPLED.has(JSON.stringify([id, targetOs, typeId]))))(
  '%s on %s, changed to %s, gets a plan or the way to one',
  (id, targetOs, _, type) => {
    const design = { ...designOf(id), targetOs };
    const faults = conversionsOf(design, type).flatMap((target) => {
      const { value: plan, error } = planChange({ design, isConfig: false }, reloaded(target));
      if (error) return error.problems.filter(({ message }) => !WAY_AROUND.test(message));
      if (!plan.steps.some(({ title }) => title.startsWith('Copy the data'))) return 'no copy';
      return faultOf(design, target, { outcome: 'planned', plan }) ?? [];
    });
    expect(faults).toEqual([]);
  },
);

test('the wrapper of the fence handler is deleted after the last DRBD resource', () => {
  const design = { ...designOf('postgresql-drbd'), targetOs: 'debian-13' };
  const [, , removal] = inOrder(planOf(design, converted(design, 'san')), [
    'Copy the data',
    'Complete the change',
    'Delete /etc/drbd.d/fence-peer.sh',
  ]);
  expect(removal.hosts).toEqual(['alice', 'bob']);
});

test('a mount that leaves Pacemaker is mounted on every host, after the old one has stopped', () => {
  const design = designOf('postgresql-drbd');
  const { steps } = planOf(design, converted(design, 'nas'));
  inOrder({ steps }, ['Stop resources', 'Copy the data', 'Change the Pacemaker', 'Mount /srv/pgdata', 'Complete the']);
  const mounting = steps.filter(({ title }) => title.endsWith('Mount /srv/pgdata'));
  expect(mounting.flatMap(({ hosts }) => hosts).toSorted()).toEqual(['alice', 'bob']);
});

test('a mount that enters Pacemaker is unmounted first', () => {
  const design = designOf('nas');
  const titles = ['Stop resources', 'Copy the data', 'Unmount /srv/kolab', 'Change the Pacemaker', 'Complete the'];
  expect(inOrder(planOf(design, converted(design, 'drbd-single-primary')), titles)).toHaveLength(titles.length);
});
