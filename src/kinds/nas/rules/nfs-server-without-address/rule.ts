import { patchElement } from '#core/edits/edit.ts';
import { isA } from '#core/model/element.ts';
import { formatNames } from '#core/rules/formatNames.ts';
import { defineRule, type Violation } from '#core/rules/rule.ts';
import { addressGestures, FloatingAddress, floatingAddressesOf, groupOf } from '#kinds/common/index.ts';
import { NfsServer } from '../../model/elements.ts';
import { floatingAddressOf } from '../../model/nfsHosts.ts';

export const rule = defineRule({
  id: 'nas/nfs-server-without-address',
  title: 'NFS server has no virtual IP address',
  severity: 'error',
  remedy:
    'Colocate a virtual IP address on the network of the NFS clients with the mount. If there are several, select one on the NFS server.',
  sources: [{ title: 'ocf_heartbeat_IPaddr2(7)' }, { title: 'nfs(5)' }],
  field: 'addressId',
  appliesTo: [NfsServer],
  check(server, { index }) {
    const group = groupOf(server.mountId, index);
    if (!group || floatingAddressOf(server, index)) return [];
    const specified = index.find(FloatingAddress, server.addressId);
    const moving = floatingAddressesOf(group, index);
    if (specified) return [reportChosenAddress(server, specified, moving)];
    if (moving.length === 0) {
      return [
        {
          message: `No virtual IP address fails over with ${server.name}, so clients have no address to mount from.`,
          gestures: group.mounts.filter(({ id }) => id === server.mountId).flatMap(addressGestures),
        },
      ];
    }
    return [
      {
        message: `${formatNames(moving)} fail over with ${server.name}, but the design does not specify which one clients use.`,
        related: moving.map(({ id }) => id),
      },
    ];
  },
});

function reportChosenAddress(
  server: NfsServer,
  specified: FloatingAddress,
  moving: readonly FloatingAddress[],
): Violation {
  const [only, another] = moving;
  const fit = another ? undefined : only;
  return {
    message: `Clients mount from ${server.name} through ${specified.ip}, which does not fail over with it.`,
    related: [specified.id],
    fix: fit && {
      label: `Use ${fit.ip} as the address of ${server.name}`,
      edit: (design) => {
        const now = design.elements[server.id];
        const isSame = isA(NfsServer, now) && now.addressId === specified.id;
        return isSame ? patchElement(design, server.id, { addressId: fit.id }) : design;
      },
    },
  };
}
