import { patchElement } from '#core/edits/edit.ts';
import { fieldValue } from '#core/model/fieldValue.ts';
import { managerOn } from '#core/resources/managerOn.ts';
import { formatName } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { FloatingAddress } from '../../model/services/floatingAddresses.ts';
import { commonInterface, linksUnder, serversOfAddress } from '../../model/links/links.ts';
import { otherSoftwareOf } from '../../model/services/otherFailover.ts';

export const rule = defineRule({
  id: 'common/link-not-monitored',
  title: 'Link of a virtual IP address is not monitored',
  severity: 'info',
  remedy: 'Set the link monitor of the virtual IP address to ping or ethmonitor, or connect each server with a bond.',
  risk: 'If the active server loses only its link to the users, the cluster may not notice, and they stay cut off. A link monitor or a bond of two ports would prevent that.',
  sources: [{ title: 'Pacemaker Explained, moving resources due to connectivity changes' }],
  appliesTo: [FloatingAddress],
  check(address, { index, managers }) {
    const serverIds = serversOfAddress(address, index);
    if (address.monitor !== undefined || serverIds.length < 2 || otherSoftwareOf(address, index)) return [];
    if (!serverIds.every((id) => managerOn(id, managers)?.decidesBy === 'votes')) return [];
    if (linksUnder(address, index).every((link) => link?.linkType === 'bond')) return [];
    // No link monitor is needed if this is Corosync's only network, because Corosync detects the loss.
    const cluster = index.get(address.clusterId);
    const rings = [cluster && fieldValue(cluster, 'ringNetworkIds')].flat();
    if (rings.every((id) => id === address.networkId)) return [];
    return [
      {
        message: `If the server that has ${address.name} loses its link to ${formatName(index, address.networkId)}, clients are cut off. Before resource-agents 4.17, nothing fails over.`,
        related: [address.networkId],
        fix:
          commonInterface(address, index) === undefined
            ? undefined
            : {
                label: `Monitor the link of ${address.name} with ethmonitor`,
                edit: (design) => patchElement(design, address.id, { monitor: 'ethmonitor' }),
              },
      },
    ];
  },
});
