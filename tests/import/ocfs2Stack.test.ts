import { expect, test } from 'vitest';
import { importOf } from '../laws/importOf.ts';
import { change } from '../rules/designs.ts';

test.each(['o2cb', undefined])('OCFS2 with the cluster stack %s is imported with it', (clusterStack) => {
  const design = change('drbd-dual-primary', { 'filesystem-drbd-data-volume-0': { fsType: 'ocfs2', clusterStack } })();
  const filesystem = Object.values(importOf(design).elements).find(({ fsType }) => fsType === 'ocfs2');
  expect(filesystem.clusterStack).toBe(clusterStack);
});
