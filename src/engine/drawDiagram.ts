import type { Design } from '../core/model/design.ts';
import type { ElementId } from '../core/model/element.ts';
import type { Finding } from '../core/rules/rule.ts';
import { markFootnotes } from '../diagram/cards/footnotes.ts';
import { elementsIn } from '../diagram/model/cardDiagram.ts';
import type { Diagram, DiagramBox, DiagramMark, DiagramPart, DiagramStatus } from '../diagram/model/diagram.ts';
import { nestParts } from '../diagram/model/nestParts.ts';
import { placeArrows } from '../diagram/model/placeArrows.ts';
import { reverseArrows } from '../diagram/model/reverseArrows.ts';
import type { Kind, ViewContext } from '../kinds/contract/kind.ts';
import { collectNotes } from './collectNotes.ts';
import { drawCards } from './drawCards.ts';
import { placeFindings } from './placeFindings.ts';

/**
 * The picture of a design in the world that `view` holds: parts of all kinds, without hidden layers, nested, with the
 * state of every element. The same input gives the same picture, whatever the order of elements in the file.
 */
export function drawDiagram(
  kinds: readonly Kind[],
  view: ViewContext,
  design: Design,
  findings: readonly Finding[],
): Diagram {
  const hidden = new Set(design.view.hiddenLayers);
  const perKind = kinds.map((kind) => ({ kind, parts: kind.diagram(view) }));
  const parts = perKind.flatMap((entry) => entry.parts).filter((part) => !isHidden(part, hidden));
  const marks = parts.filter((part) => part.part === 'mark');
  const wishes = new Map(
    marks.flatMap((mark) => (mark.inside === undefined ? [] : [[mark.elementId, mark.inside] as const])).reverse(),
  );
  const nesting = nestParts(
    parts.filter((part) => part.part === 'group'),
    parts.filter((part) => part.part === 'box').map((box) => withoutHiddenDetail(box, hidden)),
    wishes,
  );
  const homes = new Map(nesting.boxes.map((box) => [box.elementId, box.parentId]));
  const arrows = placeArrows(
    parts.filter((part) => part.part === 'arrow'),
    parts.filter((part) => part.part === 'stand-in'),
    nesting,
  );
  const lines = design.view.direction === 'LR' ? reverseArrows(arrows, nesting) : arrows;
  const drawn = new Set([...nesting.groups, ...nesting.boxes, ...lines].map(({ elementId }) => elementId));
  const named = perKind.findLast((entry) => entry.kind.graphName !== undefined && entry.parts.some(isVisibleOwn));
  const status = mergeStatus(marks, view, placeFindings(findings, view.index, drawn));
  const standIns = perKind.flatMap((entry) => entry.parts).filter((part) => part.part === 'stand-in');
  const cardParts = kinds.flatMap((kind) => kind.cards(view));
  const cards = drawCards({ parts: cardParts, standIns, status, hiddenLayers: hidden }, view.index, findings);
  const notes = collectNotes(view.index, {
    docs: { drawn, parts: perKind.flatMap((entry) => entry.parts) },
    cards: { drawn: elementsIn(cards), parts: cardParts },
  });
  return {
    name: named?.kind.graphName ?? 'design',
    title: design.title,
    direction: design.view.direction,
    titles: design.view.titles,
    ...(design.view.lines && { lines: design.view.lines }),
    ...(design.view.frames && { frames: design.view.frames }),
    ...nesting,
    arrows: lines,
    stacks: parts
      .filter((part) => part.part === 'stack')
      .filter(({ elementIds: [upper, lower] }) => homes.has(upper) && homes.get(upper) === homes.get(lower)),
    fillers: parts
      .filter((part) => part.part === 'filler')
      .filter(({ below, groupId }) => homes.get(below) === groupId),
    status,
    cards: markFootnotes(cards, notes),
    notes,
  };
}

function isHidden(part: DiagramPart, hidden: ReadonlySet<string>): boolean {
  return 'layer' in part && part.layer !== undefined && hidden.has(part.layer);
}

function withoutHiddenDetail({ detailLayer, ...box }: DiagramBox, hidden: ReadonlySet<string>): DiagramBox {
  if (detailLayer === undefined || !hidden.has(detailLayer)) return box;
  const { detail: _detail, ...rest } = box;
  return rest;
}

function isVisibleOwn(part: DiagramPart): boolean {
  return part.part !== 'mark';
}

function mergeStatus(
  marks: readonly DiagramMark[],
  { simulation }: ViewContext,
  findings: ReadonlyMap<ElementId, Finding['severity']>,
): ReadonlyMap<ElementId, DiagramStatus> {
  const status = new Map<ElementId, DiagramStatus>();
  const add = (id: ElementId, more: DiagramStatus): unknown => status.set(id, { ...status.get(id), ...more });
  for (const { part: _part, elementId, inside: _inside, ...mark } of marks) add(elementId, mark);
  for (const id of simulation.failed) add(id, { failed: true });
  for (const id of simulation.fenced) add(id, { fenced: true });
  for (const [id, worst] of findings) add(id, { worst });
  return status;
}
