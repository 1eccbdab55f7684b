import { byStepOrder } from '#bundle/runbook/order.ts';
import { describe, expect, test } from 'vitest';
import { change, template } from '#tests/rules/designs.ts';
import { sanSharedGfs2Design } from '#tests/support/sharedVolumeDesigns.ts';
import { joinDeployments, type Deployment } from '#bundle/runbook/deployment.ts';
import type { Design, TargetOs } from '#core/model/design.ts';
import { engine } from '#engine/engine.ts';
import { generator } from '#engine/generator.ts';
import { Mount } from '#kinds/common/index.ts';
import { deploy } from './index.ts';

const san = template('san');
const linuxArray = change('san', { 'san-array': { platform: 'linux-host', authentication: 'mutual-chap' } });
/** Four paths of Fibre Channel for each server: two ports, two controllers, two fabrics that cross. */
const fibre = change('san', {
  'san-array': { transport: 'fc' },
  'san-controller-a': { port: '50:00:00:00:00:00:00:0a' },
  'san-controller-b': { port: '50:00:00:00:00:00:00:0b' },
  'san-initiator-1': { wwn: '10:00:00:90:FA:00:00:01' },
  'san-initiator-2': { wwn: '10:00:00:90:FA:00:00:02' },
});

function deployed(design: Design): Deployment {
  return joinDeployments([deploy(engine.analyze(design).view)]);
}

const titles = (design: Design, phase: string): string[] =>
  deployed(design).steps.flatMap((step) => (step.phase === phase ? [step.title] : []));

const pageOf = (design: Design): string =>
  deployed(design)
    .sections.flatMap(({ lines }) => lines.map(({ text }) => text))
    .join('\n');

describe('packages', () => {
  test.each<[TargetOs, string[]]>([
    ['debian-12', ['multipath-tools', 'open-iscsi', 'sg3-utils']],
    ['el-9', ['device-mapper-multipath', 'iscsi-initiator-utils', 'sg3_utils']],
    ['sles-15', ['multipath-tools', 'open-iscsi', 'sg3_utils']],
  ])('of %s', (targetOs, names) => {
    expect([...(deployed({ ...san(), targetOs }).packages[0]?.packages ?? [])].sort()).toEqual(names);
  });

  test('without multipathd and iSCSI, only the disk tools', () => {
    const design = change(fibre, { 'san-array': { multipath: 'off' } })();
    expect(deployed(design).packages[0]?.packages).toEqual(['sg3-utils']);
  });
});

describe('secrets', () => {
  test.each<[string, 'none' | 'chap' | 'mutual-chap', string[]]>([
    ['without CHAP', 'none', []],
    ['one way', 'chap', ['CHAP_SECRET']],
    ['both ways', 'mutual-chap', ['CHAP_SECRET', 'CHAP_SECRET_OF_ARRAY']],
  ])('%s', (_, authentication, names) => {
    const { secrets } = deployed(change('san', { 'san-array': { authentication } })());
    expect(secrets.map(({ name }) => name)).toEqual(names);
    expect(secrets.every(({ origin }) => origin.type === 'word' && origin.letters === 16)).toBe(true);
  });

  test('are those of the files', () => {
    const files = generator.configs(engine.analyze(linuxArray()));
    const text = files.flatMap(({ lines }) => lines.map((line) => line.text)).join('\n');
    for (const { name } of deployed(linuxArray()).secrets) expect(text).toContain(`CHANGE_ME_${name}`);
  });
});

describe('steps', () => {
  test('iscsid has its name before anybody logs in, and the LUN is looked for after multipathd has started', () => {
    const steps = deployed(san()).steps.filter(({ phase }) => phase === 'storage');
    expect([...steps].sort(byStepOrder).map(({ title }) => title)).toEqual([
      'Start iscsid with the configured initiator name',
      'Check that the iSCSI portals are reachable',
      'Log in to the arrays',
      'Start multipathd with the new configuration',
      'Check that kolab has 2 paths',
      'Rebuild the initramfs with the multipath and LVM settings',
    ]);
  });

  test('Fibre Channel ports are checked before any change', () => {
    const step = deployed(fibre()).steps.find(({ phase }) => phase === 'preflight');
    expect(step?.run).toContain('grep -qix 0x10000090fa000001 /sys/class/fc_host/host*/port_name');
    expect(titles(fibre(), 'storage')).toContain('Scan for Fibre Channel LUNs');
    expect(titles(fibre(), 'storage')).not.toContain('Log in to the arrays');
  });

  test('a cluster-activated volume group is created, activated and deactivated on the preferred server of its mount', () => {
    const steps = deployed(san()).steps.filter(({ phase }) => phase === 'shared-storage');
    expect(steps.map(({ title, hostIds }) => [title, hostIds])).toEqual([
      ['Create the volume group vg_kolab', ['server-kolab1']],
      ['Activate vg_kolab to create its filesystem', ['server-kolab1']],
      ['Deactivate vg_kolab so that the cluster can manage it', ['server-kolab1']],
    ]);
    expect(steps[0]?.destroys).toEqual({ name: 'kolab', what: 'Destroys all data on the LUN kolab' });
  });

  test('a shared group waits for the lock daemon that the cluster runs, and its other server joins', () => {
    const design = sanSharedGfs2Design();
    expect(titles(design, 'shared-storage')).toEqual([]);
    const steps = deployed(design).steps.filter(({ phase }) => phase === 'resources');
    expect(steps[0]?.run).toContain("wait_for 300 'pgrep -x lvmlockd'");
    const hostIds = [steps[0], steps.at(-1)].flatMap((step) => step?.hostIds ?? []);
    expect(hostIds).toEqual(['server-kolab1', 'server-kolab2']);
  });

  test('a shared group is made on the first server that the runbook visits, so that no other waits for a later one', () => {
    const design = sanSharedGfs2Design();
    const [first, second] = engine
      .analyze(design)
      .index.all(Mount)
      .map(({ id }) => id);
    if (first === undefined || second === undefined) throw new Error('GFS2 is mounted twice.');
    const order = Object.keys(design.elements).filter((id) => id !== first);
    const swapped = {
      ...design,
      elements: Object.fromEntries([...order, first].map((id) => [id, design.elements[id]!])),
    };
    expect(deployed(swapped).steps.filter(({ title }) => title.startsWith('Create the volume'))).toMatchObject([
      { hostIds: ['server-kolab1'] },
    ]);
  });

  test('with an LVM devices file, the other server imports the new group before the cluster starts', () => {
    const told = deployed({ ...san(), targetOs: 'el-9' }).steps.find(
      ({ title }) => title === 'Make vg_kolab available on this host',
    );
    expect(told).toMatchObject({ phase: 'cluster', hostIds: ['server-kolab2'] });
    expect(byStepOrder(told!, { phase: 'cluster', stage: 'corosync' })).toBeLessThan(0);
  });
});

