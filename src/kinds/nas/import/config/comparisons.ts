import { defineComparison, MANAGERS, namesOf, UNKNOWN, type Comparison, type Side } from '#compare/comparison.ts';
import { ipText } from '#kinds/common/import/config/hostComparisons.ts';
import { floatingAddressesOf, groupOf, Mount } from '#kinds/common/index.ts';
import { Export, Filer, NfsServer } from '../../index.ts';
import { otherClientsOf } from '#kinds/nas/model/clientsOf.ts';
import { isHostName } from '#core/network/isHostName.ts';
import { isIpAddress } from '#core/network/isIpAddress.ts';
import { parseSubnet } from '#core/network/subnet.ts';

function addressOf({ addressId, mountId }: NfsServer, { index }: Side): string {
  const group = groupOf(mountId, index);
  const addresses = group ? floatingAddressesOf(group, index) : [];
  return ipText((addresses.find(({ id }) => id === addressId) ?? addresses[0])?.ip ?? UNKNOWN);
}

export const nasComparisons: readonly Comparison[] = [
  defineComparison({
    type: Filer,
    keys: (filer, side) => [side.known(filer, 'hostName').toLowerCase(), ipText(side.known(filer, 'ip'))],
    facts: [{ in: ['hosts'], fields: { ip: ({ ip }) => ipText(ip) } }],
  }),
  defineComparison({
    type: NfsServer,
    keys: (server, side) => [side.known(server, 'hostName').toLowerCase(), addressOf(server, side)],
    isExpected: ({ mountId }, { index }, files) =>
      files.describes(MANAGERS, [index.find(Mount, mountId)?.serverId ?? '']),
    facts: [{ in: MANAGERS, fields: { implementation: true, mountId: ({ mountId }, side) => side.nameOf(mountId) } }],
  }),
  defineComparison({
    type: Export,
    keys: ({ filerId, path }, side) => [`${side.nameOf(filerId)}:${path}`, path],
    isAssumed: (share, side) => side.known(share, 'commit') === UNKNOWN,
    isExpected: ({ filerId }, { index }, files) =>
      files.includes(filerId) &&
      index.find(NfsServer, filerId)?.implementation !== 'ganesha' &&
      files.describes(index.find(Filer, filerId) ? ['exports'] : MANAGERS, []),
    facts: [
      {
        in: ['exports', ...MANAGERS],
        fields: {
          // An import lists the servers that mount an export to a subnet, which depends on the files that it was given.
          clientIds: (share, side) =>
            share.imported && otherClientsOf(share, side.index).some((one) => !isHostName(one) && !isIpAddress(one))
              ? UNKNOWN
              : namesOf(share.clientIds, side),
          // The subnets that a cluster exports to are compared as kept statements.
          externalClients: (share, { index }) =>
            index.find(Filer, share.filerId)
              ? otherClientsOf(share, index)
                  .filter((one) => parseSubnet(one))
                  .sort()
              : UNKNOWN,
          commit: true,
          rootSquash: true,
          fsid: true,
          security: ({ security = 'sys' }) => security,
          subtreeCheck: ({ subtreeCheck = 'no_subtree_check' }) => subtreeCheck,
        },
      },
      { in: ['fstab'], fields: { version: true, recovery: true } },
    ],
  }),
];
