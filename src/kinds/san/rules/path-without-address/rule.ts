import { formatName } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Address, offerAddresses } from '#kinds/common/index.ts';
import { SanPath, SanSwitch } from '../../model/elements.ts';

export const rule = defineRule({
  id: 'san/path-without-address',
  title: 'Server has no address on the network of a path',
  severity: 'error',
  remedy: 'Give the server an address on the network of the switch.',
  sources: [{ title: 'iscsiadm(8), interfaces' }],
  appliesTo: [SanPath],
  check(path, { index }) {
    const networkId = index.find(SanSwitch, path.switchId)?.networkId;
    if (
      networkId === undefined ||
      index.by(Address, 'serverId', path.serverId).some((address) => address.networkId === networkId)
    )
      return [];
    return [
      {
        message: `${path.name} connects ${formatName(index, path.serverId)} through ${formatName(index, path.switchId)}, but the server has no address on ${formatName(index, networkId)}.`,
        related: [path.serverId, networkId],
        suggestions: offerAddresses([path.serverId], [networkId], index),
      },
    ];
  },
});
