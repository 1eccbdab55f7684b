import { memoize } from '../../core/lazy.ts';
import type { ElementId } from '../../core/model/element.ts';
import { inReadingOrder } from '../model/readingOrder.ts';
import type { DiagramSection, SectionedDiagram } from '../model/sections.ts';
import { compareSortKeys } from '../model/sortKey.ts';
import type { DrawingStyle } from '../model/theme.ts';
import { docsTiles } from './docsTiles.ts';
import type { Tile } from './tile.ts';
import { workbenchTiles } from './workbenchTiles.ts';

const TILES = { workbench: memoize(workbenchTiles), docs: memoize(docsTiles) } as const;

/** The tiles of a diagram in reading order. Those of an unchanged section keep their identity. */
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
