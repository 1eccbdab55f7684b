import { describe, expect, test } from 'vitest';
import type { Design } from '../../src/core/model/design.ts';
import { engine } from '../../src/engine/engine.ts';
import { findDifferences } from '../../src/engine/findDifferences.ts';
import type { Format } from '../../src/import/config/formats.ts';
import { readConfig, type ParsedConfig } from '../../src/import/config/readConfig.ts';
import { elementsOf, findingsOf } from './findingsOf.ts';
import { drbdsetupShow, FORMAT_SAMPLES, RUNNING_CLUSTER } from './formatSamples.ts';
import { editedFiles } from './editedFiles.ts';
import { importedCluster, importFiles, tryImport } from './runningCluster.ts';

const R0 = RUNNING_CLUSTER['r0.res']!;
const FORMATS = Object.keys(FORMAT_SAMPLES) as Format[];

function read(text: string): ParsedConfig {
  const result = readConfig([{ name: 'paste', text }]);
  if (!result.ok) throw new Error(JSON.stringify(result.error));
  return result.value;
}

const factsIn = (text: string): string =>
  JSON.stringify(read(text).documents, (key, value: unknown) => (key === 'at' ? undefined : value));
const quote = (text: string, prefix: string): string => text.replace(/^(?=[^])/gm, prefix);
const ruleIdsOf = (design: Design): string[] => engine.analyze(design).findings.map(({ ruleId }) => ruleId);
const rolesOf = (design: Design): string[] => elementsOf(design, 'drbd-replica').map(({ role }) => role);

function refusalOf(paste: string): string {
  const result = tryImport({ paste });
  return result.ok ? '' : result.error.map(({ place, message }) => `${place}: ${message}`).join('\n');
}

describe('text around configuration', () => {
  const BEFORE = 'Hello,\n\norder of events: we pulled a cable, and this is what I have:\n\n';
  const AFTER = `\nIt doesn't recover; what is wrong with "this?\n/dev/drbd0 is not mounted.\n\`\n\nThanks,\nKim\n`;

  test.each(FORMATS)('is marked as prose before and after %s', (format) => {
    const text = BEFORE + FORMAT_SAMPLES[format] + AFTER;
    expect(factsIn(text)).toBe(factsIn(FORMAT_SAMPLES[format]));
    const { lines } = importFiles(editedFiles({ text }));
    expect(lines.flatMap(({ file, mark, text: line }) => (file === 'text' && mark === 'prose' ? line : []))).toEqual(
      expect.arrayContaining((BEFORE + AFTER).split('\n').filter(Boolean)),
    );
  });

  test('each passage in an unknown format is listed once', () => {
    const log = '[  12.345] drbd r0: conn( Unconnected )\n[  13.345] drbd r0: conn( WFConnection )\n';
    const { remarks } = read(`Hello,\n${log}${R0}${log}`);
    expect(remarks.filter(({ message }) => message.includes('no known format')).map(({ at }) => at.line)).toEqual([
      2, 20,
    ]);
  });

  test.each(FORMATS)('mail quoting is removed from %s', (format) => {
    for (const prefix of ['> ', '>> ', '> > ', ' >'])
      expect(factsIn(`Kim wrote:\n${quote(FORMAT_SAMPLES[format], prefix)}`)).toBe(factsIn(FORMAT_SAMPLES[format]));
  });

  test('is skipped between the statements of one file', () => {
    const crm = RUNNING_CLUSTER['crm.txt']!;
    expect(factsIn(crm.replace('\ngroup ', '\nAnd the constraints:\ngroup '))).toBe(factsIn(crm));
  });

  test('an answer inside a quoted section is skipped', () => {
    expect(factsIn(quote(R0, '> ').replace('>   device', '\nWhy do you need this?\n\n>   device'))).toBe(factsIn(R0));
  });

  test('a message about two primaries gives the missing fencing', () => {
    const resource = R0.replace('fencing resource-and-stonith', 'allow-two-primaries yes');
    const { design } = importFiles({ paste: BEFORE + quote(resource, '> ') + AFTER });
    expect(findingsOf(design).map(({ ruleId }) => ruleId)).toContain('drbd/dual-primary-needs-stonith');
  });

  test('a quoted secret is removed, also on a line of its own', () => {
    const paste = quote(R0.replace('shared-secret ', 'shared-secret\n'), '> ');
    expect(JSON.stringify(importFiles({ paste }))).not.toContain('tiger');
  });

  test('the end of an XML tag is not quoting', () => {
    expect(read('<cib epoch="1"\n>\n<configuration/></cib>').documents).toHaveLength(1);
  });

  test.each([
    ['resource r0 {\n  device /dev/drbd0\n}\n', 'paste:6: A semicolon is missing'],
    ['resource r0 {\n}\ndisk /dev/sdb;\n', 'paste:7: "disk" is not valid at the top level'],
    ['resource r0 {\n}\n}\n', 'paste:7: This closing brace has no opening one'],
    ['node oak\nprimitve ip IPaddr2 params ip=10.0.0.1\n', 'paste:6: "primitve" is not a statement'],
    ['/dev/sda1 /a xfs defaults 0 0\n/dev/sdb1 /b\n', 'paste:6: An entry requires'],
    ['/a oak(rw)\nb oak(rw)\n', 'paste:6: The exported path "b" is not absolute'],
  ])('does not hide the mistake in %j', (text, error) => {
    expect(refusalOf(BEFORE + text + AFTER)).toContain(error);
  });

  test('is a mistake in a file that has the name of a configuration file', () => {
    expect(tryImport({ 'r0.res': `${R0}This is the end.\n` })).toMatchObject({ error: [{ place: 'r0.res:17' }] });
  });
});

