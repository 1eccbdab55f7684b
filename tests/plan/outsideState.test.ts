import { describe, expect, test } from 'vitest';
import { designOf } from '../support/designOf.ts';
import { elementsOf } from '../import/findingsOf.ts';
import { AIMED } from './aimedChanges.ts';
import { withNewStorage } from './newStorage.ts';
import { patched, planOf, refusalOf, without } from './planning.ts';
import { inOrder } from './repairs.ts';
import { outcomeOf, SWEPT_DESIGNS } from './schemaEdits.ts';

const firstOf = (design, type) => elementsOf(design, type)[0];
const planEdit = (design, changes) => planOf(design, patched(design, changes));
const titlesOf = ({ steps }) => steps.map(({ title }) => title).join('\n');

const [UNMOUNT, SWITCH, MOUNT] = [/^Unmount .* external/, 'Change the Pacemaker', /^Mount .* again on the external/];

describe('external clients', () => {
  const nfs = patched(designOf('ha-nfs'), { 'export-files': { externalClients: ['10.20.1.64/28'] } });
  const withClients = (externalClients) => planEdit(nfs, { 'export-files': { externalClients } });

  test('unmount before an NFS address changes, and mount from the new one', () => {
    const plan = planEdit(nfs, { [firstOf(nfs, 'floating-address').id]: { ip: '10.20.1.11' } });
    const [unmount, , mount] = inOrder(plan, [UNMOUNT, SWITCH, MOUNT]);
    expect(unmount).toMatchObject({ impact: 'manual', hosts: ['alice', 'bob'] });
    expect(unmount.check).toMatch(/^! ss -Htn state established src 10.20.1.10:2049 /);
    expect(unmount.manualCommands).toContain('umount MOUNT_POINT');
    expect(mount.explanation).toContain('10.20.1.11:/srv/nfs/files');
  });

  test.each([
    [{ path: '/srv/nfs/other' }, 'Move the files'],
    [{ fsid: 7 }, 'Change by hand'],
  ])('unmount before an export gets %o', (fields, title) => {
    expect(inOrder(planEdit(nfs, { 'export-files': fields }), [UNMOUNT, title, MOUNT])).toHaveLength(3);
  });

  test('unmount if they lose access, but not if their subnet grows', () => {
    const plan = withClients(['10.20.1.128/28']);
    inOrder(plan, [UNMOUNT, SWITCH]);
    expect(titlesOf(plan)).not.toMatch(/^Mount .* external/m);
    expect(titlesOf(withClients(['10.20.1.64/27']))).not.toContain('external');
  });

  test('mount a GlusterFS volume again when a server gets another address', () => {
    const template = designOf('glusterfs');
    const design = patched(template, {
      [firstOf(template, 'gluster-volume').id]: { externalClients: ['10.9.0.0/24'] },
    });
    const address = elementsOf(design, 'address').find(
      (one) =>
        one.serverId === firstOf(design, 'gluster-peer').serverId &&
        one.networkId === firstOf(design, 'gluster-pool').networkId,
    );
    const plan = planEdit(design, { [address.id]: { ip: address.ip.replace(/\d+$/, '99') } });
    expect(inOrder(plan, [UNMOUNT, 'Change by hand', MOUNT])).toHaveLength(3);
  });

  test('log out of an iSCSI target that no longer admits them, or renumbers a LUN', () => {
    const [kept, barred] = ['iqn.2024-05.org.example:a', 'iqn.2024-05.org.example:b'];
    const design = patched(designOf('drbd-iscsi'), { 'service-iscsi': { allowedInitiators: [kept, barred] } });
    const [step] = inOrder(planEdit(design, { 'service-iscsi': { allowedInitiators: [kept] } }), [
      /^Log .* out/,
      SWITCH,
    ]);
    expect(step.check).toContain(`acls/${barred}/info`);
    const rawVolumes = design.elements['service-iscsi'].rawVolumes.map((row, at) => ({ ...row, lun: at + 5 }));
    inOrder(planEdit(design, { 'service-iscsi': { rawVolumes } }), [/^Log .* out/, SWITCH, /^Log .* in at/]);
  });
});

