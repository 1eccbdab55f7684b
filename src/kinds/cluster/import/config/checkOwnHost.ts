import { isIpAddress } from '#core/network/isIpAddress.ts';
import { canonicalIp } from '#core/network/subnet.ts';
import { settingOf } from '#formats/config/source.ts';
import { shortName } from '#import/config/documents.ts';
import type { ImportContext } from '#kinds/common/import/config/context.ts';
import { Cluster } from '../../index.ts';

/** Records a corosync.conf whose node list has neither the name nor an address of the host that it came from. */
export function checkOwnHost({ draft, documents, hosts }: ImportContext): void {
  const [cluster] = draft.all(Cluster);
  const addresses = new Map(documents('addresses').map(({ machine, content }) => [machine, content]));
  for (const { host, machine, content } of documents('corosync')) {
    const [first] = content.nodes;
    if (!cluster || !first || host === undefined || shortName(host) === 'localhost') continue;
    const own = new Set(addresses.get(machine)?.map(({ ip }) => canonicalIp(ip)));
    const mayBeOwn = content.nodes.some(({ settings }) => {
      const [name, ring = ''] = ['name', 'ring0_addr'].map((one) => settingOf(settings, one)?.value);
      const address = hosts.addressOf(ring);
      if ([name ?? '', ring].some((one) => !isIpAddress(one) && shortName(one) === shortName(host))) return true;
      // A node name may be an alias, so only the addresses of the host rule a node out.
      return address === undefined || own.size === 0 || own.has(canonicalIp(address));
    });
    if (mayBeOwn) continue;
    const message = `The Corosync node list from ${host} has neither the name nor an address of ${host}, so Corosync does not start there.`;
    draft.mistake(cluster, 'common/file-omits-own-host', first.at, message);
  }
}
