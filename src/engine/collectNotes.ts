import { appearanceAt, calloutIdOf, isHiddenIn, nameIn } from '#core/model/appearance.ts';
import type { DrawContext } from '#kinds/contract/kind.ts';
import type { Design } from '#core/model/design.ts';
import { bySiblingOrder } from '#core/model/designIndex.ts';
import type { ElementBase, ElementId } from '#core/model/element.ts';
import { noteAnchor } from '#core/model/noteAnchor.ts';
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
  context: DrawContext,
  contentOf: (style: DrawingStyle) => StyleContent,
): readonly ElementNote[] {
  const { index, settings } = context;
  const annotated = index.elements.filter(
    ({ id, note = '' }) => note.trim() !== '' && !appearanceAt(settings.appearance, calloutIdOf(id))?.callout,
  );
  if (annotated.length === 0) return [];
  const [inDocs, inCards] = [
    createAnchorFinder(context, contentOf('docs')),
    createAnchorFinder(context, contentOf('workbench')),
  ];
  return annotated.flatMap((element) => {
    const [docsAnchorId, cardAnchorId] = [inDocs(element), inCards(element)];
    if (docsAnchorId === undefined && cardAnchorId === undefined) return [];
    const anchors = {
      ...(docsAnchorId !== undefined && { docsAnchorId }),
      ...(cardAnchorId !== undefined && { cardAnchorId }),
    };
    return [
      {
        element,
        note: {
          subject: subjectOf(element, context),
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
  { index, settings }: DrawContext,
  { drawn, parts }: StyleContent,
): (element: ElementBase) => ElementId | undefined {
  const layered = new Set(parts.filter((part) => part.layer !== undefined).map((part) => part.elementId));
  return (element) =>
    layered.has(element.id) && !drawn.has(element.id)
      ? undefined
      : noteAnchor(element, index, settings.appearance, (id) => drawn.has(id));
}

/** An element's label, or its name with its parent's, because names can repeat: "Data Disk (alice)". */
function subjectOf(element: ElementBase, { index, settings: { appearance } }: DrawContext): string {
  const parent = index.parentOf(element);
  const isPart = parent && index.children(element.id).length === 0 && !isHiddenIn(appearance, parent.id);
  return (
    appearanceAt(appearance, element.id)?.label ??
    (isPart ? `${element.name} (${nameIn(appearance, parent)})` : element.name)
  );
}
