import type { Gesture } from '#core/rules/rule.ts';
import type { Mount, Service } from '../../model/elements/index.ts';

/** The gestures that give a mount or service a virtual IP address, or else the cluster that it needs for one. */
export function addressGestures({ id, serverId }: Mount | Service): readonly Gesture[] {
  return [
    { drop: { new: 'floating-address' }, to: id },
    { drop: { new: 'cluster' }, to: serverId },
  ];
}
