import type { Design } from '../core/model/design.ts';
import type { DesignIndex } from '../core/model/designIndex.ts';
import type { ElementId } from '../core/model/element.ts';
import { nearestShown } from '../core/model/nearestShown.ts';
import type { Finding } from '../core/rules/rule.ts';
import type { Diagram, DiagramBox, DiagramMark, DiagramPart, DiagramStatus } from '../diagram/model/diagram.ts';
import { nestParts } from '../diagram/model/nestParts.ts';
import { placeArrows } from '../diagram/model/placeArrows.ts';
import { reverseArrows } from '../diagram/model/reverseArrows.ts';
import type { Kind, ViewContext } from '../kinds/contract/kind.ts';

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
    status: mergeStatus(marks, view, placeFindings(findings, view.index, drawn)),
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

/** Findings of what is not drawn stand where it belongs, as on the page. */
function placeFindings(
  findings: readonly Finding[],
  index: DesignIndex,
  drawn: ReadonlySet<ElementId>,
): readonly Finding[] {
  const find = (id: ElementId): ElementId | undefined => (drawn.has(id) ? id : undefined);
  return findings.map((finding) => ({
    ...finding,
    elementId: nearestShown(index, finding.elementId, find) ?? finding.elementId,
  }));
}

const RANK = { error: 0, warning: 1, info: 2 } as const;

function mergeStatus(
  marks: readonly DiagramMark[],
  { simulation }: ViewContext,
  findings: readonly Finding[],
): ReadonlyMap<ElementId, DiagramStatus> {
  const status = new Map<ElementId, DiagramStatus>();
  const add = (id: ElementId, more: DiagramStatus): unknown => status.set(id, { ...status.get(id), ...more });
  for (const { part: _part, elementId, inside: _inside, ...mark } of marks) add(elementId, mark);
  for (const id of simulation.failed) add(id, { failed: true });
  for (const id of simulation.fenced) add(id, { fenced: true });
  for (const finding of findings) {
    if (finding.waived !== undefined) continue;
    const worst = status.get(finding.elementId)?.worst;
    if (worst === undefined || RANK[finding.severity] < RANK[worst])
      add(finding.elementId, { worst: finding.severity });
  }
  return status;
}
