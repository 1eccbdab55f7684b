import type { Edge, Node } from '@xyflow/react';
import type { DesignIndex } from '../../../core/model/designIndex.ts';
import { isA, type ElementBase, type ElementId } from '../../../core/model/element.ts';
import { listNotes } from '../../../core/model/listNotes.ts';
import type { CanvasBox } from '../../../diagram/canvas/canvasPart.ts';
import type { PlacedLink } from '../../../diagram/canvas/chooseLanes.ts';
import type { PlacedBox } from '../../../diagram/canvas/layoutCanvas.ts';
import type { Analysis } from '../../../engine/createEngine.ts';
import { engine } from '../../../engine/editorEngine.ts';
import { Service } from '../../../kinds/common/index.ts';
import { boxOf } from '../../state/boxOf.ts';
import { stateLabels, stateOf, type ElementState } from '../../state/elementState.ts';
import { countByPlace, type FindingCount } from '../../state/findings/countByPlace.ts';

/** What a box on the canvas shows. */
export interface BoxContent extends Record<string, unknown> {
  readonly element: ElementBase;
  readonly box: CanvasBox;
  readonly state: ElementState;
  /** Findings of itself and of things inside or behind it that have no box of their own. */
  readonly findings: FindingCount | undefined;
  /** Its note, and those of the elements without a box that it represents. */
  readonly note: string | undefined;
  /** For screen readers: name, type, place, state. */
  readonly label: string;
  /** Shown green while it can be read and written, as in the Kolab diagrams; services only tell when they cannot. */
  readonly showsAccess: boolean;
  readonly isEmpty: boolean;
  /** Runs on another server than where it is drawn, to which it belongs. */
  readonly isAway: boolean;
  readonly isFirst: boolean;
}

export type BoxNode = Node<BoxContent, 'container' | 'leaf' | 'chip'>;
export type LinkEdgeType = Edge<
  {
    readonly link: PlacedLink;
    readonly failed: boolean;
    /** After a failover data flow the other way. */
    readonly isTurned: boolean;
    readonly pillFindings: FindingCount | undefined;
    readonly pillNote: string | undefined;
  } & Record<string, unknown>,
  'link'
>;

/** React Flow's nodes of the boxes; parents come before their children. */
export function boxNodes(analysis: Analysis, boxes: readonly PlacedBox[]): BoxNode[] {
  const findings = findingsByBox(analysis);
  const notes = notesByBox(analysis);
  const depths = new Map<ElementId, number>();
  return boxes.flatMap((placed, at): BoxNode[] => {
    const depth = placed.parentId === undefined ? 0 : (depths.get(placed.parentId) ?? 0) + 1;
    depths.set(placed.id, depth);
    const node = engine.canvas(analysis.design).node(placed.id);
    const element = analysis.index.get(placed.id);
    if (!node || !element) return [];
    const state = stateOf(analysis, element);
    const size = { width: placed.width, height: placed.height };
    return [
      {
        id: placed.id,
        type: placed.form,
        position: { x: placed.x, y: placed.y },
        ...(placed.parentId === undefined ? {} : { parentId: placed.parentId }),
        ...size,
        measured: size,
        zIndex: placed.form === 'container' ? depth : 100,
        ariaRole: 'group',
        data: {
          element,
          box: node.box,
          state,
          findings: findings.get(placed.id),
          note: notes.get(placed.id),
          label: `${describe(analysis.index, element, state)}${notes.has(placed.id) ? ', has a note' : ''}`,
          showsAccess: !isA(Service, element),
          isEmpty: node.children.length === 0,
          isAway: state.runsOn !== undefined && state.runsOn !== 'nowhere',
          isFirst: at === 0,
        },
      },
    ];
  });
}

/** React Flow's edges of the lines. */
export function linkEdges(analysis: Analysis, links: readonly PlacedLink[]): LinkEdgeType[] {
  const findings = findingsByBox(analysis);
  const notes = notesByBox(analysis);
  return links.map((link) => ({
    id: link.id,
    type: 'link',
    source: link.fromId,
    target: link.toId,
    ariaLabel: `${LINES[link.meaning]} between ${formatEnd(analysis, link.fromId)} and ${formatEnd(analysis, link.toId)}`,
    zIndex: 50,
    interactionWidth: 24,
    data: {
      link,
      failed: [link.elementId, link.fromId, link.toId].some((id) => isDown(analysis, id)),
      isTurned:
        link.meaning === 'replication' &&
        accessOf(analysis, link.fromId) === 'none' &&
        accessOf(analysis, link.toId) === 'read-write',
      pillFindings: findings.get(link.whole?.elementId ?? ''),
      pillNote: notes.get(link.whole?.elementId ?? ''),
    },
  }));
}

const LINES = { replication: 'Replication', use: 'Link', path: 'Path' } as const;

/** With its container: both ends of a replication are called "Data Disk". */
function formatEnd({ index, design }: Analysis, id: ElementId): string {
  return [id, engine.canvas(design).containerOf(id)].flatMap((one) => index.get(one)?.name ?? []).join(' in ');
}

/** Broken itself, or in something that is. */
function isDown({ simulation, design }: Analysis, id: ElementId): boolean {
  const tree = engine.canvas(design);
  for (let at: ElementId | undefined = id; at !== undefined; at = tree.containerOf(at))
    if (simulation.failed.has(at)) return true;
  return false;
}

function accessOf(analysis: Analysis, id: ElementId): ElementState['access'] {
  const element = analysis.index.get(id);
  return element && stateOf(analysis, element).access;
}

function describe(index: DesignIndex, element: ElementBase, state: ElementState): string {
  const type = index.catalog.get(element.type)?.label ?? element.type;
  const parent = index.get(engine.canvas(index.design).containerOf(element.id));
  return [element.name, `${type}${parent ? ` in ${parent.name}` : ''}`, ...stateLabels(state)].join(', ');
}

/** The note of an element without a box is shown, with its subject, at the nearest box or pill. */
function notesByBox({ index, design }: Analysis): ReadonlyMap<ElementId, string> {
  const notes = new Map<ElementId, string>();
  for (const { elementId, subject, text } of listNotes(index)) {
    const boxId = boxOf(design, elementId);
    if (boxId === undefined) continue;
    const note = boxId === elementId ? text : `${subject}: ${text}`;
    notes.set(boxId, notes.has(boxId) ? `${notes.get(boxId)}\n\n${note}` : note);
  }
  return notes;
}

const byBox = new WeakMap<Analysis, ReadonlyMap<ElementId, FindingCount>>();

/** Findings of elements without a box count at the nearest box or pill around them. */
function findingsByBox(analysis: Analysis): ReadonlyMap<ElementId, FindingCount> {
  let counts = byBox.get(analysis);
  if (!counts) {
    counts = countByPlace(analysis.findings, (id) => [boxOf(analysis.design, id)].filter((box) => box !== undefined));
    byBox.set(analysis, counts);
  }
  return counts;
}
