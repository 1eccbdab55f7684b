import { lazyObject, once } from '#core/lazy.ts';
import { nameIn } from '#core/model/appearance.ts';
import { memberLayoutOf } from '#core/model/design.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import { addRelations } from '#diagram/cards/addRelations.ts';
import { compactCards } from '#diagram/cards/compactCards.ts';
import { resolveCards } from '#diagram/cards/resolveCards.ts';
import { applyAppearance, HIDDEN_LAYER, type Concealed } from '#diagram/model/applyAppearance.ts';
import { elementsIn, isRelation, type ResolvedCards } from '#diagram/model/cardDiagram.ts';
import type { LinkPart } from '#diagram/model/cardParts.ts';
import type { Diagram, DiagramMark, DiagramPart, DiagramProxy, DiagramStatus } from '#diagram/model/diagram.ts';
import { isCardPart } from '#diagram/model/isCardPart.ts';
import { DETAILS_LAYER } from '#diagram/model/layerPresets.ts';
import { nestParts } from '#diagram/model/nestParts.ts';
import { placeArrows } from '#diagram/model/placeArrows.ts';
import { projectDocs, type DocsParts } from '#diagram/model/projectDocs.ts';
import { leftToRight } from '#diagram/model/readingOrder.ts';
import type { DrawContext, Kind } from '#kinds/contract/kind.ts';
import { collectNotes, type ElementNote } from './collectNotes.ts';
import type { DocsView } from './docsView.ts';
import { elementState } from './elementStates.ts';
import { createPositionFinder } from './findPositions.ts';
import { markPlaceholders, type ImportRecord } from './markPlaceholders.ts';
import { withIdleCards } from '#diagram/cards/withIdleCards.ts';

/** What the element kinds draw for a design or one independent group, without findings. Each property is computed on first use. */
export interface DiagramContent {
  readonly context: DrawContext;
  readonly parts: readonly DiagramPart[];
  readonly concealed: Concealed;
  readonly name: string;
  readonly direction: Diagram['direction'];
  /** False if every part is in a hidden layer. */
  readonly hasVisibleParts: boolean;
  readonly status: Diagram['status'];
  readonly docs: DocsContent;
  readonly cards: ResolvedCards;
  /** The plain arrows. Their ends can be in other groups. */
  readonly arrows: readonly LinkPart[];
  /** The cards, without plain arrows and elements that other groups already show. The result is not cached. */
  cardsBeside(shownElsewhere: ReadonlySet<ElementId>): ResolvedCards;
  readonly notes: readonly ElementNote[];
}

interface DocsContent extends Pick<Diagram, 'groups' | 'boxes' | 'arrows'> {
  readonly drawn: ReadonlySet<ElementId>;
}

