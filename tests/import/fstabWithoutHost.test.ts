import { expect, test } from 'vitest';
import { PAIR, spreadFiles } from './drbdSpreads.ts';
import { elementsOf } from './findingsOf.ts';
import { importFiles } from './runningCluster.ts';

const CREATE = 'gluster volume create gv0 replica 3 alice:/bricks/gv0/b bob:/bricks/gv0/b charlie:/bricks/gv0/b';
const guide = (line: string) => ({
  'guide.md': `Give every server this line in \`/etc/fstab\`:\n\n\`\`\`\n${line}\n\`\`\`\n\nThen make the volume:\n\n\`\`\`\n$ ${CREATE}\n\`\`\`\n`,
});
const valuesOf = ({ design }, type: string, field: string) => elementsOf(design, type).map((one) => one[field]);

test('the mount of the bricks belongs to their servers, as a stated assumption', () => {
  const imported = importFiles(guide('/dev/vdc1 /bricks/gv0 xfs defaults 0 0'));
  expect(valuesOf(imported, 'server', 'name')).toEqual(['alice', 'bob', 'charlie']);
  expect(valuesOf(imported, 'disk', 'device')).toEqual(['/dev/vdc1', '/dev/vdc1', '/dev/vdc1']);
  expect(imported.remarks.map(({ message }) => message).join()).toMatch(/assumed to be alice.*other servers/);
});

test('a UUID is given to one server only', () => {
  const imported = importFiles(guide('UUID=1234 /bricks/gv0 xfs defaults 0 0'));
  expect(valuesOf(imported, 'disk', 'device')).toEqual(['/dev/disk/by-uuid/1234', '', '']);
});

test.each(['/', '/srv'])('a mount of %s does not identify a brick server', (target) => {
  const imported = importFiles(guide(`/dev/vda1 ${target} xfs defaults 0 0`));
  expect(valuesOf(imported, 'server', 'name')).toContain('Unknown host');
});

test('the mount of a DRBD device belongs to the primary', () => {
  const imported = importFiles({ ...spreadFiles(PAIR, {}), fstab: '/dev/drbd1 /srv xfs defaults 0 0\n' });
  expect(valuesOf(imported, 'server', 'name')).toEqual(PAIR);
  expect(valuesOf(imported, 'filesystem', 'backingId')).toEqual([valuesOf(imported, 'drbd-volume', 'id')[1]]);
});
