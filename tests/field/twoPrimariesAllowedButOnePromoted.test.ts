import { expect, test } from 'vitest';
import { simulateDesign } from '../../src/api/simulateDesign.ts';
import { findingsOf } from '../import/findingsOf.ts';
import { importFiles } from '../import/runningCluster.ts';

const RESOURCE = `resource web {
  net { protocol C; allow-two-primaries yes; }
  device /dev/drbd3;
  disk /dev/vdc;
  meta-disk internal;
  on oak { address 10.7.0.1:7790; }
  on elm { address 10.7.0.2:7790; }
}
`;

const cluster = (promotedMax: number, mount = '') =>
  importFiles({
    'web.res': RESOURCE,
    'setup.txt': [
      'pcs cluster setup trees oak elm',
      `pcs resource create disk ocf:linbit:drbd drbd_resource=web promotable promoted-max=${promotedMax} notify=true`,
      `pcs resource create files Filesystem device=/dev/drbd3 directory=/var/www fstype=xfs ${mount}`,
      `pcs constraint colocation add files${mount && '-clone'} with Promoted disk-clone`,
      `pcs constraint order promote disk-clone then start files${mount && '-clone'}`,
    ].join('\n'),
  }).design;

const dualPrimaryRules = (design: ReturnType<typeof cluster>) =>
  findingsOf(design).flatMap(({ ruleId }) => (ruleId.startsWith('drbd/dual-primary') ? ruleId : []));

test('with promoted-max=1, allow-two-primaries is reported as unused, and the rules for one primary apply', () => {
  const design = cluster(1);
  expect(simulateDesign(design, {}).report).toMatch(/secondary/i);
  expect(dualPrimaryRules(design)).toEqual(['drbd/dual-primary-with-one-primary']);
  expect(findingsOf(design).map(({ ruleId }) => ruleId)).toContain('drbd/no-fencing-no-quorum');
});

test('with promoted-max=2, the local filesystem and the fencing policy are errors', () => {
  expect(dualPrimaryRules(cluster(2))).toEqual(
    expect.arrayContaining(['drbd/dual-primary-needs-stonith', 'drbd/dual-primary-with-local-filesystem']),
  );
});

test('without the cluster, no finding states that two servers are primary', () => {
  const findings = findingsOf(importFiles({ 'web.res': RESOURCE }).design);
  expect(findings.map(({ ruleId }) => ruleId)).toContain('drbd/dual-primary-needs-stonith');
  expect(findings.filter(({ message }) => /is primary on two|writes to shared storage/.test(message))).toEqual([]);
});

test('a cloned filesystem that runs once is not reported as mounted twice', () => {
  const design = cluster(1, 'clone');
  expect(simulateDesign(design, {}).placements.flatMap(({ serverIds }) => serverIds)).toHaveLength(1);
  expect(findingsOf(design).filter(({ message }) => /at the same time/.test(message))).toEqual([]);
});
