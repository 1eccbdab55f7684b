import { patchElement } from '#core/edits/edit.ts';
import { buildEdit } from '#core/edits/editBuilder.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import { formatName, formatNames } from '#core/rules/formatNames.ts';
import { defineRule, type RuleContext, type Violation } from '#core/rules/rule.ts';
import { addMountStandby, addSharedMount } from '../../edits/storage/mounts.ts';
import { candidateServersOf, dataMountOf, hasLocalLog, mountsOfService } from '../../model/storage/dataMount.ts';
import { Mount, Service } from '../../model/elements/index.ts';
import { mayMoveWithoutData } from '../mayMoveWithoutData.ts';
import { moveDataToMount } from '../moveDataToMount.ts';
import { mountsOn } from '#kinds/common/model/storage/mountsOf.ts';
import { isBelow } from '#kinds/common/model/storage/dataMount.ts';

export const rule = defineRule({
  id: 'common/service-standby-without-data',
  title: 'Standby server has no access to the data',
  severity: 'error',
  effect: 'strands-data',
  remedy: 'Add the standby server to the mount that holds the data, or mount the same source on that server.',
  sources: [
    { title: 'Pacemaker Explained, colocation constraints' },
    {
      title: 'Kolab documentation, deployment on redundant servers',
      url: 'https://docs.kolab.org/deployment-guide/redundant-server.html',
    },
  ],
  field: 'standbyIds',
  appliesTo: [Service],
  originFields: ['service.dataPath'],
  check(service, context) {
    const { index } = context;
    if (mayMoveWithoutData(service, index)) return [leftBehind(service, context)];
    const { serverId, logPath = '' } = service;
    const others = candidateServersOf(service)
      .slice(1)
      .map((id) => index.get(id));
    const hasLogMount = mountsOfService(service, serverId, index).at(-1) !== dataMountOf(service, serverId, index);
    const message = (): string =>
      `${service.name} can fail over to ${formatNames(others)}, but its log at ${logPath} remains on the OS disk of ${formatName(index, serverId)}.`;
    return [
      ...lackingMount(service, context),
      ...(hasLogMount ? lackingMount({ ...service, dataPath: logPath }, context) : []),
      ...(others.length > 0 && hasLocalLog(service, index)
        ? [{ message: message(), field: 'logPath', effect: null }]
        : []),
    ];
  },
});

/** The finding for standby servers that lack the mount of the data directory. */
function lackingMount(service: Service, context: RuleContext): readonly Violation[] {
  const { index } = context;
  const home = dataMountOf(service, service.serverId, index);
  const bare = service.standbyIds.filter((id) => id !== service.serverId && !holdsSame(service, id, home, index));
  if (!home || bare.length === 0) return [];
  const names = formatNames(bare.map((id) => index.get(id)));
  return [
    {
      message: `${service.name} can fail over to ${names}, where the data of ${home.name} is not mounted.`,
      related: [home.id, ...bare],
      // The simulation sees that the mount is missing, and the other standby servers can take over.
      effect: null,
      fix: extendMount(service, { home, serverIds: bare }, context) ?? stayOff(service, bare, index),
    },
  ];
}

/** The finding for a service whose data is on the OS disk, which does not fail over. */
function leftBehind(service: Service, context: RuleContext): Violation {
  const { index } = context;
  const others = candidateServersOf(service).filter((id) => id !== service.serverId);
  const names = formatNames(others.map((id) => index.get(id)));
  const server = formatName(index, service.serverId);
  return {
    message: `${service.name} can fail over to ${names}, but its data${service.dataPath === '' ? '' : ` at ${service.dataPath}`} remains on the OS disk of ${server}.`,
    // One of the existing mounts may be the intended location.
    related: [service.serverId, ...others, ...index.by(Mount, 'serverId', service.serverId).map(({ id }) => id)],
    fix: moveDataToMount(service, context) ?? stayOff(service, others, index),
  };
}

function stayOff(service: Service, serverIds: readonly ElementId[], index: DesignIndex): Violation['fix'] {
  return {
    label: `Remove ${formatNames(serverIds.map((id) => index.get(id)))} from the standby servers of ${service.name}`,
    edit: (design) =>
      patchElement(design, service.id, { standbyIds: service.standbyIds.filter((id) => !serverIds.includes(id)) }),
  };
}

function holdsSame(service: Service, serverId: ElementId, home: Mount | undefined, index: DesignIndex): boolean {
  return dataMountOf(service, serverId, index)?.sourceId === home?.sourceId;
}

/**
 * Makes the data of a service available on more servers so that it can still fail over. Either the mount gains standby
 * servers, or a source that allows concurrent access is mounted there too. No fix if a server cannot reach the source
 * or has a conflicting mount.
 */
function extendMount(
  service: Service,
  { home, serverIds }: { readonly home: Mount; readonly serverIds: readonly ElementId[] },
  { index, paths, offerOf }: RuleContext,
): Violation['fix'] {
  const { sourceId, path } = home;
  if (sourceId === undefined || !serverIds.every((id) => paths.reaches(sourceId).includes(id))) return undefined;
  const isShared = offerOf(sourceId, home.serverId).concurrent;
  const there = serverIds.map((id) => dataMountOf(service, id, index));
  const isUnfinished = (mount: Mount): boolean => mount.sourceId === undefined && mount.standbyIds.length === 0;
  if (there.some((mount) => mount && !(isShared && mount.path === path && isUnfinished(mount)))) return undefined;
  if (serverIds.flatMap((id) => mountsOn(index, id)).some((other) => other.path !== path && isBelow(other.path, path)))
    return undefined;
  const names = formatNames(serverIds.map((id) => index.get(id)));
  return {
    label: isShared
      ? `Also mount ${formatName(index, sourceId)} on ${names}`
      : `Allow ${home.name} to fail over to ${names}`,
    edit: buildEdit(index.catalog, (builder) => {
      for (const serverId of serverIds) {
        const twin = dataMountOf(service, serverId, builder.index);
        if (!isShared) addMountStandby(builder, home, serverId);
        else if (twin) builder.patch(twin, { sourceId });
        else builder.patch(addSharedMount(builder, sourceId, { serverId, stem: home.name }), { path, name: home.name });
      }
    }),
  };
}
