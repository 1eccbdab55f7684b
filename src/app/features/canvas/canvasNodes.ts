import type { Edge, Node } from '@xyflow/react';
import { memoize } from '../../../core/lazy.ts';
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

/** What a box on the canvas shows. */
export interface BoxContent extends Record<string, unknown> {
  readonly element: ElementBase;
  readonly box: CanvasBox;
  readonly state: ElementState;
  /** Its note, and those of the elements without a box that it represents. */
  readonly note: string | undefined;
  /** For screen readers: name, type, place, state. */
  readonly label: string;
  /** Shown green while it can be read and written, as in the Kolab diagrams; services only tell when they cannot. */
  readonly showsAccess: boolean;
  readonly isEmpty: boolean;
  /** Runs on another server than where it is drawn, to which it belongs. */
  readonly isAway: boolean;
  readonly isTabStop?: true;
}

/** The element of a pill is selected, or it represents a selected element that has no box. */
export type PillState = 'selected' | 'stands in';

export type BoxNode = Node<BoxContent, 'container' | 'leaf' | 'chip'>;
export type LinkEdgeType = Edge<
  {
    readonly link: PlacedLink;
    readonly failed: boolean;
    /** After a failover data flow the other way. */
    readonly isTurned: boolean;
    readonly pillNote: string | undefined;
    readonly pillState?: PillState;
  } & Record<string, unknown>,
  'link'
>;

/** React Flow's nodes of the boxes; parents come before their children. */
export function boxNodes(analysis: Analysis, boxes: readonly PlacedBox[]): BoxNode[] {
  const tree = engine.canvas(analysis.design);
  const depthOf = (id: ElementId | undefined): number => (id === undefined ? 0 : depthOf(tree.containerOf(id)) + 1);
  return boxes.flatMap((placed): BoxNode[] => {
    const node = tree.node(placed.id);
    if (!node) return [];
    const { element } = node;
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
        zIndex: placed.form === 'container' ? depthOf(placed.parentId) : 100,
        ariaRole: 'group',
        data: {
          element,
          box: node.box,
          state,
          note: noteAt(analysis, placed.id),
          label: describe(analysis.index, element, state),
          showsAccess: !isA(Service, element),
          isEmpty: node.children.length === 0,
          isAway: state.runsOn !== undefined && state.runsOn !== 'nowhere',
        },
      },
    ];
  });
}

/** React Flow's edges of the lines. */
export function linkEdges(analysis: Analysis, links: readonly PlacedLink[]): LinkEdgeType[] {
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
      pillNote: link.whole && noteAt(analysis, link.whole.elementId),
    },
  }));
}

const LINES = { replication: 'Replication', use: 'Link', path: 'Path' } as const;

/** With its container: both ends of a replication are called "Data Disk". */
function formatEnd({ index, design }: Analysis, id: ElementId): string {
  return [id, engine.canvas(design).containerOf(id)].flatMap((one) => index.get(one)?.name ?? []).join(' in ');
}

/** Broken itself, or in something that is. */
function isDown(analysis: Analysis, id: ElementId): boolean {
  const { simulation } = analysis.groupOf(id);
  const tree = engine.canvas(analysis.design);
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

const notesIn = memoize(listNotes);

/** The note of a box or pill, and with their subjects the notes of the elements that it represents. */
function noteAt(analysis: Analysis, boxId: ElementId): string | undefined {
  const notes = notesIn(analysis.groupOf(boxId).index).filter(
    ({ elementId }) => boxOf(analysis.design, elementId) === boxId,
  );
  const texts = notes.map(({ elementId, subject, text }) => (elementId === boxId ? text : `${subject}: ${text}`));
  return texts.length === 0 ? undefined : texts.join('\n\n');
}
