import type { DesignIndex } from '../../src/core/model/designIndex.ts';
import type { ElementId } from '../../src/core/model/element.ts';
import { FenceDevice } from '../../src/kinds/cluster/index.ts';
import { Address, Disk, Filesystem, Mount, Server } from '../../src/kinds/common/index.ts';
import { RemoteCopy, Replica, Resource, Volume } from '../../src/kinds/drbd/index.ts';
import { Brick } from '../../src/kinds/gluster/index.ts';
import { Export } from '../../src/kinds/nas/index.ts';
import { Lun } from '../../src/kinds/san/index.ts';

interface TextFile {
  readonly path: string;
  readonly text: string;
}

/**
 * What belongs together, told twice: as the files say it, read from their text, and as the design means it, read from its
 * elements without the look-ups of the printers.
 */
export interface Tie {
  readonly what: string;
  found(files: readonly TextFile[], index: DesignIndex): readonly string[];
  meant(index: DesignIndex, files: readonly TextFile[]): readonly string[];
}

export const ties: readonly Tie[] = [
  {
    what: 'each volume of DRBD lies on its own disk',
    found: (files) => files.filter(({ path }) => path.endsWith('.res')).flatMap(({ text }) => disksIn(text)),
    meant: (index) =>
      [...index.all(Replica), ...index.all(RemoteCopy)].flatMap((replica) => {
        const where = `${index.find(Resource, replica.resourceId)?.resourceName} on ${hostOf(replica.serverId, index)}`;
        return replica.disks.flatMap(({ volumeId, backingId }) => {
          const disk = index.find(Disk, backingId);
          return disk ? [`${where}, ${index.find(Volume, volumeId)?.number}: ${disk.device}`] : [];
        });
      }),
  },
  {
    what: 'each mount point of a cluster has the device of its own volume',
    found: (files) =>
      primitivesIn(files).flatMap((valueOf) => {
        const device = valueOf('device') ?? '';
        return /^\/dev\/(drbd\d|vg_\w+\/)/.test(device) ? [`${valueOf('directory')} ${device}`] : [];
      }),
    meant: (index, files) =>
      (hasCib(files) ? index.all(Mount) : []).flatMap((mount) => {
        const { backingId, logicalVolume = 'data' } = index.find(Filesystem, mount.sourceId) ?? {};
        const [volume, lun] = [index.find(Volume, backingId), index.find(Lun, backingId)];
        const group = volume?.volumeGroup ?? lun?.volumeGroup;
        if (group) return [`${mount.path} /dev/${group}/${logicalVolume}`];
        return volume ? [`${mount.path} /dev/drbd${volume.minor}`] : [];
      }),
  },
  {
    what: 'each brick of GlusterFS is mounted from its own disk',
    found: (files) =>
      files.flatMap(({ path, text }) => {
        const host = /^hosts\/([^/]+)\/etc\/fstab$/.exec(path)?.[1];
        return host === undefined
          ? []
          : [...text.matchAll(/^(\/dev\/\S+ \S+) (?:xfs|ext4|btrfs) /gm)].map(([, line]) => `${host}: ${line}`);
      }),
    meant: (index) =>
      index.all(Brick).flatMap(({ serverId, backingId, path }) => {
        const disk = index.find(Disk, backingId);
        return disk ? [`${hostOf(serverId, index)}: ${disk.device} ${path.replace(/\/[^/]+$/, '')}`] : [];
      }),
  },
  {
    what: 'each LUN has its own name on the servers',
    found: (files) =>
      files
        .filter(({ path }) => path.endsWith('/multipath.conf'))
        .flatMap(({ text }) =>
          [...text.matchAll(/wwid "(\w+)"\s+alias "(\w+)"/g)].map(([, wwid, name]) => `${wwid} ${name}`),
        ),
    meant: (index, files) =>
      files.some(({ path }) => path.endsWith('/multipath.conf'))
        ? index.all(Lun).map(({ wwid, alias }) => `${wwid} ${alias}`)
        : [],
  },
  {
    what: 'each volume group is made on its own device',
    found: (files) =>
      files
        .filter(({ path }) => /^(san|drbd)\/prepare-/.test(path))
        .flatMap(({ text }) => {
          const group = /^vgcreate .*?(\S+) "\$disk"/m.exec(text)?.[1];
          return group === undefined ? [] : [`${group} ${/^disk=(\S+)/m.exec(text)?.[1]}`];
        }),
    meant: (index, files) => [
      ...index
        .all(Volume)
        .flatMap(({ volumeGroup, minor }) => (volumeGroup ? [`${volumeGroup} /dev/drbd${minor}`] : [])),
      ...(files.some(({ path }) => path.endsWith('/multipath.conf')) ? index.all(Lun) : []).flatMap(
        ({ volumeGroup, alias }) => (volumeGroup ? [`${volumeGroup} /dev/mapper/${alias}`] : []),
      ),
    ],
  },
  {
    what: 'each LUN of a Linux array has its own device and number',
    found: (files) =>
      files
        .filter(({ path }) => path.startsWith('san/lio-'))
        .flatMap(({ text }) =>
          [...text.matchAll(/create name=(\S+) dev=(\S+).*\n.*block\/(\S+) lun=(\d+)/g)].map((match) =>
            match.slice(1).join(' '),
          ),
        ),
    meant: (index, files) =>
      (files.some(({ path }) => path.startsWith('san/lio-')) ? index.all(Lun) : []).map(
        ({ alias, targetDevice, number }) => [alias, targetDevice ?? `/dev/vg_san/${alias}`, alias, number].join(' '),
      ),
  },
  {
    what: 'each volume of DRBD has its own device',
    found: (files) =>
      files
        .filter(({ path }) => path.endsWith('.res'))
        .flatMap(({ text }) => {
          const resource = /^resource (\S+)/.exec(text)?.[1];
          return [...text.matchAll(/volume (\d+) \{\s+device (\S+) minor/g)].map(
            ([, number, device]) => `${resource} ${number} ${device}`,
          );
        }),
    meant: (index) =>
      index.all(Volume).flatMap(({ resourceId, number, minor }) => {
        const resource = index.find(Resource, resourceId);
        return resource?.generation === '9' ? [`${resource.resourceName} ${number} /dev/drbd${minor}`] : [];
      }),
  },
  {
    what: 'each address is that of its own host',
    found: (files, index) =>
      files
        .filter(({ path }) => path.endsWith('/etc/hosts'))
        .flatMap(({ text }) => text.split('\n'))
        .filter((line) => index.all(Address).some(({ ip }) => line.startsWith(`${ip} `)))
        .map(withoutNetwork),
    meant: (index, files) =>
      (files.some(({ path }) => path.endsWith('/etc/hosts')) ? index.all(Address) : [])
        .filter(({ ip }) => !ip.includes(':'))
        .map(({ ip, serverId }) => withoutNetwork(`${ip} ${hostOf(serverId, index)}`)),
  },
  {
    what: 'each export admits its own clients',
    found: (files) =>
      files
        .filter(({ path }) => path.endsWith('/etc/exports'))
        .flatMap(({ text }) => text.split('\n').filter(Boolean))
        .map((line) => line.replaceAll(/\([^)]*\)/g, '')),
    meant: (index, files) =>
      files.some(({ path }) => path.endsWith('/etc/exports'))
        ? index.all(Export).map((served) => [served.path, ...served.clientIds.map((id) => hostOf(id, index))].join(' '))
        : [],
  },
  {
    what: 'each fence device switches off its own hosts, by their own outlets',
    found: (files) =>
      primitivesIn(files).flatMap((valueOf) => {
        const hosts = valueOf('pcmk_host_map')?.split(';') ?? valueOf('pcmk_host_list')?.split(' ');
        return valueOf('ip') === undefined ? [] : (hosts ?? []).map((host) => `${valueOf('ip')} ${host}`);
      }),
    meant: (index, files) =>
      (hasCib(files) ? index.all(FenceDevice).filter(({ ip }) => ip !== '') : []).flatMap((device) =>
        device.targetIds.map((id) => {
          const plugs = device.plugs?.filter(({ targetId }) => targetId === id).map(({ plug }) => plug) ?? [];
          return `${device.ip} ${hostOf(id, index)}${plugs.length > 0 ? `:${plugs.join(',')}` : ''}`;
        }),
      ),
  },
  {
    what: 'each node of Corosync has its own addresses',
    found: (files) =>
      files
        .filter(({ path }) => path.endsWith('/corosync.conf'))
        .flatMap(({ text }) =>
          text.split('node {').flatMap((node) => {
            const host = /^\s*name: (\S+)/m.exec(node)?.[1];
            return [...node.matchAll(/ring\d_addr: (\S+)/g)].map(([, ip]) => `${ip} ${host}`);
          }),
        ),
    meant: (index, files) => {
      const rings = new Set(files.flatMap(({ text }) => [...text.matchAll(/ring\d_addr: (\S+)/g)].map(([, ip]) => ip)));
      const inRings = index.all(Address).filter(({ ip }) => rings.has(ip));
      return inRings.map(({ ip, serverId }) => `${ip} ${hostOf(serverId, index)}`);
    },
  },
];

