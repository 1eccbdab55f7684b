import { linesOf, uniqueLines, type ConfigLine } from '#bundle/files/configFragment.ts';
import type { ElementId } from '#core/model/element.ts';
import type { ResourcePlan } from './planResource.ts';

export const NONLOCAL_BIND = 'etc/sysctl.d/quorate-drbd.conf';

const REASON = `# A network manager removes the address of a link without carrier. If DRBD 8.4 cannot bind to its address, it becomes
# StandAlone and never reconnects.`;

/** The kernel settings with which a host keeps trying to connect (Linux, drbd_receiver.c). Empty with DRBD 9, which does that anyway. */
export function nonlocalBind(hostId: ElementId, plans: readonly ResourcePlan[]): readonly ConfigLine[] {
  const settings = plans
    .filter(({ resource }) => resource.generation === '8.4')
    .flatMap(({ resource, replicas }) =>
      (replicas.find(({ replica }) => replica.serverId === hostId)?.endpoints ?? []).map((endpoint) => ({
        text: `net.${endpoint.startsWith('ipv6') ? 'ipv6' : 'ipv4'}.ip_nonlocal_bind = 1`,
        elementIds: [resource.id],
      })),
    );
  return settings.length === 0 ? [] : [...linesOf(REASON, hostId), ...uniqueLines(settings)];
}
