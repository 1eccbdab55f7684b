import {
  defineComparison,
  MANAGERS,
  namesOf,
  optionTexts,
  PACEMAKER,
  sorted,
  UNKNOWN,
  type Comparison,
  type Side,
} from '#compare/comparison.ts';
import { isUnidentified } from '#compare/isUnidentified.ts';
import { createDisjointSets } from '#core/model/disjointSets.ts';
import type { ElementId } from '#core/model/element.ts';
import { groupBy } from '#core/model/groupBy.ts';
import type { Option } from '#core/model/optionList.ts';
import { isMountedAtBoot } from '../../generate/config/fstabLines.ts';
import { candidateServersOf, isClusterMount, isFloating, mountOptionsOf } from '../../model/storage/dataMount.ts';
import { Filesystem, Mount, Network, Service } from '../../model/elements/index.ts';
import { FloatingAddress } from '../../model/services/floatingAddresses.ts';
import { isIscsiTarget, logicalUnitsOf } from '../../model/services/iscsiTarget.ts';
import { logicalDeviceOf } from '../../model/storage/logicalVolumes.ts';
import { groupServices, possibleServersOf } from '../../model/services/serviceGroups.ts';
import { workloadOf } from '../../model/presets/workload.ts';
import { ipText } from './hostComparisons.ts';
import { otherSoftwareOf } from '../../model/services/otherFailover.ts';

function metaTexts({ metaOptions }: { readonly metaOptions?: readonly Option[] | undefined }): readonly string[] {
  return optionTexts(metaOptions);
}

const groupNames = new WeakMap<Side, ReadonlyMap<ElementId, string>>();

/** A name for the services and mounts that always run on the same server as an element: the first of their names. */
function groupName(id: ElementId | undefined, side: Side): string {
  let names = groupNames.get(side);
  if (!names) {
    const sets = createDisjointSets();
    const members = groupServices(side.index).groups.flatMap(({ id: groupId, mounts, services }) =>
      [...mounts, ...services].map((member) => ({ id: member.id, groupId })),
    );
    for (const member of members) sets.join(member.groupId, member.id);
    for (const service of side.index.all(Service))
      for (const other of service.runsWithIds ?? []) sets.join(service.id, other);
    names = new Map(
      [...groupBy(members, (member) => sets.find(member.id)).values()].flatMap((group) => {
        const [first = UNKNOWN] = namesOf(
          group.map((member) => member.id),
          side,
        );
        return group.map((member) => [member.id, first] as const);
      }),
    );
    groupNames.set(side, names);
  }
  return names.get(id ?? '') ?? 'nothing';
}

function programOf(service: Service, { design }: Side): string {
  const { agent, daemon, label } = workloadOf(service, design.targetOs);
  // For an imported service, use its stored systemd unit, which does not depend on the target OS.
  return agent ?? `systemd:${(service.imported && service.unit) ?? daemon ?? label}`;
}

function parametersOf(service: Service, side: Side): readonly string[] {
  const { agent, parameters } = workloadOf(service, side.design.targetOs);
  const managed = side.managedFor(service.id).find((resource) => agent?.endsWith(`:${resource.agent.type}`));
  const hasField = (name: string): boolean => service.role === 'iscsi' && name === 'allowed_initiators';
  return sorted(
    Object.entries(managed?.parameters ?? parameters).flatMap((pair) => (hasField(pair[0]) ? [] : pair.join('='))),
  );
}

function initiatorsOf(service: Service, { design }: Side): readonly string[] {
  const { parameters } = workloadOf(service, design.targetOs);
  return sorted((service.role === 'iscsi' && parameters['allowed_initiators']?.match(/\S+/g)) || []);
}

/** The volumes that a service exports, for comparison. Known only for an iSCSI target, which lists them all in the cluster configuration. */
function exportsOf(service: Service, side: Side): unknown {
  if (!isIscsiTarget(service, side.design.targetOs)) return UNKNOWN;
  const units = logicalUnitsOf(service, side.paths);
  if (units.some(({ storageId }) => isUnidentified(storageId, side))) return UNKNOWN;
  return sorted(
    units.map(({ lun, storageId }, row) => {
      const device = logicalDeviceOf(storageId, { ownerId: service.id, row }, side.index);
      return `LUN ${lun}: ${device === undefined ? '' : `${device} on `}${side.nameOf(storageId)}`;
    }),
  );
}

