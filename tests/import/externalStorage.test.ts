import { describe, expect, test } from 'vitest';
import { removeSourceText } from '#engine/keptValues.ts';
import { engine } from '#engine/engine.ts';
import { bundle } from '../../src/api/index.ts';
import { simulateDesign } from '../../src/api/simulateDesign.ts';
import { patchElement } from '../../src/core/edits/edit.ts';
import { planChange } from '../../src/plan/planChange.ts';
import { elementsOf } from './findingsOf.ts';
import { completed, importedCluster, importFiles } from './runningCluster.ts';

const CLUSTER = `node 1: oak utilization cpu=2
node 2: elm utilization cpu=2
primitive fence stonith:fence_virsh params ip=10.3.0.1 pcmk_host_list="oak elm"
`;

function simulate(files: Readonly<Record<string, string>>, lost?: string) {
  const { design } = importFiles(files);
  const fail = elementsOf(design, 'server').flatMap(({ id, name }) => (name === lost ? id : []));
  const { report, caveats, placements } = simulateDesign(design, { fail });
  const running = placements.flatMap(({ name, serverIds }) => (serverIds.length > 0 ? name : []));
  return { report, running, caveats: caveats.map(({ message }) => message) };
}

describe('a mount of a type that is not modeled', () => {
  const MOUNTS = [
    ['//files/share', 'cifs'],
    ['mon1:6789,mon2:6789:/share', 'ceph'],
    ['10.2.0.9@tcp:/share', 'lustre'],
  ];
  const CAVEATS = [expect.stringContaining('The storage of /srv/share is not modeled')];

  test.each(MOUNTS)('fails over in a cluster, with a caveat: %s', (device, type) => {
    const crm = `${CLUSTER}primitive fs Filesystem params device="${device}" directory=/srv/share fstype=${type}
primitive web systemd:nginx\ngroup site fs web\nlocation home site 100: oak\n`;
    const { report, caveats } = simulate({ crm }, 'oak');
    expect(report).toContain('web is running on elm');
    expect(report).toContain('elm contains /srv/share (read-write)');
    expect(caveats).toEqual(CAVEATS);
  });

  test.each([...MOUNTS, ['/dev/sdc', 'btrfs']])('is imported from fstab, with a caveat: %s', (device, type) => {
    const { report, caveats } = simulate({ 'hosts/oak/etc/fstab': `${device} /srv/share ${type} defaults 0 0\n` });
    expect(report).toContain('External storage is mounted at /srv/share on oak.');
    expect(caveats).toEqual(CAVEATS);
  });

  test('in fstab does not block a bundle, which does not mount it', async () => {
    const fstab = '//files/share /srv/share cifs guest 0 0\n';
    const files = await bundle(completed(importedCluster({ 'hosts/oak/etc/fstab': fstab })));
    const mentions = files.filter(({ content }) => Buffer.from(content).toString().includes('/srv/share'));
    expect(mentions.map(({ path }) => path).filter((path) => /fstab|\.(?:sh|ya?ml|xml|mount)$/.test(path))).toEqual([]);
  });

  test.each(['isUnmanaged', ''])('in fstab stays external without its source line (missing key: "%s")', (missing) => {
    const design = importedCluster({ 'hosts/oak/etc/fstab': '//files/share /srv/share cifs guest 0 0\n' });
    const stored = JSON.parse(JSON.stringify(design, (key, value) => (key && key === missing ? undefined : value)));
    expect(engine.analyze(removeSourceText(stored)).findings.map(({ ruleId }) => ruleId)).not.toContain(
      'common/mount-without-source',
    );
  });

  test('in fstab does not change a plan', () => {
    const stepsWith = (files) => {
      const design = importedCluster(files);
      const target = patchElement(design, elementsOf(design, 'cluster')[0]!.id, { stickiness: 500 });
      return planChange({ design, isConfig: false }, target).value.steps.map(({ title }) => title);
    };
    const steps = stepsWith({ 'hosts/oak/etc/fstab': '//files/share /srv/share cifs guest 0 0\n' });
    expect(steps).not.toEqual([]);
    expect(steps).toEqual(stepsWith({}));
  });

  test('is imported from the output of mount', () => {
    const paste = 'root@oak:~# mount\n//files/share on /srv/share type cifs (rw,vers=3.1.1)\n';
    expect(simulate({ paste }).caveats).toEqual(CAVEATS);
  });

  test('is left out if it is removable media', () => {
    const fstab = '/dev/sda1 / ext4 defaults 0 1\n/dev/sr0 /media/cdrom udf,iso9660 user,noauto 0 0\n';
    expect(simulate({ 'hosts/oak/etc/fstab': fstab })).toMatchObject({ running: [], caveats: [] });
  });
});

describe('too little capacity', () => {
  const withPriority = (priority: number) => ({
    crm: `${CLUSTER}primitive first Dummy utilization cpu=2
primitive second Dummy meta priority=${priority} utilization cpu=2
property placement-strategy=utilization\nlocation a first 50: oak\nlocation b second 50: elm\n`,
  });

  test('stops the resource with the lower priority, without a caveat', () => {
    expect(simulate(withPriority(5), 'elm')).toMatchObject({ running: ['second'], caveats: [] });
  });

  test('keeps the running resource if the priorities are equal, with a caveat', () => {
    expect(simulate(withPriority(0), 'oak')).toMatchObject({
      running: ['second'],
      caveats: [expect.stringContaining('compete for the capacity')],
    });
  });
});
