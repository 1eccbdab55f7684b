import { describe, expect, test } from 'vitest';
import type { ScenarioEvent } from '../../src/core/model/simulationState.ts';
import { engine } from '../../src/engine/engine.ts';
import { reservationDesign } from '../support/fencingDesigns.ts';
import { blockingFindings, bundleText } from './inspect.ts';

describe.each(['fence_mpath', 'fence_scsi'] as const)('%s', (agent) => {
  const design = { ...reservationDesign(agent), targetOs: 'el-8' as const };

  test('has no errors', () => {
    expect(blockingFindings(design)).toEqual([]);
  });

  test.each([/cib\.xml$/, /pcs-setup\.sh$/, /crm-commands\.txt$/])('%s reserves the LUN, with unfencing', (path) => {
    const text = bundleText(design, path);
    expect(text).toContain(agent);
    expect(text).toMatch(/provides(=|" value=")unfencing/);
    expect(text).toMatch(/devices(=|" value=")\/dev\/mapper\/\w+/);
  });

  test('the fencing test unfences first and asks for a reboot', () => {
    expect(bundleText(design, /50-fencing-test\.sh$/)).toContain('test_storage_fencing kolab2');
    expect(bundleText(design, /runbook\/lib\.sh$/)).toMatch(
      /^test_storage_fencing\(\) \{\s+unfence "\$1"\s+fence "\$1"[^}]*Reboot it now/m,
    );
  });
});

test('fence_mpath gets a key for each node', () => {
  expect(bundleText(reservationDesign(), /pcs-setup\.sh$/)).toMatch(/pcmk_host_map=kolab1\S*:1;kolab2\S*:2/);
});

describe('the simulation', () => {
  const design = reservationDesign();
  const [one, two] = ['server-kolab1', 'server-kolab2'];
  const rings = (design.elements['cluster-kolab'] as unknown as { ringNetworkIds: string[] }).ringNetworkIds;
  const fail = (elementId: string): ScenarioEvent => ({ type: 'fail', elementId });
  const recover = (elementId: string): ScenarioEvent => ({ type: 'recover', elementId });
  const after = (...events: ScenarioEvent[]) => {
    const { simulation, managed } = engine.analyze(design, events);
    const mount = managed.find(({ agent }) => agent.type === 'Filesystem');
    return { ...simulation, mountedOn: simulation.placements.get(mount?.id ?? '')?.startedOn };
  };

  test('fails over after a crash', () => {
    expect(after(fail(one)).mountedOn).toEqual([two]);
  });

  test('leaves the loser of a partition powered on, without write access', () => {
    const { failed, fenced, revoked, mountedOn, steps } = after(...rings.map(fail));
    expect([failed.has(two), fenced.has(two)]).toEqual([false, false]);
    expect([...revoked]).toEqual([[two, ['lun-0']]]);
    expect(mountedOn).toEqual([one]);
    expect(steps.filter(({ text }) => text.includes('stays powered on'))).toHaveLength(1);
  });

  test('keeps the fenced node out until it is rebooted', () => {
    const repaired = [...rings.map(fail), ...rings.map(recover)];
    expect(after(...repaired, fail(one)).mountedOn ?? []).toEqual([]);
    expect(after(...repaired, fail(two), recover(two)).revoked.size).toBe(0);
    expect(after(...repaired, fail(two), recover(two), fail(one)).mountedOn).toEqual([two]);
  });

  test('moves the resources off a running node that has lost its paths', () => {
    const { revoked, mountedOn } = after(fail('san-initiator-1'));
    expect([...revoked.keys()]).toEqual([one]);
    expect(mountedOn).toEqual([two]);
  });

  test('cannot fence without access to the LUN', () => {
    const { steps } = after(fail('san-initiator-2'), fail(one));
    expect(steps.map(({ why }) => why)).toContain('reservation has lost access to LUN 0.');
  });
});
