import { textOf } from '#bundle/files/configFragment.ts';
import { isOptionName } from '#core/model/optionList.ts';
import { isIpAddress } from '#core/network/isIpAddress.ts';
import { ConfigError } from '#formats/config/source.ts';
import { placesOf, type Place } from '#formats/drbd/effectiveSettings.ts';
import { parseDrbd } from '#formats/drbd/parseDrbd.ts';
import { quoteDrbd } from '#formats/drbd/quoteDrbd.ts';
import { Address, Server } from '#kinds/common/index.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import { endpointOf, planWith } from '../../generate/config/planResource.ts';
import { globalCommon, resourceFile } from '../../generate/config/resourceFile.ts';
import type { Resource } from '../../model/elements.ts';
import { usedNetworkIds } from '../../model/usedNetworkIds.ts';

export function labelOf(server: Server | undefined): string {
  return server ? server.hostName || server.name : '';
}

/**
 * The settings in effect with the files that the bundle has for a resource. Unlike a bundle, it needs no complete design. Empty if the
 * design exceeds what DRBD files can hold.
 */
export function bundlePlaces(designed: Resource, context: Pick<ViewContext, 'index' | 'managers'>): readonly Place[] {
  const { index } = context;
  const extraOptions = designed.extraOptions?.filter(({ name }) => isOptionName(name));
  const plan = planWith(
    (replica, { resource, volumes }) => {
      const addresses = index.by(Address, 'serverId', replica.serverId);
      const ips = usedNetworkIds(resource).map((id) => addresses.find(({ networkId }) => networkId === id)?.ip ?? '');
      const path = replica.role === 'tie-breaker' ? 'none' : '/dev/unknown';
      return {
        replica,
        host: quoteDrbd(labelOf(index.find(Server, replica.serverId))),
        endpoints: (ips.length > 0 ? ips : ['']).map((ip) => endpointOf(isIpAddress(ip) ? ip : 'unknown', resource)),
        disks: volumes.map((volume) => ({ volume, path, meta: 'internal' })),
      };
    },
    { ...designed, resourceName: 'r0', ...(extraOptions && { extraOptions }) },
    context,
  );
  const lines = textOf([...globalCommon([plan.resource]), ...resourceFile(plan, [])]).split('\n');
  try {
    const { common, resources } = parseDrbd({ file: '', path: '', host: undefined, firstLine: 1, lines }, () => {});
    return resources.flatMap((one) =>
      placesOf({ ...one, options: [...common, ...one.options] }, designed.generation === '9', ({ name = '' }) => name),
    );
  } catch (error) {
    if (error instanceof ConfigError) return [];
    throw error;
  }
}