export const filesystemComparison = defineComparison({
  type: Filesystem,
  keys: ({ id, backingId }, side) => {
    const device = logicalDeviceOf(backingId, { ownerId: id }, side.index);
    return [`${device === undefined ? '' : `${device} on `}${side.nameOf(backingId)}`];
  },
  facts: [{ in: ['fstab', ...MANAGERS], fields: { fsType: true } }],
});

export const workloadComparisons: readonly Comparison[] = [
  defineComparison({
    type: Mount,
    keys: (mount, side) => [
      `${mount.path} on ${namesOf(candidateServersOf(mount), side).join(', ')}`,
      ...(isFloating(mount) ? [`${mount.path} with failover`] : []),
    ],
    isExpected: (mount, side, files) =>
      isMountedAtBoot(mount, side.index)
        ? files.hasFileOf('fstab', mount.serverId)
        : side.managedFor(mount.id).length > 0 && files.describes(MANAGERS, candidateServersOf(mount)),
    facts: [
      {
        in: ['fstab', ...MANAGERS],
        fields: {
          serverId: ({ serverId }, side) => side.nameOf(serverId),
          standbyIds: (mount, side) => namesOf(candidateServersOf(mount), side),
          sourceId: ({ sourceId }, side) =>
            isUnidentified(side.index.find(Filesystem, sourceId)?.backingId, side) ? UNKNOWN : side.nameOf(sourceId),
          options: (mount, { paths, index }) => {
            const { sourceId, serverId } = mount;
            const options = mountOptionsOf(mount, index);
            if (sourceId === undefined) return UNKNOWN;
            const ofSource = paths.systemPath(sourceId, serverId)?.options ?? [];
            const implied = [
              ...ofSource,
              'defaults',
              '_netdev',
              'noauto',
              'nofail',
              ...(isClusterMount(mount, index) ? ['noatime'] : []),
            ];
            return sorted(options.filter((option) => !implied.includes(option)));
          },
          metaOptions: metaTexts,
        },
      },
    ],
  }),
  defineComparison({
    type: Service,
    keys: (service, side) => {
      const program = programOf(service, side);
      const { parameters } = workloadOf(service, side.design.targetOs);
      const exact = [program, parameters['config'] ?? parameters['iqn']].filter(Boolean).join(' ');
      const place = `on ${namesOf(candidateServersOf(service), side).join(', ')}`;
      return [`${exact} ${place}`, `${exact} ${JSON.stringify(optionTexts(service.parameters))}`, exact];
    },
    // With SELinux, a bundle mounts subdirectories of an NFS export over the directories of a service.
    implies: (service, side) =>
      workloadOf(service, side.design.targetOs).directories.flatMap((path) =>
        namesOf(candidateServersOf(service), side).map((host) => [Mount.type, `${path} on ${host}`] as const),
      ),
    isExpected: (service, side, files) =>
      side.managedFor(service.id).length > 0 && files.describes(MANAGERS, candidateServersOf(service)),
    facts: [
      {
        in: MANAGERS,
        fields: {
          serverId: ({ serverId, runsOn }, side) => (runsOn === 'all' ? UNKNOWN : side.nameOf(serverId)),
          standbyIds: (service, side) => namesOf(possibleServersOf(service, side.index), side),
          runsOn: ({ runsOn = 'one' }) => runsOn,
          runsWithIds: ({ id }, side) => groupName(id, side),
          parameters: parametersOf,
          allowedInitiators: initiatorsOf,
          rawVolumes: exportsOf,
          blocksPort: ({ role, blocksPort = false }) => role === 'iscsi' && blocksPort,
        },
      },
      {
        in: PACEMAKER,
        fields: { liveMigration: ({ liveMigration = false }) => liveMigration, metaOptions: metaTexts },
      },
    ],
  }),
  defineComparison({
    type: FloatingAddress,
    keys: ({ ip }) => [ipText(ip)],
    isExpected: (address, { index }, files) =>
      address.followsId !== undefined &&
      !otherSoftwareOf(address, index) &&
      files.includes(address.clusterId ?? '') &&
      files.describes(MANAGERS, []),
    facts: [
      {
        in: MANAGERS,
        fields: {
          networkId: ({ networkId }, side) => {
            const network = side.index.find(Network, networkId);
            return network ? side.known(network, 'cidr') : UNKNOWN;
          },
          followsId: ({ followsId }, side) => groupName(followsId, side),
        },
      },
      {
        in: PACEMAKER,
        fields: {
          monitor: true,
          pingHosts: ({ monitor, pingHosts = [] }) => (monitor === 'ping' ? sorted(pingHosts) : []),
          metaOptions: metaTexts,
        },
      },
    ],
  }),
];
