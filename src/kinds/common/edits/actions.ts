import { buildEdit } from '#core/edits/editBuilder.ts';
import type { Action, Verdict } from '#core/edits/verdict.ts';
import { isA, type ElementBase } from '#core/model/element.ts';
import type { EditContext } from '#kinds/contract/kind.ts';
import { Standby, Disk, Filesystem, Mount, Network, Server, Service, Site } from '../model/elements/index.ts';
import { connectPair } from './connect.ts';
import { dropMoved } from './dropMoved.ts';
import { dropNew } from './dropNew.ts';
import { domainActions } from './servers/failureDomains.ts';
import { formatActions } from './storage/formatActions.ts';
import { kolabActions } from './services/kolabDaemons.ts';
import { addStandbyToMount, addStandbyToService } from './services/linkStandby.ts';
import { mountDisk } from './storage/mountDisk.ts';
import { SERVICE_ITEMS } from './palette.ts';
import { volumeActions } from './services/volumeActions.ts';
import { reverseStandby } from './standbyLinks.ts';
import { splitNetwork, networksAt } from './networks/routedSubnets.ts';

/** The maximum number of servers or locations in a menu. "Link to…" and "Move to…" list them all. */
export const MAX_TARGETS = 8;

/** Turns a verdict into a menu entry if it allows the edit. */
export function actionOf(id: string, verdict: Verdict | undefined, label?: string): Action[] {
  return verdict?.ok === true ? [{ id, label: label ?? verdict.label, edit: verdict.edit }] : [];
}

/** The menu actions for locations, servers, disks, mounts and services, other than renaming and deleting. */
export function actions(element: ElementBase, context: EditContext): readonly Action[] {
  return [
    ...ownActions(element, context),
    ...volumeActions(element, context),
    ...domainActions(element, context, MAX_TARGETS),
  ];
}

function ownActions(element: ElementBase, context: EditContext): readonly Action[] {
  const { index } = context;
  if (isA(Standby, element)) return [reverseStandby(element)];
  if (isA(Site, element)) return siteActions(element, context);
  if (isA(Server, element)) return serverActions(element, context);
  if (isA(Disk, element)) {
    return [
      ...actionOf('mount', mountDisk(element, context)),
      ...(element.purpose === 'data' ? formatActions(element.id, index) : []),
    ];
  }
  if (isA(Filesystem, element)) {
    return [...actionOf('mount', dropNew('mount', element, context)), ...formatActions(element.backingId, index)];
  }
  if (isA(Mount, element)) return mountActions(element, context);
  return isA(Service, element) ? serviceActions(element, context) : [];
}

function serviceActions(service: Service, context: EditContext): Action[] {
  const { index } = context;
  const mounts = index.by(Mount, 'serverId', service.serverId);
  return [
    ...mounts.flatMap((mount) =>
      actionOf(`into-${mount.id}`, dropMoved(service, mount, context), `Store data in ${mount.path}`),
    ),
    ...index
      .all(Server)
      .flatMap((server) => actionOf(`may-move-${server.id}`, addStandbyToService(service, server, context)))
      .slice(0, MAX_TARGETS),
    ...kolabActions(service, index),
  ];
}

function siteActions(site: Site, context: EditContext): Action[] {
  return [
    ...actionOf('add-server', dropNew('server', site, context), 'Add a server here'),
    ...actionOf('add-site', dropNew('site', site, context), 'Add a room here'),
    ...actionOf('add-rack', dropNew('rack', site, context), 'Add a rack here'),
    ...(site.scale === 'site' ? networksAt(site, context.index) : []).flatMap((network) =>
      actionOf(`subnet-${network.id}`, splitNetwork(network, site, context.index)),
    ),
  ];
}

function serverActions(server: Server, context: EditContext): Action[] {
  const { index } = context;
  const hasSystem = index.by(Disk, 'serverId', server.id).some((disk) => disk.purpose === 'os');
  const sites = index.all(Site).filter((site) => site.id !== server.siteId);
  return [
    ...actionOf('add-disk-data', dropNew('disk-data', server, context), 'Add a data disk'),
    ...(hasSystem ? [] : actionOf('add-disk-os', dropNew('disk-os', server, context), 'Add an OS disk')),
    ...actionOf('add-mount', dropNew('mount', server, context), 'Add a mount'),
    ...[...SERVICE_ITEMS].flatMap(([item]) => actionOf(`add-${item}`, dropNew(item, server, context))),
    ...sites.slice(0, MAX_TARGETS).flatMap((site) => actionOf(`into-${site.id}`, dropMoved(server, site, context))),
    ...leaveSite(server, context),
    ...index
      .all(Network)
      .slice(0, MAX_TARGETS)
      .flatMap((network) => actionOf(`join-${network.id}`, connectPair(server, network, context))),
  ];
}

function leaveSite(server: Server, { index }: EditContext): Action[] {
  const site = index.find(Site, server.siteId);
  if (!site) return [];
  const edit = buildEdit(index.catalog, (builder) => builder.patch(server, { siteId: undefined }));
  return [{ id: 'leave-site', label: `Remove ${server.name} from ${site.name}`, edit }];
}

function mountActions(mount: Mount, context: EditContext): Action[] {
  const { index } = context;
  const known = mount.sourceId === undefined ? [] : context.paths.reaches(mount.sourceId);
  const others = index.all(Server).filter((server) => server.id !== mount.serverId && known.includes(server.id));
  const stay = buildEdit(index.catalog, (builder) => builder.patch(mount, { standbyIds: [] }));
  return [
    ...[...SERVICE_ITEMS].flatMap(([item]) => actionOf(`add-${item}`, dropNew(item, mount, context))),
    ...others
      .slice(0, MAX_TARGETS)
      .flatMap((server) => actionOf(`may-move-${server.id}`, addStandbyToMount(mount, server, context))),
    ...others
      .slice(0, MAX_TARGETS)
      .flatMap((server) =>
        actionOf(`home-${server.id}`, dropMoved(mount, server, context), `Make ${server.name} the preferred server`),
      ),
    ...(mount.standbyIds.length > 0 ? [{ id: 'stay', label: `Disable failover for ${mount.name}`, edit: stay }] : []),
  ];
}