describe('the manual prerequisites', () => {
  test('a LUN with its WWID on an array', () => {
    expect(pageOf(san())).toContain('- [ ] Map LUN 0 (2199023255552 bytes, WWID 3600140500000000000000000000000a1');
  });

  test('a Linux host makes its target, with its secrets and for its initiators only', () => {
    const page = pageOf(linuxArray());
    expect(page).toContain('run_filled san/lio-SAN_Array.sh');
    expect(page).toContain('systemctl enable rtslib-fb-targetctl');
    expect(page).toContain('Allow 10.10.1.31 to access the portal 10.10.1.41');
    expect(page).not.toContain('Allow 10.10.2.31 to access the portal 10.10.1.41');
  });

  test('each zone of Fibre Channel', () => {
    expect(pageOf(fibre())).toContain(
      '- [ ] Switch A: zone kolab1\\_Controller\\_A with the members 10:00:00:90:FA:00:00:01',
    );
  });
});

describe('the teardown', () => {
  const teardownOf = (design: Design): string =>
    deployed(design)
      .sections.filter(({ page }) => page === 'teardown')
      .flatMap(({ lines }) => lines.map(({ text }) => text))
      .join('\n');
  /** The parts that a text holds, in the order in which it holds them. */
  const orderOf = (text: string, parts: readonly string[]): readonly string[] =>
    parts.filter((part) => text.includes(part)).toSorted((a, b) => text.indexOf(a) - text.indexOf(b));

  test('gives up the volume group, the map and the sessions, in this order, on each host', () => {
    const text = teardownOf(san());
    const node = 'iscsiadm -m node -T iqn.2024-05.org.example.san:array1 -p 10.10.2.41:3260';
    for (const host of ['kolab1', 'kolab2']) {
      const parts = [
        `${host}# lsblk /dev/mapper/kolab`,
        'vgchange --systemid NAME vg_kolab',
        `${host}# multipath -f kolab`,
        `${host}# ${node} --logout`,
        `${host}# ${node} -o delete`,
        `${host}# chattr -i /srv/kolab`,
        'On the arrays',
      ];
      expect(orderOf(text, parts)).toEqual(parts);
    }
  });

  test('of Fibre Channel has zones and no sessions', () => {
    expect(teardownOf(fibre())).not.toContain('iscsiadm');
    expect(teardownOf(fibre())).toContain('On the switches, remove their zones');
    expect(teardownOf(san())).not.toContain('zones');
  });

  test('explains how to activate a shared volume group without its locks', () => {
    expect(teardownOf(sanSharedGfs2Design())).toContain('vgchange --lock-type none --lock-opt force');
  });

  test('without multipathd removes no map', () => {
    const text = teardownOf(change('san', { 'san-array': { multipath: 'off' } })());
    expect(text).not.toContain('multipath -f');
    expect(text).toContain('# lsblk /dev/disk/by-id/scsi-3600140500000000000000000000000a1');
  });

  test('unmounts and deactivates what stays on its host', () => {
    const mounts = Object.values(san().elements).filter(({ type }) => type === 'mount');
    const fixed = change('san', Object.fromEntries(mounts.map(({ id }) => [id, { standbyIds: [] }])))();
    const text = teardownOf(fixed);
    const parts = ['kolab1# umount /srv/kolab', 'kolab1# vgchange --activate n vg_kolab', 'kolab1# lsblk'];
    expect(orderOf(text, parts)).toEqual(parts);
    expect(text).not.toContain('kolab2# umount');
    expect(text).not.toContain('kolab2# chattr');
  });
});
