import { ancestorsOf } from '#core/model/ancestorsOf.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementBase, ElementId } from '#core/model/element.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { FailureDomain, siteOf } from '#kinds/common/index.ts';
import { diskfulReplicas } from '../../model/diskfulReplicas.ts';
import type { RemoteCopy, Replica } from '../../model/elements.ts';

type Hardware = ElementBase & { readonly domainIds?: readonly ElementId[] | undefined };

/**
 * What a remote copy cannot work without, and production has: an array, hypervisor, enclosure, switch or power feed. It is at the
 * site of a replica or, if it has no site, a replica depends on it too.
 */
export function tiesToProduction(copy: RemoteCopy, index: DesignIndex): readonly ElementBase[] {
  const replicas = diskfulReplicas(copy.resourceId, index);
  const sites = new Set(replicas.map(({ serverId }) => siteOf(serverId, index)));
  const used = new Set(
    replicas.flatMap((one) => hardwareOf(one, index)).flatMap((one) => [one, ...domainsOf(one, index)]),
  );
  const isProduction = (element: ElementBase): boolean => {
    const site = siteOf(element.id, index);
    // The site of the copy itself is judged by the rule.
    return site ? sites.has(site) && site !== siteOf(copy.serverId, index) : used.has(element);
  };
  const ties = hardwareOf(copy, index).flatMap((part) => [
    ...(part.id !== copy.serverId && isProduction(part) ? [part] : []),
    ...[...groupBy(domainsOf(part, index), ({ sort }) => sort).values()]
      .filter((alike) => alike.every(isProduction))
      .flat(),
  ]);
  return [...new Set(ties)];
}

/** The server, the backing devices, and what contains them, such as an array. */
function hardwareOf({ serverId, disks }: RemoteCopy | Replica, index: DesignIndex): readonly Hardware[] {
  const ids = [serverId, ...disks.flatMap(({ backingId, metaId }) => [backingId, metaId ?? backingId])];
  return ids.flatMap((id) => ancestorsOf(index, id)).filter(({ type }) => !index.catalog.get(type)?.isShared);
}

function domainsOf({ domainIds = [] }: Hardware, index: DesignIndex): readonly FailureDomain[] {
  return domainIds.flatMap((id) => index.find(FailureDomain, id) ?? []);
}
