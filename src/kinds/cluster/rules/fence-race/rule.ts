import { patchElement } from '#core/edits/edit.ts';
import { Cluster } from '../../model/elements.ts';
import { isWatchdogOnly } from '../../model/falseFencing.ts';
import { fenceAlternatives } from '../../model/fenceAlternatives.ts';
import { quorumOptions } from '../../model/quorumOptions.ts';
import { nodePriority } from '../../simulation/nodePriority.ts';
import { definePacemakerRule } from '../definePacemakerRule.ts';
import { membersByName } from '../membersByName.ts';

export const rule = definePacemakerRule({
  id: 'cluster/fence-race',
  title: 'Fence race in a two-node cluster',
  severity: 'warning',
  remedy:
    'Set a fencing delay of several seconds on the device that targets the preferred server. If one device fences both nodes, set a random delay on it.',
  sources: [
    { title: 'pacemaker-fenced(7), pcmk_delay_base' },
    { title: 'Pacemaker Explained, priority-fencing-delay' },
    { title: 'Red Hat, high availability clusters: fencing delays' },
  ],
  appliesTo: [Cluster],
  originFields: ['fence-device.targetIds', 'member.votes'],
  check(cluster, { index, managed, simulation }) {
    const members = membersByName(cluster.id, index);
    if (cluster.fencing !== 'on' || members.length !== 2) return [];
    if (!quorumOptions(cluster, index).twoNode) return [];
    const priorities = members.map(({ serverId }) => nodePriority(serverId, managed, simulation));
    if (cluster.priorityDelay && priorities[0] !== priorities[1]) return [];
    const devices = members.map(({ serverId }) => fenceAlternatives(cluster.id, serverId, index)[0] ?? []);
    const delays = devices.map((list) => list.reduce((sum, { delay }) => sum + delay, 0));
    const [own = []] = devices;
    if (devices.some((list) => list.length === 0) || delays[0] !== delays[1]) return [];
    // A watchdog does not race, and has no use for a delay.
    if (devices.flat().every((device) => isWatchdogOnly(device, index))) return [];
    if (devices.flat().some(({ randomDelay = 0 }) => randomDelay > 0)) return [];
    const target = own.every(({ targetIds }) => targetIds.length === 1) ? own[0] : undefined;
    const hasLevels = members.some(({ serverId }) => fenceAlternatives(cluster.id, serverId, index).length > 1);
    const delay = delays[0] === 0 ? 5 : 0;
    return [
      {
        message: `All fence devices ${hasLevels ? 'in the first level ' : ''}of ${cluster.name} have a delay of ${delays[0] ?? 0} seconds, so the nodes fence each other after a network partition.`,
        related: devices.flat().map(({ id }) => id),
        fix:
          target && own.length === 1
            ? {
                label: `Set the delay of ${target.name} to ${delay} seconds`,
                edit: (design) => patchElement(design, target.id, { delay }),
              }
            : undefined,
      },
    ];
  },
});
