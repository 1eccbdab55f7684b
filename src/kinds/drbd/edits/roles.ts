import type { Edit } from '#core/edits/edit.ts';
import { buildEdit, type EditBuilder } from '#core/edits/editBuilder.ts';
import type { Action } from '#core/edits/verdict.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import { mountsOf, Server, setPreferredServer } from '#kinds/common/index.ts';
import type { EditContext } from '#kinds/contract/kind.ts';
import { diskfulReplicas } from '../model/diskfulReplicas.ts';
import { Replica, Resource, Volume } from '../model/elements.ts';

/** The action that toggles dual-primary mode. It leaves the filesystem and the protocol unchanged, for the rules to check. */
export function modeAction(resource: Resource, index: DesignIndex): Action[] {
  const replicas = diskfulReplicas(resource.id, index);
  if (replicas.length < 2) return [];
  const toDual = resource.mode === 'single-primary';
  if (toDual && replicas.length > 2) return [];
  const edit = buildEdit(index.catalog, (builder) => {
    const mode = toDual ? 'dual-primary' : 'single-primary';
    builder.patch(resource, { mode });
    assignRoles(builder, { ...resource, mode });
  });
  return [
    {
      id: toDual ? 'make-dual-primary' : 'make-single-primary',
      label: toDual ? 'Switch to dual-primary' : 'Switch to single-primary',
      edit,
    },
  ];
}

/**
 * Leaves as many primaries as the mode of the resource allows. Current primaries come first, and among those the servers that
 * mount the resource.
 */
export function assignRoles(builder: EditBuilder, resource: Resource): void {
  const { index } = builder;
  const mounts = index.by(Volume, 'resourceId', resource.id).flatMap((volume) => mountsOf(index, volume.id));
  const mountCount = (replica: Replica): number => mounts.filter((mount) => mount.serverId === replica.serverId).length;
  const ranked = diskfulReplicas(resource.id, index).toSorted(
    (a, b) => Number(b.role === 'primary') - Number(a.role === 'primary') || mountCount(b) - mountCount(a),
  );
  const primaryCount = resource.mode === 'dual-primary' ? 2 : 1;
  for (const [rank, replica] of ranked.entries()) {
    const role = rank < primaryCount ? 'primary' : 'secondary';
    if (replica.role !== role) builder.patch(replica, { role });
  }
}

/** The "Make bob the primary" action. It swaps the roles, and moves the mounts and services that can fail over. */
export function primaryAction(replica: Replica, resource: Resource, index: DesignIndex): Action[] {
  if (resource.mode !== 'single-primary' || replica.role !== 'secondary') return [];
  const server = index.find(Server, replica.serverId)?.name ?? 'it';
  const edit = buildEdit(index.catalog, (builder) => swapPrimary(builder, replica, resource));
  return [
    { id: `make-primary-${replica.serverId}`, label: `Make ${server} the primary for ${resource.resourceName}`, edit },
  ];
}

/** Makes a replica the primary, and moves the resource's mounts to it if they can fail over. */
export function swapPrimary(builder: EditBuilder, replica: Replica, resource: Resource): void {
  for (const other of diskfulReplicas(resource.id, builder.index)) {
    builder.patch(other, { role: other.id === replica.id ? 'primary' : 'secondary' });
  }
  const mounts = builder.index
    .by(Volume, 'resourceId', resource.id)
    .flatMap((volume) => mountsOf(builder.index, volume.id));
  for (const mount of mounts) setPreferredServer(builder, mount, replica.serverId);
}

/** Before the replica of a primary is deleted, another replica becomes the primary and takes over the mounts. */
export function promoteSurvivors(ids: ReadonlySet<ElementId>, { index }: EditContext): Edit {
  const primaries = [...ids].flatMap((id) => index.find(Replica, id) ?? []).filter(({ role }) => role === 'primary');
  return buildEdit(index.catalog, (builder) => {
    for (const { resourceId } of primaries) {
      const resource = index.find(Resource, resourceId);
      const next = diskfulReplicas(resourceId, index).find(({ id, serverId }) => !ids.has(id) && !ids.has(serverId));
      if (next && resource?.mode === 'single-primary') swapPrimary(builder, next, resource);
    }
  });
}
