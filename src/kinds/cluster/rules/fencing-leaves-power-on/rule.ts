import { patchElement } from '#core/edits/edit.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { formatName, formatNames } from '#core/rules/formatNames.ts';
import type { Fix } from '#core/rules/rule.ts';
import { Cluster, Member } from '../../model/elements.ts';
import { feedsLeftOn } from '../../model/falseFencing.ts';
import { fenceAlternatives, fenceDevicesFor, fenceLevelOf } from '../../model/fenceAlternatives.ts';
import { isPdu } from '../../model/fenceMethod.ts';
import { definePacemakerRule } from '../definePacemakerRule.ts';

export const rule = definePacemakerRule({
  id: 'cluster/fencing-leaves-power-on',
  title: 'Fencing does not cut every power feed',
  severity: 'error',
  remedy:
    'Add a PDU for each power feed of the server, set its feed in “Depends on”, and give all of them the same fencing level.',
  sources: [{ title: 'Pacemaker Explained, Fencing Topologies and Remapping Reboots' }],
  appliesTo: [Member],
  check(member, { index }) {
    const { clusterId, serverId } = member;
    if (index.find(Cluster, clusterId)?.fencing !== 'on') return [];
    const devices = fenceAlternatives(clusterId, serverId, index).find(
      (one) => feedsLeftOn(one, serverId, index).length > 0,
    );
    if (!devices) return [];
    const feeds = feedsLeftOn(devices, serverId, index);
    return [
      {
        message: `Fencing ${formatName(index, serverId)} with ${formatNames(devices)} leaves it powered by ${formatNames(feeds)}. Fencing reports success while the node keeps writing.`,
        related: [...devices, ...feeds].map(({ id }) => id),
        alternatives: joinPdus(member, index),
      },
    ];
  },
});

/** Puts the node's PDUs in one level after its other devices, if together they cut all feeds. */
function joinPdus({ clusterId, serverId }: Member, index: DesignIndex): readonly Fix[] {
  const devices = fenceDevicesFor(clusterId, serverId, index);
  const pdus = devices.filter(isPdu);
  const level = Math.max(0, ...devices.filter((one) => !isPdu(one)).map(fenceLevelOf)) + 1;
  if (level > 9 || feedsLeftOn(pdus, serverId, index).length > 0) return [];
  return [
    {
      label: `Set the fencing level of ${formatNames(pdus)} to ${level}`,
      edit: (design) => pdus.reduce((next, { id }) => patchElement(next, id, { level }), design),
    },
  ];
}
