import type { ElementBase, ElementId } from '#core/model/element.ts';
import type { Design } from '#core/model/design.ts';
import { changedElements } from '#core/model/changedElements.ts';
import { fieldValue } from '#core/model/fieldValue.ts';
import type { DrawnTile, TiledDrawing } from './tiledDrawing.ts';
import { once, memoize } from '#core/lazy.ts';
import type { DrawingItem } from '../drawing/drawing.ts';

/** The new texts of renamed elements, by element and old text. */
export type Renames = ReadonlyMap<ElementId, ReadonlyMap<string, string>>;

/** Undefined unless every changed element has another name. */
export function renamesBetween(before: Design, after: Design): Renames | undefined {
  const { removed, added } = changedElements(before.elements, after.elements);
  const isRenamed = ({ id, name }: ElementBase): boolean => (before.elements[id]?.name ?? name) !== name;
  if (added.length === 0 || added.length !== removed.length || !added.every(isRenamed)) return undefined;
  return new Map(
    removed.map((old) => {
      const pairs = Object.entries(old).map(
        ([key, value]) => [String(value), String(fieldValue(after.elements[old.id] ?? old, key))] as const,
      );
      return [old.id, new Map(pairs.filter(([from, to]) => from !== to))];
    }),
  );
}

/** Repaints the names in their old places. The pane shows this while a name is being typed. */
export function withRenames(drawing: TiledDrawing, renames: Renames): TiledDrawing {
  const rename = memoize((item: DrawingItem): DrawingItem => {
    const texts = renames.get(item.elementId);
    if (!texts) return item;
    const replace = (text: string): string => texts.get(text) ?? text;
    const shapes = item.shapes.map((shape) => (shape.tag === 'text' ? { ...shape, text: replace(shape.text) } : shape));
    return { ...item, shapes, label: item.label.split(', ').map(replace).join(', ') };
  });
  const affected = new Set([...renames.keys()].map((id) => drawing.locate(id)?.tile));
  const repaint = memoize((tile: DrawnTile): DrawnTile =>
    affected.has(tile) ? { ...tile, items: once(() => tile.items().map(rename)) } : tile,
  );
  return {
    ...drawing,
    tiles: drawing.tiles.map(repaint),
    locate: (id) => {
      const found = drawing.locate(id);
      return found && affected.has(found.tile) ? { tile: repaint(found.tile), item: rename(found.item) } : found;
    },
  };
}
