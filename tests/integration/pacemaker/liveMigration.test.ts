import { join } from 'node:path';
import { expect, test } from 'vitest';
import { engine } from '../../../src/engine/engine.ts';
import { generator } from '../../../src/engine/generator.ts';
import { withFolder, writeBundleTo } from '../../support/writeBundle.ts';
import {
  guestAfterGuest,
  guestOnRawDrbd,
  guestsMovingTogether,
  guestsOnDrbd,
  guestsOnSan,
  guestWithAddress,
} from '../../variants/volumeVariants.ts';
import { hasTools } from '../hasTools.ts';
import { appScores, nodeIds } from './appRoles.ts';
import { openSimulator } from './simulator.ts';

test.skipIf(!hasTools('crm_simulate')).each([
  ['a shared volume group on a LUN', guestsOnSan, 'kvm1', ['p_guest_web']],
  ['a shared volume group on two primaries', guestsOnDrbd, 'alice', ['p_guest_vm0']],
  ['a dual-primary device', guestOnRawDrbd, 'alice', ['p_guest_vm0']],
  ['an exclusive volume group', guestsMovingTogether, 'kvm1', []],
  ['a LUN, with a virtual IP address', guestWithAddress, 'kvm1', []],
  ['a LUN, after a guest that restarts', guestAfterGuest(false), 'kvm1', ['p_guest_web']],
  ['a LUN, after a guest that migrates', guestAfterGuest(true), 'kvm1', ['p_guest_mail', 'p_guest_web']],
])('standby with guests on %s', (_name, make, host, migrated) => {
  withFolder((folder) => {
    const analysis = engine.analyze(make());
    writeBundleTo(folder, generator.configs(analysis));
    const simulator = openSimulator(join(folder, 'cluster/cib.xml'), nodeIds(analysis), folder);
    simulator.settle(appScores(analysis));
    simulator.settle(appScores(analysis));
    expect(simulator.standby(host).toSorted()).toEqual(migrated);
    const isReported = analysis.findings.some(({ ruleId }) => ruleId === 'common/live-migration-impossible');
    expect(isReported).toBe(migrated.length === 0 && analysis.managed.some(({ allowsMigration }) => allowsMigration));
  });
});
