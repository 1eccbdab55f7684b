import type { AppliedEffect } from '#core/model/defect.ts';
import type { SourceLine } from '#core/model/imported.ts';
import type { Setting } from '#formats/config/source.ts';
import type { MultipathMap } from '#formats/multipath/parseMultipath.ts';
import { PACEMAKER_CONFIGURATION } from '#import/config/pacemakerFormats.ts';
import type { ImportContext } from '#kinds/common/import/config/context.ts';
import type { Server } from '#kinds/common/index.ts';
import { SanController, SanPath, type Lun } from '../../index.ts';

/** The path devices, such as /dev/sdb, that `multipath -ll` lists on each server. */
export interface PathDevices {
  /** Registers the paths of a map. */
  add(lun: Lun, server: Server, map: MultipathMap): void;
  /** Records the paths that have failed. */
  checkPaths(): void;
  /** Records each mount, DRBD resource and cluster resource that uses a path instead of its multipath device. */
  checkUsers(): void;
}

/** A user of a block device. Its `value` is the device path. */
interface DeviceUse extends Setting {
  readonly servers: readonly (Server | undefined)[];
}

/** The paths to a LUN that one server lists. */
interface ListedPaths extends Pick<MultipathMap, 'paths'> {
  readonly lun: Lun;
  readonly server: Server;
}

/** The adapter, channel and target of a path, which are the same for all LUNs. */
const routeOf = ({ text }: SourceLine): string | undefined => /\d+:\d+:\d+(?=:\d)/.exec(text)?.[0];

export function createPathDevices(context: ImportContext): PathDevices {
  const { draft, devices } = context;
  const luns = new Map<string, Map<Server | undefined, Lun>>();
  const maps: ListedPaths[] = [];
  /** The element of each listed path. One without a known route takes an element that is left over. */
  const elementsOf = ({ lun, server, paths }: ListedPaths): readonly (string | undefined)[] => {
    const controllerIds = draft.all(SanController).flatMap(({ id, arrayId }) => (arrayId === lun.arrayId ? id : []));
    const own = draft
      .all(SanPath)
      .filter((one) => one.serverId === server.id && controllerIds.includes(one.controllerId));
    const matched = paths.map(({ at }) =>
      own.find((one) => routeOf(at) !== undefined && routeOf(draft.lineOf(one)) === routeOf(at)),
    );
    const left = own.filter((one) => !matched.includes(one));
    return matched.map((one) => (one ?? left.shift())?.id);
  };
  const cutOff = (lun: Lun, ids: readonly (string | undefined)[]): AppliedEffect => ({
    type: 'starts-disconnected',
    elementIds: [lun.id, ...ids.filter((id) => id !== undefined)],
  });
  return {
    add: (lun, server, { paths }) => {
      maps.push({ lun, server, paths });
      for (const { device } of paths) {
        const path = `/dev/${device}`;
        luns.set(path, (luns.get(path) ?? new Map<Server | undefined, Lun>()).set(server, lun));
        devices.share(lun, [path], server);
      }
    },
    checkPaths: () => {
      if (!maps.some(({ paths }) => paths.some(({ isFailed }) => isFailed))) return;
      const listed = maps.map((map) => ({ ...map, ids: elementsOf(map) }));
      const inUse = new Set(listed.flatMap(({ paths, ids }) => ids.filter((_, at) => !paths[at]?.isFailed)));
      for (const { lun, server, paths, ids } of listed) {
        const working = paths.filter(({ isFailed }) => !isFailed).length;
        const left =
          working === 0
            ? 'No path is left.'
            : `${working} of ${paths.length} paths ${working === 1 ? 'works' : 'work'}.`;
        for (const [position, { isFailed, at }] of paths.entries()) {
          if (!isFailed) continue;
          const [name, id] = [at.text.replace(/^[^\d#]*(\S+ \S+).*$/, '$1'), ids[position]];
          const message = `The path ${name} from ${server.name} to ${lun.alias} has failed. ${left}`;
          // A path that works for another LUN is lost only to this one.
          const effect =
            id === undefined
              ? null
              : inUse.has(id)
                ? cutOff(lun, [id])
                : { type: 'starts-down' as const, elementIds: [id] };
          draft.fault(lun, 'san/path-failed', at, { message, effect });
        }
      }
    },
    checkUsers: () => {
      for (const { name, value, servers, at } of luns.size > 0 ? deviceUses(context) : []) {
        const [, disk = '', partition] = /^(\/dev\/(?:sd[a-z]+|nvme\d+n\d+))(p?\d+)?$/.exec(value) ?? [];
        const server = servers.find((one) => luns.get(disk)?.has(one));
        const lun = luns.get(disk)?.get(server);
        if (!server || !lun) continue;
        const what = `${partition === undefined ? '' : 'a partition on '}one path of the multipath device ${lun.alias}`;
        const message = `${name} uses ${value}, which is ${what} on ${server.name}. It fails with that path, although other paths work.`;
        const map = maps.find((one) => one.lun === lun && one.server === server);
        const unused = map
          ? elementsOf(map).filter((_, position) => `/dev/${map.paths[position]?.device}` !== disk)
          : [];
        draft.mistake(lun, 'san/multipath-bypassed', at, { message, effect: cutOff(lun, unused) });
      }
    },
  };
}

function deviceUses({ documents, hosts }: ImportContext): readonly DeviceUse[] {
  return [
    ...documents('fstab', 'mount').flatMap((document) =>
      document.content.map(({ source, target, at }) => ({
        name: target,
        value: source,
        at,
        servers: [hosts.findOf(document)],
      })),
    ),
    ...documents('drbd').flatMap(({ content }) =>
      content.resources.flatMap(({ name, hosts: sections }) =>
        sections.flatMap((section) =>
          section.volumes.flatMap(({ disk }) =>
            disk ? { ...disk, name, servers: [hosts.find(section.name ?? '')] } : [],
          ),
        ),
      ),
    ),
    ...documents(...PACEMAKER_CONFIGURATION).flatMap((document) => {
      const servers = [hosts.findOf(document), ...document.content.nodes.map(({ name }) => hosts.find(name))];
      return document.content.resources.flatMap((resource) =>
        resource.form === 'primitive' ? resource.parameters.map((one) => ({ ...one, name: resource.id, servers })) : [],
      );
    }),
  ];
}
