import { memoize } from '#core/lazy.ts';
import type { ElementId } from '#core/model/element.ts';
import { partsOf, type Part } from '../drawing/parts.ts';
import { inReadingOrder } from '../model/readingOrder.ts';
import type { DiagramSection, SectionedDiagram } from '../model/sections.ts';
import { compareSortKeys } from '../model/sortKey.ts';
import type { DrawingStyle } from '../model/theme.ts';

/** A part of a section. It is drawn in its own coordinates. */
export interface Tile extends Part {
  readonly section: DiagramSection;
}

const tilesIn = (style: DrawingStyle): ((section: DiagramSection) => readonly Tile[]) =>
  memoize((section: DiagramSection) => partsOf(section.diagram, style).map((part) => ({ ...part, section })));

const TILES = { workbench: tilesIn('workbench'), docs: tilesIn('docs') } as const;

/** The tiles of a diagram in reading order. The tiles of an unchanged section stay the same objects. */
export function tilesOf({ sections }: SectionedDiagram, style: DrawingStyle): readonly Tile[] {
  return inReadingOrder(sections.flatMap(TILES[style]).sort((a, b) => compareSortKeys(a.sortKey, b.sortKey)));
}

/** Where an element is shown. */
export interface Owner {
  readonly tile: Tile;
  readonly isLine: boolean;
}

/** The first tile that shows each element of a section. A box takes precedence over a line. */
export function ownersIn(section: DiagramSection, style: DrawingStyle): ReadonlyMap<ElementId, Owner> {
  return findOwners(TILES[style](section));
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
