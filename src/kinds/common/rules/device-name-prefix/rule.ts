import { memoize } from '#core/lazy.ts';
import { isA } from '#core/model/element.ts';
import type { ManagedResource } from '#core/resources/managedResource.ts';
import { managerOn } from '#core/resources/managerOn.ts';
import { joinNames } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import type { PathContext } from '#core/storage/offer.ts';
import { unmountsOtherDevice } from '../../model/system/agentFaults.ts';
import { candidateServersOf } from '../../model/storage/dataMount.ts';
import { Mount } from '../../model/elements/index.ts';
import { mountedDeviceOf } from './mountedDeviceOf.ts';
import { renameDevice } from './renameDevice.ts';

export const rule = defineRule({
  id: 'common/device-name-prefix',
  title: 'Stopping a filesystem also unmounts another',
  severity: 'warning',
  remedy:
    'Change the DRBD minor number, logical volume name or multipath alias, so that no device name is the beginning of another.',
  sources: [
    {
      title: 'resource-agents, Filesystem: fix getting the wrong block device when doing grep',
      url: 'https://github.com/ClusterLabs/resource-agents/pull/2041',
    },
  ],
  appliesTo: [Mount],
  check(mount, { design, index, managed, managers, paths }) {
    const resourceOf = ({ id }: Mount): ManagedResource | undefined =>
      managed.find(({ agent, elementIds }) => agent.type === 'Filesystem' && elementIds.includes(id));
    const device = mountedDeviceOf(mount, paths);
    if (device === undefined || !beginningsOf(paths).has(device) || !managerOn(mount.serverId, managers)) return [];
    const neighbors = new Set(
      candidateServersOf(mount).flatMap((id) =>
        index.referrers(id).flatMap(({ element }) => (isA(Mount, element) ? [element] : [])),
      ),
    );
    const devices = new Map([...neighbors].map((other) => [other, mountedDeviceOf(other, paths) ?? '']));
    const matching = [...devices].filter(([, other]) => unmountsOtherDevice(device, other, design.targetOs));
    const own = matching.length > 0 ? resourceOf(mount) : undefined;
    if (own?.elementIds[0] !== mount.id) return [];
    const victims = matching.filter(([other]) => !stopsBefore(resourceOf(other), own));
    if (victims.length === 0) return [];
    const names = joinNames([...new Set(victims.map(([{ path }, name]) => `${path} (${name})`))].sort());
    return [
      {
        message: `When the cluster stops ${mount.path} (${device}), the Filesystem agent also unmounts ${names} on the same server and kills the processes there.`,
        related: victims.map(([{ id }]) => id),
        ...renameDevice(mount, [...devices.values()], paths),
      },
    ];
  },
});

/** The texts with which the name of a mounted device begins, without the whole names. */
const beginningsOf = memoize((paths: PathContext): ReadonlySet<string> => {
  const devices = paths.index.all(Mount).flatMap((mount) => mountedDeviceOf(mount, paths) ?? []);
  return new Set(devices.flatMap((device) => Array.from({ length: device.length }, (_, end) => device.slice(0, end))));
});

/** True for a later member of the same group, which is already unmounted when the other one stops. */
function stopsBefore(first: ManagedResource | undefined, { form }: ManagedResource): boolean {
  return (
    first?.form.type === 'member' &&
    form.type === 'member' &&
    first.form.group === form.group &&
    first.form.rank > form.rank
  );
}