/** Collects the parts of all kinds. The result does not depend on the order of the elements in the file. */
export function drawContent(
  kinds: readonly Kind[],
  context: DrawContext,
  docsView: DocsView = context.settings,
  design: ImportRecord = context.index.design,
): DiagramContent {
  const hiddenLayers = new Set([...context.settings.hiddenLayers, HIDDEN_LAYER]);
  const perKind = once(() => kinds.map((kind) => ({ kind, parts: kind.diagram(context) })));
  const describe = (index: DesignIndex): DiagramPart[] =>
    index === context.index
      ? perKind().flatMap((entry) => entry.parts)
      : kinds.flatMap((kind) => kind.diagram({ ...context, index }));
  const styled = once(() =>
    applyAppearance(
      markPlaceholders(describe, context.index, design).map((part) => withFrame(part, context)),
      context.settings.appearance,
      context.index,
    ),
  );
  const parts = (): readonly DiagramPart[] => styled().parts;
  const inDocs = { ...context.settings, ...docsView, hiddenLayers: [...docsView.hiddenLayers, HIDDEN_LAYER] };
  const cardParts = once(() => parts().filter(isCardPart));
  const relations = once(() =>
    cardParts()
      .filter((part) => part.part === 'link')
      .filter(isRelation)
      .filter(layerFilter(hiddenLayers)),
  );
  const withRelations = (cards: ResolvedCards): ResolvedCards => {
    const related = addRelations(
      withIdleCards(cards, content.status),
      relations().filter(({ meaning }) => meaning !== 'plain'),
      () => context.index,
    );
    return hiddenLayers.has(DETAILS_LAYER) ? compactCards(related) : related;
  };
  const standIns = once(() => parts().filter((part) => part.part === 'stand-in'));
  const docsParts = once(() => projectDocs(parts(), inDocs, (id) => context.index.get(id)?.order ?? 0, context.index));
  const positions = once(() => createPositionFinder(cardParts, context));
  const isNamed = (entry: ReturnType<typeof perKind>[number]): boolean =>
    entry.kind.graphName !== undefined && entry.parts.some((part) => part.part !== 'mark');
  const content: DiagramContent = lazyObject<DiagramContent>({
    context: () => context,
    parts,
    concealed: () => styled().concealed,
    direction: () => docsView.direction,
    name: () => perKind().findLast(isNamed)?.kind.graphName ?? 'design',
    hasVisibleParts: () => parts().some(layerFilter(hiddenLayers)),
    status: () =>
      mergeStatus(
        parts().filter((part) => part.part === 'mark'),
        context,
      ),
    docs: () => drawDocsContent(docsParts(), standIns(), inDocs, content.concealed),
    arrows: () => relations().filter(({ meaning }) => meaning === 'plain'),
    cards: () => addRelations(content.cardsBeside(new Set()), content.arrows, () => context.index),
    cardsBeside: () => (shownElsewhere) =>
      withRelations(
        resolveCards({
          shownElsewhere: new Set([...shownElsewhere, ...content.concealed.occupiedIds]),
          parts: cardParts(),
          standIns: standIns(),
          status: content.status,
          hiddenLayers,
          isStacked: (id) => memberLayoutOf(context.settings, id) === 'column',
          placeOf: ({ elementId: id, order }) => {
            const [position, inner] = positions()(id);
            const numbers = [...leftToRight(position), ...leftToRight(inner), order, context.index.get(id)?.order ?? 0];
            return { sortKey: { numbers, id }, ...(position && { position }) };
          },
        }),
      ),
    notes: () =>
      collectNotes(context, (style) =>
        style === 'docs'
          ? { drawn: content.docs.drawn, parts: [...docsParts().groups, ...docsParts().boxes, ...docsParts().arrows] }
          : {
              drawn: new Set([...elementsIn(content.cards), ...content.arrows.map((one) => one.elementId)]),
              parts: cardParts(),
            },
      ),
  });
  return content;
}

function withFrame(part: DiagramPart, { index }: DrawContext): DiagramPart {
  if (part.part !== 'card' && part.part !== 'frame') return part;
  const frameId = index.get(part.elementId)?.frameId;
  return frameId === undefined ? part : { ...part, frameId };
}

function layerFilter(hidden: ReadonlySet<string>): (part: object) => boolean {
  return (part) => !('layer' in part && hidden.has(String(part.layer)));
}

function drawDocsContent(
  parts: DocsParts,
  standIns: readonly DiagramProxy[],
  { hiddenLayers }: DocsView,
  { occupiedIds }: Concealed,
): DocsContent {
  const isShown = layerFilter(new Set(hiddenLayers));
  const [groups, boxes] = [parts.groups.filter(isShown), parts.boxes.filter(isShown)];
  const nesting = nestParts(groups, boxes, parts.holders, new Set(occupiedIds));
  const arrows = placeArrows(parts.arrows.filter(isShown), standIns, nesting);
  return {
    ...nesting,
    arrows,
    drawn: new Set([...nesting.groups, ...nesting.boxes, ...arrows].map(({ elementId }) => elementId)),
  };
}

function mergeStatus(marks: readonly DiagramMark[], context: DrawContext): Diagram['status'] {
  const { simulation, index, settings } = context;
  const status = new Map<ElementId, DiagramStatus>();
  const add = (id: ElementId, more: DiagramStatus): unknown => status.set(id, { ...status.get(id), ...more });
  for (const { part: _part, elementId, ...mark } of marks) add(elementId, mark);
  for (const element of index.elements) {
    const { loss, outage } = elementState(element, context);
    if (loss)
      add(element.id, { failed: simulation.failed.has(element.id), ...(loss === 'fenced' && { fenced: true }) });
    if (outage !== undefined) add(element.id, { outage });
  }
  for (const { elementId, fromId } of simulation.isolations) {
    const [one, other] = [index.get(elementId), index.get(fromId)];
    if (fromId === undefined) add(elementId, { cutOff: 'cut off' });
    else if (one && other) {
      add(elementId, { cutOff: `cut off from ${nameIn(settings.appearance, other)}` });
      add(fromId, { cutOff: `cut off from ${nameIn(settings.appearance, one)}` });
    }
  }
  return status;
}
