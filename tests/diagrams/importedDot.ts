import { patchView } from '../../src/core/edits/patchView.ts';
import type { Design } from '../../src/core/model/design.ts';
import type { DesignIndex } from '../../src/core/model/designIndex.ts';
import { isA, type ElementId } from '../../src/core/model/element.ts';
import { printDesign } from '../../src/core/model/printDesign.ts';
import { printDiagramDot } from '../../src/diagram/dot/printDiagramDot.ts';
import { withHiddenLayers } from '../../src/diagram/model/setLayers.ts';
import { engine } from '../../src/engine/engine.ts';
import { importDot } from '../../src/engine/importDot.ts';
import { Member } from '../../src/kinds/cluster/index.ts';
import { Disk, Filesystem, Mount, Server, Service } from '../../src/kinds/common/index.ts';
import { Replica, Resource, Volume } from '../../src/kinds/drbd/index.ts';
import { Brick, GlusterVolume } from '../../src/kinds/gluster/index.ts';
import { Export, Filer, NfsServer } from '../../src/kinds/nas/index.ts';
import { Lun, SanArray, SanPath } from '../../src/kinds/san/index.ts';
import { readDot } from '../../src/platform/layout/readDot.ts';
import { loadValid } from '../support/annotatedDesign.ts';

export function exportDot(design: Design): string {
  return printDiagramDot(engine.draw(engine.analyze(design)));
}

/** Imports DOT text, and loads the result as a saved file so that an invalid design fails. */
export async function importedDot(dot: string): Promise<{ design: Design; problems: string[] }> {
  const graph = await readDot(dot);
  if (!graph.ok) throw new Error(graph.error);
  let count = 0;
  const draft = importDot(graph.value, (type) => `${type}-${(count += 1)}`);
  if (!draft.ok) throw new Error(draft.error);
  return {
    design: loadValid(printDesign(engine.openDraft(draft.value))),
    problems: draft.value.problems.map(({ place, message }) => `${place}: ${message}`),
  };
}

/** The design with exactly these layers hidden, and with servers titled by name. */
export function hiding(design: Design, hiddenLayers: readonly string[]): Design {
  return patchView(withHiddenLayers(design, hiddenLayers), { titles: 'names' });
}

/** The storage topology of a design as sorted lines of text, without ids. */
export function topologyOf(design: Design) {
  const { index } = engine.analyze(design);
  const nameOf = (id: ElementId | undefined): string => index.get(id)?.name ?? 'nothing';
  const storage = (id: ElementId | undefined): string => describeStorage(id, index);
  const lines = <T>(items: readonly T[], describe: (item: T) => string): string[] => items.map(describe).sort();
  return {
    servers: lines(index.all(Server), ({ name }) => name),
    clusters: lines(index.all(Member), (one) => `${nameOf(one.serverId)} in ${nameOf(one.clusterId)}`),
    disks: lines(index.all(Disk), ({ id, purpose }) => `${storage(id)} ${purpose}`),
    drbd: lines(index.all(Resource), ({ id }) =>
      lines(index.by(Replica, 'resourceId', id), ({ serverId, role, disks }) =>
        [role, ...(disks.length === 0 ? [nameOf(serverId)] : disks.map((disk) => storage(disk.backingId)))].join(' '),
      ).join(', '),
    ),
    gluster: lines(index.all(GlusterVolume), ({ id }) => storage(id)),
    arrays: lines(index.all(SanArray), ({ name }) => name),
    luns: lines(index.all(Lun), ({ id }) => storage(id)),
    paths: lines(index.all(SanPath), (path) =>
      [path.serverId, path.switchId, path.controllerId].map(nameOf).join(' > '),
    ),
    filers: lines([...index.all(Filer), ...index.all(NfsServer)], (one) =>
      isA(NfsServer, one) ? `${one.name} on ${nameOf(one.mountId)}` : one.name,
    ),
    exports: lines(index.all(Export), ({ id }) => storage(id)),
    mounts: lines(index.all(Mount), (one) => `${one.name} on ${nameOf(one.serverId)} from ${storage(one.sourceId)}`),
    services: lines(index.all(Service), ({ name, serverId, rawVolumes = [] }) =>
      [`${name} on ${nameOf(serverId)}`, ...rawVolumes.map(({ storageId }) => storage(storageId))].join(' from '),
    ),
  };
}

function describeStorage(id: ElementId | undefined, index: DesignIndex): string {
  const element = index.get(id);
  const below = (other: ElementId | undefined): string => describeStorage(other, index);
  if (isA(Filesystem, element)) return below(element.backingId);
  if (isA(Lun, element)) return `${below(element.arrayId)}/${element.name}`;
  if (isA(Export, element)) return `${below(element.filerId)}:${element.path}`;
  if (isA(Disk, element)) {
    const namesakes = index.by(Disk, 'serverId', element.serverId).filter(({ name }) => name === element.name);
    return `${below(element.serverId)}/${element.name} ${namesakes.indexOf(element) + 1}`;
  }
  if (isA(Volume, element)) {
    const disks = index.by(Replica, 'resourceId', element.resourceId).flatMap((replica) => replica.disks);
    return `DRBD(${disks
      .flatMap((disk) => (disk.volumeId === id ? [below(disk.backingId)] : []))
      .sort()
      .join(', ')})`;
  }
  if (isA(GlusterVolume, element)) {
    const bricks = index.by(Brick, 'volumeId', element.id).toSorted((a, b) => a.position - b.position);
    const size = element.form === 'distribute' ? 1 : element.setSize;
    const sets = Array.from({ length: Math.ceil(bricks.length / size) }, (_, at) =>
      bricks
        .slice(at * size, (at + 1) * size)
        .map((brick) => below(brick.backingId))
        .sort()
        .join(', '),
    );
    return `GlusterFS(${sets.sort().join(' | ')})`;
  }
  return element?.name ?? 'nothing';
}
