import { parseSubnet } from '#core/network/subnet.ts';
import { explainNotation } from '#core/rules/explainNotation.ts';
import { defineRule } from '#core/rules/rule.ts';
import { externalClientsOf, isEveryone } from '#kinds/common/index.ts';
import { isAllowEntry } from '../../model/allowEntry.ts';
import { GlusterVolume } from '../../model/elements.ts';

export const rule = defineRule({
  id: 'gluster/allow-entry-malformed',
  title: 'Invalid entry in a client list',
  severity: 'error',
  remedy: 'Enter an IP address, a pattern such as 10.1.1.*, a subnet such as 10.1.1.0/24, or a hostname.',
  sources: [
    {
      title: 'Gluster docs, Tuning volume options',
      url: 'https://docs.gluster.org/en/latest/Administrator-Guide/Tuning-Volume-Options/',
    },
    { title: 'GlusterFS 10, xlators/protocol/auth/addr and valid_internet_address' },
  ],
  field: 'allow',
  appliesTo: [GlusterVolume],
  check(volume, { index }) {
    const lists = [
      { list: volume.allow ?? [], field: 'allow', what: 'allowed' },
      { list: volume.reject ?? [], field: 'reject', what: 'rejected' },
      { list: externalClientsOf(volume, index), field: 'externalClients', what: 'external' },
    ];
    return lists.flatMap(({ list, field, what }) => {
      const strange = list.find((entry) => !isAllowEntry(entry));
      if (strange === undefined) return [];
      if (parseSubnet(strange)) {
        const why = isEveryone(strange) ? 'matches any host' : 'is an IPv6 subnet';
        return [
          {
            message: `The ${what} clients of ${volume.name} include ${strange}, which ${why}. glusterd does not accept it.`,
            field,
          },
        ];
      }
      return [
        explainNotation({
          owner: volume,
          index,
          field,
          text: strange,
          what: `${what} client`,
          isGood: isAllowEntry,
        }) ?? {
          message: `The ${what} clients of ${volume.name} include ${JSON.stringify(strange)}, which is not an IP address, pattern, subnet or hostname.`,
        },
      ];
    });
  },
});
