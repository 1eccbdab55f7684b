import { buildEdit, type EditBuilder } from '#core/edits/editBuilder.ts';
import { ancestorsOf } from '#core/model/ancestorsOf.ts';
import { indexDesign, type DesignIndex } from '#core/model/designIndex.ts';
import { isA, type ElementId } from '#core/model/element.ts';
import { MAX_NAME_LENGTH } from '#core/model/nameLength.ts';
import { fail, succeed } from '#core/result.ts';
import type { CellCodec, HostCell, HostColumn } from '#kinds/contract/hostCell.ts';
import { Site } from '../../model/elements/places.ts';
import type { Server } from '../../model/elements/server.ts';
import { COLUMN_RANK, hostRow } from './hostTableParts.ts';

type Scale = 'site' | 'rack';

export const LOCATION_COLUMNS: Readonly<Record<Scale, HostColumn>> = {
  site: {
    key: 'site',
    title: 'Site',
    rank: COLUMN_RANK.location,
    aliases: ['Location', 'Data center', 'Data centre', 'DC'],
  },
  rack: { key: 'rack', title: 'Rack', rank: COLUMN_RANK.location, aliases: ['Cabinet'] },
};

/** The site and the rack of a server in the host table. A name that the design lacks adds that location. */
export function locationCells(server: Server, { catalog }: DesignIndex): readonly HostCell[] {
  return (['site', 'rack'] as const).map((scale) => {
    const syntax: CellCodec = {
      read: (design) =>
        placesOf(server.id, indexDesign(design, catalog)).find((one) => one.scale === scale)?.name ?? '',
      write: (name) =>
        name.length > MAX_NAME_LENGTH
          ? fail(`Enter at most ${MAX_NAME_LENGTH} characters.`)
          : succeed(buildEdit(catalog, (builder) => relocate(builder, server, scale, name))),
    };
    return {
      elementId: server.id,
      field: scale,
      row: hostRow(server),
      column: LOCATION_COLUMNS[scale],
      syntax,
      isDefault: false,
    };
  });
}

/** Innermost first. */
function placesOf(serverId: ElementId, index: DesignIndex): readonly Site[] {
  return ancestorsOf(index, serverId).filter((one) => isA(Site, one));
}

/** A server that changes its site keeps the name of its rack. Locations that it leaves empty are removed. */
function relocate(builder: EditBuilder, server: Server, scale: Scale, name: string): void {
  const places = placesOf(server.id, builder.index);
  const aroundId =
    scale === 'site' ? placeNamed(builder, 'site', name, undefined) : places.find((one) => one.scale !== 'rack')?.id;
  const rack = scale === 'rack' ? name : (places.find((one) => one.scale === 'rack')?.name ?? '');
  builder.patch(server, { siteId: placeNamed(builder, 'rack', rack, aroundId) });
  for (const { id, note } of places) {
    if (note === undefined && builder.index.referrers(id).length + builder.index.drawnReferrers(id).length === 0)
      builder.remove([id]);
  }
}

function placeNamed(
  builder: EditBuilder,
  scale: Scale,
  name: string,
  siteId: ElementId | undefined,
): ElementId | undefined {
  if (name === '') return siteId;
  const { index } = builder;
  const named = index.all(Site).filter((one) => one.scale === scale && one.name.toLowerCase() === name.toLowerCase());
  const [inside, other] = named.filter(
    ({ id }) => siteId === undefined || placesOf(id, index).some((one) => one.id === siteId),
  );
  const known = named.find((one) => one.siteId === siteId) ?? (other ? undefined : inside);
  return (known ?? builder.add(Site, name, { scale, ...(siteId !== undefined && { siteId }) })).id;
}
