import type { Edit } from '#core/edits/edit.ts';
import { buildEdit, type EditBuilder } from '#core/edits/editBuilder.ts';
import type { ElementBase, ElementId } from '#core/model/element.ts';
import type { ResourceManager } from '#core/resources/managedResource.ts';
import { formatName } from '#core/rules/formatNames.ts';
import {
  addMountStandby,
  Address,
  assignAddress,
  Disk,
  findOrAddMatchingDisk,
  isFloating,
  Mount,
  putInOwnSite,
  Server,
  stackOf,
} from '#kinds/common/index.ts';
import type { Remedy, RemedyContext } from '#kinds/contract/remedy.ts';
import { addReplica, replicasOf, versionSuffix } from '../edits/resources.ts';
import { Resource, Volume } from '../model/elements.ts';
import { remoteCopiesOf } from '../model/remoteCopies.ts';

/** Suggested improvements: synchronous replication, and a third replica for two-node resources in a cluster. */
export function remedies(context: RemedyContext): readonly Remedy[] {
  const { index, managers } = context;
  const asynchronous = index.all(Resource).filter(({ protocol }) => protocol !== 'C');
  return [
    ...asynchronous.map((resource) => ({
      id: `protocol ${resource.id}`,
      label: `Set ${resource.name} to protocol C`,
      edit: buildEdit(index.catalog, (builder) => builder.patch(resource, { protocol: 'C' })),
    })),
    ...managers.flatMap((manager) => thirdReplica(manager, context)),
  ];
}

function thirdReplica({ elementId, serverIds }: ResourceManager, context: RemedyContext): readonly Remedy[] {
  const { index } = context;
  const pairs = index.all(Resource).filter(({ id, mode }) => {
    const replicas = replicasOf(index, id);
    return (
      mode !== 'dual-primary' && replicas.length === 2 && replicas.every(({ serverId }) => serverIds.includes(serverId))
    );
  });
  if (!pairs[0] || serverIds.length !== 2 || pairs.some(({ id }) => remoteCopiesOf(id, index).length > 0)) return [];
  const edit: Edit = (design, newId) =>
    buildEdit(index.catalog, (builder) => {
      const server = builder.index.all(Server).find(({ id }) => !index.get(id));
      if (!server) return;
      putInOwnSite(builder, server.id, serverIds);
      for (const { networkId } of index.by(Address, 'serverId', serverIds[0] ?? ''))
        assignAddress(builder, server.id, networkId);
      for (const resource of pairs) replicateTo(server.id, resource, builder, context);
    })(context.addNodeTo(elementId)(design, newId), newId);
  const label = `Add a third node with a DRBD replica to ${formatName(index, elementId)}${versionSuffix(pairs[0], index)}`;
  return [{ id: `replica ${elementId}`, label, edit, addsServer: true }];
}

function replicateTo(
  serverId: ElementId,
  resource: Resource,
  builder: EditBuilder,
  { index, paths }: RemedyContext,
): void {
  const model = index.find(Disk, replicasOf(index, resource.id).flatMap(({ disks }) => disks)[0]?.backingId);
  addReplica(builder, resource, findOrAddMatchingDisk(builder, model, serverId));
  const volumes: readonly ElementBase[] = index.by(Volume, 'resourceId', resource.id);
  for (const mount of index.all(Mount)) {
    const stack = stackOf(mount.sourceId === undefined ? [] : [mount.sourceId], paths);
    if (isFloating(mount) && stack.some((storage) => volumes.includes(storage)))
      addMountStandby(builder, mount, serverId);
  }
}
