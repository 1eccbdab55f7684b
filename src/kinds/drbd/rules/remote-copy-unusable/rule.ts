import { defineRule } from '#core/rules/rule.ts';
import { Volume, Replica, Resource, RemoteCopy } from '#kinds/drbd/model/elements.ts';
import { formatName } from '#core/rules/formatNames.ts';
import { remoteCopiesOf, remoteNetworkOf } from '#kinds/drbd/model/remoteCopies.ts';
import { managerOn } from '#core/resources/managerOn.ts';
import type { Violation } from '#core/rules/rule.ts';
import { switchToDrbd9 } from '#kinds/drbd/model/switchToDrbd9.ts';
import { Disk, offerAddresses, hasAddress } from '#kinds/common/index.ts';
import type { ElementId } from '#core/model/element.ts';
import { sizeOf } from '#kinds/drbd/model/deviceSize.ts';

export const rule = defineRule({
  id: 'drbd/remote-copy-unusable',
  title: 'Remote copy cannot work',
  severity: 'error',
  effect: 'prevents-start',
  remedy:
    'Use a single-primary DRBD 9 pair without DRBD quorum, under Pacemaker or switched manually. Give the copy a server outside any cluster, an address and large enough disks.',
  sources: [{ title: 'drbd.conf(5), connection' }],
  field: 'serverId',
  appliesTo: [RemoteCopy],
  check(copy, { index, managers }) {
    const resource = index.find(Resource, copy.resourceId);
    if (!resource) return [];
    const [host, network, replicas] = [
      formatName(index, copy.serverId),
      remoteNetworkOf(copy, index),
      index.by(Replica, 'resourceId', resource.id),
    ];
    const deciders = new Set(replicas.map(({ serverId }) => managerOn(serverId, managers)?.decidesBy));
    const isPair = replicas.length === 2 && deciders.size === 1 && (deciders.has('votes') || deciders.has(undefined));
    const report = (isWrong: boolean, cause: string, more?: Partial<Violation>): Violation[] =>
      isWrong ? [{ message: `The remote copy on ${host} ${cause}.`, related: [resource.id], ...more }] : [];
    return [
      ...report(resource.generation !== '9', 'requires DRBD 9', { alternatives: [switchToDrbd9(resource, index)] }),
      ...report(
        !isPair || resource.mode !== 'single-primary',
        `is beyond a limit of Quorate, which generates one only for a single-primary pair under Pacemaker or switched manually`,
      ),
      ...report(
        isPair && resource.quorum !== 'off',
        `would vote in the quorum of ${resource.name}, so its loss could block a local failover`,
      ),
      ...report(
        managerOn(copy.serverId, managers) !== undefined,
        'is on a cluster node, but Quorate generates one only outside a cluster',
      ),
      ...report(
        remoteCopiesOf(resource.id, index).length > 1,
        `is one of several, but Quorate generates only one for ${resource.name}`,
      ),
      ...report(
        network !== undefined && !hasAddress(index, copy.serverId, network.id),
        `has no address in ${network?.name}`,
        { suggestions: offerAddresses([copy.serverId], [network?.id], index) },
      ),
      ...index.by(Volume, 'resourceId', resource.id).flatMap((volume) => {
        const backingOf = ({ disks }: Replica | RemoteCopy): ElementId | undefined =>
          disks.find(({ volumeId }) => volumeId === volume.id)?.backingId;
        const [disk, sizes] = [
          index.find(Disk, backingOf(copy)),
          replicas.flatMap((one) => sizeOf(backingOf(one), index) ?? []),
        ];
        if (disk?.serverId !== copy.serverId || disk.purpose !== 'data')
          return report(true, `has no data disk of its own for ${volume.name}`, { field: 'disks' });
        return report(
          sizes.length > 0 && (disk.size ?? Infinity) < Math.min(...sizes),
          `has a smaller disk than the replicas of ${volume.name}`,
          { field: 'disks' },
        );
      }),
    ];
  },
});
