import { expect, test } from 'vitest';
import type { Design } from '../../src/core/model/design.ts';
import { printDiagramDot } from '../../src/diagram/dot/printDiagramDot.ts';
import { engine } from '../../src/engine/engine.ts';
import { importDot } from '../../src/engine/importDot.ts';
import { Disk, Mount, Server, Service } from '../../src/kinds/common/index.ts';
import { Replica } from '../../src/kinds/drbd/index.ts';
import { Brick, GlusterVolume } from '../../src/kinds/gluster/index.ts';
import { readDot } from '../../src/platform/layout/readDot.ts';
import { templateNamed } from './drawingOf.ts';

async function reimport(design: Design): Promise<Design> {
  const graph = await readDot(
    printDiagramDot(engine.draw(engine.analyze(design)), { style: 'workbench', theme: 'light' }),
  );
  if (!graph.ok) throw new Error(graph.error);
  let count = 0;
  const draft = importDot(graph.value, (type) => `${type}-${(count += 1)}`);
  if (!draft.ok) throw new Error(draft.error);
  return engine.openDraft(draft.value);
}

/** What each host has, as far as the diagram of a template shows it. */
function topology(design: Design, services: readonly string[]) {
  const { index } = engine.analyze(design);
  return index
    .all(Server)
    .map(({ id, hostName }) => ({
      hostName,
      disks: index.by(Disk, 'serverId', id).length,
      replicas: index.by(Replica, 'serverId', id).map(({ role }) => role),
      bricks: index.by(Brick, 'serverId', id).length,
      volumeMounts: index.by(Mount, 'serverId', id).filter(({ sourceId }) => index.find(GlusterVolume, sourceId))
        .length,
      services: index.by(Service, 'serverId', id).flatMap(({ role }) => (services.includes(role) ? [role] : [])),
    }))
    .sort((a, b) => a.hostName.localeCompare(b.hostName));
}

test.each([
  ['drbd-single-primary', []],
  ['drbd-cross-link', ['ldap', 'imap']],
  ['drbd-dual-primary', ['ldap', 'imap']],
  ['glusterfs', []],
])('the DOT export of %s in the workbench style imports with the topology that it shows', async (id, services) => {
  const design = templateNamed(id);
  expect(topology(await reimport(design), services)).toEqual(topology(design, services));
});
