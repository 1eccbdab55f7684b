import { expect, test } from 'vitest';
import { simulateDesign } from '../../src/api/simulateDesign.ts';
import { elementsOf, findingsOf } from '../import/findingsOf.ts';
import { importFiles, tryImport } from '../import/runningCluster.ts';

test('failed paths without their map are named, with the command that shows it', () => {
  const paste = '$ multipath -ll | grep fault\n  |- 3:0:1:0 sdd 8:48 failed faulty running\n';
  expect(tryImport({ paste }).error).toContainEqual({
    place: 'paste:2',
    message: expect.stringMatching(/"sdd" has failed.*whole output of multipath -ll/),
  });
});

test('a peer whose state reads like a sentence has not joined the pool', () => {
  const paste = 'Number of Peers: 1\n\nHostname: elm\nState: Peer is connected and Accepted (Connected)\n';
  expect(findingsOf(importFiles({ paste }).design)[0]).toMatchObject({ ruleId: 'gluster/peer-disconnected' });
});

test.each([
  ['soft', 'after 180 s (timeo 600, retrans 2)'],
  ['soft,timeo=10', 'after 3 s (timeo 10, retrans 2)'],
  ['soft,timeo=600,retrans=20', 'after 600 s (timeo 600, retrans 20)'],
  ['hard,timeo=10', 'processes block'],
])('an NFS mount with %s is simulated with its own options', (options, outcome) => {
  const { design } = importFiles({ paste: `root@oak:~# cat /etc/fstab\nnas:/home /home nfs ${options} 0 0` });
  expect(simulateDesign(design, { fail: ['nas'] }).report).toContain(outcome);
});

test('a DRBD device without its colocation is not taken for a SAN', () => {
  const paste = `node oak\nnode elm
primitive data ocf:linbit:drbd params drbd_resource=r0\nms ms_data data meta notify=true
primitive fs Filesystem params device=/dev/drbd0 directory=/srv fstype=xfs`;
  const { design, remarks } = importFiles({ paste });
  expect(elementsOf(design, 'lun')).toEqual([]);
  expect(remarks).toContainEqual({ place: 'paste:5', message: expect.stringContaining('assumed to belong to r0') });
  expect(findingsOf(design).map(({ message }) => message)).toContainEqual(expect.stringMatching(/colocat/));
});

test('the warning of pcs about a missing agent comes first, and an excerpt of the status gives the nodes', () => {
  const paste = `[root@elm ~]# pcs -f new resource create data ocf:linbit:drbd drbd_resource=r0 --force
Warning: Agent 'ocf:linbit:drbd' is not installed or does not provide valid metadata
[root@elm ~]# pcs -f new resource master ms_data data notify=true
[root@elm ~]# pcs -f new resource show
 Master/Slave Set: ms_data [data]
     Stopped: [ oak elm ]`;
  const { design } = importFiles({ paste });
  expect(elementsOf(design, 'member').map(({ name }) => name)).toEqual(['oak', 'elm']);
  expect(findingsOf(design)[0]?.message).toContain('ocf:linbit:drbd is not installed');
});

test('one listed path is a finding, and an unknown number of paths is not', () => {
  const ruleIdsOf = (paste: string): string[] => findingsOf(importFiles({ paste }).design).map(({ ruleId }) => ruleId);
  const listed =
    'logs (3600140500000000000000000000000a1) dm-2 LIO-ORG,logs\n  `- 3:0:0:4 sdd 8:48 active ready running';
  const configured = 'multipaths {\n multipath {\n  wwid 3600140500000000000000000000000a1\n }\n}';
  expect(ruleIdsOf(listed)).toContain('san/single-path');
  expect(ruleIdsOf(`root@oak:~# cat /etc/multipath.conf\n${configured}`)).not.toContain('san/single-path');
});

test('stop-all-resources is named as the reason that nothing runs', () => {
  const paste = 'node oak\nnode elm\nprimitive web systemd:nginx\nproperty stop-all-resources=true';
  expect(findingsOf(importFiles({ paste }).design).map(({ message }) => message)).toContainEqual(
    expect.stringContaining('stop-all-resources'),
  );
});
