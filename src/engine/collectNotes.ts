import { appearanceAt, calloutIdOf } from '#core/model/appearance.ts';
import type { DrawContext } from '#kinds/contract/kind.ts';
import type { Design } from '#core/model/design.ts';
import { bySiblingOrder, type DesignIndex } from '#core/model/designIndex.ts';
import type { ElementBase, ElementId } from '#core/model/element.ts';
import { nearestShown } from '#core/model/nearestShown.ts';
import type { DiagramNote } from '#diagram/model/diagram.ts';
import type { DrawingStyle } from '#diagram/model/theme.ts';

/** The diagram parts of one style. */
interface StyleContent {
  readonly drawn: ReadonlySet<ElementId>;
  /** All parts, including parts in hidden layers. */
  readonly parts: readonly { readonly part: string; readonly elementId?: ElementId; readonly layer?: string }[];
}

/** A note on an element, not yet numbered. */
export interface ElementNote {
  readonly element: ElementBase;
  readonly note: DiagramNote;
}

/**
 * The notes on elements, except callouts. A note is hidden with its element's layer. If an element is never drawn, like a filesystem, its note goes to the nearest
 * drawn element.
 */
export function collectNotes(
  { index, settings }: DrawContext,
  contentOf: (style: DrawingStyle) => StyleContent,
): readonly ElementNote[] {
  const annotated = index.elements.filter(
    ({ id, note = '' }) => note.trim() !== '' && !appearanceAt(settings.appearance, calloutIdOf(id))?.callout,
  );
  if (annotated.length === 0) return [];
  const [inDocs, inCards] = [
    createAnchorFinder(index, contentOf('docs')),
    createAnchorFinder(index, contentOf('workbench')),
  ];
  return annotated.flatMap((element) => {
    const [docsAnchorId, cardAnchorId] = [inDocs(element.id), inCards(element.id)];
    if (docsAnchorId === undefined && cardAnchorId === undefined) return [];
    const anchors = {
      ...(docsAnchorId !== undefined && { docsAnchorId }),
      ...(cardAnchorId !== undefined && { cardAnchorId }),
    };
    return [
      {
        element,
        note: {
          subject: appearanceAt(settings.appearance, element.id)?.label ?? subjectOf(element, index),
          text: element.note ?? '',
          ...anchors,
        },
      },
    ];
  });
}

/** The design's note, then the element notes in sibling order, numbered if the workbench style shows a footnote mark. */
export function numberNotes({ note: text = '' }: Design, notes: readonly ElementNote[]): DiagramNote[] {
  let count = 0;
  return [
    ...(text.trim() === '' ? [] : [{ text }]),
    ...notes
      .toSorted((a, b) => bySiblingOrder(a.element, b.element))
      .map(({ note }) => (note.cardAnchorId === undefined ? note : { ...note, number: (count += 1) })),
  ];
}

function createAnchorFinder(
  index: DesignIndex,
  { drawn, parts }: StyleContent,
): (id: ElementId) => ElementId | undefined {
  const layered = new Set(parts.filter((part) => part.layer !== undefined).map((part) => part.elementId));
  const find = (id: ElementId): ElementId | undefined => (drawn.has(id) ? id : undefined);
  return (id) => {
    if (drawn.has(id) || layered.has(id)) return find(id);
    // Attach a note on a membership or replica to its own server, not to the other members.
    const { serverId } = (index.get(id) ?? {}) as { readonly serverId?: ElementId };
    return find(serverId ?? id) ?? nearestShown(index, id, find);
  };
}

/** An element's name with its parent's name, because names can repeat: "Data Disk (alice)". */
function subjectOf(element: ElementBase, index: DesignIndex): string {
  const parent = index.parentOf(element);
  return parent && index.children(element.id).length === 0 ? `${element.name} (${parent.name})` : element.name;
}
