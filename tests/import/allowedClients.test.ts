import { expect, test } from 'vitest';
import { patchElement } from '#core/edits/edit.ts';
import { engine } from '#engine/engine.ts';
import { listPorts } from '#engine/listPorts.ts';
import { bundleText } from '../field/inspect.ts';
import { elementsOf } from './findingsOf.ts';
import { clusterWith, exportTo } from './handMadeClusters.ts';
import { importFiles } from './runningCluster.ts';
import { withValuesEntered } from './withValuesEntered.ts';

const volumeFor = (allowed: string) => ({
  hosts: '192.0.2.11 alice\n192.0.2.12 bob\n192.0.2.13 charlie\n',
  'commands.txt': `gluster volume create gv0 replica 3 alice:/bricks/gv0/b bob:/bricks/gv0/b charlie:/bricks/gv0/b
gluster volume set gv0 auth.allow ${allowed}
gluster volume start gv0\n`,
});
const resourceFor = (clients: string) =>
  clusterWith(['nfsd ocf:heartbeat:nfsserver', exportTo('docs', clients)], 'fs nfsd docs vip');
const fileFor = (client: string) =>
  clusterWith(['nfsd ocf:heartbeat:nfsserver'], 'fs nfsd vip', {
    'hosts/oak/etc/exports': `/srv/db/docs ${client}(rw,fsid=7)\n`,
  });
const designOf = (files) => withValuesEntered(importFiles(files).design);

test.each([
  ['a pattern', volumeFor('198.51.100.*'), '24007', '198.51.100.0/24'],
  ['a short pattern', volumeFor('10.77.*'), '24007', '10.77.0.0/16'],
  ['a pattern with a gap', volumeFor('10.*.1.*'), '24007', '10.0.0.0/8'],
  ['an IPv6 pattern', volumeFor('2001:db8:*'), '24007', '2001:db8::/32'],
  ['the subnet of a resource', resourceFor('198.51.100.0/255.255.255.0'), '2049', '198.51.100.0/24'],
  ['several subnets of a resource', resourceFor('203.0.113.0/24 198.51.100.0/24'), '2049', '198.51.100.0/24'],
  ['the subnet in an exports file', fileFor('198.51.100.0/24'), '2049', '198.51.100.0/24'],
  ['every client in an exports file', fileFor('*'), '2049', '*'],
  ['a hostname', volumeFor('web.example.org'), '24007', 'web.example.org'],
])('the firewall is opened to %s', (_, files, port, source) => {
  const open = listPorts(engine.analyze(designOf(files))).ports.filter(({ ports }) => ports === port);
  expect(open.length).toBeGreaterThan(1);
  for (const { from } of open) expect(from).toContain(source);
});

test.each([
  ['@office', resourceFor('@office')],
  ['*.example.org', fileFor('*.example.org')],
])('the runbook names %s, for which it opens no port', (client, files) => {
  expect(bundleText(designOf(files), /\.md$/)).toContain(
    `\`${client}\` in both directions. The runbook opens the ports to the addresses that a hostname has at that time. **It opens none`,
  );
});

test('glusterd is not opened to everyone, and the runbook says so', () => {
  const design = designOf(volumeFor('*'));
  expect(listPorts(engine.analyze(design)).ports.filter(({ from }) => from.length === 0)).toEqual([]);
  expect(bundleText(design, /\.md$/)).toContain('Enter the others under External clients.');
});

test.each([
  ['a resource', resourceFor('192.0.2.0/24')],
  ['the exports file of a node', fileFor('192.0.2.0/24')],
  ['the exports file of a filer', { 'etc/exports': '/srv/docs 192.0.2.0/24(rw)\n' }],
])('the subnet of %s is an external client, without a note or an unknown value', (_, files) => {
  const { design, remarks } = importFiles(files);
  const [share] = elementsOf(design, 'export');
  expect(share.externalClients).toEqual(['192.0.2.0/24']);
  expect(share.imported.unknown).not.toHaveProperty('clientIds');
  expect(remarks.filter(({ message }) => message.includes('192.0.2.0/24'))).toEqual([]);
});

test('another subnet in the field replaces the imported one in the CIB', () => {
  const design = designOf(resourceFor('198.51.100.0/24'));
  const edited = patchElement(design, elementsOf(design, 'export')[0].id, { externalClients: ['203.0.113.0/24'] });
  expect(bundleText(edited, /cib\.xml$/).match(/(?<=name="clientspec" value=")[^"]*/g)).toEqual(['203.0.113.0/24']);
});