describe('text that is not enough', () => {
  test.each([
    ['drbd-status', 'drbdadm dump'],
    ['proc-drbd', 'drbdadm dump'],
    ['sbd-dump', 'cibadmin --query'],
    ['crm-mon', 'pcs config'],
    ['crm-mon-xml', 'cibadmin --query'],
    ['os-release', '--collect-script'],
  ] as const)('%s is refused with the command to run', (format, command) => {
    expect(refusalOf(FORMAT_SAMPLES[format])).toContain(command);
  });

  test('/proc/drbd of DRBD 9 asks for the status', () => {
    const { remarks } = importFiles({ paste: `${R0}version: 9.2.8 (api:2/proto:86-122)\n` });
    expect(remarks).toContainEqual({ place: 'paste:17', message: expect.stringContaining('drbdadm status') });
  });
});

describe('drbdsetup show', () => {
  const HOSTS = ['oak', 'elm', 'ash'];
  const shownOn = (own: number): string => `root@${HOSTS[own]}:~# drbdsetup show\n${drbdsetupShow(own)}`;
  const valuesOf = (design: Design, type: string, field: string): unknown[] =>
    elementsOf(design, type).map((element) => element[field]);

  test('gives the peers, and asks for their disks', () => {
    const { design, remarks } = importFiles({ paste: shownOn(0) });
    expect(valuesOf(design, 'server', 'hostName')).toEqual(HOSTS);
    expect(valuesOf(design, 'address', 'ip')).toEqual(['10.1.0.1', '10.1.0.2', '10.1.0.3']);
    expect(rolesOf(design)).toEqual(['primary', 'secondary', 'tie-breaker']);
    expect(valuesOf(design, 'drbd-resource', 'port')).toEqual([7001]);
    expect(ruleIdsOf(design).join()).not.toMatch(/single-replica,|quorum-out|no-peer-auth|connections-incomplete/);
    expect(remarks.map(({ message }) => message)).toContainEqual(expect.stringMatching(/disks of elm.*drbdadm dump/));
  });

  test.each([shownOn(0) + shownOn(1), `${drbdsetupShow(0)}$ drbdsetup show\n${drbdsetupShow(1)}`])(
    'the outputs of two hosts complete each other (%#)',
    (paste) => {
      const { design } = importFiles({ paste });
      expect(valuesOf(design, 'server', 'hostName')).toEqual(HOSTS);
      expect(valuesOf(design, 'disk', 'device')).toEqual(['/dev/oak/r0', '/dev/elm/r0']);
      expect(ruleIdsOf(design)).not.toContain('common/copies-differ');
    },
  );

  test('the resource file is preferred', () => {
    const design = importedCluster({ 'a.txt': shownOn(0) });
    expect(valuesOf(design, 'drbd-resource', 'port')).toEqual([7789]);
    expect(ruleIdsOf(design)).not.toContain('common/copies-differ');
  });
});

