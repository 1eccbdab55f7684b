import { patchView } from '#core/edits/patchView.ts';
import type { Design } from '#core/model/design.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { nearestShown } from '#core/model/nearestShown.ts';
import { viewAt } from '#core/model/views.ts';
import type { CardDiagramPart } from '#diagram/model/cardParts.ts';
import type { DiagramArrow, DiagramBox, DiagramGroup } from '#diagram/model/docsParts.ts';
import { isCardPart } from '#diagram/model/isCardPart.ts';
import { DETAILS_LAYER } from '#diagram/model/layerPresets.ts';
import { projectDocs } from '#diagram/model/projectDocs.ts';
import { setLayersShown } from '#diagram/model/setLayers.ts';
import type { DrawingStyle } from '#diagram/model/theme.ts';
import type { Kind } from '#kinds/contract/kind.ts';
import type { Analysis } from './analysis.ts';
import { drawContext } from './drawDiagram.ts';
import type { Drawer } from './drawSections.ts';

const MAX_LOOKUPS = 10;

/**
 * Unhides the layers that the view at a position needs to draw the elements, in either style. For the docs style, it also overrides that style's defaults. Returns the same design
 * if nothing changes.
 */
export function reveal(
  kinds: readonly Kind[],
  analysis: Analysis,
  ids: readonly ElementId[],
  { style, at, drawer }: { readonly style: DrawingStyle; readonly at: number; readonly drawer: Drawer },
): Design {
  const { design } = analysis;
  const view = viewAt(design, at);
  const { hiddenLayers, shownLayers } = view;
  const hasDefaults = style === 'docs' && shownLayers !== undefined;
  if (hiddenLayers.length === 0 && !hasDefaults) return design;
  // Most new elements are in no layer. The parts that show this are needed for the next frame anyway.
  const isAlwaysShown = (id: ElementId): boolean => {
    const part = drawer
      .partsAround(analysis, view, id)
      .filter(isCardPart)
      .find((one) => one.elementId === id && BOX_PARTS.has(one.part));
    return part !== undefined && part.layer === undefined && !('docs' in part);
  };
  if (ids.length <= MAX_LOOKUPS && !hiddenLayers.includes(DETAILS_LAYER) && ids.every(isAlwaysShown)) return design;
  const needed = new Set(
    [...groupBy(ids, (id) => analysis.groupOf(id))].flatMap(([group, own]) => {
      const context = drawContext(group.view, { ...view, hiddenLayers: [] }, new Map());
      const described = kinds.flatMap((kind) => kind.diagram(context));
      const { groups, boxes, arrows } = projectDocs(described, context.settings, () => 0);
      const styles = [[...groups, ...boxes, ...arrows], described.filter(isCardPart)];
      const layers = styles.flatMap((parts) => own.flatMap(createLayerFinder(parts, group.index)));
      // Compact cards show no disks and mounts.
      const isDetail = described.some(
        (part) =>
          part.part === 'row' && (part.section === 'disk' || part.section === 'mount') && own.includes(part.elementId),
      );
      return isDetail ? [...layers, DETAILS_LAYER] : layers;
    }),
  );
  return showLayers(kinds, design, needed, { style, at });
}

/** Unhides layers in the view at a position. For the docs style, it also overrides the defaults that hide them. */
export function showLayers(
  kinds: readonly Kind[],
  design: Design,
  needed: ReadonlySet<string | undefined>,
  { style, at }: { readonly style: DrawingStyle; readonly at: number },
): Design {
  const hiddenLayers = viewAt(design, at).hiddenLayers.filter((layer) => !needed.has(layer));
  const optional = kinds
    .flatMap((kind) => kind.layers)
    .flatMap(({ id, inDocs = true }) => (style === 'docs' && inDocs !== true && needed.has(id) ? id : []));
  return setLayersShown(patchView(design, { hiddenLayers }, at), optional, true, at);
}

type StylePart = DiagramGroup | DiagramBox | DiagramArrow | CardDiagramPart;

/** Finds the layers needed to show an element: those of its box, or else of its line and the line's ends, or else of its stand-in. */
function createLayerFinder(parts: readonly StylePart[], index: DesignIndex): (id: ElementId) => readonly string[] {
  const boxes = new Map<ElementId, readonly string[]>();
  for (const part of parts) {
    if (!BOX_PARTS.has(part.part)) continue;
    if (!boxes.has(part.elementId)) boxes.set(part.elementId, layerOf(part));
  }
  const lines = groupBy(
    parts.filter((part) => part.part === 'arrow' || part.part === 'link'),
    (line) => line.elementId,
  );
  const ofLine = (id: ElementId): readonly string[] | undefined => {
    const line = lines.get(id)?.[0];
    return line && [...layerOf(line), ...[line.from, line.to].flatMap((end) => boxes.get(end) ?? [])];
  };
  const find = (id: ElementId): readonly string[] | undefined =>
    boxes.get(id) ?? ofLine(id) ?? ofLine(index.children(id).find((child) => isOnlyLine(child.id))?.id ?? '');
  const isOnlyLine = (id: ElementId): boolean => lines.has(id) && !boxes.has(id);
  return (id) => nearestShown(index, id, find) ?? [];
}

export const BOX_PARTS: ReadonlySet<string> = new Set(['group', 'box', 'card', 'frame', 'row']);

function layerOf(part: StylePart): readonly string[] {
  return part.layer === undefined ? [] : [part.layer];
}
