import { buildEdit, type EditBuilder } from '#core/edits/editBuilder.ts';
import { ancestorsOf } from '#core/model/ancestorsOf.ts';
import { indexDesign, type DesignIndex } from '#core/model/designIndex.ts';
import { isA, type ElementId } from '#core/model/element.ts';
import { MAX_NAME_LENGTH } from '#core/model/nameLength.ts';
import type { HostCell, HostColumn, JointCodec } from '#kinds/contract/hostCell.ts';
import { Site } from '../../model/elements/places.ts';
import { Server } from '../../model/elements/server.ts';
import { COLUMN_RANK, hostRow } from './hostTableParts.ts';

/** Outermost first. */
const SCALES = ['site', 'room', 'rack'] as const;
type Scale = Site['scale'];

export const LOCATION_COLUMNS: Readonly<Record<Scale, HostColumn>> = {
  site: {
    key: 'site',
    title: 'Site',
    rank: COLUMN_RANK.location,
    aliases: ['Location', 'Data center', 'Data centre', 'DC'],
  },
  room: { key: 'room', title: 'Room', rank: COLUMN_RANK.location, aliases: ['Server room', 'Hall', 'Data hall'] },
  rack: { key: 'rack', title: 'Rack', rank: COLUMN_RANK.location, aliases: ['Cabinet'] },
};

/** The site, room and rack of a server in the host table. */
export function locationCells(server: Server, { catalog }: DesignIndex): readonly HostCell[] {
  return SCALES.map((scale) => ({
    elementId: server.id,
    field: scale,
    row: hostRow(server),
    column: LOCATION_COLUMNS[scale],
    syntax: {
      read: (design) => placeOf(server.id, scale, indexDesign(design, catalog))?.name ?? '',
      whyNot: (name) => (name.length > MAX_NAME_LENGTH ? `Enter at most ${MAX_NAME_LENGTH} characters.` : undefined),
      writeAll,
    },
    isDefault: false,
  }));
}

const writeAll: JointCodec['writeAll'] = (catalog, texts) =>
  buildEdit(catalog, (builder) =>
    relocate(builder, new Map(texts.map(([{ elementId, field }, name]) => [`${elementId} ${field}`, name]))),
  );

/** Innermost first. */
function placesOf(id: ElementId, index: DesignIndex): readonly Site[] {
  return ancestorsOf(index, id).filter((one) => isA(Site, one));
}

function placeOf(id: ElementId, scale: Scale, index: DesignIndex): Site | undefined {
  return placesOf(id, index).find((one) => one.scale === scale);
}

/** Names that differ only in case, or in the encoding of an accent, mean one location. */
function keyOf(name: string): string {
  return name.normalize().toLowerCase();
}

/**
 * Puts servers into the locations with the entered names, which are keyed by server and scale. For a name that the design lacks, a location that
 * all its servers leave is renamed, so that its views, subnets and other contents stay. Otherwise one is added. Locations left empty are removed.
 */
function relocate(builder: EditBuilder, entered: ReadonlyMap<string, string>): void {
  const before = builder.index;
  const [moved, others] = [true, false].map((isMoved) =>
    before.all(Server).filter(({ id }) => SCALES.some((scale) => entered.has(`${id} ${scale}`)) === isMoved),
  ) as [Server[], Server[]];
  const claimed = new Set(others.flatMap(({ id }) => placesOf(id, before).map((one) => one.id)));
  const innermost = new Map<ElementId, ElementId>();
  for (const [depth, scale] of SCALES.entries()) {
    const { index } = builder;
    const outer = SCALES.slice(0, depth);
    const parentOf = ({ id }: Site): ElementId | undefined =>
      placesOf(id, index).find((one) => one.id !== id && outer.includes(one.scale))?.id;
    const wishes = moved.flatMap(({ id }) => {
      const former = placeOf(id, scale, before);
      const [name, parentId] = [entered.get(`${id} ${scale}`) ?? former?.name ?? '', innermost.get(id)];
      if (name === '') return [];
      const named = index.all(Site).filter((one) => one.scale === scale && keyOf(one.name) === keyOf(name));
      const direct = named.filter((one) => parentOf(one) === parentId);
      // A row need not state the site of a rack whose name is unique.
      const [inside, second] = named.filter(
        (one) => parentId === undefined || placesOf(one.id, index).some((around) => around.id === parentId),
      );
      const isOpen = !second && outer.every((one) => entered.get(`${id} ${one}`) !== '');
      const known = direct.find((one) => one.id === former?.id) ?? direct[0] ?? (isOpen ? inside : undefined);
      return { id, name, parentId, former, known };
    });
    for (const { name, former, known } of wishes) {
      if (!known) continue;
      const isRespelled = known.id === former?.id && known.name.normalize() !== name.normalize();
      if (isRespelled && !claimed.has(known.id)) builder.patch(known, { name });
      claimed.add(known.id);
    }
    const made = new Map<string, ElementId>();
    // Each name gets the former location of its own servers before any name gets another that was left.
    for (const isOwn of [true, false]) {
      for (const { id, name, parentId, former, known } of wishes) {
        const key = `${parentId} ${keyOf(name)}`;
        const candidates = isOwn ? [former] : former ? wishes.map((one) => one.former) : [];
        const left = candidates.find((one) => one && !claimed.has(one.id));
        if (!known && !made.has(key) && left) {
          builder.patch(left, { name, ...(parentOf(left) !== parentId && { siteId: parentId }) });
          claimed.add(left.id);
          made.set(key, left.id);
        }
        if (isOwn) continue;
        if (!known && !made.has(key))
          made.set(key, builder.add(Site, name, { scale, ...(parentId !== undefined && { siteId: parentId }) }).id);
        innermost.set(id, known?.id ?? made.get(key) ?? '');
      }
    }
  }
  for (const server of moved)
    if (server.siteId !== innermost.get(server.id)) builder.patch(server, { siteId: innermost.get(server.id) });
  for (const { id, note } of moved.flatMap((server) => placesOf(server.id, before))) {
    const { index } = builder;
    if (index.get(id) && note === undefined && index.referrers(id).length + index.drawnReferrers(id).length === 0)
      builder.remove([id]);
  }
}
