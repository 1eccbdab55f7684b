import { firstUnclaimed } from '#core/claims/allocate.ts';
import { buildEdit, type EditBuilder } from '#core/edits/editBuilder.ts';
import { allow, refuse, type Verdict } from '#core/edits/verdict.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import { formatName } from '#core/rules/formatNames.ts';
import {
  addMount,
  addMountStandby,
  addSharedMount,
  assignAddress,
  candidateServersOf,
  ensureFilesystem,
  Filesystem,
  isClusterFilesystem,
  mountsOf,
  refuseOtherCluster,
  refuseStandby,
  Server,
  whyNotMountable,
  type Mount,
} from '#kinds/common/index.ts';
import { INITIATOR_NAME } from '../model/claims.ts';
import { Initiator, Lun, SanArray, SanPath, type SanController, type SanSwitch } from '../model/elements.ts';
import { isWwpn } from '../model/isWwpn.ts';
import { pathsTo } from '../model/sanPaths.ts';
import { newAdapterWwpn } from './arrays.ts';
import { controllersBehind, switchesFor } from './fabrics.ts';

/** Maps a LUN to a server, adding initiators, a path through every switch and an address in every fabric. */
export function mapLun(builder: EditBuilder, lunId: ElementId, serverId: ElementId): void {
  const lun = builder.index.find(Lun, lunId);
  const array = builder.index.find(SanArray, lun?.arrayId);
  if (!lun || !array) return;
  addPaths(builder, array, serverId);
  const ids = ensureInitiators(builder, array, serverId).map(({ id }) => id);
  if (ids.some((id) => !lun.initiatorIds.includes(id)))
    builder.patch(lun, { initiatorIds: [...new Set([...lun.initiatorIds, ...ids])] });
}

/** The server's initiators for an array: one iSCSI name, or a Fibre Channel port on each switch that it uses. */
function ensureInitiators(builder: EditBuilder, array: SanArray, serverId: ElementId): readonly Initiator[] {
  const isFibre = array.transport === 'fc';
  // The copy of a server has ports whose names are still to be entered.
  const own = builder.index
    .by(Initiator, 'serverId', serverId)
    .filter(({ wwn }) => wwn === '' || isWwpn(wwn) === isFibre);
  const [first] = own;
  if (!isFibre) return [first ?? addInitiator(builder, array, serverId)];
  const switchIds = [...new Set(pathsTo(builder.index, array.id, serverId).map(({ switchId }) => switchId))];
  const spare = own.filter(({ switchId }) => switchId === undefined);
  const bare = spare.length > 0 ? [] : switchIds.filter((id) => own.every(({ switchId }) => switchId !== id));
  const all = [...own, ...bare.map((switchId) => addInitiator(builder, array, serverId, switchId))];
  return all.length > 0 ? all : [addInitiator(builder, array, serverId)];
}

function addInitiator(builder: EditBuilder, array: SanArray, serverId: ElementId, switchId?: ElementId): Initiator {
  const host =
    builder.index
      .find(Server, serverId)
      ?.hostName.toLowerCase()
      .replaceAll(/[^a-z0-9.-]/g, '-') ?? 'server';
  const iqnAt = (at: number): string => `iqn.2024-05.org.example:${host}${at === 0 ? '' : `-${at + 1}`}`;
  const wwn =
    array.transport === 'fc' ? newAdapterWwpn(builder.index) : firstUnclaimed(builder.index, INITIATOR_NAME, iqnAt);
  return builder.add(Initiator, wwn, { serverId, wwn, ...(switchId !== undefined && { switchId }) });
}

/** A switch and a controller that it reaches. */
export interface Route {
  readonly fabric: SanSwitch;
  readonly controller: SanController;
}

/** The routes to an array for which the server has no path yet. */
export function missingRoutes(index: DesignIndex, array: SanArray, serverId: ElementId): readonly Route[] {
  return switchesFor(index, array.transport)
    .flatMap((fabric) => controllersBehind(index, array, fabric).map((controller) => ({ fabric, controller })))
    .filter((route) => !hasPath(index, serverId, route));
}

export function hasPath(index: DesignIndex, serverId: ElementId, { fabric, controller }: Route): boolean {
  return index
    .by(SanPath, 'serverId', serverId)
    .some(({ switchId, controllerId }) => switchId === fabric.id && controllerId === controller.id);
}

/** One path through each switch to each controller of the array that the switch reaches. */
export function addPaths(builder: EditBuilder, array: SanArray, serverId: ElementId): void {
  for (const route of missingRoutes(builder.index, array, serverId)) addPath(builder, serverId, route);
}

/** Adds a path with what the server needs to use it: an address in the network of the switch, or a Fibre Channel port. */
export function addPath(builder: EditBuilder, serverId: ElementId, { fabric, controller }: Route): void {
  const host = builder.index.find(Server, serverId)?.name ?? 'server';
  const isSecond = builder.index.by(SanPath, 'serverId', serverId).some(({ switchId }) => switchId === fabric.id);
  const name = `${host} over ${fabric.name}${isSecond ? ` to ${controller.name}` : ''}`;
  builder.add(SanPath, name, { serverId, switchId: fabric.id, controllerId: controller.id });
  if (fabric.networkId !== undefined) assignAddress(builder, serverId, fabric.networkId);
  const array = builder.index.find(SanArray, controller.arrayId);
  const luns = builder.index
    .by(Lun, 'arrayId', controller.arrayId)
    .filter((lun) => isMapped(builder.index, lun, serverId));
  if (array?.transport !== 'fc' || luns.length === 0) return;
  const known = new Set(builder.index.by(Initiator, 'serverId', serverId).map(({ id }) => id));
  const added = ensureInitiators(builder, array, serverId).flatMap(({ id }) => (known.has(id) ? [] : id));
  for (const lun of added.length > 0 ? luns : []) builder.patch(lun, { initiatorIds: [...lun.initiatorIds, ...added] });
}

