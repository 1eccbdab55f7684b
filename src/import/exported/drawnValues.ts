import type { ElementId } from '#core/model/element.ts';
import { parseSize } from '#core/model/size.ts';
import { slugOf } from '#core/model/slug.ts';
import { isHostName } from '#core/network/isHostName.ts';
import { isIpAddress } from '#core/network/isIpAddress.ts';
import { detailOf, enclosing, type DrawnLink, type DrawnPart } from './drawnTopology.ts';
import type { TopologyImport } from './topologyImport.ts';

/** Parses the storage size, such as "2 TiB", from the secondary texts of a drawn part. */
export function drawnSize(part: DrawnPart): number | undefined {
  const size = parseSize(detailOf(part, /^[\d.]+ ?[kKMGTP]?i?B$/) ?? '');
  return size.ok && size.value > 0 ? size.value : undefined;
}

/** A free host name that is derived from the name of a part. */
export function drawnHostName({ name }: DrawnPart, { builder }: TopologyImport): string {
  const shown = name.toLowerCase();
  return builder.freeHostName(isHostName(shown) ? shown : slugOf(shown || 'server'));
}

/** The `siteId` field of a part that is drawn in a location. */
export function siteOf(part: DrawnPart, { idOf }: TopologyImport): { readonly siteId?: ElementId } {
  const siteId = idOf(enclosing(part, 'site'));
  return siteId === undefined ? {} : { siteId };
}

/** Reports a part whose standby copies differ from the standby copies of the mount or service that it fails over with. */
export function checkStandbys(
  { standbys, place }: DrawnPart,
  { name, standbyIds }: { readonly name: string; readonly standbyIds: readonly ElementId[] },
  { idOf, builder }: TopologyImport,
): void {
  const shown = new Set(standbys?.map(idOf));
  if (standbys && (shown.size !== standbyIds.length || !standbyIds.every((id) => shown.has(id)))) {
    builder.report(
      place,
      `Its standby copies differ from those of ${name}, which it moves with. Those of ${name} were used.`,
    );
  }
}

/** The IP address in the label of an edge that leads to a network. */
export function drawnIp({ label }: DrawnLink): string | undefined {
  const [ip = ''] = label.split(', ');
  return isIpAddress(ip) ? ip : undefined;
}

/** Reads the lines from a non-server part to networks, and marks them as imported. */
export function drawnAddresses(
  part: DrawnPart,
  context: TopologyImport,
): { readonly networkId: ElementId; readonly ip: string | undefined }[] {
  return context.linksFrom(part, 'line').flatMap(({ link, to }) => {
    const networkId = to.role === 'network' ? context.idOf(to) : undefined;
    if (networkId === undefined) return [];
    context.take(link);
    return [{ networkId, ip: drawnIp(link) }];
  });
}
