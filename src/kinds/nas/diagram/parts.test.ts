import { expect, test } from 'vitest';
import { kernelNfsOnDrbd } from '#tests/support/nfsDesigns.ts';
import { FIXED_VIEW } from '#core/model/design.ts';
import type { ScenarioEvent } from '#core/model/simulationState.ts';
import { engine } from '#engine/engine.ts';

const fail = (elementId: string): ScenarioEvent => ({ type: 'fail', elementId });

test.each<[string, readonly ScenarioEvent[], string, string]>([
  ['all is well', [], 'server-alice', 'read-write'],
  ['alice is lost', [fail('server-alice')], 'server-bob', 'read-write'],
  ['both are lost', [fail('server-alice'), fail('server-bob')], 'server-alice', 'none'],
])('when %s the NFS server is drawn where its mount is', (_what, events, place, access) => {
  const design = kernelNfsOnDrbd();
  const { boxes, arrows, status } = engine.draw(engine.analyze({ ...design, view: FIXED_VIEW }, events), []);
  expect(boxes).toContainEqual(expect.objectContaining({ elementId: 'nfs-server', parentId: place }));
  expect(boxes).toContainEqual(expect.objectContaining({ elementId: 'export-www', parentId: place }));
  expect(status.get('export-www')).toEqual({ access, ...(access === 'none' && { outage: 'unavailable' }) });
  const arrow = { elementId: 'export-www', from: 'export-www', to: 'mount-alice-srv-nfs' };
  expect(arrows).toContainEqual(expect.objectContaining(arrow));
});