export function isMapped(index: DesignIndex, lun: Lun, serverId: ElementId): boolean {
  return index.by(Initiator, 'serverId', serverId).some((initiator) => lun.initiatorIds.includes(initiator.id));
}

export function mappedServers(index: DesignIndex, lun: Lun): ElementId[] {
  return [...new Set(lun.initiatorIds.flatMap((id) => index.find(Initiator, id)?.serverId ?? []))];
}

/** Makes the LUN visible to a server without mounting it. */
export function mapVerdict(lun: Lun, server: Server, index: DesignIndex): Verdict {
  if (isMapped(index, lun, server.id)) return refuse(`${lun.name} is already mapped to ${server.name}.`);
  return (
    refuseSameName(lun, [server.id], index) ??
    allow(
      `Map ${lun.name} to ${server.name}`,
      buildEdit(index.catalog, (builder) => mapLun(builder, lun.id, server.id)),
    )
  );
}

/** Refuses to map a LUN to a server that sees another one with its alias or volume group, such as its mirror. */
function refuseSameName(lun: Lun, serverIds: readonly ElementId[], index: DesignIndex): Verdict | undefined {
  const unmapped = serverIds.filter((id) => !isMapped(index, lun, id));
  for (const other of index.all(Lun)) {
    const field = (['alias', 'volumeGroup'] as const).find((name) => lun[name] && lun[name] === other[name]);
    const serverId = field && unmapped.find((id) => isMapped(index, other, id));
    if (!serverId) continue;
    return refuse(
      `${formatName(index, serverId)} already sees ${other.name}, which has the same ${field === 'alias' ? 'alias' : 'volume group name'} as ${lun.name}. Change one of them first.`,
    );
  }
  return undefined;
}

/**
 * Mounts a LUN on a server. A local filesystem is mounted once and can fail over to the other servers. A cluster filesystem is mounted on each
 * server.
 */
export function mountLun(lun: Lun, server: Server, index: DesignIndex): Verdict {
  if (whyNotMountable(index, lun) !== undefined) return mapVerdict(lun, server, index);
  const mounts = mountsOf(index, lun.id);
  const there = mounts.find((mount) => mount.serverId === server.id || mount.standbyIds.includes(server.id));
  if (there) {
    if (!isMapped(index, lun, server.id)) return mapVerdict(lun, server, index);
    return refuse(
      there.serverId === server.id
        ? `${lun.name} is already mounted on ${server.name}.`
        : `${server.name} already mounts ${lun.name} after a failover. To prefer ${server.name}, drag the mount ${there.name} there.`,
    );
  }
  const refusal =
    refuseOtherCluster(server.id, mounts.flatMap(candidateServersOf), index) ?? refuseSameName(lun, [server.id], index);
  if (refusal) return refusal;
  const [filesystem] = index.by(Filesystem, 'backingId', lun.id);
  const [mount] = mounts;
  if (mount && !(filesystem && isClusterFilesystem(filesystem))) {
    return (
      refuseStandby([mount], server, index) ??
      allow(
        `Allow the mount of ${lun.name} to fail over to ${server.name}`,
        buildEdit(index.catalog, (builder) => {
          mapLun(builder, lun.id, server.id);
          addMountStandby(builder, mount, server.id);
        }),
      )
    );
  }
  return allow(
    `Mount ${lun.name} on ${server.name}`,
    buildEdit(index.catalog, (builder) => {
      mapLun(builder, lun.id, server.id);
      const source = ensureFilesystem(builder, lun.id, 'xfs');
      if (mount) addSharedMount(builder, source.id, { serverId: server.id, stem: lun.alias });
      else addFirstMount(builder, lun, { sourceId: source.id, serverId: server.id });
    }),
  );
}

function addFirstMount(
  builder: EditBuilder,
  lun: Lun,
  { sourceId, serverId }: { sourceId: ElementId; serverId: ElementId },
): void {
  const filesystem = builder.index.find(Filesystem, sourceId);
  const floats = !(filesystem && isClusterFilesystem(filesystem));
  const standbyIds = floats ? mappedServers(builder.index, lun).filter((id) => id !== serverId) : [];
  addMount(builder, { sourceId, serverId, standbyIds, stem: lun.alias });
}

/** Makes the LUN the source of an existing mount. */
export function linkMount(mount: Mount, lun: Lun, index: DesignIndex): Verdict {
  const why = whyNotMountable(index, lun);
  if (why !== undefined) return refuse(why);
  const known = mountsOf(index, lun.id);
  const [filesystem] = index.by(Filesystem, 'backingId', lun.id);
  const server = index.find(Server, mount.serverId);
  if (known.some((other) => other.id === mount.id)) return refuse(`${mount.name} already mounts ${lun.name}.`);
  if (known.length > 0 && !(filesystem && isClusterFilesystem(filesystem))) {
    return refuse(
      `${lun.name} is already mounted. Only a cluster filesystem can be mounted on several servers simultaneously. To add a standby, link the LUN to the server.`,
    );
  }
  return (
    refuseSameName(lun, candidateServersOf(mount), index) ??
    allow(
      `Mount ${lun.name} at ${mount.path}${server ? ` on ${server.name}` : ''}`,
      buildEdit(index.catalog, (builder) => {
        for (const serverId of [mount.serverId, ...mount.standbyIds]) mapLun(builder, lun.id, serverId);
        builder.patch(mount, { sourceId: ensureFilesystem(builder, lun.id, 'xfs').id });
      }),
    )
  );
}
