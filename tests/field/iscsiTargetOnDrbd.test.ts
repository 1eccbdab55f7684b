import { describe, expect, test } from 'vitest';
import { simulateDesign } from '../../src/api/simulateDesign.ts';
import type { Design } from '../../src/core/model/design.ts';
import { engine } from '../../src/engine/engine.ts';
import { createBuilder } from '../../src/templates/builder.ts';
import { change, onTarget } from '../rules/designs.ts';
import { iscsiDesign, logicalVolumeLuns, LUN_VOLUME, targetWith } from '../variants/iscsiVariants.ts';
import { deploy } from '../../src/kinds/common/generate/runbook/index.ts';

const status = (design: Design, ...fail: string[]): string => simulateDesign(design, { fail }).report.split('\n\n')[0];
const membersOf = (design: Design) =>
  engine
    .analyze(design)
    .managed.flatMap((one) => (one.form.type === 'member' ? [{ ...one, rank: one.form.rank }] : []))
    .sort((a, b) => a.rank - b.rank);
const serialsOf = (design: Design) => membersOf(design).flatMap(({ parameters }) => parameters['scsi_sn'] ?? []);

describe('the simulation', () => {
  test('moves the target to the survivor', () => {
    expect(status(iscsiDesign(), 'alice')).toContain('iSCSI target is running on bob');
  });

  test('does not run it without its disks', () => {
    const disks = Object.values(iscsiDesign().elements).filter((one) => 'purpose' in one && one.purpose === 'data');
    expect(disks).toHaveLength(2);
    expect(status(iscsiDesign(), ...disks.map(({ id }) => id))).toContain('iSCSI target is stopped');
  });
});

describe('the resources', () => {
  test('the address starts after all LUNs, and the port block encloses both', () => {
    const names = membersOf(logicalVolumeLuns()).map(({ agent, parameters }) =>
      [agent.type, parameters['action'] ?? parameters['path'] ?? []].flat().join(' '),
    );
    expect(names).toEqual([
      'LVM-activate',
      'portblock block',
      'iSCSITarget',
      'iSCSILogicalUnit /dev/vg_luns/mail',
      'iSCSILogicalUnit /dev/vg_luns/files',
      'IPaddr2',
      'portblock unblock',
    ]);
  });

  test('a serial number outlasts a new name and the removal of another LUN, and differs between targets', () => {
    const [first, second] = serialsOf(logicalVolumeLuns());
    const rawVolumes = [{ storageId: LUN_VOLUME, logicalVolume: 'files', lun: 4 }];
    expect(first).not.toBe(second);
    expect(serialsOf(change(logicalVolumeLuns, { 'service-iscsi': { name: 'SAN', rawVolumes } })())).toEqual([second]);
    expect(serialsOf(targetWith({ iqn: 'iqn.2026-01.org.example:b' })())).not.toEqual(serialsOf(iscsiDesign()));
  });
});

describe('the runbook', () => {
  test.each([
    ['debian-12', 'targetcli-fb', 'rtslib-fb-targetctl'],
    ['el-9', 'targetcli', 'target'],
    ['sles-15', 'targetcli-fb', 'target'],
  ] as const)('on %s installs %s and disables %s', (targetOs, name, unit) => {
    const { packages = [], steps = [] } = deploy(engine.analyze(onTarget(targetOs, iscsiDesign)()).view);
    expect(packages.flatMap((need) => need.packages)).toContain(name);
    expect(steps.map(({ run }) => run)).toContain(`systemctl disable ${unit}`);
  });

  test.each(['client', 'storage'])('opens the port to the %s network of the address only', (purpose) => {
    const { ports } = deploy(engine.analyze(change(iscsiDesign, { 'network-client': { purpose } })()).view);
    const open = { ports: '3260', from: ['192.0.2.0/24'] };
    expect(ports).toMatchObject([open, open]);
  });
});

test('a target that is dropped onto a DRBD volume exports it from both servers, under a fixed name', () => {
  let count = 0;
  const bare = engine.remove(iscsiDesign(), ['service-iscsi']);
  const build = createBuilder(engine, bare, (type) => `${type}-${(count += 1)}`);
  const target = build.drop('service-iscsi', LUN_VOLUME);
  build.link('floating-address-192-0-2-10', target);
  expect(build.design.elements[target]).toMatchObject({
    serverId: 'server-alice',
    standbyIds: ['server-bob'],
    iqn: 'iqn.2026-01.org.example:iscsi-target',
    rawVolumes: [{ storageId: LUN_VOLUME, lun: 0 }],
  });
  const serious = engine.analyze(build.design).findings.filter(({ severity }) => severity !== 'info');
  expect(serious.map(({ ruleId }) => ruleId)).toEqual(['common/iscsi-initiators-missing']);
});
