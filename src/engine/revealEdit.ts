import { patchView } from '#core/edits/patchView.ts';
import { changedElements } from '#core/model/changedElements.ts';
import type { Design } from '#core/model/design.ts';
import type { ElementBase, ElementCatalog, ElementId } from '#core/model/element.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { containersOf, type Nesting } from '#core/model/nesting.ts';
import { referencesIn } from '#core/model/reference.ts';
import { viewAt } from '#core/model/views.ts';
import type { LinkPart } from '#diagram/model/cardParts.ts';
import type { DiagramPart } from '#diagram/model/diagram.ts';
import type { DiagramArrow } from '#diagram/model/docsParts.ts';
import type { DrawingStyle } from '#diagram/model/theme.ts';
import type { Kind } from '#kinds/contract/kind.ts';
import type { Analyze } from './analysis.ts';
import type { Drawer } from './drawSections.ts';
import { mainAddition } from './mainAddition.ts';
import { BOX_PARTS, showLayers } from './reveal.ts';

/** Where an edit was made. */
export interface EditPlace {
  readonly style: DrawingStyle;
  /** The position of the view on the screen. */
  readonly at: number;
  /** The palette item that was dropped. */
  readonly item?: string | undefined;
  /** Copies are drawn as simply as their originals, so they show no layer but that of the main one. */
  readonly isCopy?: boolean;
}

/** The part of the engine that is needed here. */
interface Engine {
  readonly kinds: readonly Kind[];
  readonly catalog: ElementCatalog;
  readonly analyze: Analyze;
  nesting(design: Design): Nesting;
  hiddenLayers(design: Design, style: DrawingStyle, at: number): readonly string[];
  reveal(design: Design, ids: readonly ElementId[], style: DrawingStyle, at: number): Design;
}

/** The layers of the details that a new server, cluster or resource includes. */
const INCIDENTAL: ReadonlySet<string | undefined> = new Set(['os-disks', 'networks', 'addresses', 'fence-devices']);

type Line = LinkPart | DiagramArrow;

/** Changes the view of `after` so that it shows what an edit has added or connected, with its lines. */
export function revealEdit(
  engine: Engine,
  drawer: Drawer,
  [before, after]: readonly [Design, Design],
  { style, at, item, isCopy }: EditPlace,
): Design {
  if (before.elements === after.elements) return after;
  const { selection } = viewAt(after, at);
  const { added: edited, removed } = changedElements(before.elements, after.elements);
  const isNew = (id: ElementId): boolean => !Object.hasOwn(before.elements, id);
  const added = edited.filter(({ id }) => isNew(id));
  const isDeletion = added.length === 0 && removed.length > edited.length;
  if (isDeletion || (!selection && engine.hiddenLayers(after, style, at).length === 0)) return after;

  const partsIn = (design: Design): readonly DiagramPart[] => {
    const analysis = engine.analyze(design);
    return [...groupBy(edited, ({ id }) => analysis.groupOf(id)).values()].flatMap(([{ id }]) =>
      drawer.partsAround(analysis, viewAt(design, at), id),
    );
  };
  const parts = partsIn(after);
  const boxes = groupBy(
    parts.filter(({ part }) => BOX_PARTS.has(part)),
    ({ elementId }) => elementId,
  );
  const layerOf = (id: ElementId): string | undefined => {
    const [box] = boxes.get(id) ?? [];
    return box && 'layer' in box ? box.layer : undefined;
  };
  const main = added.length === 0 ? undefined : mainAddition(engine, before, after, item);
  const included = includedDetails(engine, edited, isNew, (id) => INCIDENTAL.has(layerOf(id)));
  const wanted = new Set(edited.map(({ id }) => id).filter((id) => id === main || !included.has(id)));

  const known = new Set(partsIn(before).filter(isLine).map(keyOf));
  const lines = parts.filter(isLine).filter((line) => {
    const { elementId, from, to, layer } = line;
    if (known.has(keyOf(line))) return false;
    if (INCIDENTAL.has(layer))
      return wanted.has(elementId) && (added.length === 0 || INCIDENTAL.has(layerOf(elementId)));
    // The line of a power feed is stored in the server that depends on it.
    return wanted.has(elementId) || (![from, to].some(isNew) && [from, to].some((id) => wanted.has(id)));
  });
  const passed = passedThrough(parts, lines);
  const shown = [
    ...[...wanted].filter((id) => isNew(id) && boxes.has(id)),
    ...lines.flatMap(({ from, to }) => [from, to]),
  ].filter((id) => !passed.has(id));
  const layers = [...shown.map(layerOf), ...lines.flatMap(({ from, layer }) => (passed.has(from) ? [] : layer))];

  const mainIds = main === undefined ? [] : [main];
  const selected = selection ? withSelected(engine, after, [...mainIds, ...shown.filter(isNew)], at) : after;
  return showLayers(engine.kinds, engine.reveal(selected, mainIds, style, at), new Set(isCopy ? [] : layers), {
    style,
    at,
  });
}

