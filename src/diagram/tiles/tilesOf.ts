import { memoize } from '#core/lazy.ts';
import type { ElementId } from '#core/model/element.ts';
import { partsOf, type Part } from '../drawing/parts.ts';
import { inReadingOrder } from '../model/readingOrder.ts';
import type { DiagramSection, SectionedDiagram } from '../model/sections.ts';
import { compareSortKeys } from '../model/sortKey.ts';

/** A part of a section. It is drawn in its own coordinates. */
export interface Tile extends Part {
  readonly section: DiagramSection;
}

const tilesIn = memoize((section: DiagramSection): readonly Tile[] =>
  partsOf(section.diagram).map((part) => ({ ...part, section })),
);

/** The tiles of a diagram in reading order. The tiles of an unchanged section stay the same objects. */
export function tilesOf({ sections }: SectionedDiagram): readonly Tile[] {
  return inReadingOrder(sections.flatMap(tilesIn).sort((a, b) => compareSortKeys(a.sortKey, b.sortKey)));
}

/** Where an element is shown. */
export interface Owner {
  readonly tile: Tile;
  readonly isLine: boolean;
}

/** The first tile that shows each element of a section. A box takes precedence over a line. */
export function ownersIn(section: DiagramSection): ReadonlyMap<ElementId, Owner> {
  return findOwners(tilesIn(section));
}

const findOwners = memoize((tiles: readonly Tile[]) => {
  const owners = new Map<ElementId, Owner>();
  for (const isLine of [false, true]) {
    for (const tile of tiles) {
      const owner = { tile, isLine };
      for (const id of isLine ? tile.lineIds : tile.boxIds) if (!owners.has(id)) owners.set(id, owner);
    }
  }
  return owners;
});