describe('SBD', () => {
  const design = designOf('san-fabrics');
  const { id } = elementsOf(design, 'fence-device').find(({ agent }) => agent === 'fence_sbd');
  const RESTART = ['Stop the cluster', 'Change by hand', 'Write the SBD header', 'Start the cluster', SWITCH];

  test('gets a header on a new disk while the cluster is stopped', () => {
    const plan = planOf(design, without(withNewStorage(design, id, 'diskIds'), 'lun-sbd'));
    const [, , header, start] = inOrder(plan, [...RESTART, 'Remove by hand: LUN']);
    expect(header.manualCommands).toContain('sbd -d /dev/mapper/new -1 40 -4 80 create');
    expect(start.check).toContain('sbd -d /dev/mapper/new list');
    expect(start.hosts).toHaveLength(3);
  });

  test('starts before the CIB relies on it, and stops only afterward', () => {
    const other = patched(design, { [id]: { agent: 'fence_scsi', diskIds: ['lun-mail', 'lun-database'] } });
    inOrder(planOf(other, design), ['Stop the cluster', 'Write the SBD header', 'Start the cluster', SWITCH]);
    const [, restart] = inOrder(planOf(design, other), [SWITCH, 'without SBD']);
    expect(restart.manualCommands).toContain('systemctl disable sbd');
  });

  test('gets a new header for other timeouts', () => {
    const [, , header] = inOrder(planEdit(design, { [id]: { watchdogTimeout: 45, sbdWait: 90 } }), RESTART);
    expect(header.manualCommands).toContain('sbd -d /dev/mapper/sbd -1 45 -4 90 create');
  });
});

describe('DRBD metadata', () => {
  const target = designOf('drbd-recovery-site');
  const pair = without(target, firstOf(target, 'drbd-remote-copy').id);
  const old = patched(pair, { [firstOf(pair, 'drbd-resource').id]: { generation: '8.4' } });

  test.each([
    ['a remote copy', () => [pair, target]],
    ['a third replica', AIMED.thirdReplica],
  ])('is tested for a free slot on each host before %s is added', (_, sides) => {
    const [first, , add] = inOrder(planOf(...sides()), [
      /on alice has 2 bitmap/,
      /on bob has 2 bitmap/,
      /^(?:Add|Change) by hand/,
    ]);
    expect(first.check).toMatch(/drbdmeta --force - v09 \S+ internal dump-md.* -ge 2/);
    expect(first.manualCommands.join()).toContain('create-md --max-peers=2');
    expect(add.explanation).toContain('create-md --max-peers=2');
  });

  test('of DRBD 8.4 is converted in a plan of its own', () => {
    expect(refusalOf(old, target)).toContain('First change only the DRBD version to 9');
    expect(inOrder(planOf(old, pair), ['Change by hand'])[0].explanation).toContain('convert the v08 metadata');
    expect(
      planOf(old, pair)
        .steps.map(({ diff }) => diff)
        .join(),
    ).toContain('/etc/drbd.d/fence-peer.sh');
  });
});

describe('a SAN', () => {
  const design = designOf('san');
  const [a, b] = elementsOf(design, 'san-controller');

  test('keeps a LUN mapped until its data has been copied', () => {
    const wwid = '360014050000000000000000000000f00';
    expect(refusalOf(design, patched(design, { 'lun-0': { wwid } }))).toContain('add a LUN with the new WWID');
    const [, both] = AIMED.otherLun();
    expect(refusalOf(design, without(both, 'lun-0'))).toContain('Keep LUN 0 mapped in this plan');
    expect(inOrder(planOf(design, both), ['Add by hand', 'Copy the data'])[0].diff).not.toMatch(/^-\s+wwid/m);
  });

  test('changes one portal at a time, with new logins', () => {
    const plan = planEdit(design, { [a.id]: { port: '10.10.1.51' }, [b.id]: { port: '10.10.2.51' } });
    const steps = plan.steps.filter(({ impact }) => impact === 'manual');
    expect(plan.steps.filter((step) => !steps.includes(step)).map(({ title }) => title)).toEqual([
      'Update /etc/systemd/system/multi-user.target.d/quorate-iscsi.conf',
    ]);
    expect(steps.map(({ title, hosts }) => [/from .* to \S+/.exec(title)[0], hosts.length])).toEqual([
      ['from 10.10.1.41:3260 to 10.10.1.51:3260', 2],
      ['from 10.10.2.41:3260 to 10.10.2.51:3260', 2],
    ]);
    expect(steps[0].manualCommands.join()).toMatch(/1.41:3260 --logout.*1.41:3260 -o delete.*1.51:3260 --login/);
    expect(steps[0].check).toMatch(/^! iscsiadm -m session.*1.41:3260.* && iscsiadm.*1.51:3260.*multipath -ll/);
  });

  test('names the values that an import lacks in the commands of a manual step', () => {
    const imported = SWEPT_DESIGNS['collected san-guests']();
    const { plan } = outcomeOf(imported, without(imported, firstOf(imported, 'san-path').id));
    const [logOut] = inOrder(plan, ['Log out of']);
    expect(logOut.manualCommands.join()).toMatch(/-T <[^>]*target[^>]*> -p /i);
    expect(logOut.explanation).toContain('values in angle brackets');
  });

  test('loses all paths when its target gets another name', () => {
    const { steps, warning } = planEdit(design, { [a.arrayId]: { targetName: 'iqn.2024-05.org.example.san:other' } });
    expect(warning).toBeDefined();
    expect(steps.map(({ title, explanation }) => explanation ?? title)).toEqual([
      expect.stringContaining('no other path'),
      expect.stringContaining('Update /etc/systemd/system/quorate-iscsi@.service'),
    ]);
  });
});
