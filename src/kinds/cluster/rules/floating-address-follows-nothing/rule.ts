import { patchElement } from '#core/edits/edit.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { isA } from '#core/model/element.ts';
import { byName } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { dataMountOf, FloatingAddress, groupOf, Mount, Service } from '#kinds/common/index.ts';

export const rule = defineRule({
  id: 'cluster/floating-address-follows-nothing',
  title: 'Virtual IP address does not fail over with a resource',
  severity: 'warning',
  remedy: 'Colocate the address with a mount or service that fails over.',
  risk: 'The address is not tied to a service that moves, so users can reach a server that does not run the service.',
  sources: [{ title: 'Pacemaker Explained, groups' }, { title: 'ocf_heartbeat_IPaddr2(7)' }],
  appliesTo: [FloatingAddress],
  check(address, { index }) {
    const target = index.get(address.followsId);
    if (target && groupOf(target.id, index)) return [];
    const why = target
      ? `is colocated with ${target.name}, which does not fail over`
      : 'is not colocated with any mount or service';
    const service = isA(Mount, target) ? movingServiceOn(target, index) : undefined;
    return [
      {
        message: `The virtual IP address ${address.ip} ${why}.`,
        related: target ? [target.id] : [],
        fix: service && {
          label: `Colocate ${address.ip} with ${service.name}`,
          edit: (design) => patchElement(design, address.id, { followsId: service.id }),
        },
      },
    ];
  },
});

function movingServiceOn(mount: Mount, index: DesignIndex): Service | undefined {
  const here = index
    .by(Service, 'serverId', mount.serverId)
    .filter((service) => groupOf(service.id, index) !== undefined);
  return byName(here).find((service) => dataMountOf(service, mount.serverId, index) === mount);
}