function isLine(part: DiagramPart): part is Line {
  return part.part === 'link' || part.part === 'arrow';
}

function keyOf({ elementId, from, to, meaning }: Line): string {
  return [elementId, from, to, meaning].join('\n');
}

/** The details among the edited elements that only serve the others. An address always does. */
function includedDetails(
  { catalog }: Engine,
  edited: readonly ElementBase[],
  isNew: (id: ElementId) => boolean,
  isDetail: (id: ElementId) => boolean,
): ReadonlySet<ElementId> {
  const withTargets = (element: ElementBase): ElementId[] => [
    element.id,
    ...referencesIn(element, catalog.get(element.type)?.references ?? []).map(({ targetId }) => targetId),
  ];
  const served = new Set(edited.filter(({ id }) => isNew(id) && !isDetail(id)).flatMap(withTargets));
  const details = edited.filter(({ id }) => isDetail(id));
  const direct = details.filter((one) => withTargets(one).some((id) => served.has(id)));
  // The network of an included address is included too.
  const included = new Set(direct.flatMap(withTargets));
  return new Set(details.flatMap(({ id, type }) => (included.has(id) || (type === 'address' && isNew(id)) ? id : [])));
}

/** The mounts that a new line of a service represents, because it continues to a disk of the same server. */
function passedThrough(parts: readonly DiagramPart[], lines: readonly Line[]): ReadonlySet<ElementId> {
  const standIns = groupBy(
    parts.filter((part) => part.part === 'stand-in'),
    ({ elementId }) => elementId,
  );
  const cardIds = new Map(parts.flatMap((part) => (part.part === 'row' ? [[part.elementId, part.cardId]] : [])));
  const continues = ({ meaning, to, serverId }: Line): boolean => {
    const met = new Set([to]);
    for (const id of met) {
      const next = standIns.get(id)?.find((one) => (one.serverId ?? serverId) === serverId)?.drawnAs;
      if (next !== undefined && cardIds.has(next)) return meaning === 'use' && cardIds.get(next) === serverId;
      if (next !== undefined) met.add(next);
    }
    return false;
  };
  return new Set([...groupBy(lines, ({ to }) => to)].flatMap(([id, own]) => (own.every(continues) ? id : [])));
}

/** Adds elements to the selection of a view, unless it or they have one of their containers. */
function withSelected(engine: Engine, design: Design, ids: readonly ElementId[], at: number): Design {
  const { selection = [] } = viewAt(design, at);
  const [{ index }, nesting, all] = [engine.analyze(design), engine.nesting(design), new Set([...selection, ...ids])];
  const isInside = (id: ElementId): boolean =>
    containersOf(index, nesting, id).some((one) => one !== id && all.has(one));
  const outside = ids.filter((id) => index.get(id) !== undefined && !isInside(id));
  return patchView(design, { selection: [...new Set([...selection, ...outside])] }, at);
}