/** A host has names such as alice-ring in its other networks. */
function withoutNetwork(line: string): string {
  return line.replace(/-.*/, '');
}

function hostOf(serverId: ElementId, index: DesignIndex): string {
  return index.find(Server, serverId)?.hostName ?? '';
}

function hasCib(files: readonly TextFile[]): boolean {
  return files.some(({ path }) => path === 'cluster/cib.xml');
}

/** Looks up the attributes of each primitive of the CIB. */
function primitivesIn(files: readonly TextFile[]): ((name: string) => string | undefined)[] {
  const cib = files.find(({ path }) => path === 'cluster/cib.xml')?.text ?? '';
  return cib
    .split('<primitive ')
    .slice(1)
    .map((primitive) => (name) => new RegExp(`name="${name}" value="([^"]*)"`).exec(primitive)?.[1]);
}

/** "resource on host, volume: disk" of each `disk` statement in the `on` sections of a .res file. */
function disksIn(text: string): string[] {
  const [resource] = /(?<=^resource )\S+/m.exec(text) ?? [];
  let [host, volume] = ['', '0'];
  return text.split('\n').flatMap((line) => {
    host = /^\s*on (\S+)/.exec(line)?.[1] ?? host;
    volume = /^\s*volume (\d+)/.exec(line)?.[1] ?? volume;
    const disk = /^\s*disk\s+(\/\S+);/.exec(line)?.[1];
    return disk === undefined || host === '' ? [] : [`${resource} on ${host}, ${volume}: ${disk}`];
  });
}
