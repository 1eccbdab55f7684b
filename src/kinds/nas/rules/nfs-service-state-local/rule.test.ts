import { expect, test } from 'vitest';
import { findingsOf } from '#tests/import/findingsOf.ts';
import { importFiles } from '#tests/import/runningCluster.ts';
import { rule } from './rule.ts';

const BASE = 'node 1: oak\nnode 2: elm\nprimitive vip IPaddr2 params ip=192.0.2.20 cidr_netmask=24\n';
const GROUP = 'group share vip nfsd';
const CLONE = 'clone all nfsd\ncolocation with_nfsd inf: vip all';
const messagesOf = (agent: string, rest: string) =>
  findingsOf(importFiles({ 'crm.txt': `${BASE}primitive nfsd ${agent}\n${rest}\n` }).design)
    .filter(({ ruleId }) => ruleId === rule.id)
    .map(({ message }) => message);

test.each([
  ['systemd:nfs-ganesha.service', GROUP, 'ganesha.conf'],
  ['systemd:nfs-ganesha', CLONE, 'ganesha.conf'],
  ['systemd:nfs-server', GROUP, '/var/lib/nfs'],
  ['lsb:nfs-kernel-server', GROUP, '/var/lib/nfs'],
  ['lsb:nfs', GROUP, '/var/lib/nfs'],
  ['ocf:heartbeat:nfsserver', GROUP, '/var/lib/nfs'],
])('reports %s in %s', (agent, rest, text) => {
  expect(messagesOf(agent, rest)).toEqual([expect.stringContaining(text)]);
});

test.each([
  ['ocf:heartbeat:nfsserver params nfs_shared_infodir=/shared/nfs', GROUP],
  ['systemd:nfs-server', 'clone all nfsd'],
  ['systemd:nginx', GROUP],
  [
    'lsb:nfs',
    `primitive state Filesystem params device=/dev/sdc directory=/var/lib/nfs fstype=xfs\ngroup share state vip nfsd`,
  ],
])('accepts %s in %s', (agent, rest) => {
  expect(messagesOf(agent, rest)).toEqual([]);
});
