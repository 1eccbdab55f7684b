import { describe, expect, test } from 'vitest';
import { change } from '#tests/rules/designs.ts';
import { ganeshaOnDrbd, kernelNfs3OnDrbd, kernelNfsOnDrbd } from '#tests/support/nfsDesigns.ts';
import { joinDeployments, type Deployment } from '#bundle/runbook/deployment.ts';
import { patchElement } from '#core/edits/edit.ts';
import type { Design, TargetOs } from '#core/model/design.ts';
import { engine } from '#engine/engine.ts';
import { generator } from '#engine/generator.ts';
import { deploy } from './index.ts';

function deployed(design: Design): Deployment {
  return joinDeployments([deploy(engine.analyze(design).view)]);
}

describe('packages', () => {
  test.each<[TargetOs, readonly string[], readonly string[]]>([
    ['debian-12', ['nfs-kernel-server', 'psmisc'], ['nfs-common']],
    ['el-9', ['nfs-utils', 'psmisc'], ['nfs-utils']],
    ['sles-15', ['nfs-kernel-server', 'psmisc'], ['nfs-client']],
  ])('of %s', (targetOs, server, client) => {
    const { packages } = deployed({ ...kernelNfsOnDrbd(), targetOs });
    const of = (hostId: string) =>
      packages.filter(({ hostIds }) => hostIds.includes(hostId)).flatMap((need) => need.packages);
    expect(of('server-alice')).toEqual(server);
    expect(of('server-bob')).toEqual(server);
    expect(of('server-web1')).toEqual(client);
  });

  test('Ganesha comes with its module for local filesystems', () => {
    const { packages } = deployed(ganeshaOnDrbd());
    expect(packages.find(({ hostIds }) => hostIds.includes('server-bob'))?.packages).toContain('nfs-ganesha-vfs');
  });
});

describe('ports', () => {
  const clients = ['10.20.1.51', '10.20.1.52'];

  test('NFS 4 needs one, on each server that may serve, for its clients only', () => {
    expect(deployed(kernelNfsOnDrbd()).ports.map(({ hostId, ports, from }) => [hostId, ports, from])).toEqual([
      ['server-alice', '2049', clients],
      ['server-bob', '2049', clients],
    ]);
  });

  test('the helpers of NFS 3 are where the files put them', () => {
    const { ports } = deployed(kernelNfs3OnDrbd());
    const open = new Set(ports.filter(({ protocol }) => protocol === 'udp').map((port) => port.ports));
    expect([...open]).toEqual(['111', '20048', '32803', '662']);
    const files = generator.configs(engine.analyze(kernelNfs3OnDrbd()));
    const conf = files.find(({ path }) => path === 'hosts/bob/etc/nfs.conf.d/quorate.conf');
    expect(conf?.lines.map(({ text }) => text).join('\n')).toContain('[mountd]\nport=20048\n[lockd]\nport=32803\n');
  });

  test('none is opened to everybody where there are no clients', () => {
    const ports = deployed(patchElement(kernelNfsOnDrbd(), 'export-www', { clientIds: [] })).ports;
    expect(ports.map(({ from }) => from)).toEqual([[], []]);
  });
});

describe('steps', () => {
  test.each([
    ['nfs-server', kernelNfsOnDrbd()],
    ['nfs-ganesha', ganeshaOnDrbd()],
  ])('%s is left to the cluster', (unit, design) => {
    const step = deployed(design).steps.find(
      ({ title }) => title === `Disable ${unit} at boot (managed by the cluster)`,
    );
    expect(step?.run).toBe(`systemctl disable ${unit}`);
    expect(step?.hostIds).toEqual(['server-alice', 'server-bob']);
  });

  test('a running NFS server is stopped only after confirmation', () => {
    const { steps } = deployed(kernelNfsOnDrbd());
    const step = steps.find(({ title }) => title === 'Stop nfs-server until the cluster starts it');
    expect(step?.destroys?.name).toBe('nfs-server');
    expect(steps.filter(({ phase, run }) => phase === 'files' && /systemctl .*(stop|--now)/.test(run))).toEqual([step]);
  });

  test('the exported directories are made in the filesystem, between its making and the first start', () => {
    const step = deployed(kernelNfsOnDrbd()).steps.find(
      ({ title }) => title === 'Create the exported directories in /srv/nfs',
    );
    expect(step).toMatchObject({ phase: 'shared-storage', hostIds: ['server-alice'] });
    expect(step?.run).toContain(
      'mount /dev/drbd0 "$point"\n  # shellcheck disable=SC2174\n  mkdir -p --mode=1777 "$point"/www/kolab\n  mkdir -p "$point"/www\n  umount "$point"',
    );
    expect(step?.run).toContain('mkdir -p /srv/nfs/www\n');
  });

  test('the whole mount needs no directory', () => {
    const design = patchElement(kernelNfsOnDrbd(), 'export-www', { path: '/srv/nfs', rootSquash: 'no_root_squash' });
    expect(deployed(design).steps.map(({ title }) => title)).not.toContain(
      'Create the exported directories in /srv/nfs',
    );
  });

  test('a mount is checked before services use it, and at the end', () => {
    const looks = deployed(kernelNfsOnDrbd()).steps.filter(({ title }) => /is mounted with NFS/.test(title));
    expect(new Set(looks.map(({ phase, stage }) => `${phase} ${stage}`))).toEqual(
      new Set(['clients client-access', 'verify nfs-access']),
    );
  });

  test('if root is squashed, the directory of each service must be created on the filer', () => {
    const page = (rootSquash: 'root_squash' | 'no_root_squash'): string =>
      (deployed(change('nas', { 'export-kolab': { rootSquash } })()).sections ?? [])
        .flatMap(({ lines }) => lines.map(({ text }) => text))
        .join('\n');
    expect(page('root_squash')).toMatch(/Create the directory `\/[^`]*\/imap` with the mode 1777/);
    expect(page('no_root_squash')).not.toContain('Create the directory');
  });
});
