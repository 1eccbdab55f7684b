import { expect, test } from 'vitest';
import { ganeshaOnDrbd, kernelNfsOnDrbd } from '#tests/support/nfsDesigns.ts';
import { patchElement } from '#core/edits/edit.ts';
import type { Design } from '#core/model/design.ts';
import { engine } from '#engine/engine.ts';
import { generator } from '#engine/generator.ts';
import { configs } from './index.ts';

function fileOf(design: Design, path: string): readonly string[] | undefined {
  const files = generator.configs(engine.analyze(design));
  return files.find((file) => file.path === path)?.lines.map(({ text }) => text);
}

function conf(design: Design): string {
  const files = configs(engine.analyze(design).view).filter(({ hostId }) => hostId === 'server-bob');
  const lines = files.find(({ path }) => path === 'etc/ganesha/ganesha.conf')?.lines ?? [];
  return lines.map(({ text }) => text).join('\n');
}

test('the name of the NFS server resolves to its virtual IP address on every host', () => {
  for (const host of ['alice', 'bob', 'web1', 'web2']) {
    expect(fileOf(kernelNfsOnDrbd(), `hosts/${host}/etc/hosts`)).toContain('10.20.1.10 nfs1');
    expect(fileOf(kernelNfsOnDrbd(), `hosts/${host}/etc/idmapd.conf`)).toContain('Domain = example.org');
  }
});

test.each([
  ['debian-12', ['[Unit]', 'PartOf=nfs-server.service'], ['Nobody-User = nobody', 'Nobody-Group = nogroup']],
  ['el-9', undefined, []],
] as const)(
  'on %s the tracker of clients stops where the agent leaves it, and nobody is known',
  (targetOs, unit, nobody) => {
    const design = { ...kernelNfsOnDrbd(), targetOs };
    for (const host of ['alice', 'bob']) {
      expect(fileOf(design, `hosts/${host}/etc/systemd/system/nfsdcld.service.d/quorate.conf`)).toEqual(unit);
      expect(fileOf(design, `hosts/${host}/etc/idmapd.conf`)?.slice(3) ?? []).toEqual(nobody);
    }
    expect(fileOf(design, 'hosts/web1/etc/systemd/system/nfsdcld.service.d/quorate.conf')).toBeUndefined();
  },
);

test('clients mount it at boot, hard and after the network', () => {
  expect(fileOf(kernelNfsOnDrbd(), 'hosts/web1/etc/fstab')).toEqual([
    'nfs1:/srv/nfs/www /srv/www nfs4 hard,_netdev,noatime,nosuid,nfsvers=4.2 0 0',
    '/srv/www/kolab/var/www /var/www none bind,_netdev,noauto 0 0',
  ]);
});

test('the cluster manager exports, so that no host has an exports file', () => {
  for (const design of [kernelNfsOnDrbd(), ganeshaOnDrbd()]) {
    const paths = configs(engine.analyze(design).view).map(({ path }) => path);
    expect(paths).not.toContain('etc/exports');
  }
});

test.each([
  ['debian-12', 'etc/nfs.conf.d/quorate.conf'],
  ['el-8', 'etc/nfs.conf'],
] as const)('lease and grace of the kernel on %s are told in %s', (targetOs, path) => {
  const design = { ...kernelNfsOnDrbd(), targetOs };
  expect(fileOf(design, `hosts/alice/${path}`)).toEqual(['[nfsd]', 'lease-time=20', 'grace-time=25']);
  expect(fileOf(design, `hosts/web1/${path}`)).toBeUndefined();
});

test('Ganesha has the same configuration on both servers, and stores its state on the failover filesystem', () => {
  const design = ganeshaOnDrbd();
  expect(fileOf(design, 'hosts/alice/etc/ganesha/ganesha.conf')?.join('\n')).toBe(conf(design));
  expect(conf(design)).toContain('RecoveryRoot = "/srv/nfs/.nfs";\n    Server_Scope = "nfs1";');
  expect(conf(design)).toContain('Lease_Lifetime = 20;\n    Grace_Period = 25;');
  expect(fileOf(design, 'hosts/alice/etc/nfs.conf.d/quorate.conf')).toBeUndefined();
});

test('Ganesha lets in the named clients only, in the versions that are wanted', () => {
  const design = ganeshaOnDrbd();
  expect(conf(design)).toContain('Access_Type = None;\n    FSAL {\n        Name = VFS;\n    }');
  expect(conf(design)).toContain(
    'Clients = 10.20.1.51, 10.20.1.52;\n        Protocols = 4;\n        Access_Type = RW;',
  );
  expect(conf(design)).toContain('Protocols = 4;\n    Clustered = false;');
  const old = conf(patchElement(design, 'export-www', { version: '3', security: 'krb5' }));
  expect(old).toContain('Protocols = 3;\n    Clustered = false;');
  expect(old).not.toContain('NFS_KRB5');
  expect(conf(patchElement(design, 'export-www', { clientIds: [] }))).not.toContain('EXPORT');
});

test.each([
  ['beside its servers', {}, '10.20.1.51, 10.20.1.52, 198.51.100.0/24, backup.example.org'],
  ['of an export without servers', { clientIds: [] }, '198.51.100.0/24, backup.example.org'],
])('Ganesha lets in the external clients %s', (_case, fields, clients) => {
  const externalClients = ['198.51.100.0/24', 'backup.example.org'];
  const text = conf(patchElement(ganeshaOnDrbd(), 'export-www', { ...fields, externalClients }));
  expect(text.match(/(?<=Clients = ).*(?=;)/g)).toEqual([clients]);
});

test('Ganesha exports with the options of the export', () => {
  const fields = { fsid: 7, version: '3', transport: 'udp', security: 'krb5p', rootSquash: 'no_root_squash' };
  const text = conf(patchElement(ganeshaOnDrbd(), 'export-www', fields));
  expect(text.split('\n').map((line) => line.trim())).toEqual(
    expect.arrayContaining(['Export_Id = 7;', 'Transports = UDP;', 'SecType = krb5p;', 'Squash = no_root_squash;']),
  );
  expect(text).not.toMatch(/Enable_(?:UDP|NLM) = false/);
});

test.each<[string, string, Record<string, unknown>]>([
  ['a state directory with a quote', 'nfs-server', { stateDir: '/srv/nfs/"a' }],
  ['a path of two lines', 'export-www', { path: '/srv/nfs/a\nb' }],
  ['a name that ends the string', 'nfs-server', { hostName: 'a"; b' }],
])('%s is refused', (_what, id, fields) => {
  expect(() => conf(patchElement(ganeshaOnDrbd(), id, fields))).toThrow('is not valid in a configuration file');
});