describe('status', () => {
  const FSTAB = 'root@oak:~# cat /etc/fstab\n/dev/drbd0 /srv/db xfs defaults 0 0\n';
  const STATUSES = {
    'drbdadm status': `root@oak:~# drbdadm status\n${FORMAT_SAMPLES['drbd-status']}`,
    'a status without a prompt or indentation': FORMAT_SAMPLES['drbd-status'].replace(/^ +/gm, ''),
    'drbdsetup status --verbose':
      'r0 node-id:1 role:Primary suspended:no\n    write-ordering:flush\n  volume:0 minor:0 disk:UpToDate\n  oak node-id:0 connection:Connected role:Secondary\n    volume:0 replication:Established peer-disk:UpToDate\n',
    'the status of DRBD 8.4': `root@oak:~# drbdadm status\n${FORMAT_SAMPLES['drbd-status'].replace('elm', 'peer')}`,
    '/proc/drbd': `root@oak:~# cat /proc/drbd\n${FORMAT_SAMPLES['proc-drbd']}`,
    mount: 'root@elm:~# mount\n/dev/drbd0 on /srv/db type xfs (rw,relatime,attr2,inode64)\n',
  };

  test.each(Object.entries(STATUSES))('%s shows that fstab mounts a secondary', (_, status) => {
    const { design } = importFiles({ paste: status + R0 + FSTAB });
    expect(rolesOf(design)).toEqual(['secondary', 'primary']);
    expect(findingsOf(design)).toContainEqual(
      expect.objectContaining({ ruleId: 'drbd/mount-on-secondary', message: expect.stringContaining('on oak') }),
    );
  });

  test.each(Object.entries(STATUSES))('%s moves the resources of a cluster to the primary', (_, status) => {
    const design = importedCluster({ status });
    expect(rolesOf(design)).toEqual(['secondary', 'primary']);
    expect(elementsOf(design, 'mount').map(({ serverId }) => design.elements[serverId]?.name)).toEqual(['elm']);
    expect(findingsOf(design).filter(({ severity }) => severity === 'error')).toEqual([]);
  });

  test('a failover is not a difference from the design', () => {
    const design = importedCluster({ status: STATUSES['drbdadm status'] });
    expect(findDifferences({ design: importedCluster(), isConfig: false }, { design, isConfig: true })).toEqual([]);
  });

  test('the role of a peer that is not connected stays unknown', () => {
    const { design } = importFiles({ paste: `${R0}r0 role:Secondary\n  disk:UpToDate\n  elm connection:Connecting\n` });
    expect(elementsOf(design, 'drbd-replica').map(({ imported }) => 'role' in (imported.unknown ?? {}))).toEqual([
      false,
      true,
    ]);
  });

  test('a status of another resource, or of an unknown host, is listed', () => {
    const status = FORMAT_SAMPLES['drbd-status'].replace('r0', 'r1') + FORMAT_SAMPLES['proc-drbd'];
    expect(importFiles(editedFiles({ status })).remarks.filter(({ place }) => place.startsWith('status'))).toEqual([
      { place: 'status:1', message: expect.stringContaining('No given file defines "r1"') },
      { place: 'status:7', message: expect.stringContaining('The host of this status is unknown') },
    ]);
  });

  test('sbd dump gives the timeouts', () => {
    expect(read(FORMAT_SAMPLES['sbd-dump']).documents[0]?.content).toMatchObject([
      { name: 'watchdog', value: '15' },
      { name: 'msgwait', value: '30' },
    ]);
  });
});

describe('NFS mounts', () => {
  const EXPORTS =
    'root@nas:~# cat /etc/exports\n/export 10.2.0.0/24(rw,fsid=0)\n/export/media 10.2.0.0/24(rw,fsid=1)\n';
  const sourcesOf = (paste: string): string[] => {
    const { design } = importFiles({ paste: `${EXPORTS}root@oak:~# show\n${paste}` });
    expect(findingsOf(design).filter(({ message }) => message.includes('fsid'))).toEqual([]);
    return elementsOf(design, 'mount').map(({ sourceId }) => design.elements[sourceId]!.name);
  };

  test.each([
    ['nas:/ /mnt nfs4 vers=4.2 0 0', '/export'],
    ['nas:/media /mnt nfs defaults 0 0', '/export/media'],
    ['nas:/media /mnt nfs vers=3 0 0', '/media'],
    ['nas:/ on /mnt type nfs4 (rw,relatime,vers=4.2,hard,addr=10.2.0.50)', '/export'],
  ])('%s mounts %s', (line, path) => {
    expect(sourcesOf(line)).toEqual([path]);
  });

  test('mount adds nothing to the entry in fstab', () => {
    expect(sourcesOf('nas:/ /mnt nfs4 hard 0 0\nnas:/ on /mnt type nfs4 (rw)\nnas:/ on /bound type nfs4 (rw)')).toEqual(
      ['/export'],
    );
  });
});

test('what every Debian 12 host adds to a collection gives no remark', () => {
  const files = editedFiles({
    'oak.txt': [
      '==> oak:/etc/multipath/conf.d/drbd.conf <==',
      'blacklist {\n        devnode "^drbd[0-9]+"\n}',
      '==> oak:crm_mon --one-shot <==',
      "Status of pacemakerd: 'Pacemaker is running' (last updated 2026-01-02 03:04:05Z)",
      'Cluster Summary:\n  * Stack: corosync\n',
    ].join('\n'),
  });
  const remarksOf = (given) => importFiles(given).remarks.map(({ message }) => message);
  expect(remarksOf(files)).toEqual(remarksOf(editedFiles()));
});
