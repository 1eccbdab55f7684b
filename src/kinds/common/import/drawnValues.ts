import type { ElementId } from '../../../core/model/element.ts';
import { parseSize } from '../../../core/model/size.ts';
import { slugOf } from '../../../core/model/slug.ts';
import { isHostName } from '../../../core/network/isHostName.ts';
import { detailOf, enclosing, type DrawnPart } from '../../../import/exported/drawnTopology.ts';
import type { TopologyImport } from '../../../import/exported/topologyImport.ts';
import type { Mount } from '../model/elements/index.ts';

/** The size among the details of a part. */
export function drawnSize(part: DrawnPart): number | undefined {
  const size = parseSize(detailOf(part, /^[\d.]+ ?[kKMGTP]?i?B$/) ?? '');
  return size.ok && size.value > 0 ? size.value : undefined;
}

/** The host name that a part shows, or one made from its name. A change to a name that is shown is reported. */
export function drawnHostName({ hostName, name, place }: DrawnPart, { builder }: TopologyImport): string {
  const shown = hostName ?? name.toLowerCase();
  const free = builder.freeHostName(isHostName(shown) ? shown : slugOf(shown || 'server'));
  if (hostName !== undefined && free !== hostName) {
    builder.report(place, `"${hostName}" is not a valid host name, or is already in use. It was changed to ${free}.`);
  }
  return free;
}

/** The `siteId` field of a part that is drawn in a location. */
export function siteOf(part: DrawnPart, { idOf }: TopologyImport): { readonly siteId?: ElementId } {
  const siteId = idOf(enclosing(part, 'site'));
  return siteId === undefined ? {} : { siteId };
}

/** Reports a part whose standby rows differ from those of the mount or service that it moves with. */
export function checkStandbys(
  { standbys, place }: DrawnPart,
  { name, standbyIds }: Pick<Mount, 'name' | 'standbyIds'>,
  { idOf, builder }: TopologyImport,
): void {
  const shown = new Set(standbys?.map(idOf));
  if (standbys && (shown.size !== standbyIds.length || !standbyIds.every((id) => shown.has(id)))) {
    builder.report(
      place,
      `Its standby rows differ from those of ${name}, which it moves with. Those of ${name} were used.`,
    );
  }
}
