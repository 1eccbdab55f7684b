import type { Setting } from '#formats/config/source.ts';
import type { MultipathMap } from '#formats/multipath/parseMultipath.ts';
import { PACEMAKER_CONFIGURATION } from '#import/config/pacemakerFormats.ts';
import type { ImportContext } from '#kinds/common/import/config/context.ts';
import type { Server } from '#kinds/common/index.ts';
import type { Lun } from '../../index.ts';

/** The path devices, such as /dev/sdb, that `multipath -ll` lists on each server. */
export interface PathDevices {
  /** Registers the paths of a map, and records those that have failed. */
  add(lun: Lun, server: Server, map: MultipathMap): void;
  /** Records each mount, DRBD resource and cluster resource that uses a path instead of its multipath device. */
  checkUsers(): void;
}

/** A user of a block device. Its `value` is the device path. */
interface DeviceUse extends Setting {
  readonly servers: readonly (Server | undefined)[];
}

export function createPathDevices(context: ImportContext): PathDevices {
  const { draft, devices } = context;
  const luns = new Map<string, Map<Server | undefined, Lun>>();
  return {
    add: (lun, server, { paths }) => {
      const working = paths.filter(({ isFailed }) => !isFailed).length;
      const left =
        working === 0 ? 'No path is left.' : `${working} of ${paths.length} paths ${working === 1 ? 'works' : 'work'}.`;
      for (const { device, isFailed, at } of paths) {
        const path = `/dev/${device}`;
        const name = at.text.replace(/^[^\d#]*(\S+ \S+).*$/, '$1');
        if (isFailed)
          draft.fault(
            lun,
            'san/path-failed',
            at,
            `The path ${name} from ${server.name} to ${lun.alias} has failed. ${left}`,
          );
        luns.set(path, (luns.get(path) ?? new Map<Server | undefined, Lun>()).set(server, lun));
        devices.share(lun, [path], server);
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
        draft.mistake(lun, 'san/multipath-bypassed', at, message);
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
